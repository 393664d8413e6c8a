# shellcheck shell=bash disable=SC2154 # here, work: set by selftest
# Installs as a new user does, with the oldest and the newest JDK, and runs `lab` outside the checkout. Maven gets the
# libraries that the build of this project has downloaded.

# Bind mounts let a user without root read what may be in root's home.
prepare_machine() {
    chmod 755 "$work"
    mkdir "$work"/{jdk-17,jdk-25,libraries,origin}
    mount --bind "$OLDEST_JDK" "$work/jdk-17"
    mount --bind "$NEWEST_JDK" "$work/jdk-25"
    # Maven goes by the account, whatever HOME is.
    mount --bind ~root/.m2/repository "$work/libraries"
    cp "$("$here/../test-fixtures/etcd/release" 3.5.2 "$(dpkg --print-architecture)")" "$work"
    chmod 644 "$work"/etcd-v*.tar.gz
    # The origin has the files of this checkout, also those that are not committed.
    tar -C "$here/.." --exclude=target --exclude=.git -cf - . | tar -C "$work/origin" --no-same-owner -xf -
    git -C "$work/origin" init --quiet
    git -C "$work/origin" add --all
    git -C "$work/origin" -c user.name=test -c user.email=test@localhost commit --quiet -m 'The checkout'
    git clone --quiet --bare "$work/origin" "$work/origin.git"
    chown -R 1000 "$work/origin.git"
}

# Runs shell lines in the home of a user, on a machine whose /usr/local is empty, and then a lab.
session() { # UID JDK LINES
    local home=$work/home-$1-$2
    command install -d -o "$1" "$home"
    # The second property lets Maven use libraries that came from another mirror.
    # shellcheck disable=SC2016 # for another shell
    (cd "$home" && unshare --mount sh -c 'mount -t tmpfs -o mode=755 tmpfs /usr/local && exec "$@"' - \
        setpriv --reuid "$1" --regid "$1" --clear-groups env -i HOME="$home" JAVA_HOME="$work/jdk-$2" \
        PATH="$home/.local/bin:/usr/local/bin:$work/jdk-$2/bin:/usr/bin:/bin" \
        MAVEN_OPTS="-Dmaven.repo.local=$work/libraries -Daether.enhancedLocalRepository.trackingFilename=none -Duser.home=$home" \
        sh -ec "$3
            cd; command -v etcd-bootstrap; etcd-bootstrap lab --members 1 --for 1 --etcd $work/etcd-v*.tar.gz") | tee "$work/out"
    if (($1 == 0)); then
        grep -qx /usr/local/bin/etcd-bootstrap "$work/out"
    else
        grep -qx "$home/.local/bin/etcd-bootstrap" "$work/out"
    fi
}

from_a_clone() {
    session 0 17 "sh $work/origin/packaging/install.sh"
    [[ -z $(find "$work/origin/bootstrap/target" -name '*Test.class') ]]
    cmp "$work/origin/packaging/target/release/SHA256SUMS" "$here/target/release/SHA256SUMS"
}

from_a_git_url() {
    session 1000 25 "git clone --quiet file://$work/origin.git etcd-bootstrap; sh etcd-bootstrap/packaging/install.sh"
}

from_a_server() { # UID JDK
    session "$1" "$2" "curl -fsS --retry 30 --retry-delay 1 --retry-connrefused http://127.0.0.1:8083/install.sh |
        sh -s -- http://127.0.0.1:8083"
}

builds_with_tests() {
    (cd "$work/origin" && JAVA_HOME=$NEWEST_JDK MAVEN_OPTS=-XX:TieredStopAtLevel=1 \
        mvn --offline --batch-mode --quiet -pl bootstrap test-compile -Dall-tests)
}

if [[ $OLDEST_JDK && $NEWEST_JDK ]]; then
    prepare_machine
    timeout 3600 "$("$here/../test-fixtures/hosts" build)/bin/busybox" httpd -f -p 127.0.0.1:8083 -h "$here/target/release" &
    check 'root installs from a clone with JDK 17, and gets the bytes of the checked build' from_a_clone
    check 'a user installs from a git URL with JDK 25'     from_a_git_url
    check 'root installs from a web server with Java 25'   from_a_server 0 25
    check 'a user installs from a web server with Java 17' from_a_server 1000 17
    rm -rf "$work/origin/bootstrap/target"
    check 'JDK 25 compiles program and tests without the profile' builds_with_tests
else
    echo "NOT RUN: the part clone, which needs JDK 17 and JDK 25" >&2
    [[ -z ${CI:-} ]] || check 'both JDKs are there' false
fi
