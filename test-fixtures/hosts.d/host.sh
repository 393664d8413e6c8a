# shellcheck shell=bash disable=SC2154 # here, fleet: set by hosts
# A host: its folder, switching it on and off, and running commands on it.
#
# A host's folder contains card.img (see card.sh), given (its name and mount points), media, pid and console.log.

boot_seconds=300
path_inside=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

assemble_host() { # HOST
    local host=$1 folder=$fleet/$1
    mkdir -p "$folder"/{reader,merged,given/etc}
    share_mounts "$folder"/{reader,merged}
    make_card "$host"
    echo "$host" >"$folder/given/etc/hostname"
    printf '127.0.0.1\t%s localhost localhost.localdomain\n::1\tlocalhost localhost.localdomain\n' "$host" >"$folder/given/etc/hosts"
    : >"$folder/binds"
    make_media "$host"
}

# Makes the mounts below a folder shared. Otherwise other hosts, and commands that run in the network's namespace, would
# get private copies of them, and a card that was taken out of the reader would stay in use.
share_mounts() { # FOLDER...
    local folder
    for folder; do
        mount --bind "$folder" "$folder"
        mount --make-private "$folder"
        mount --make-shared "$folder"
    done
}

card_is_out() { [[ -e $fleet/$1/merged/etc ]]; }

power_on() {
    local host=$1 folder=$fleet/$1 netns
    ! is_on "$host" || die "$host is on already"
    ! card_is_out "$host" || die "$host has no card: hosts card-in first"
    take_out_of_reader "$host"
    cover_card "$host"
    disconnect "$host"
    connect "$host"
    netns=$(host_netns "$host")
    # The line that wait_for_runlevel looks for must not be found in the output of the last boot.
    : >"$folder/console.log"
    exec_with_limits setsid "$here/hosts.d/power" "$netns" "$folder" "$(cat "$fleet/root")" "$(cat "$fleet/java-home" 2>/dev/null || true)" \
        </dev/null >>"$folder/console.log" 2>&1 8>&- &
    wait_for_runlevel "$host" $!
}

# Replaces this process with a command that may not set the machine's clock, load modules or access its hardware, since
# the hosts share the kernel. The limits for open files are Alpine's.
exec_with_limits() {
    ulimit -Sn 1024
    ulimit -Hn 4096
    exec setpriv --bounding-set=-sys_time,-sys_module,-sys_rawio "$@"
}

wait_for_runlevel() { # HOST LAUNCHER
    local host=$1 deadline=$((SECONDS + boot_seconds))
    until [[ $(<"$fleet/$host/console.log") == *'default runlevel reached'* ]]; do
        kill -0 "$2" 2>/dev/null || boot_failed "$host" "went off while booting"
        ((SECONDS < deadline)) || boot_failed "$host" "has not reached its default runlevel in $boot_seconds s"
        sleep 0.1
    done
}

boot_failed() { # HOST WHAT
    tail -n 20 "$fleet/$1/console.log" >&2
    die "$1 $2; its console is above"
}

power_cut() {
    is_on "$1" || die "$1 is off already"
    switch_port "$1" down
    discard_unflushed_data "$1"
    power_off "$1"
}

shut_down() {
    is_on "$1" || die "$1 is off already"
    (inside "$1" /sbin/openrc shutdown) >>"$fleet/$1/console.log" 2>&1 </dev/null || die "$1 did not stop its services in order"
    power_off "$1"
}

# Pulls the cable first. The kernel closes the connections of processes that it kills, but a Pi that loses its power
# tells nobody.
power_off() {
    local host=$1 pid
    ip -n "$(bridge_netns)" link set "port$(number_of "$host")" down 2>/dev/null || true
    # The host may have switched itself off just now.
    ! pid=$(init_pid "$host") || kill -KILL "$pid" 2>/dev/null || true
    # If the host was paused, so is a `hosts exec` that runs there. It would keep the host's first process from ending.
    kill_strays "$(host_netns "$host")"
    while is_on "$host"; do sleep 0.01; done
    disconnect "$host"
    rm -f "$fleet/$host/pid"
}

