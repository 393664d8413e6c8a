# shellcheck shell=bash disable=SC2154,SC2016 # set by bench; for other shells, and backticks are Markdown
# Measures how long a node is not ready during the jobs that leave its pods in place, with K3s itself on cheap cards.

declare -A job_words=([restart]='a restart of etcd on all Pis' [upgrade]='an upgrade of K3s' [restore]='a restore'
    [lockout]='a lockout' [defrag]='a defragmentation that leaves 150 MB')
job_order=(restart upgrade restore lockout defrag)

measure_not_ready() {
    local job
    "$hosts" power-cut all
    set_cards instant "${k3s_hosts[@]}"
    fresh_laptop
    cluster_with_k3s_itself v1.34.3+k3s1
    for job in "${job_order[@]}"; do
        progress "round $round, $job"
        [[ $job != defrag ]] || prepare_defragmentation
        set_cards cheap "${k3s_hosts[@]}"
        beside_watch "$job"
    done
}

# Chooses a server without K3s' leases, since a new holder would give its node a new grace period.
prepare_defragmentation() {
    busy_host=1
    set_cards instant "${k3s_hosts[@]}"
    free_half_of_database
    sleep 20
    busy_host=$(($(lease_holder) % 3 + 1))
}

run_job() { # JOB
    case $1 in
        restart) sed -i 's/heartbeat-interval: 500/heartbeat-interval: 400/' "$work/laptop/seed/cluster.yml" && by_owner up ;;
        upgrade) offer_k3s v1.35.1+k3s1 && by_owner up --k3s --yes --k3s-version v1.35.1+k3s1 ;;
        restore) by_owner snapshot save && timed learning jar restore_newest_snapshot ;;
        lockout) by_owner cluster lock-out --yes --ca-dir "$work/ca-3" ;;
        defrag)  timed learning jar "$hosts" exec "$busy_host" etcd-bootstrap defrag ;;
    esac
}

# A running cluster is restored only if its name is typed.
restore_newest_snapshot() {
    local snapshots=("$work"/laptop/seed/snapshots/manual-*.db)
    echo x-k3s | on_terminal jar 0 cluster restore "${snapshots[-1]}"
}

# Two members are watched, since one of them may be the one that does not answer.
beside_watch() { # JOB
    local job=$1 host watches=() start=$EPOCHREALTIME
    for host in 1 2; do
        "$hosts" sh "$host" 'touch /run/watching'
        timeout "$longest" "$hosts" exec "$host" sh -s <"$parts/watch-nodes" >"$work/nodes-$host" &
        watches+=($!)
    done
    run_job "$job"
    note "$job-job" jar "$(since "$start")"
    await 'all nodes are ready' are_nodes_ready
    sleep 15
    for host in 1 2; do "$hosts" sh "$host" 'rm /run/watching'; done
    wait "${watches[@]}"
    sort -n "$work"/nodes-[12] | awk -v job="$job" -v round="$round" '
        function keep(figure, seconds) { if (seconds > most[figure]) most[figure] = seconds }
        $2 == "lease" && !(($3, $4) in seen) { seen[$3, $4]; if ($3 in renewed) keep("gap", $1 - renewed[$3]); renewed[$3] = $1 }
        $2 == "tainted" && !($3 in since) { since[$3] = $1 }
        $2 == "untainted" && $3 in since { keep("tainted", $1 - since[$3]); delete since[$3] }
        END { print job "-gap jar", round, most["gap"] + 0; print job "-tainted jar", round, most["tainted"] + 0 }' |
        tee -a "$figures" >&2
}

print_not_ready() { # ROUNDS
    local job
    printf '%s round(s); medians; load at the end %s\n\n' "$1" "$(cut -d ' ' -f 1 /proc/loadavg)"
    echo '| seconds | the job | longest time without a heartbeat | longest time that a node was not ready |'
    echo '| --- | --- | --- | --- |'
    for job in "${job_order[@]}"; do
        printf '| %s | %.0f | %.0f | %.0f |\n' "${job_words[$job]}" "$(median_of "$job-job" jar)" \
            "$(median_of "$job-gap" jar)" "$(median_of "$job-tainted" jar)"
    done
}
