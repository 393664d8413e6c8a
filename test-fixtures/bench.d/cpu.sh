# shellcheck shell=bash disable=SC2154,SC2016 # set by bench; for other shells, and backticks are Markdown
# Measures one round of the CPU time that one host and the laptop need, with the JAR and with that of an earlier commit.
# Each is installed by its own install.sh, and they take turns on the same hosts. Ratios vary by about 0.1 between runs.

cpu_times=5

# Installs the program and that of the commit, if any, on the laptop, each with its own install.sh.
install_programs() { # COMMIT
    local commit earlier
    install_on_laptop jar "$jar" <packaging/install.sh
    [[ -n $1 ]] || return 0
    commit=$(git rev-parse --short=8 "$1^{commit}")
    earlier=$PWD/bootstrap/target/etcd-bootstrap-$commit.jar
    test-fixtures/old-jar "$commit" "$earlier"
    git show "$commit:packaging/install.sh" | install_on_laptop earlier "$earlier"
}

install_on_laptop() { # SIDE JAR <INSTALL.SH
    local from=$work/release-$1
    mkdir "$from"
    cp "$2" "$from/etcd-bootstrap-0.jar"
    (cd "$from" && jar --extract --file "$2" packaging && mv packaging/etcd-bootstrap . && touch etcd-bootstrap.bash &&
        sha256sum etcd-bootstrap* >SHA256SUMS)
    sh -s -- --prefix "$work/$1" "$from" >/dev/null
}

measure_cpu() { # SIDE SIDE
    local side time task
    for side; do
        progress "round $round, $side"
        first_up "$side"
        cpu_on_host early-run "$side" etcd-bootstrap
        cpu_on_host early-status "$side" 'etcd-bootstrap status'
        # The launcher makes its archives of classes in a command's second run, and on a host in the first night.
        for task in status status up; do cpu_on_laptop learning "$side" "$task"; done
        cpu_on_host first-night "$side" "$(cron_line 2) && run-parts /etc/periodic/daily"
        for ((time = 0; time < cpu_times; time++)); do
            cpu_on_host run "$side" etcd-bootstrap
            cpu_on_host status "$side" 'etcd-bootstrap status'
            cpu_on_host alert "$side" "$(cron_line 1)"
            cpu_on_laptop laptop-up "$side" up
            cpu_on_laptop laptop-status "$side" status
        done
    done
}

first_up() { # SIDE
    local before
    fresh_laptop
    rm -rf "$work/$1/cache"
    echo /bin/true >"$work/laptop/seed/alert"
    before=$(cpu_since_boot)
    cpu_on_laptop laptop-first "$1" up --ca-dir "$work/ca-3" root@192.168.7.1{1,2,3}
    note first "$1" "$(awk -v before="$before" -v now="$(cpu_since_boot)" 'BEGIN { print now - before }')"
}

# Prints the seconds of an average host: all its processes count, etcd and the ssh server too.
cpu_since_boot() {
    local host
    for host in 1 2 3; do "$hosts" exec "$host" sh -c 'cat /proc/[0-9]*/stat 2>/dev/null || true'; done |
        awk -v tick="$(getconf CLK_TCK)" '{ sub(/.*\) /, ""); sum += $12 + $13 + $14 + $15 } END { print sum / tick / 3 }'
}

cron_line() { # QUARTERS
    echo "for quarter in \$(seq $1); do ETCD_ALERT_HOUR=0 ETCD_ALERT_PAUSE=1 run-parts /etc/periodic/15min; done"
}

cpu_on_host() { # WHAT SIDE LINE
    "$hosts" exec 1 busybox time -f "$cost" sh -c "$3" </dev/null >"$work/out-1" 2>"$work/err-1" ||
        failed "$2: $1 ended with $?" 1
    note_cpu "$1" "$2"
}

cpu_on_laptop() { # WHAT SIDE ARGUMENT...
    on_laptop env XDG_CACHE_HOME="$work/$2/cache" "$("$hosts" build)/bin/busybox" time -f "$cost" \
        "$work/$2/bin/etcd-bootstrap" "${@:3}" </dev/null >"$work/out-1" 2>"$work/err-1" || failed "$2: $1 ended with $?" 1
    note_cpu "$1" "$2"
}

note_cpu() { # WHAT SIDE
    note "$1" "$2" "$(costs_of 1 | awk '{ print $3 + $4 }')"
}

print_cpu() { # ROUNDS COMMIT
    printf '%s round(s); median (least to most); load at the end %s\n\n' "$1" "$(cut -d ' ' -f 1 /proc/loadavg)"
    echo "| CPU, s | $2 | JAR | ratio |"
    echo '| --- | --- | --- | --- |'
    cpu_row 'a run on a host with nothing to do' run
    cpu_row '`status` on a host' status
    cpu_row 'a check for alerts without news' alert
    cpu_row 'one host in a first `up`' first
    cpu_row 'a run before its first night' early-run
    cpu_row '`status` before its first night' early-status
    cpu_row 'its first night, with `verify`' first-night
    cpu_row 'the laptop in a first `up`' laptop-first
    cpu_row 'the laptop in a quiet `up`' laptop-up
    cpu_row 'the laptop in `status`' laptop-status
}

cpu_row() { # WORDS WHAT
    awk -v words="$1" -v what="$2" "$median"'
        $1 == what && $2 == "earlier" { earlier[++earliers] = $4 + 0 }
        $1 == what && $2 == "jar" { jar[++jars] = $4 + 0 }
        END {
            printf "| %s | %s | %s | %.2f |\n", words, shown(earlier, earliers), shown(jar, jars),
                median(jar, jars) / median(earlier, earliers)
        }' "$figures"
}
