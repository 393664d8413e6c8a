# shellcheck shell=bash disable=SC2154,SC2016 # set by bench; for other shells, and backticks are Markdown
# Measures one round of the kernel's two limits for a cheap card, on Alpine's own kernel with cgroups: the short queue, and
# 4 MB of unwritten data. The writer's cgroup has the limit that kubelet sets for a pod with 128 MiB.

limits=(none queue unwritten)
declare -A limit_words=([none]=none [queue]='the short queue' [unwritten]='4 MB of unwritten data')
# A writer that crawls is ended after so many seconds.
longest_writer=120
write_file="timeout $longest_writer dd if=/dev/zero of=/root/written bs=32k count=3200 conv=fsync; true"

measure_kernel() {
    local limit
    ((round > 1)) || member_on_alpine
    for limit in "${limits[@]}"; do
        progress "round $round, limit: $limit"
        set_limit "$limit"
        on_empty_card plain "$limit" "$write_file"
        on_empty_card pod "$limit" "echo \$\$ >/sys/fs/cgroup/pod/cgroup.procs; $write_file"
        leave_free_memory 100
        on_empty_card full "$limit" "$write_file"
        "$hosts" sh 1 'rm /mnt/ballast'
    done
}

# The emulator's disk gets the queue that a card has on a Pi.
member_on_alpine() {
    "$hosts" alpine-card 1
    set_cards instant 1
    "$hosts" boot 1
    "$hosts" sh 1 'set -e
        rc-service -q cgroups start
        echo +memory +io >/sys/fs/cgroup/cgroup.subtree_control
        mkdir /sys/fs/cgroup/pod && echo 128M >/sys/fs/cgroup/pod/memory.max
        mount -t tmpfs -o size=100% ballast /mnt
        cd /sys/block/vda/queue && echo mq-deadline >scheduler && echo 128 >nr_requests && echo 512 >max_sectors_kb'
    longest=900 run jar 1 all 1
}

set_limit() { # none|queue|unwritten
    local choice=no unwritten='echo 0 >strict_limit; echo 100 >max_ratio'
    [[ $1 != queue ]] || choice=vda
    [[ $1 != unwritten ]] || unwritten='echo 4000000 >max_bytes; echo 1 >strict_limit'
    "$hosts" sh 1 "set -e; echo short_queue=$choice >/etc/conf.d/etcd-card-queue; /etc/periodic/15min/etcd-card-queue
        cd /sys/block/vda/bdi; $unwritten"
}

leave_free_memory() { # MEBIBYTES
    "$hosts" sh 1 "fallocate -l \$((\$(awk '/^MemAvailable:/ { print int(\$2 / 1024) }' /proc/meminfo) - $1))M /mnt/ballast"
}

on_empty_card() { # WHAT LIMIT COMMAND
    local what=$1 limit=$2 command=$3
    "$hosts" sh 1 'rm -f /root/written'
    set_cards cheap 1
    beside_client "$what" "$limit" 1 "$command"
    note "$what-rate" "$limit" "$("$hosts" exec 1 stat -c %s /root/written |
        awk -v seconds="$(tail -n 3 "$figures" | awk 'NR == 1 { print $4 }')" '{ print $1 / 1e6 / seconds }')"
    set_cards instant 1
}

print_kernel() { # ROUNDS
    local limit what
    printf '%s round(s); medians; Linux %s\n\n' "$1" "$("$hosts" exec 1 uname -r)"
    echo '| longest write to etcd, and the MB/s of a writer of 100 MiB | on the host | in a pod of 128 MiB | with 100 MiB of free memory |'
    echo '| --- | --- | --- | --- |'
    for limit in "${limits[@]}"; do
        printf '| %s |' "${limit_words[$limit]}"
        for what in plain pod full; do
            printf ' %.1f s, %.1f |' "$(median_of "$what-write" "$limit")" "$(median_of "$what-rate" "$limit")"
        done
        echo
    done
}
