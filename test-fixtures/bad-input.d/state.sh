# shellcheck shell=bash disable=SC2154,SC2034 # set by world.sh, read by judge.sh
# Cases with damaged records of earlier runs: install.yml, births and marks. Some are on a bare host, and others on one
# that runs a cluster of one member.

# A run repeats its checks for 30 s before it refuses, if the reason may go away. `plan` refuses at once, so most cases
# use that.
remembered() {
    local nl=$'\n'
    bad  'card: install.yml is cut short'  2 '/var/lib/etcd-bootstrap/install.yml:1: not valid YAML' install_is 'install-id: "12'
    bad  'card: of another member'         4 'refused: /var/lib/etcd-bootstrap/install.yml says this card belongs to x-k3s-m-2' install_is_of x-k3s-m-2
    bad  'plan: birth is cut short, and a mark is there' 4 "refused: /media/usb/birth.yml cannot be used: it is incomplete" birth_cut_with_mark
    bad  'plan: birth with another token'  4 'its IDs do not match its token'          birth_edited
    bad  'plan: an earlier birth is cut short' 2 '/media/usb/birth-old.yml cannot be used'           earlier_birth_cut
    bad  'plan: the mark that this host has run is cut short' 4 'refused: x-k3s-m-1 has run as member [0-9a-f]+ before' mark_cut started
    bad  'plan: the mark that this host has left is cut short' 4 'refused: x-k3s-m-1 has left this cluster' mark_cut left
    bad  'plan: the seed is not shared'    4 'refused: the seed in /srv/seed is not shared'           seed_on_card
    bad  'plan: a seed that is read-only'  4 "refused: the seed in /media/usb is not shared${nl}/media/usb is read-only" seed_read_only
    bad  'plan: data of an unknown cluster' 4 'refused: /var/lib/etcd holds data that etcd cannot open: .*0000000000000000-0000000000000000.wal' data_of_nobody
    [[ $class != ci ]] || return 0
    bad  'birth is cut short, and a mark is there' 4 "refused: /media/usb/birth.yml cannot be used: it is incomplete" run_and birth_cut_with_mark
}

formed() {
    local begins=formed
    # One worker runs all of these cases, because forming the cluster takes longer than all of them together.
    [[ -z $work ]] || mkdir "$work/taken/formed" 2>/dev/null || return 0
    bad  'formed: a damaged certificate'     2 '/media/usb/x-k3s-m-1.pem is empty'                   in_place_of x-k3s-m-1.pem empty
    bad  'formed: a damaged cluster.yml'   2 '/media/usb/cluster.yml:2: .membres.'                    yml_edit 's/^members/membres/'
    bad  'formed: another minor version'   4 'refused: etcd 3.5.2 → 3.6.1: each member has to run'                     yml_edit 's/^  version.*/  version: 3.6.1/'
    bad  'formed: another data folder'     4 'refused: '                                              yml_add 'data-dir: /srv/etcd'
    bad  'plan: formed: a lower version'         3 ''                                                 also_plan lower
    [[ $class != ci ]] || return 0
    bad  'formed: a lower version, at a boot'         4 'refused: '                                   lower_at_boot
    bad  'formed: no room for a newer version' 2 'no room on the file system at /usr/local/lib for /usr/local/lib/etcd/v3.5.16, .*: free 1[0-9] MiB, needed 89 MiB' newer_without_room
    bad  'formed: a missing file on a read-only disk' 2 'the file system at /etc is read-only, but /etc/profile.d/etcd.sh must be written there' gone_from_read_only
    bad  'formed: birth.yml is gone'       4 'refused: the seed in /media/usb does not know the cluster' run_and stopped_without birth.yml
}

lower() { yml_edit 's/^  version.*/  version: 3.5.1/;/sha256/d'; }
lower_at_boot() { lower; arguments=(apply --unattended); }
newer_without_room() { yml_edit 's/^  version.*/  version: 3.5.16/;/sha256/d'; no_room_on_disk /usr/local/lib 20; }
gone_from_read_only() { keep /etc/profile.d/etcd.sh; rm "$root/etc/profile.d/etcd.sh"; read_only /etc; }

stopped_without() { on rc-service etcd stop >/dev/null; undo "on rc-service etcd start"; without "$@"; }
run_and() { "$@"; arguments=(); }

install_is_of() { # MEMBER
    install_is "install-id: \"00112233445566778899aabbccddeeff\"\nmember: \"$1\"\ndisk: \"unknown\"\n"
}

# Puts a valid birth into the seed. `plan` prints one if the seed is not shared.
born() {
    cp -r "$stick" "$root/srv/seed"
    by_resident plan --seed /srv/seed || true
    sed -n 's/^  //; /^# How this cluster/,/^# end$/p' "$own/out" >"$stick/birth.yml"
    rm -r "$root/srv/seed"
    grep -q '^# end$' "$stick/birth.yml"
    arguments=(plan)
}

member_id() { # NAME
    sed -n "/name: \"$1\"/,/member-id/s/.*member-id: \"\(.*\)\"/\1/p" "$stick/birth.yml"
}

mark_of() { # NAME STATE
    mkdir -p "$stick/members"
    echo "$stick/members/$1-$(member_id "$1").$2"
}

birth_cut_with_mark() {
    born
    : >"$(mark_of x-k3s-m-2 started)"
    truncate -s 200 "$stick/birth.yml"
}

birth_edited() { born; sed -i 's/^token: .*/token: "x-k3s-00000000"/' "$stick/birth.yml"; }
earlier_birth_cut() { born; mv "$stick/birth.yml" "$stick/birth-old.yml"; truncate -s 200 "$stick/birth-old.yml"; }
mark_cut() { born; printf 'token: "x' >"$(mark_of x-k3s-m-1 "$1")"; }

seed_on_card() {
    keep /srv/seed
    cp -r "$stick" "$root/srv/seed"
    arguments=(plan --seed /srv/seed)
}

seed_read_only() {
    read_only /media/usb
    arguments=(plan)
}

data_of_nobody() {
    keep /var/lib/etcd
    mkdir -p "$root/var/lib/etcd/member/wal"
    echo data >"$root/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal"
    arguments=(plan)
}