new_card() {
    power_off "$1"
    make_card "$1"
    power_on "$1"
}

alpine_card() { # HOST
    local host=$1 system
    [[ $machine == amd64 ]] || impossible "a host with Alpine's kernel needs a machine with amd64"
    has_loop_devices || impossible "a host with Alpine's kernel needs loop devices"
    "$here/packages" --alpine >&2
    system=$(alpine_system)
    power_off "$host"
    remove_card "$host"
    echo "$system" >"$fleet/$host/alpine"
    load_kind "$host"
    assemble_host "$host"
}

# Sets `host`, for a verb that needs its namespaces.
ordinary_host() { # HOST
    one_host "$@"
    [[ ! -e $fleet/$host/alpine ]] || usage_error "$host has Alpine's kernel, and this works only with ordinary hosts"
}

card_out() {
    local host=$1 folder=$fleet/$1 java_home card
    ! is_on "$host" || die "$host is on, so its card cannot be taken out"
    ! card_is_out "$host" || die "$host's card is out already"
    card=$(card_folder "$host")
    mount -t overlay -o "lowerdir=$folder/given:$fleet/java:$(cat "$fleet/root"),upperdir=$card/disk,workdir=$card/work" overlay "$folder/merged"
    java_home=$(cat "$fleet/java-home" 2>/dev/null || true)
    if [[ -n $java_home ]]; then
        mount --bind "$java_home" "$folder/merged$java_home"
        mount -o remount,bind,ro "$folder/merged$java_home"
    fi
    echo "$folder/merged"
}

card_in() {
    card_is_out "$1" || die "$1 already has its card"
    umount --recursive "$fleet/$1/merged"
}

is_on() { init_pid "$1" >/dev/null; }

# Prints the PID of the host's init. Also compares the time at which the process started, because the PID may have been
# given to another process since then.
init_pid() { # HOST
    local pid started
    read -r pid started 2>/dev/null <"$fleet/$1/pid" || return 1
    [[ $(process_state "$pid") == "alive $started" ]] || return 1
    echo "$pid"
}

process_state() { # PID
    local stat
    stat=$(cat "/proc/$1/stat" 2>/dev/null) || return 0
    read -r -a stat <<<"${stat##*) }"
    [[ ${stat[0]} == [ZX] ]] || echo "alive ${stat[19]}"
}

run_inside() { # HOST CMD ARGS...
    local host
    host=$(find_host "${1:-}") || { say "fleet $FLEET has no host ${1:-}"; exit 125; }
    (($# > 1)) || usage_error "exec takes a command"
    shift
    load_kind "$host"
    inside "$host" "$@"
}

run_lines() { # HOST LINES
    local status=0
    (inside "$1" /bin/sh -c "$2") || status=$?
    [[ ! -e $fleet/$1/card.img ]] || ! is_on "$1" || sync --file-system "$(card_folder "$1")" || true
    return "$status"
}

inside() { # HOST CMD ARGS...
    local pid
    pid=$(init_pid "$1") || { say "$1 is off"; exit 125; }
    refuse_own_kernel "$1"
    shift
    enter "$pid" -- "$@"
}

# A host with its own kernel cannot be entered: a command in its namespaces would run on this machine.
refuse_own_kernel() { # HOST
    [[ ! -e $fleet/$1/starts-from ]] || { say "$1 has a kernel of its own: reach it by ssh"; exit 125; }
}

login_shell() {
    local pid
    pid=$(init_pid "$1") || die "$1 is off"
    refuse_own_kernel "$1"
    enter "$pid" "TERM=${TERM:-dumb}" -- /bin/sh -l
}

enter() { # PID VARIABLE=VALUE... -- CMD ARGS...
    local pid=$1 variables=()
    shift
    while [[ $1 != -- ]]; do variables+=("$1"); shift; done
    exec_with_limits env -i PATH="$path_inside" HOME=/root "${variables[@]}" "$(command -v nsenter)" --target "$pid" --mount --uts --ipc --net --pid "$@"
}
