# shellcheck shell=bash disable=SC2154,SC2034,SC2016 # set by world.sh, read by judge.sh; single quotes are for the hosts
# Cases with faults during a run. No half-written file may be in use and no unverified file may be executable, and the
# next run has to complete the work.
#
# Each case starts with a bare host and a seed for one member.

during() {
    hurt 'during: killed while it unpacks'       137 ''                                                    when '/usr/local/lib/etcd/.staging-*/etcd' kill_run
    hurt 'during: rc-service cannot start'       1   'rc-service'                                          fails_to start /sbin/rc-service
    [[ $class != ci ]] || return 0
    hurt 'during: /usr/local/lib fills up'       1   'no room left on the disk of /usr/local/lib'          fills_up /usr/local/lib 120 /usr/local/lib/etcd/.staging-*/etcd
    hurt 'during: /etc fills up'                 1   'no room left on the disk of /etc'                    fills_up /etc 12 '/usr/local/lib/etcd/.staging-*' 9
    hurt 'during: /var/lib/etcd-bootstrap fills up' 1 'no room left on the disk of /var/lib/etcd-bootstrap' fills_up /var/lib/etcd-bootstrap 4 '/usr/local/lib/etcd/.staging-*'
    hurt 'during: the stick is pulled while it is read' 1 '/media/usb is no longer the disk or share'   when '/usr/local/lib/etcd/.staging-*/*.tar.gz' pull_stick
    hurt 'during: the stick is pulled before the birth' 1 '/media/usb.* (is no longer the disk or share|cannot be written: the folder is gone)' when /etc/conf.d/etcd pull_stick
    hurt 'during: the stick turns read-only'     1   '/media/usb/.* cannot be written: Read-only'  when '/usr/local/lib/etcd/.staging-*/etcd' stick_read_only
    hurt 'during: each download breaks off'         1 'http://127.0.0.1:8080/.*'                           dying_source
    hurt 'during: killed before the accounts'    137 'halting before: '                                    halting add-user
    hurt 'during: killed before a file'          137 'halting before: '                                    halting 12
    hurt 'during: killed before the birth'       137 'halting before: '                                    halting draw-birth
    hurt 'during: killed before the permit'      137 'halting before: '                                    halting permit-first-start
    hurt 'during: killed before the last mark'   137 'halting before: '                                    halting confirm-started
    hurt 'during: a power cut while it unpacks'    137 ''                                                  when '/usr/local/lib/etcd/.staging-*/etcd' power_goes
    hurt 'during: adduser fails'                 1   'adduser'                                             fails_always /usr/sbin/adduser
    hurt 'during: rc-update fails'               1   'rc-update'                                           fails_always /sbin/rc-update
}

# hurt NAME EXIT WORDS DAMAGE ARGS...: a case like `bad` in judge.sh. DAMAGE may start a process in the background that
# disturbs the run.
hurt() {
    local name=$1 expected=$2 words=$3 status=0 arguments=() program=() progress=yes beside=''
    shift 3
    chosen "$name" || return 0
    world=spent seed=$work/one
    faults=()
    renew_stick
    new_card
    "$@" || fault "the damage could not be made"
    run_program || status=$?
    beside_ends
    [[ $status != 143 ]] || status=137
    judge_exit "$expected" "$status"
    [[ $expected != 1 ]] || judge_form "$status"
    judge_words "$words"
    cp "$own/err" "$own/message"
    nothing_unverified_is_executable
    note_files "$own/left"
    undo_all
    completes
    note_files "$own/whole"
    no_half_file
    : >"$own/changed"
    conclude "$name" "$status" "$own/message" | sed 's/, host unchanged/; then the next run completed it/'
}

# Allows only executable files that belong to the verified release or came with the JAR.
nothing_unverified_is_executable() {
    local file sum
    find "$root"/usr/local -xdev -type f -perm /111 2>/dev/null >"$own/executable" || true
    while IFS= read -r file; do
        case $file in
            */etcd-run) cmp -s "$file" "$here/../openrc/etcd-run" || fault "${file#"$root"} is an incomplete script" ;;
            # send-alert's TITLE names the cluster, so that line differs.
            */send-alert)
                cmp -s <(grep -v ^TITLE= "$file") <(grep -v ^TITLE= "$here/../bootstrap/src/main/sh/cron/send-alert") ||
                    fault "${file#"$root"} is an incomplete script"
                ;;
            "$root"/usr/local/bin/etcdctl)
                cmp -s "$file" "$here/../bootstrap/src/main/sh/bin/etcdctl" || fault "${file#"$root"} is an incomplete script"
                ;;
            */bin/etcd-bootstrap) cmp -s "$file" "$here/../packaging/etcd-bootstrap" || fault "${file#"$root"} is an incomplete script" ;;
            *)
                sum=$(b2sum <"$file" | cut -d' ' -f1)
                grep -q "$sum" "$work/release-sums" || fault "${file#"$root"} is executable, but not part of the release"
                ;;
        esac
    done <"$own/executable"
}

# Writes the name and checksum of each file that is in use. Hidden files are only temporary.
note_files() { # INTO
    (
        cd "$root" || exit
        find etc/etcd etc/conf.d/etcd etc/init.d/etcd etc/profile.d/etcd.sh etc/passwd etc/group etc/hosts usr/local \
            var/lib/etcd-bootstrap/install.yml -type f ! -name '.*' ! -path '*/.*' -print0 2>/dev/null | sort -z | xargs -0 b2sum
    ) >"$1" 2>/dev/null || true
}

