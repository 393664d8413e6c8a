# shellcheck shell=bash disable=SC2154 # here, work: set by selftest
# Tests which Java the launcher uses, in a root that has only busybox. Each Java here is a script that prints its own
# folder and its arguments.

bare=$work/launcher

fresh() {
    rm -rf "$bare"
    mkdir -p "$bare"/{bin,usr/bin,usr/lib/jvm,usr/local/bin,dev,etc}
    : >"$bare/etc/alpine-release"
    : >"$bare/dev/null"
    cp "$("$here/../test-fixtures/hosts" build)/bin/busybox" "$bare/bin/"
    chroot "$bare" /bin/busybox --install -s /bin
    cp "$here/etcd-bootstrap" "$bare/usr/local/bin/"
}

java_in() { # FOLDER [VERSION]
    mkdir -p "$bare/usr/lib/jvm/$1/bin"
    printf '#!/bin/sh\necho "%s" "$@"\n' "$1" >"$bare/usr/lib/jvm/$1/bin/java"
    chmod +x "$bare/usr/lib/jvm/$1/bin/java"
    [[ -z ${2-} ]] || printf 'IMPLEMENTOR="x"\nJAVA_VERSION="%s"\n' "$2" >"$bare/usr/lib/jvm/$1/release"
}

link_java() { ln -sfn "../lib/jvm/$1/bin/java" "$bare/usr/bin/java"; }

uses() { # FOLDER [LAUNCHER PREFIX]
    local said
    said=$(env -i PATH=/bin:/usr/bin "$(command -v chroot)" "$bare" /bin/sh "${2:-/usr/local/bin/etcd-bootstrap}" status)
    echo "$said"
    [[ $said == "$1 "*" -jar ${3:-/usr/local}/lib/etcd-bootstrap/etcd-bootstrap.jar status" ]]
}

finds_its_jar() {
    mkdir -p "$bare/my tools"/{bin,lib/etcd-bootstrap}
    cp "$here/etcd-bootstrap" "$bare/my tools/bin/"
    : >"$bare/my tools/lib/etcd-bootstrap/etcd-bootstrap.jar"
    ln -s '../../my tools/bin/etcd-bootstrap' "$bare/usr/bin/relative"
    ln -s /usr/bin/relative "$bare/eb"
    uses mine eb '/my tools'
}

# The `java` on the PATH stands for the one that macOS has without a Java.
on_a_mac() {
    fresh
    rm "$bare/etc/alpine-release" "$bare/bin/uname"
    mkdir -p "$bare/usr/libexec" "$bare/opt/homebrew/opt"
    printf '#!/bin/sh\necho Darwin\n' >"$bare/bin/uname"
    printf '#!/bin/sh\necho "Unable to locate a Java Runtime" >&2; exit 1\n' | tee "$bare/usr/bin/java" >"$bare/usr/libexec/java_home"
    chmod +x "$bare"/{bin/uname,usr/bin/java,usr/libexec/java_home}
    names_the_package 'brew install openjdk@25'
    java_in openjdk 25
    mv "$bare/usr/lib/jvm/openjdk" "$bare/opt/homebrew/opt/"
    uses openjdk
}

names_the_package() { # COMMAND
    local status=0
    env -i PATH=/bin:/usr/bin "$(command -v chroot)" "$bare" /bin/sh /usr/local/bin/etcd-bootstrap >"$work/said" 2>&1 || status=$?
    cat "$work/said"
    [[ $status == 2 ]] && grep -q "^  do: $1" "$work/said"
}

waits_as_if_it_were_java() {
    cat >"$bare/usr/lib/jvm/mine/bin/java" <<-'END'
		#!/bin/sh
		trap 'echo ended; exit 143' TERM
		read -r line
		echo "$line"
		[ "$line" = wait ] || exit 3
		while :; do sleep 0.1; done
	END
    [[ $(echo hello | by_root || echo "and $?") == $'hello\nand 3' ]]
    stops_once
}

stops_once() {
    local launcher status=0
    rm -f "$work/said"
    by_root <<<wait >"$work/said" &
    launcher=$!
    until grep -qs wait "$work/said"; do sleep 0.1; done
    kill "$launcher"
    wait "$launcher" || status=$?
    [[ $status == 143 && $(cat "$work/said") == $'wait\nended' ]]
}

by_root() { exec env -i PATH=/bin:/usr/bin "$(command -v chroot)" "$bare" /bin/sh /usr/local/bin/etcd-bootstrap; }

fresh
check 'without Java, the package is named'                 names_the_package 'apk add openjdk17-jre-headless '
java_in java-11-openjdk
check 'an old Java, if it is the only one'                 uses java-11-openjdk
java_in java-17-openjdk 17.0.15
check 'a Java that is not on the PATH'                     uses java-17-openjdk
link_java java-11-openjdk
check 'a newer Java instead of an old one on the PATH'     uses java-17-openjdk
java_in java-11-openjdk 21.0.1
check 'the release file counts, not the name of the folder' uses java-11-openjdk
java_in java-1.8-openjdk/jre
link_java java-1.8-openjdk/jre
java_in java-11-openjdk 11.0.2
check 'Java 8 is older than 17'                            uses java-17-openjdk
java_in mine
link_java mine
check 'a Java of unknown version'                          uses mine
check 'the JAR in its own prefix, also through links'      finds_its_jar
check 'input, output, exit code and signals are passed on' waits_as_if_it_were_java
check 'on a Mac, without a Java and with one from Homebrew'  on_a_mac
