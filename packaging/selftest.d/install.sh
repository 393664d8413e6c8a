# shellcheck shell=bash disable=SC2154,SC2016,SC2119,SC2120 # here, work: set by selftest
# Tests install.sh in a root that contains only busybox.

root=$work/root
busybox=$("$here/../test-fixtures/hosts" build)/bin/busybox
places=(usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar usr/local/bin/etcd-bootstrap
    usr/local/share/bash-completion/completions/etcd-bootstrap)

make_root() {
    mkdir -p "$root"/{bin,dev,etc,tmp,usr/local/{bin,lib,share},usr/bin}
    : >"$root/etc/alpine-release"
    : >"$root/dev/null"
    mount --bind /dev/null "$root/dev/null"
    cp "$busybox" "$root/bin/"
    chroot "$root" /bin/busybox --install -s /bin
    release "$root/new" 0.2.0 new
    release "$root/old" 0.1.9 old
}

release() { # FOLDER VERSION WORD
    mkdir "$1"
    yes "$3 jar" | head -c 300000 >"$1/etcd-bootstrap-$2.jar" || true
    { cat "$here/etcd-bootstrap"; echo "# $3 launcher"; } >"$1/etcd-bootstrap"
    echo "$3 completion" >"$1/etcd-bootstrap.bash"
    cp "$here/install.sh" "$1/"
    (cd "$1" && sha256sum -- * >SHA256SUMS)
}

inside() { chroot "$root" /bin/busybox env -i PATH=/usr/local/bin:/usr/bin:/bin "$@"; }
install() { inside /new/install.sh "$@"; }

# Lists what is installed: type, mode, path, checksum.
tree() {
    (cd "$root/usr" && find . ! -type d -printf '%y %m %p %l ' -type f -exec sha256sum {} \; -o -type d -printf '%y %m %p\n' | sort)
}

