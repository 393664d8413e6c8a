# shellcheck shell=bash disable=SC2154,SC2016 # set by bench; for other shells, and backticks are Markdown
# Measures how long requests fail after a Pi has lost its power, with K3s itself. The side `default` has K3s' own settings.

declare -A victim_words=([founder]='the server on which K3s began' [leader]="the holder of K3s' leases" [agent]='the agent')
victim_order=(founder leader agent)

measure_failover() { # SIDE SIDE
    local side victim
    for side; do
        fresh_laptop
        [[ $side == jar ]] || printf 'coredns-pods: 0\ntoleration: 0\n' >"$work/laptop/seed/k3s-failover.yml"
        cluster_with_k3s_itself v1.35.1+k3s1
        for victim in "${victim_order[@]}"; do
            progress "round $round, $side, $victim"
            lose_power "$side" "$victim"
        done
        [[ $side != jar ]] || replace_card 3
    done
}

host_of() { # VICTIM
    case $1 in
        founder) echo 1 ;;
        leader)  lease_holder ;;
        agent)   echo 4 ;;
    esac
}

lose_power() { # SIDE VICTIM
    local side=$1 victim=$2 host cut request
    host=$(host_of "$victim")
    deploy_applications "$(node_of "$host")"
    cut=$EPOCHSECONDS
    "$hosts" power-cut "$host"
    sleep 45
    await 'all requests are answered again' are_requests_answered "$host"
    for request in name two one; do
        note "$victim-$request" "$side" "$(requests "$host" |
            awk -v request=$request -v cut="$cut" '$1 == request && $2 == "failed" && $3 - cut > last { last = $3 - cut } END { print last + 0 }')"
    done
    tail -n 3 "$figures" >&2
    "$hosts" boot "$host"
    "$hosts" exec "$host" /opt/ssh/start
    await_recovery "$side"
}

deploy_applications() { # NODE
    kubectl_on 1 delete deployments,daemonsets --all --cascade=foreground </dev/null >&2
    sed "s/VICTIM/$1/" "$parts/applications.yaml" | kubectl_on 1 apply -f - >&2
    await 'all requests are answered' are_requests_answered none
    kubectl_on 1 get pods -A -o wide </dev/null >&2
}

# Prints the logs of the clients on all hosts but one.
requests() { # DEAD-HOST
    local host
    for host in "${k3s_hosts[@]}"; do
        [[ $host == "$1" ]] || "$hosts" exec "$host" sh -c 'cut -d " " -f 4- /var/log/pods/default_client-*/client/*.log' </dev/null
    done
}

# Succeeds if the last twenty seconds had many answers, and no failure.
are_requests_answered() { # DEAD-HOST
    requests "$1" | awk -v since=$((EPOCHSECONDS - 20)) '$3 >= since { count[$2]++ } END { exit count["failed"] || count["answered"] < 100 }'
}

await_recovery() { # SIDE
    await 'all nodes are ready' are_nodes_ready
    [[ $1 != jar ]] || await 'each node has a CoreDNS' has_each_node_coredns
    await 'all is well' is_all_well
    head -n 1 "$work/out-1" >&2
}

has_each_node_coredns() {
    (($(kubectl_on 1 -n kube-system get endpointslices -l k8s-app=kube-dns \
        -o 'jsonpath={.items[*].endpoints[?(@.conditions.ready==true)].nodeName}' | tr ' ' '\n' | sort -u | grep -c .) == ${#k3s_hosts[@]}))
}

is_all_well() { installed jar status | tee /dev/stderr | grep '^All is well'; }

replace_card() { # HOST
    local host=$1
    progress "round $round, a new card"
    "$hosts" new-card "$host"
    "$hosts" exec "$host" /opt/ssh/start
    add_packages "$host"
    ssh-keygen -f "$work/ssh/known_hosts" -R "192.168.7.1$host" >&2
    by_owner up
    await_recovery jar
}

print_failover() { # ROUNDS
    local victim request side
    printf '%s round(s); medians; load at the end %s\n\n' "$1" "$(cut -d ' ' -f 1 /proc/loadavg)"
    echo "| seconds until the last failed request, K3s' defaults / ours | a name | two pods | one pod |"
    echo '| --- | --- | --- | --- |'
    for victim in "${victim_order[@]}"; do
        printf '| %s |' "${victim_words[$victim]}"
        for request in name two one; do
            printf ' %.0f / %.0f |' "$(median_of "$victim-$request" default)" "$(median_of "$victim-$request" jar)"
        done
        echo
    done
}
