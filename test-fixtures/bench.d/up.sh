# shellcheck shell=bash disable=SC2154 # set by bench
# Measures one round in which a laptop sets up three bare hosts over ssh, and then a second run that has nothing to do.
# It does so in three ways: with loops that run the shell script, with loops that copy the seed and the JAR to each host
# and run the JAR there, and with `up`.

measure_up() { # SIDE SIDE
    local way order=(loops copies up)
    [[ $1 == shell ]] || order=(up copies loops)
    for way in "${order[@]}"; do
        progress "round $round, $way"
        fresh_laptop
        timed_way "$way" first
        timed_way "$way" again
        [[ $way != loops ]] || timed_way login again
        [[ $way != up ]] || timed_way status again
    done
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

# Notes the time of `up` once for each of the other ways, since the table compares them in pairs.
timed_way() { # WAY WHAT
    local start=$EPOCHREALTIME took
    "$2_by_$1" >"$work/out-1" 2>"$work/err-1" || failed "$2 by $1 ended with $?" 1
    until_healthy 1 2 3
    took=$(since "$start")
    case $1 in
        up)
            note "up-$2-loops" jar "$took" && note "up-$2-copies" jar "$took"
            [[ $2 != again ]] || note up-again-login jar "$took"
            ;;
        status) note up-status jar "$took" ;;
        login) note up-again-login shell "$took" && note up-status shell "$took" ;;
        *) note "up-$2-$1" shell "$took" ;;
    esac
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
        # shellcheck disable=SC2016 # for another shell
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

# Only logs in, which is the least that any tool needs over ssh.
again_by_login() { on_all true; }

first_by_copies() {
    copy_to_hosts "$work/stick" of-3
    on_all "java -jar /root/given/of-3/etcd-bootstrap.jar"
}

again_by_copies() { on_all "java -jar /root/given/of-3/etcd-bootstrap.jar"; }

first_by_up() {
    on_laptop java -jar "$jar" up --ca-dir "$work/ca-3" root@192.168.7.11 root@192.168.7.12 root@192.168.7.13
}

again_by_up() { first_by_up; }

again_by_status() { on_laptop java -jar "$jar" status; }

rows_of_measure_up() {
    row "three bare hosts to healthy; the shell loops over ssh" up-first-loops
    row "the same; the shell copies seed and JAR to each host and runs it" up-first-copies
    row "nothing to do; the shell loops over ssh" up-again-loops
    row "the same; the shell runs the JAR on each host" up-again-copies
    row "the same; the shell runs \`ssh HOST true\` on all at once" up-again-login
    row "\`status\`; the shell runs \`ssh HOST true\` on all at once" up-status
}