# Each file that the damaged run left must be unchanged or gone after the next run. Only lines are added to /etc/passwd,
# /etc/group and /etc/hosts.
no_half_file() {
    local sum file
    while read -r sum file; do
        case $file in
            etc/passwd|etc/group|etc/hosts) [[ -s $root/$file ]] || fault "$file is empty" ;;
            *) ! grep -q "  $file\$" "$own/whole" || grep -q "$sum  $file\$" "$own/whole" || fault "$file was in use, but incomplete" ;;
        esac
    done <"$own/left"
}

completes() {
    by_resident || { fault "the next run failed"; sed 's/^/        next run: /' "$own/out" "$own/err" >>"$own/message"; return 0; }
    grep -q 'is a healthy member (' "$own/out" || fault "the next run did not say that it is healthy"
    { by_resident && grep -q '^nothing to change' "$own/out"; } || fault "the run after that found something to change"
}

# Pauses the run as soon as a file that matches PATTERN exists, and runs COMMAND in the meantime. The loop on the host
# looks for the file without a pause, because it would otherwise be too late on a busy machine.
when() { # PATTERN COMMAND ARGS...
    local watch="
        : >/run/watching
        until [ -s /run/etcd-bootstrap/lock ]; do usleep 5000; done
        java=\$(cat /run/etcd-bootstrap/lock)
        until set -- $1; [ -e \"\$1\" ]; do [ -e /proc/\$java ] || exit 1; done
        kill -STOP \$java"
    shift
    (
        on sh -ec "$watch" || exit 1
        "$@" || true
        on sh -c 'kill -CONT $(cat /run/etcd-bootstrap/lock)' || true
    ) >/dev/null 2>&1 &
    beside=$!
    until [[ -e $root/run/watching ]]; do kill -0 "$beside" || return 1; sleep 0.01; done
    case $1 in
        pull_stick)      undo "'$hosts' plug 1 '$stick'" ;;
        stick_read_only) undo "on mount -o remount,rw,bind /media/usb" ;;
        kill_run)        program=("${program_itself[@]}") ;;
        power_goes)      program=("${program_itself[@]}"); undo "'$hosts' boot 1; is_booted" ;;
    esac
}

# Waits until the background process that `when` has started ends, for at most a minute, and then kills it.
beside_ends() {
    local try
    [[ -n $beside ]] || return 0
    for ((try = 0; try < 600; try++)); do
        kill -0 "$beside" 2>/dev/null || break
        sleep 0.1
    done
    kill "$beside" 2>/dev/null || true
    wait "$beside" 2>/dev/null || fault "the run was not disturbed as planned"
}

pull_stick() { "$hosts" unplug 1; }
stick_read_only() { on mount -o remount,ro,bind /media/usb; }
kill_run() { on sh -c 'kill -9 $(pidof java)'; }
power_goes() { "$hosts" power-cut 1; }
halting() { program=("${test_main[@]}" io.github.etcdbootstrap.cli.HaltingMain "$1"); }

# Mounts a small disk at FOLDER and fills it up while the run unpacks the release. So there is enough space when the
# program checks it, but none, or only BLOCKS of 4 KiB, when it writes.
fills_up() { # FOLDER MEGABYTES PATTERN [BLOCKS]
    local folder=$1 left=${4:-0}
    on sh -ec "mkdir -p $folder /srv/was; cp -a $folder/. /srv/was; $(small_disk "$folder" "$2"); cp -a /srv/was/. $folder; rm -r /srv/was"
    undo "on sh -c 'rm -f $folder/filler; mkdir -p /srv/was; cp -a $folder/. /srv/was; umount $folder; cp -a /srv/was/. $folder; rm -r /srv/was'"
    when "$3" on sh -c "free=\$(df -k $folder | awk 'END { print int(\$4 / 4) }'); dd if=/dev/zero of=$folder/filler bs=4k count=\$((free - $left))"
}

dying_source() {
    cp "$(echo "$stick"/etcd-v*.tar.gz)" "$root/srv/release"
    rm "$stick"/etcd-v*.tar.gz
    yml_edit 's|^etcd:|etcd:\n  sources: ["http://127.0.0.1:8080"]|'
    on sh -c 'while true; do { printf "HTTP/1.1 200 OK\r\nContent-Length: 22000000\r\nConnection: close\r\n\r\n"; head -c 3000000 /srv/release; } | nc -l -p 8080 >/dev/null; done' \
        >/dev/null 2>&1 </dev/null &
    undo "kill $!; on killall nc 2>/dev/null; renew_stick"
}

fails_always() { fails_to '' "$1"; }

# Replaces a program of the host with a script that runs it, but fails if WORD is among the arguments.
fails_to() { # WORD PROGRAM
    keep "$2"
    rm "$root$2"
    printf '#!/bin/sh\ncase " $* " in *" %s"*) echo "%s: it is Monday" >&2; exit 1 ;; esac\nexec %s "$@"\n' \
        "$1" "${2##*/}" "/srv/was-${2##*/}" >"$root$2"
    chmod 755 "$root$2"
    cp -a "$own/kept$2" "$root/srv/was-${2##*/}"
}
