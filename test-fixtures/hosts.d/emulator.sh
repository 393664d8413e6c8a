# shellcheck shell=bash disable=SC2154 # fleet, boot_seconds: set by hosts or pis
# Replaces the functions of host.sh that differ for a host in qemu: a virtual Pi, or a test host with Alpine's kernel.
# Each of the two adds `machine_of` and `fresh_card`. Killing the emulator is a power cut: data that the host's kernel has
# not flushed to the card's image is lost.
#
# The host's folder contains card, serial, pid, console.log, agentN.in and agentN.out.

stop_seconds=180
agents=(agent1 agent2)

assemble_host() { # HOST
    local agent
    mkdir -p "$fleet/$1/merged"
    rm -f "$fleet/$1"/agent*
    for agent in "${agents[@]}"; do mkfifo "$fleet/$1/$agent.in" "$fleet/$1/$agent.out"; done
    fresh_card "$1"
}

connect() {
    local port plugged=up
    port=port$(number_of "$1")
    [[ ! -e $fleet/$1/cable-out ]] || plugged=down
    ip -n "$(bridge_netns)" tuntap add dev "$port" mode tap
    ip -n "$(bridge_netns)" link set "$port" master br0 "$plugged"
}

power_on() {
    local host=$1 folder=$fleet/$1 emulator
    ! is_on "$host" || die "$host is on already"
    ! card_is_out "$host" || die "$host has no card: ${0##*/} card-in first"
    disconnect "$host"
    connect "$host"
    : >"$folder/console.log"
    emulator_of "$host"
    # Runs the emulator in a new session, so that Ctrl-C on this terminal does not end it.
    setsid nsenter --net="/run/netns/$(bridge_netns)" "${emulator[@]}" </dev/null >>"$folder/console.log" 2>&1 8>&- &
    local pid=$!
    note_pid "$host" "$pid"
    wait_for_runlevel "$host"
    # qemu sets its own timer slack when it starts.
    [[ -z ${timer_slack_ns:-} ]] || echo "$timer_slack_ns" >"/proc/$pid/timerslack_ns"
}

# Sets `emulator` to the command that runs a host.
emulator_of() { # HOST
    local host=$1 folder=$fleet/$1 agent
    machine_of "$host"
    emulator+=(-nodefaults -display none
        -chardev "file,id=console,path=$folder/console.log,append=on" -serial chardev:console
        -drive "file=$folder/card,if=none,id=card,format=raw,cache=writeback"
        -device "virtio-blk-pci,drive=card,serial=$(cat "$folder/serial")"
        -netdev "tap,id=cable,ifname=port$(number_of "$host"),script=no,downscript=no"
        -device "virtio-net-pci,netdev=cable,romfile=,mac=$(mac_of "$host")"
        -device virtio-rng-pci -device virtio-serial-pci)
    for agent in "${agents[@]}"; do
        emulator+=(-chardev "pipe,id=$agent,path=$folder/$agent" -device "virtserialport,chardev=$agent,name=$agent")
    done
}

# Offers a folder of this machine, which the host mounts by its tag.
share_folder() { # TAG FOLDER [ro]
    local options=security_model=none
    [[ ${3:-} != ro ]] || options+=,readonly=on
    emulator+=(-fsdev "local,id=$1,path=$2,$options" -device "virtio-9p-pci,fsdev=$1,mount_tag=$1")
}

note_pid() { # HOST PID
    local state
    state=$(process_state "$2")
    echo "$2 ${state#alive }" >"$fleet/$1/pid"
}

wait_for_runlevel() { # HOST
    local deadline=$((SECONDS + boot_seconds))
    until grep -q '^default runlevel reached' "$fleet/$1/console.log"; do
        is_on "$1" || boot_failed "$1" "went off while booting"
        ((SECONDS < deadline)) || boot_failed "$1" "has not reached its default runlevel in $boot_seconds s"
        sleep 0.2
    done
}

# That data is in the emulator's memory, and goes with it.
discard_unflushed_data() { :; }

shut_down() {
    local deadline=$((SECONDS + stop_seconds))
    is_on "$1" || die "$1 is off already"
    inside "$1" /sbin/poweroff || die "$1 does not power off"
    while is_on "$1"; do
        ((SECONDS < deadline)) || die "$1 has not gone off in $stop_seconds s"
        sleep 0.2
    done
    power_off "$1"
}

# Runs a command through one of the host's agents. Each of them runs one command at a time.
inside() { # HOST CMD ARGS...
    local host=$1 agent lock line='' argument
    shift
    is_on "$host" || { say "$host is off"; exit 125; }
    for argument; do line+=" '${argument//\'/\'\\\'\'}'"; done
    for agent in "${agents[@]}"; do
        exec {lock}>"$fleet/$host/$agent.lock"
        flock --nonblock "$lock" && break
        [[ $agent != "${agents[-1]}" ]] || flock "$lock"
    done
    ask_agent "$host" "$agent" "$line"
}

# Sends a command to an agent and prints its answer. The answer contains the ID of the command, because the rest of an
# earlier answer may still be in the pipe.
ask_agent() { # HOST AGENT LINE
    local pipe=$fleet/$1/$2 id=$BASHPID.$RANDOM line='' more part=none out='' err='' in from
    exec {in}<>"$pipe.in" {from}<>"$pipe.out"
    echo "$id $(base64 -w 0 <<<"$3")" >&"$in"
    while :; do
        if ! IFS= read -r -t 2 -u "$from" more; then
            line+=$more
            is_on "$1" && continue
            say "$1 went off"
            exit 125
        fi
        line+=$more
        case $line in
            "$id out")  part=out ;;
            "$id err")  part=err ;;
            "$id exit "*) break ;;
            *)  case $part in out) out+=$line ;; err) err+=$line ;; esac ;;
        esac
        line=''
    done
    base64 -d <<<"$err" >&2
    base64 -d <<<"$out"
    return "${line##* }"
}

card_new() {
    card_is_there "$1"
    fresh_card "$1"
}

# Copies the image as a sparse file, since little of it is used.
copy_card() { # HOST IMAGE
    cp --sparse=always "$2" "$fleet/$1/card"
    tr -dc a-f0-9 </dev/urandom 2>/dev/null | head -c 16 >"$fleet/$1/serial" || true
}

new_card() {
    power_off "$1"
    card_new "$1"
    power_on "$1"
}

card_out() {
    card_is_there "$1"
    mount -o loop,noatime "$fleet/$1/card" "$fleet/$1/merged" || impossible "this machine cannot mount an image"
    echo "$fleet/$1/merged"
}

card_is_there() {
    ! is_on "$1" || die "$1 is on, so its card cannot be taken out"
    ! card_is_out "$1" || die "$1's card is out already"
}

card_in() {
    card_is_out "$1" || die "$1 already has its card"
    umount "$fleet/$1/merged"
}
