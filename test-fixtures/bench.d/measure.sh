# shellcheck shell=bash disable=SC2154 # set by bench
# Measures one round: each side does the same tasks in the same order, starting with new cards.
#
# The JAR has no command that only installs, so a whole run is cut off once the programs are there. Unlike the shell's
# time, that includes a look at the host and a flush to disk. With one host after the other, the JAR's first run waits
# a while for the others, and its second one for an election that a third member would have hastened.

rerun_times=3

measure() { # SIDE SIDE
    local side
    for side; do
        progress "round $round, $side"
        one_alone "$side"
        one_after_the_other "$side" all
        small_tasks "$side"
        one_after_the_other "$side" prove
        three_at_once "$side"
    done
}

one_alone() { # SIDE
    fresh_cards
    local start=$EPOCHREALTIME
    run "$1" 1 all 1 &
    until_started 1
    note one-start "$1" "$(since "$start")"
    until_healthy 1
    note one-wall "$1" "$(since "$start")"
    wait_for $!
    note_costs one "$1" 1
}

# Measures three hosts that are set up one after the other. The JAR always waits until its member is healthy, so it is
# compared with both tasks of the shell script, `all` and `prove`.
one_after_the_other() { # SIDE all|prove
    fresh_cards
    local start=$EPOCHREALTIME
    in_turn "$1" "$2" &
    until_healthy 1 2 3
    note "turn-$2-wall" "$1" "$(since "$start")"
    wait_for $!
    note_costs "turn-$2" "$1" 1 2 3
}

# The first of three members cannot be healthy before the second one runs, so it never waits.
in_turn() { # SIDE all|prove
    run "$1" 1 all 3
    run "$1" 2 "$2" 3
    run "$1" 3 "$2" 3
}

three_at_once() { # SIDE
    fresh_cards
    local start=$EPOCHREALTIME host runs=()
    for host in 1 2 3; do
        run "$1" "$host" all 3 &
        runs+=($!)
    done
    until_started 1 2 3
    note once-start "$1" "$(since "$start")"
    until_healthy 1 2 3
    note once-wall "$1" "$(since "$start")"
    for host in "${runs[@]}"; do wait_for "$host"; done
    note_costs once "$1" 1 2 3
}

# Measures the short tasks on a host of the cluster of three that has just been made.
small_tasks() { # SIDE
    local time task
    # The first check after a boot reads more than the later ones, so it is not measured.
    run "$1" 1 check 3
    for task in check sums install; do
        for ((time = 0; time < rerun_times; time++)); do
            [[ $task != install ]] || remove_programs "$1"
            run "$1" 1 "$task" 3
            note_costs "$task" "$1" 1
            note "$task-wall" "$1" "$(costs_of 1 | cut -d ' ' -f 2)"
        done
    done
}

# Removes the programs, while etcd keeps running.
remove_programs() { # SIDE
    "$hosts" exec 1 sh -c 'rm -rf /usr/local/bin/etcd /usr/local/bin/etcdctl /usr/local/bin/etcdutl'
    [[ $1 == shell ]] || "$hosts" exec 1 sh -c "ln -s /usr/local/lib/etcd/current/etcd /usr/local/bin/etcd
        ln -s /usr/local/lib/etcd/current/etcdctl /usr/local/bin/etcdctl
        ln -s /usr/local/lib/etcd/current/etcdutl /usr/local/bin/etcdutl
        rm -rf /usr/local/lib/etcd/v$version"
}

# Runs one task on a host, the way SIDE does it. Keeps the output, whose last line is the cost.
run() { # SIDE HOST TASK MEMBERS
    local command status=0
    "by_$1" "$3" "$4"
    timeout "$longest" "$hosts" exec "$2" "${command[@]}" </dev/null >"$work/out-$2" 2>"$work/err-$2" || status=$?
    ((status == 0)) || failed "$1: $3 on host $2 ended with $status" "$2"
}

by_shell() { # TASK MEMBERS
    local environment
    mapfile -d '' environment < <(environment_of "$2")
    command=(env "${environment[@]}" busybox time -f "$cost" /media/usb/by-shell "$1")
}

by_jar() { # TASK MEMBERS
    local java=(java -jar "/media/usb/of-$2/etcd-bootstrap.jar")
    [[ -z $launcher ]] || java=(env "ETCD_BOOTSTRAP_JAR=/media/usb/of-$2/etcd-bootstrap.jar" "$launcher")
    case $1 in
        sums) java+=(verify) ;;
        status) java+=(status) ;;
    esac
    if [[ $1 == install ]]; then
        command=(env COST="$cost" /media/usb/cut-at "/usr/local/lib/etcd/v$version/etcdutl" "${java[@]}")
    else
        command=(busybox time -f "$cost" "${java[@]}")
    fi
}

fresh_cards() {
    local host
    "$hosts" new-card all
    for host in $(seq "$members"); do
        # The card of a virtual Pi has no host name.
        # shellcheck disable=SC2016 # for the shell inside the host
        "$hosts" exec "$host" sh -c 'echo "$1" >/etc/hostname && hostname "$1"' - "x-k3s-m-$host"
    done
    remove_records
}

# Waits until the hosts listen on the peer port. This time does not depend on an election, which takes a random time.
until_started() { # HOST...
    # shellcheck disable=SC2016 # for another shell
    timeout "$longest" ip netns exec "$("$hosts" netns)" bash -c '
        for host; do
            until (: </dev/tcp/192.168.7.1$host/2380) 2>/dev/null; do
                read -r -t 0.01 <> <(:) || true
            done
        done' - "$@" || failed "not started within $longest s" 1
}

# Asks one member after the other until each is healthy. curl gets a short timeout, since a member that is not ready may
# not answer.
until_healthy() { # HOST...
    # shellcheck disable=SC2016 # for another shell
    timeout "$longest" ip netns exec "$("$hosts" netns)" bash -c '
        seed=$1 longest_answer=$2
        shift 2
        for host; do
            until curl -s --max-time "$longest_answer" --cacert "$seed/ca.pem" --cert "$seed/client.pem" --key "$seed/client-key.pem" \
                "https://192.168.7.1$host:2379/health" | grep -q "\"health\":\"true\""; do
                read -r -t 0.01 <> <(:) || true
            done
        done' - "$work/stick/of-$((${#} == 1 ? 1 : 3))" "$longest_answer" "$@" || failed "not healthy within $longest s" 1
}

wait_for() { # PID
    wait "$1" || exit 1
}

failed() { # WHAT HOST
    {
        echo "bench: $1"
        tail -n 20 "$work/out-$2" "$work/err-$2" || true
    } >&2
    exit 1
}

costs_of() { # HOST
    grep '^cost ' "$work/err-$1" | tail -n 1
}

# Notes the sum of the hosts' CPU times, and the memory of the largest process. busybox prints four times the memory,
# because it takes the kernel's kilobytes for pages.
note_costs() { # WHAT SIDE HOST...
    local what=$1 side=$2 host sums
    shift 2
    sums=$(for host; do costs_of "$host"; done |
        awk '{ cpu += $3 + $4; if ($5 > most) most = $5 } END { printf "%.2f %.1f", cpu, most / 4 / 1024 }')
    note "$what-cpu" "$side" "${sums% *}"
    note "$what-memory" "$side" "${sums#* }"
}

note() { # WHAT SIDE VALUE
    echo "$1 $2 $round $3" >>"$figures"
}

since() { # START
    awk -v start="$1" -v now="$EPOCHREALTIME" 'BEGIN { printf "%.3f", now - start }'
}

progress() { echo "bench: $*" >&2; }
