# shellcheck shell=bash disable=SC2154,SC2016 # set by bench; for other shells, and backticks are Markdown
# Measures one round of what background work takes from others, and whether it gets done on a busy host.

busy_host=3
volume=/var/lib/rancher/k3s/storage/pvc-6f1f4b0e-1111-4222-8333-444455556666_home_photos
copy_volumes='/usr/local/lib/etcd-bootstrap/k3s-volumes copy'
good_copies='/usr/local/lib/etcd-bootstrap/k3s-volumes list | grep -w good'
check_for_alerts='ETCD_ALERT_HOUR=24 ETCD_ALERT_PAUSE=1 ETCD_ALERT_TURN=1 /etc/periodic/15min/etcd-alert'

measure_priority() { # SIDE SIDE
    local side
    for side; do
        [[ $side == jar || -n $commit ]] || continue
        progress "round $round, $side"
        cluster_with_volume "$side"
        note share-alert "$side" "$(share_beside '[j]ava.*unattended' "$check_for_alerts")"
        note share-restic "$side" "$(share_beside '[r]estic backup' "$copy_volumes")"
        "$hosts" sh "$busy_host" "head -c 20000000 /dev/urandom >$volume/new"
        timed busy-alert "$side" with_busy_cores "$check_for_alerts; ! grep . /run/messages"
        timed busy-copy "$side" with_busy_cores "$good_copies >/run/before; $copy_volumes &&
            [ \$($good_copies | grep -cvxFf /run/before) = 2 ]"
    done
}

cluster_with_volume() { # SIDE
    local side=$1 host
    cluster_with_empty_volume "$side"
    # The test hosts have stand-ins for these two, which change nothing.
    for host in 1 2 3; do "$hosts" sh "$host" 'rm /usr/sbin/nice /usr/sbin/ionice; rc-service -q volume-store restart'; done
    "$hosts" sh "$busy_host" "head -c 200000000 /dev/urandom >$volume/film && $copy_volumes
        head -c 300000000 /dev/urandom >$volume/other; $check_for_alerts; $check_for_alerts; : >/run/messages" >&2
}

cluster_with_empty_volume() { # SIDE
    local side=$1
    fresh_laptop
    echo '/bin/cat >>/run/messages' >"$work/laptop/seed/alert"
    timed learning "$side" first_by_up "$side"
    connect_hosts
    timed learning "$side" installed "$side" up --k3s --yes
    base64 -d bootstrap/src/test/resources/k3s/volume |
        "$hosts" sh 1 '. /etc/profile; etcdctl put /registry/persistentvolumes/photos' >/dev/null
    "$hosts" sh "$busy_host" "mkdir -p $volume"
}

# Prints the percent of one core that a busy loop gets in two seconds, while a process of this command runs there too.
share_beside() { # PATTERN-OF-PROCESS COMMAND
    timeout "$longest" taskset -c 0 "$hosts" sh "$busy_host" "
        ticks() { awk '{ print \$14 + \$15 }' /proc/\$loop/stat; }
        { $2; } >&2 &
        until pgrep -f '$1' >/dev/null; do sleep 0.05; done
        setsid timeout 10 sh -c 'while :; do :; done' & loop=\$!
        sleep 0.2; before=\$(ticks); sleep 2
        echo \$(((\$(ticks) - before) / 2))
        kill \$loop; wait"
}

# Runs a command on the host, beside one busy loop for each core. Each loop has a session, as a service has.
with_busy_cores() { # COMMAND
    local loops=() status=0
    for _ in $(seq "$(nproc)"); do
        setsid timeout 1800 sh -c 'while :; do :; done' &
        loops+=($!)
    done
    timeout 1800 "$hosts" sh "$busy_host" "$1" || status=$?
    kill "${loops[@]}"
    return "$status"
}

print_priority() { # ROUNDS COMMIT
    local rounds=$1 earlier=$2 ways="${2:+earlier} jar"
    printf '%s round(s); median (least to most); automatic groups: %s\n\n' "$rounds" "$(cat /proc/sys/kernel/sched_autogroup_enabled)"
    echo "| |${earlier:+ $earlier |} JAR |"
    echo "| --- |${earlier:+ --- |} --- |"
    up_row "$ways" share-alert 'a busy loop beside the JVM of the alerts, % of their core'
    up_row "$ways" share-restic 'a busy loop beside restic, % of their core'
    up_row "$ways" busy-alert 'a check that sends no alert, with all cores busy, s'
    up_row "$ways" busy-copy 'a good copy in two stores, with all cores busy, s'
}