fresh() { rm -rf "$root"/usr/local/{bin,lib,share}/*; }
with_old() {
    fresh
    if [[ -d $work/with-old ]]; then
        cp -a "$work/with-old/." "$root/usr/local"
    else
        inside /old/install.sh
        cp -a "$root/usr/local" "$work/with-old"
    fi
}

in_place() { # FOLDER
    cmp "$root/${places[0]}" "$root/$1"/etcd-bootstrap-*.jar
    cmp "$root/${places[1]}" "$root/$1/etcd-bootstrap"
    cmp "$root/${places[2]}" "$root/$1/etcd-bootstrap.bash"
    [[ $(cd "$root" && stat -c %a "${places[@]}") == $'644\n755\n644' ]]
    [[ $(cd "$root/usr/local" && find . -type f | wc -l) == 3 ]]
}

# says WORDS COMMAND...: checks that COMMAND succeeds and prints WORDS.
says() {
    local words=$1 text
    shift
    text=$("$@" 2>&1)
    echo "$text"
    [[ $text == *"$words"* ]]
}

# refuses STATUS WORDS COMMAND...: checks that COMMAND prints one line with the cause and one with the remedy, and
# changes nothing.
refuses() {
    local expected=$1 words=$2 before status=0
    shift 2
    before=$(tree)
    "$@" >"$work/out" 2>"$work/err" || status=$?
    cat "$work/out" "$work/err"
    [[ $status == "$expected" && ! -s $work/out ]]
    [[ $(sed -n 1p "$work/err") == "error: "*"$words"* && $(sed -n 2p "$work/err") == "  do: "?* ]]
    [[ $(wc -l <"$work/err") == 2 ]]
    diff <(echo "$before") <(tree)
}

installs_from() { fresh; says '0.2.0 is in place' install "$@"; in_place new; }
runs_again() { with_old; install; local before; before=$(tree); says 'nothing to change' install; diff <(echo "$before") <(tree); }
replaces_old() { with_old; in_place old; install; in_place new; }
repairs() { install; echo x >>"$root/${places[0]}"; chmod 600 "$root/${places[1]}"; install; in_place new; }
without_java() { fresh; says 'apk add openjdk17-jre-headless' install; }
with_java() {
    fresh
    mkdir -p "$root/usr/lib/jvm/x/bin"
    command install -m 755 /dev/null "$root/usr/lib/jvm/x/bin/java"
    [[ $(install) == "etcd-bootstrap 0.2.0 is in place: /usr/local/bin/etcd-bootstrap" ]]
    rm -r "$root/usr/lib"
}

sum() { sha256sum <"$root/new/SHA256SUMS" | cut -c 1-64; }
zeros=$(printf '%064d' 0)

# broken WORDS EDIT: checks that a damaged release is refused, both on a new host and on one with an old release.
broken() {
    rm -rf "$root/broken"
    cp -a "$root/new" "$root/broken"
    (cd "$root/broken" && eval "$2")
    fresh
    refuses 1 "$1" inside /broken/install.sh
    with_old
    refuses 1 "$1" inside /broken/install.sh
}

installs_over_http() {
    cp -a "$root/new" "$root/www"
    # `inside` is a function, so $! would be a shell and not the server.
    timeout 600 chroot "$root" /bin/httpd -f -p 127.0.0.1:8080 -h /www &
    local server=$! try
    for ((try = 0; try < 600; try++)); do
        (exec 3<>/dev/tcp/127.0.0.1/8080) 2>/dev/null && break
        sleep 0.05
    done
    installs_from http://127.0.0.1:8080/
    installs_from --sha256 "$(sum)" http://127.0.0.1:8080
    fresh
    inside sh -c 'wget -q -O - http://127.0.0.1:8080/install.sh | sh -s -- http://127.0.0.1:8080'
    in_place new
    head -c 100000 "$root/new/etcd-bootstrap-0.2.0.jar" >"$root/www/etcd-bootstrap-0.2.0.jar"
    with_old
    refuses 1 'does not match its checksum' install http://127.0.0.1:8080
    rm "$root/www/etcd-bootstrap-0.2.0.jar"
    refuses 1 '404 Not Found' install http://127.0.0.1:8080
    kill $server
    refuses 1 'cannot be fetched' install http://127.0.0.1:8081
}

# Imitates Alpine's wget, which does not name the cause on its last line.
certificate_refused() {
    cat >"$root/usr/bin/wget" <<-'END'
		#!/bin/sh
		printf '%s\n' 'ssl_client: certificate verify failed' 'wget: error getting response: Connection reset by peer' >&2
		exit 1
	END
    chmod 755 "$root/usr/bin/wget"
    refuses 1 'certificate verify failed' install https://127.0.0.1:8081
    grep -q 'set the clock if it is wrong' "$work/err"
    rm "$root/usr/bin/wget"
}

read_only() {
    with_old
    mount --bind "$root/usr" "$root/usr"
    mount -o remount,bind,ro "$root/usr"
    refuses 1 'Read-only file system' install
    fresh 2>/dev/null && return 1
    umount "$root/usr"
}

no_space() { # PLACE BYTES
    fresh
    mkdir -p "$root/$1"
    mount -t tmpfs -o size="$2" t "$root/$1"
    refuses 1 'No space left on device' install
    umount "$root/$1"
}

# An old release is installed, and there is no space for the last of the new files.
no_inodes() {
    fresh
    mount -t tmpfs -o nr_inodes=2 t "$root/usr/local/bin"
    inside /old/install.sh
    refuses 1 'No space left on device' install
    umount "$root/usr/local/bin"
}

folder_in_the_way() { fresh; mkdir -p "$root/${places[1]}"; refuses 1 'is a folder' install; rm -r "${root:?}/${places[1]}"; }

second_at_once() {
    with_old
    local lock=$root/usr/local/lib/etcd-bootstrap/.lock holder
    sleep 600 &
    holder=$!
    ln -s $holder "$lock"
    refuses 1 'another install.sh' install
    kill $holder
    wait $holder || true
    install
    [[ ! -L $lock ]]
}

as_user() { chroot --userspec=1000:1000 "$root" /bin/busybox env -i HOME='/home/a user' PATH=/usr/local/bin:/bin "$@"; }

into_the_home() {
    fresh
    command install -d -o 1000 "$root/home/a user"
    says 'export PATH="/home/a user/.local/bin:$PATH"' as_user /new/install.sh
    cmp "$root/home/a user/.local/lib/etcd-bootstrap/etcd-bootstrap.jar" "$root"/new/*.jar
    refuses 1 'Permission denied' as_user /new/install.sh --prefix /usr/local
    install
    says '/usr/local/bin/etcd-bootstrap comes first on your PATH' as_user /new/install.sh
    says 'there is still /usr/local/bin/etcd-bootstrap' as_user /new/install.sh --uninstall
    [[ -z $(find "$root/home" ! -type d) ]]
    in_place new
}

into_a_prefix() {
    local prefix='/opt/my * $tools'
    inside /old/install.sh --prefix "$prefix/"
    says 'export PATH="/opt/my * \$tools/bin:$PATH"' install --prefix="${prefix#/}"
    cmp "$root$prefix/bin/etcd-bootstrap" "$root/new/etcd-bootstrap"
    [[ $(find "$root/opt" ! -type d | wc -l) == 3 ]]
}

uninstalls() {
    with_old
    : >"$root/usr/local/bin/other"
    mkdir "$root/etc/init.d"
    : >"$root/etc/init.d/etcd-bootstrap"
    refuses 1 'at every boot' install --uninstall
    rm -r "$root/etc/init.d"
    says 'is removed from /usr/local' inside sh -c 'sh -s -- --uninstall </new/install.sh'
    [[ $(find "$root/usr/local" ! -type d -o -name etcd-bootstrap) == "$root/usr/local/bin/other" ]]
    says 'nothing to change' install --uninstall
}

make_root
check 'installs from its own folder'               installs_from
check 'installs from another folder'               installs_from /new
check 'SHA256SUMS has the given sum'               installs_from --sha256 "$(sum)" /new/
check 'installs from a server, also through a pipe; a download that is cut short or fails' installs_over_http
check 'an invalid certificate'                     certificate_refused
check 'a second run changes nothing'               runs_again
check 'an old release is replaced'                 replaces_old
check 'a damaged file is repaired'                 repairs
check 'without Java, the package is named'         without_java
check 'with Java, nothing is said about it'        with_java
check 'without root, into the home folder'         into_the_home
check 'into a prefix'                              into_a_prefix
check 'uninstalls'                                 uninstalls
with_old >/dev/null
check 'no folder after --prefix'                   refuses 2 'names no folder' install --prefix --uninstall
check 'a release after --uninstall'                refuses 2 'takes no release' install --uninstall /opt
check 'SHA256SUMS has another sum'                 refuses 1 'has the sum' install --sha256 "$zeros"
check 'an invalid sum'                             refuses 2 'is not a SHA-256' install --sha256 abc
check 'no sum after --sha256'                      refuses 2 'is not a SHA-256' install --sha256
check 'an empty sum'                               refuses 2 'is not a SHA-256' install --sha256= /new
check 'an unknown option'                          refuses 2 'is not an option' install --force
check 'two releases'                               refuses 2 'two releases' install /new /old
check 'a folder that does not exist'               refuses 1 'there is no /nowhere/SHA256SUMS' install /nowhere
check 'no release, through a pipe'                 refuses 2 'no release is named' inside sh -c 'sh </new/install.sh'
check 'help'                                       says 'usage: install.sh' install --help
check 'the JAR is cut short'                       broken 'does not match its checksum' 'truncate -s 200000 *.jar'
check 'the launcher was changed'                   broken 'does not match its checksum' 'echo x >>etcd-bootstrap'
check 'the completion is missing'                  broken 'there is no /broken/etcd-bootstrap.bash' 'rm etcd-bootstrap.bash'
check 'SHA256SUMS is cut short'                    broken 'does not name' 'truncate -s 90 SHA256SUMS'
check 'SHA256SUMS is invalid'                      broken 'is not a checksum and a name' 'echo hello >SHA256SUMS'
check 'SHA256SUMS names two JARs'                  broken 'names two' 'echo "$zeros  etcd-bootstrap-9.jar" >>SHA256SUMS'
check 'SHA256SUMS names a file in another folder'  broken 'does not name' 'sed -i "s|  etcd-bootstrap-|  ../new/etcd-bootstrap-|" SHA256SUMS'
check 'a read-only file system'                    read_only
check 'no space for the JAR'                       no_space usr/local/lib 100k
check 'no space for a folder'                      no_space usr/local/share 4k,nr_inodes=2
check 'no inode for a new launcher'                no_inodes
check 'a folder in place of the launcher'          folder_in_the_way
check 'another install.sh is running'              second_at_once
