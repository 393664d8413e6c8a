# shellcheck shell=bash disable=SC2154,SC2016 # set by bench; for other shells, and backticks are Markdown
# Measures one round of how long a write to etcd takes beside other writers to its card, and how long those take. The side
# `jar` has the short queue, and the side `default` the one that the kernel gives to a card.

# The figures of `hosts slow-card`, without stalls.
declare -A cards=([cheap]='7 20 10 50 0 60' [fast]='80 80 1 2 0 60' [instant]='1000 1000 0 0 0 60')
declare -A writers=(
    [snapshot]='/etc/periodic/hourly/etcd-snapshot save'
    [file]='dd if=/tmp/large of=/root/written bs=32k conv=fsync'
    [files]='mkdir /root/written && tar -xf /tmp/small.tar -C /root/written && sync -f /root/written'
    [copy]="$copy_volumes")
declare -A writer_words=([snapshot]='a snapshot of 150 MB' [file]='a file of 150 MB' [files]='200 MB of small files'
    [copy]="a night's copy of 100 new MB")
writer_order=(snapshot file files copy)

measure_card() { # SIDE SIDE
    local card writer side
    ((round > 1)) || cluster_on_slow_cards
    for card in cheap fast; do
        for writer in "${writer_order[@]}"; do
            for side; do
                progress "round $round, $card card, $writer, $side"
                prepare_writer "$writer" "$side"
                set_cards "$card" 1 2 3
                beside_client "$card-$writer" "$side" "$busy_host" "${writers[$writer]}"
            done
        done
    done
    progress "round $round, a defragmentation"
    prepare_writer defrag jar
    set_cards cheap 1 2 3
    beside_client defrag jar "$busy_host" 'etcd-bootstrap defrag'
}

set_cards() { # CARD HOST...
    local numbers host
    read -ra numbers <<<"${cards[$1]}"
    for host in "${@:2}"; do "$hosts" slow-card "$host" "${numbers[@]}"; done
    # The card reads its figures twice a second.
    sleep 1
}

cluster_on_slow_cards() {
    "$hosts" power-cut all
    set_cards instant 1 2 3
    cluster_with_empty_volume jar
    fill 150
    "$hosts" sh "$busy_host" 'cd /tmp && head -c 150000000 /dev/urandom >large && mkdir small && cd small &&
        for folder in $(seq 40); do mkdir $folder && head -c 5000000 ../large | split -b 20000 -a 3 - $folder/; done &&
        tar -cf ../small.tar . && cd .. && rm -r small'
}

# Deletes what the last writer has left, chooses the queue, and makes the writer's host the leader.
prepare_writer() { # WRITER SIDE
    local writer=$1 side=$2 choice=yes host
    [[ $side == jar ]] || choice=no
    set_cards instant 1 2 3
    for host in 1 2 3; do
        "$hosts" sh "$host" "echo short_queue=$choice >/etc/conf.d/etcd-card-queue && /etc/periodic/15min/etcd-card-queue"
    done
    "$hosts" sh "$busy_host" 'rm -rf /root/written /var/lib/etcd-bootstrap/snapshots/saved-*'
    case $writer in
        copy)   "$hosts" sh "$busy_host" "head -c 100000000 /dev/urandom >$volume/film" ;;
        defrag) free_half_of_database ;;
    esac
    "$hosts" sh "$busy_host" '. /etc/profile
        etcdctl move-leader "$(etcdctl member list | grep -w "$(hostname)" | cut -d , -f 1)"' >/dev/null
    until_healthy 1 2 3
}

# Leaves 150 MB in use, and 160 MB free.
free_half_of_database() {
    fill 160
    "$hosts" sh "$busy_host" '. /etc/profile; for key in $(seq 150 159); do etcdctl del "$key"; done
        etcdctl --command-timeout 60s compact --physical "$(etcdctl get 0 -w fields --keys-only | sed -n "s/^.Revision. : //p")"' >/dev/null
}

# Runs a command on a host, while a client writes through each member. Notes its time, the longest write, and the elections.
beside_client() { # WHAT SIDE HOST COMMAND
    local what=$1 side=$2 host=$3 command=$4 member clients=() start
    rm -f "$work"/writes-*
    touch "$work/writing"
    for member in $(seq "$members"); do
        write_through "$member" >"$work/writes-$member" &
        clients+=($!)
    done
    sleep 1
    start=$EPOCHREALTIME
    timeout 900 "$hosts" exec "$host" sh -c "$command" </dev/null >"$work/out-$host" 2>"$work/err-$host" ||
        failed "$side: $what has failed" "$host"
    note "$what-job" "$side" "$(since "$start")"
    sleep 2
    rm "$work/writing"
    wait "${clients[@]}"
    note "$what-write" "$side" "$(cat "$work"/writes-* | awk '$2 - $1 > most { most = $2 - $1 } END { print most }')"
    note "$what-elections" "$side" "$(cut -d ' ' -f 3 "$work"/writes-* | sort -u | awk 'END { print NR - 1 }')"
}

# Writes through one member, about twice a second, while the file `writing` exists. Prints for each write when it began, when it was acknowledged,
# and in which term. A write that fails is repeated, and its time goes on.
write_through() { # HOST
    local seed=$work/stick/of-$members
    timeout 1000 ip netns exec "$("$hosts" netns)" bash -c '
        seed=$1 url=$2 writing=$3
        while [[ -e $writing ]]; do
            start=$EPOCHREALTIME
            until answer=$(curl -sf --max-time 60 --cacert "$seed/ca.pem" --cert "$seed/client.pem" --key "$seed/client-key.pem" \
                --data "{\"key\": \"YmVuY2g=\", \"value\": \"eA==\"}" "$url"); do
                [[ -d $seed ]] && sleep 0.1 || exit
            done
            echo "$start $EPOCHREALTIME ${answer##*raft_term}"
            sleep 0.5
        done' - "$seed" "https://192.168.7.1$1:2379/v3/kv/put" "$work/writing"
}

print_card() { # ROUNDS
    local card writer
    printf '%s round(s); medians; load at the end %s\n\n' "$1" "$(cut -d ' ' -f 1 /proc/loadavg)"
    echo "| beside, on the leader | card | longest write, s: default queue | short queue | elections: default | short |" \
        "the job, s: default | short | ratio |"
    echo '| --- | --- | --- | --- | --- | --- | --- | --- | --- |'
    for card in cheap fast; do
        for writer in "${writer_order[@]}"; do card_row "$card-$writer" "${writer_words[$writer]} | $card"; done
    done
    printf '\nA defragmentation that leaves 150 MB on the cheap card: its member takes no write for %.0f s.\n' \
        "$(median_of defrag-write jar)"
}

card_row() { # WHAT WORDS
    local what=$1 words=$2 figure side values=()
    for figure in write elections job; do
        for side in default jar; do values+=("$(median_of "$what-$figure" "$side")"); done
    done
    printf '| %s | %.1f | %.1f | %.0f | %.0f | %.1f | %.1f | %.2f |\n' "$words" "${values[@]}" \
        "$(awk -v usual="${values[4]}" -v short="${values[5]}" 'BEGIN { print short / usual }' </dev/null)"
}

median_of() { # WHAT SIDE
    awk -v what="$1" -v side="$2" "$median"'
        $1 == what && $2 == side { list[++count] = $4 + 0 }
        END { print median(list, count) }' "$figures"
}
