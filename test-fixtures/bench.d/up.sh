# shellcheck shell=bash disable=SC2154,SC2016 # set by bench; for other shells, and backticks are Markdown
# Measures one round in which a laptop sets up three bare hosts over ssh, and then runs that have nothing to do. The
# ways are loops that run the shell script, loops that copy the seed and the JAR to each host and run the JAR there, and
# the installed `up`, also that of an earlier commit.

megabits=50

prepare_k3s() {
    mkdir "$work/ssh/k3s"
    test-fixtures/k3s/files "$work/ssh/k3s"
    cp -a "$("$hosts" package jq)" "$work/ssh/packages"
    cp "$(test-fixtures/restic/build)"/* "$work/ssh/packages/usr/bin"
}

measure_up() { # SIDE SIDE
    local way order=(loops copies ${commit:+earlier} jar)
    [[ $1 == shell ]] || order=(jar ${commit:+earlier} copies loops)
    for way in "${order[@]}"; do
        progress "round $round, $way"
        fresh_laptop
        if [[ $way == loops || $way == copies ]]; then
            timed first "$way" first_until_healthy "first_by_$way"
            timed again "$way" "again_by_$way"
            [[ $way != loops ]] || measure_k3s_by_loop
        else
            measure_etcd "$way"
            measure_k3s "$way"
            measure_slow_k3s "$way"
        fi
    done
}

measure_etcd() { # SIDE
    local side=$1 task
    rm -rf "$work/$side/cache"
    timed first "$side" first_until_healthy first_by_up "$side"
    cat "$work/out-1" >&2
    # The launcher makes a command's archive of classes in the background of its second run.
    for task in up status status; do timed learning "$side" installed "$side" "$task"; done
    timeout "$longest" sh -c 'while ls "$0" | grep -q "[.]list$"; do sleep 0.2; done' "$work/$side/cache/etcd-bootstrap/classes"
    timed again "$side" installed "$side" up
    timed status "$side" installed "$side" status
}

measure_k3s() { # SIDE
    local side=$1
    connect_hosts
    timed k3s-first "$side" on_terminal "$side" 0 up --k3s --yes
    timed k3s-again "$side" on_terminal "$side" 0 up
    timed k3s-status "$side" on_terminal "$side" 0 status
    # Packets are to vanish. Once the ARP entry expires, which it does at random, connections fail much sooner.
    on_laptop ip neighbour change 192.168.7.13 dev br0 nud permanent
    "$hosts" cable-out 3
    # The others may need an election, which takes up to twice its timeout.
    sleep 10
    timed silent-status "$side" on_terminal "$side" 0 status
    timed silent-again "$side" on_terminal "$side" 1 up
    "$hosts" cable-in 3
    on_laptop ip neighbour delete 192.168.7.13 dev br0
}

connect_hosts() { # [MEGABITS-PER-SECOND]
    local host
    for host in 1 2 3; do add_packages "$host" "$@"; done
}

# A test host lacks Alpine's packages and the Internet.
add_packages() { # HOST [MEGABITS-PER-SECOND]
    "$hosts" sh "$1" "cp -a /opt/ssh/packages/. /; ln -sf /opt/ssh/k3s/apk /sbin/apk${2:+; echo $2 >/run/megabits}"
}

measure_slow_k3s() { # SIDE
    local side=$1
    fresh_laptop
    timed learning "$side" first_until_healthy first_by_up "$side"
    connect_hosts "$megabits"
    timed k3s-slow "$side" with_times installed "$side" up --k3s --yes
    cat "$work/out-1" >&2
}

measure_k3s_by_loop() {
    timed login loops on_all true
    # With an older kernel, K3s runs without the preparation of Alpine that `up` makes.
    on_all 'mkdir -p /boot; echo CONFIG_NETFILTER_XTABLES_LEGACY=y >/boot/config-rpi'
    connect_hosts "$megabits"
    timed k3s-slow loops k3s_by_loop
}

# Runs K3s' installer on one server after the other, and waits for its node, as k3sup does.
k3s_by_loop() {
    local number
    for number in 1 2 3; do on_laptop ssh "root@192.168.7.1$number" sh <"$parts/k3s-by-shell"; done
}

# Gives the hosts new cards with an ssh server, and the laptop a seed that has not been used.
fresh_laptop() {
    local host
    fresh_cards
    rm -f "$work/ssh/known_hosts"
    for host in 1 2 3; do "$hosts" exec "$host" /opt/ssh/start; done
    rm -rf "$work/laptop" && mkdir "$work/laptop"
    # `up` is to create the birth itself.
    cp -r "$work/stick/of-3" "$work/laptop/seed" && rm "$work/laptop/seed/"{etcd-bootstrap.jar,birth.yml}
}

timed() { # WHAT WAY COMMAND...
    local what=$1 way=$2 start=$EPOCHREALTIME
    "${@:3}" </dev/null >"$work/out-1" 2>"$work/err-1" || failed "$way: $what has failed" 1
    note "$what" "$way" "$(since "$start")"
}

first_until_healthy() { # COMMAND...
    "$@" && (until_healthy 1 2 3)
}

installed() { # SIDE ARGUMENT...
    on_laptop env XDG_CACHE_HOME="$work/$1/cache" "$work/$1/bin/etcd-bootstrap" "${@:2}"
}

on_terminal() { # SIDE EXPECTED-EXIT-CODE ARGUMENT...
    local side=$1 expected=$2 status=0
    on_laptop env TERM=xterm XDG_CACHE_HOME="$work/$side/cache" script --quiet --return /dev/null \
        --command "stty cols 80 rows 24; $(printf '%q ' "$work/$side/bin/etcd-bootstrap" "${@:3}")" || status=$?
    ((status == expected))
}

on_laptop() { # COMMAND...
    local network
    network=$("$hosts" netns)
    (cd "$work/laptop" && PATH=$work/ssh/bin:$PATH timeout "$longest" ip netns exec "$network" "$@")
}

# Copies files to each host over ssh.
copy_to_hosts() { # FOLDER FILE...
    local number
    for number in 1 2 3; do
        on_laptop sh -c 'host=$1 folder=$2 && shift 2 && tar -C "$folder" -cf - "$@" |
            ssh "root@$host" "mkdir -p /root/given && tar -C /root/given -xf -"' - "192.168.7.1$number" "$@"
    done
}

on_all() { # LINE
    local number runs=()
    for number in 1 2 3; do
        on_laptop ssh "root@192.168.7.1$number" "$1" &
        runs+=($!)
    done
    for number in "${runs[@]}"; do wait "$number"; done
}

by_loops() { # TASK
    local environment
    mapfile -d '' environment < <(environment_of 3)
    environment[0]=SEED=/root/given/of-3
    on_all "$(printf '%q ' env "${environment[@]}" /root/given/by-shell "$1")"
}

first_by_loops() {
    copy_to_hosts "$work/stick" --exclude=of-3/etcd-bootstrap.jar by-shell conf.yml.in etcd.initd etcd.confd of-3
    by_loops all
}

again_by_loops() { by_loops check; }

first_by_copies() {
    copy_to_hosts "$work/stick" of-3
    on_all "java -jar /root/given/of-3/etcd-bootstrap.jar"
}

again_by_copies() { on_all "java -jar /root/given/of-3/etcd-bootstrap.jar"; }

first_by_up() { # SIDE
    with_times installed "$1" up --ca-dir "$work/ca-3" root@192.168.7.1{1,2,3}
}

# Prints each line of a command with the milliseconds since its start.
with_times() { # COMMAND...
    local start=${EPOCHREALTIME/[.,]/} line
    "$@" 2>&1 | while IFS= read -r line; do
        printf '%6d ms  %s\n' $(((${EPOCHREALTIME/[.,]/} - start) / 1000)) "$line"
    done
}

print_up() { # ROUNDS COMMIT
    local rounds=$1 earlier=$2 ways="loops copies ${2:+earlier} jar"
    printf '%s round(s); median (least to most); load at the end %s\n\n' "$rounds" "$(cut -d ' ' -f 1 /proc/loadavg)"
    echo "| seconds | a shell script over ssh | the JAR, copied to each Pi |${earlier:+ $earlier |} from the laptop |"
    echo "| --- | --- | --- |${earlier:+ --- |} --- |"
    up_row "$ways" first 'set up etcd on three bare Pis'
    up_row "$ways" again 'run again, with nothing to do'
    up_row "$ways" login 'only log in to all Pis'
    up_row "$ways" status '`status`'
    up_row "$ways" k3s-first 'add K3s, on a terminal'
    up_row "$ways" k3s-slow "add K3s, with downloads at $megabits Mbit/s"
    up_row "$ways" k3s-again '`up` with K3s and nothing to do, on a terminal'
    up_row "$ways" k3s-status '`status` with K3s, on a terminal'
    up_row "$ways" silent-again '`up` while one Pi is silent, on a terminal'
    up_row "$ways" silent-status '`status` while one Pi is silent, on a terminal'
}

up_row() { # WAYS WHAT WORDS
    local ways=$1 what=$2 words=$3 way
    printf '| %s |' "$words"
    for way in $ways; do
        awk -v what="$what" -v way="$way" "$median"'
            $1 == what && $2 == way { times[++count] = $4 + 0 }
            END { printf " %s |", count ? shown(times, count) : "" }' "$figures"
    done
    echo
}
