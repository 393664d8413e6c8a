# shellcheck shell=bash disable=SC2154 # here, fleet: set by hosts
# The machine that runs the hosts: what it needs, the folder of the fleet, and the names and numbers of the hosts.

workers=()

say() { echo "${0##*/}: $*" >&2; }
die() { say "$*"; exit 1; }
usage_error() { say "$* (see: ${0##*/} help)"; exit 2; }
impossible() { say "$*"; exit 3; }

require_root() { ((EUID == 0)) || impossible "must be root (it makes namespaces and mounts)"; }

require_machine() {
    require_programs ip:iproute2 unshare:util-linux nsenter:util-linux setpriv:util-linux
    unshare --mount --uts --ipc --net --pid --fork true 2>/dev/null || impossible "this machine does not allow namespaces"
    grep -qw overlay /proc/filesystems || modprobe overlay 2>/dev/null || impossible "the kernel has no overlay file system"
}

require_programs() { # PROGRAM:PACKAGE...
    local pair missing=()
    for pair; do
        command -v "${pair%%:*}" >/dev/null || missing+=("${pair##*:}")
    done
    ((${#missing[@]} == 0)) || impossible "missing packages: $(printf '%s\n' "${missing[@]}" | sort -u | tr '\n' ' ')(run test-fixtures/packages)"
}

# Creates the fleet's folder. If two processes start the same fleet at the same time, mkdir fails for one of them.
claim_fleet() {
    mkdir "$fleet" 2>/dev/null || {
        [[ -d $fleet ]] || die "cannot make $fleet"
        die "fleet $FLEET is already up, or only partly removed: run hosts down first"
    }
    case $(stat -f -c %T "$fleet") in
        tmpfs|overlayfs) rmdir "$fleet"; impossible "${fleet%/*} is not on a disk: set TMPDIR to a folder that is" ;;
    esac
}

require_fleet() { [[ -d $fleet ]] || die "fleet $FLEET is not up"; }

name_of() { echo "x-k3s-m-$1"; }
number_of() { echo "${1##*-}"; }
address_of() { echo "192.168.7.$((10 + $(number_of "$1")))"; }
mac_of() { printf '02:00:c0:a8:07:%02x\n' $((10 + $(number_of "$1"))); }

all_hosts() {
    local folder
    for folder in "$fleet"/x-k3s-m-*/; do
        [[ ! -d $folder ]] || basename "$folder"
    done
}

find_host() { # NUMBER|NAME
    local name=$1
    [[ $name =~ ^[0-9]+$ ]] && name=$(name_of "$name")
    [[ $name == x-k3s-m-[1-7] && -d $fleet/$name ]] || return 1
    echo "$name"
}

one_host() {
    require_fleet
    host=$(find_host "${1:-}") || die "fleet $FLEET has no host ${1:-}"
}

# For a host with Alpine's kernel, replaces the functions of host.sh in this process.
# shellcheck source=/dev/null
load_kind() { # HOST
    [[ -e $fleet/$1/alpine ]] || return 0
    source "$here/hosts.d/emulator.sh"
    source "$here/hosts.d/alpine-host.sh"
}

on_each() { # FUNCTION HOST...
    local work=$1 names=() name worker status=0
    shift
    (($#)) || usage_error "which host?"
    require_fleet
    if [[ $* == all ]]; then
        mapfile -t names < <(all_hosts)
    else
        for name; do
            one_host "$name"
            names+=("$host")
        done
    fi
    hold_fleet
    for name in "${names[@]}"; do
        { load_kind "$name"; "$work" "$name"; } &
        workers+=($!)
    done
    for worker in "${workers[@]}"; do wait "$worker" || status=1; done
    workers=()
    return "$status"
}

# Takes a shared lock. When an `up` is killed, its child processes go on for a while and keep the lock, so that `down`
# can wait for them.
hold_fleet() {
    exec 8>"$fleet/lock"
    flock --shared 8
}

# Waits in the background until the process OWNER ends, then takes the fleet down, since a test that is killed cannot do
# it. Repeats that while the folder exists, because processes that the test had started may create it again.
down_after_owner() { # SCRIPT
    # shellcheck disable=SC2016
    setsid bash -c 'while [[ -d $1 ]]; do kill -0 "$OWNER" || "$0" down; sleep 1; done' "$1" "$fleet" \
        </dev/null >/dev/null 2>&1 &
}

wait_for_holders() {
    exec 8>"$fleet/lock"
    flock --wait "$boot_seconds" 8 || say "a process is still working on fleet $FLEET; going on anyway"
}

stop_workers() {
    local worker
    for worker in "${workers[@]}"; do kill "$worker" 2>/dev/null || true; done
    wait
}

# Removes everything when `up` fails or is interrupted, since an incomplete fleet is of no use.
abandon_fleet() {
    local status=$?
    trap - EXIT
    trap '' INT TERM HUP
    stop_workers
    fleet_down || true
    exit "$status"
}

fleet_down() {
    [[ -d $fleet ]] || { remove_networks; return 0; }
    wait_for_holders
    for host in $(all_hosts); do switch_off_for_good "$host" & done
    wait
    remove_networks
    unmount_below "$fleet"
    rm -rf "$fleet"
}

switch_off_for_good() { # HOST
    power_off "$1"
    [[ ! -e $fleet/$1/slow ]] || uncover_card "$1"
}

list_hosts() {
    local host pid
    for host in $(all_hosts); do
        if pid=$(init_pid "$host"); then
            echo "$host $(address_of "$host") on $pid"
        else
            echo "$host $(address_of "$host") off -"
        fi
    done
}
