# shellcheck shell=bash disable=SC2154 # here, work: set by selftest; root, places: by install.sh
# Interrupts install.sh at each of its commands. Has to run after the part `install`.

shimmed=(cat chmod cp find ln mkdir mv readlink rm rmdir sha256sum sync tail wget)

make_shims() {
    local name
    mkdir "$root/shims"
    for name in "${shimmed[@]}"; do shim >"$root/shims/$name"; done
    chmod 755 "$root"/shims/*
}

# Prints a wrapper for a command. It counts the calls in /n, and the one with the number in /at fails or kills the run.
shim() {
    cat <<-'END'
		#!/bin/sh
		read -r n </n; n=$((n + 1)); echo $n >/n
		read -r at how </at
		[ $n != "$at" ] || {
		  echo "${0##*/}" >/who
		  [ "$how" = fails ] || kill -9 0
		  exit 1
		}
		exec /bin/"${0##*/}" "$@"
	END
}

# Cuts the script off after each line, and after each byte of the last ones: it must not install anything.
cut_short() {
    local size at
    fresh
    mkdir -p "$root/part"
    cp "$root/new"/* "$root/part/"
    size=$(stat -c %s "$here/install.sh")
    for at in $(grep -bo '$' "$here/install.sh" | cut -d: -f1) $(seq $((size - 60)) $((size - 2))); do
        ((at < size - 1)) || continue
        head -c "$at" "$here/install.sh" >"$root/part/install.sh"
        inside sh /part/install.sh >"$work/cut" 2>&1 && [[ -s $work/cut ]] && return 1
        [[ -z $(find "$root/usr/local" -type f) ]] || { echo "cut at byte $at, it still installs files"; return 1; }
    done
}

# each_command HOW JUDGE: interrupts each command in turn, on a new host and over an old release.
each_command() {
    local start at status before
    for start in fresh with_old; do
        for ((at = 1; ; at++)); do
            echo 0 >"$root/n"
            echo "0 -" >"$root/at"
            : >"$root/who"
            $start >/dev/null
            before=$(tree)
            echo 0 >"$root/n"
            echo "$at $1" >"$root/at"
            status=0
            setsid -w chroot "$root" /bin/busybox env -i PATH=/shims:/usr/bin:/bin \
                /new/install.sh >"$work/out" 2>&1 || status=$?
            [[ -s $root/who ]] || break
            "$2" || { echo "$start, command $at, $(cat "$root/who") $1: status $status"; cat "$work/out"; return 1; }
        done
        echo "$start: $((at - 1)) commands"
        ((at > 20)) || return 1
    done
}

# Checks that each file is a complete one of either release, and that the next run completes the installation.
whole() {
    local place
    for place in "${places[@]}"; do
        [[ ! -e $root/$place ]] || cmp -s "$root/$place" "$(file_of new "$place")" ||
            cmp -s "$root/$place" "$(file_of old "$place")" || return 1
    done
    install >/dev/null && in_place new
}

file_of() { # RELEASE PLACE
    case $2 in
        *.jar) echo "$root/$1"/etcd-bootstrap-*.jar ;;
        */bin/*) echo "$root/$1/etcd-bootstrap" ;;
        *) echo "$root/$1/etcd-bootstrap.bash" ;;
    esac
}

# If `rm` failed, hidden temporary files may stay until the next run.
done_or_undone() {
    if ((status == 0)); then
        whole
    else
        grep -q '^  do: ' "$work/out" || return 1
        case $(cat "$root/who") in
            rm | rmdir) whole ;;
            *) diff <(echo "$before") <(tree) ;;
        esac
    fi
}

make_shims
check 'a script that was cut short does nothing'   cut_short
check 'killed at any command, it leaves complete files, and the next run finishes' each_command kills whole
check 'if any command fails, everything or nothing is installed' each_command fails done_or_undone
