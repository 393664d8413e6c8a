# shellcheck shell=bash disable=SC2154 # here, work: set by selftest
# Tests the images in target/images, which `mvn package` makes. Checks their metadata, and runs the image for this
# machine's processor from its unpacked layers.

images=$here/target/images
fixtures=$here/../test-fixtures
program=usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar
declare -A kernels=([amd64]=x86_64 [arm64]=aarch64)

image_of() { echo "$images"/etcd-bootstrap-[0-9]*-linux-"$1".tar; }
quiet_tar() { tar --warning=no-unknown-keyword "$@"; }

unpack() { # ARCHITECTURE
    local tar=$work/$1.tar layer device
    mkdir -p "$tar" "$work/$1"/{proc,dev,seed,target}
    touch "$work/$1"/dev/{null,random,urandom}
    quiet_tar -xf "$(image_of "$1")" -C "$tar"
    for layer in $(sed 's/.*"Layers":\[\([^]]*\)\].*/\1/' "$tar/manifest.json" | tr -d '"' | tr , ' '); do
        quiet_tar -xpf "$tar/$layer" -C "$work/$1"
    done
    mount --bind /proc "$work/$1/proc"
    for device in null random urandom; do mount --bind "/dev/$device" "$work/$1/dev/$device"; done
    runs_here "$1" || cp "$(command -v "qemu-${kernels[$1]}-static")" "$work/$1/qemu"
}

runs_here() { [[ ${kernels[$1]} == "$(uname -m)" ]]; }

# Prints the entry point of an image, one argument on each line.
entrypoint() { sed 's/.*"Entrypoint":\[\([^]]*\)\].*/\1/' "$work/$1.tar/config.json" | tr -d '"' | tr , '\n'; }

# Runs an image as a container would, with its own root and entry point and without this machine's environment.
run() { # ARCHITECTURE ARGUMENT...
    local architecture=$1 command
    shift
    mapfile -t command < <(entrypoint "$architecture")
    runs_here "$architecture" || command=(/qemu "${command[@]}")
    env -i "$(command -v chroot)" "$work/$architecture" "${command[@]}" "$@"
}

configured() { # ARCHITECTURE
    local config part
    config=$(<"$work/$1.tar/config.json")
    for part in "\"architecture\":\"$1\"" '"os":"linux"' '"User":"0:0"' '"WorkingDir":"/"' \
        '"org.opencontainers.image.title":"etcd-bootstrap"' '"org.opencontainers.image.licenses":"Apache-2.0 AND ' \
        "\"org.opencontainers.image.version\":\"$version\"" "\"created\":\"$built\""; do
        [[ $config == *"$part"* ]] || { echo "no $part in $config"; return 1; }
    done
    [[ $(grep -o '"sha256:' <<<"$config" | wc -l) == 3 ]]
}

# Each architecture has its own tag, so that `docker load` can keep both images.
tagged() { # ARCHITECTURE
    local tags
    tags=$(grep -o '"RepoTags":\[[^]]*\]' "$work/$1.tar/manifest.json")
    [[ $tags == "\"RepoTags\":[\"etcd-bootstrap:$version-$1\"]" ]] || { echo "$tags"; return 1; }
}

# The image starts Java with the same -X flags as the launcher.
starts_as_the_launcher_does() { # ARCHITECTURE
    diff <(entrypoint "$1" | grep '^-X') <(sed -n '/^jvm() /,/^}/p' "$here/etcd-bootstrap" | grep -o -e '-X[^ ]*')
    [[ $(entrypoint "$1" | sed -n '1p;$p' | xargs) == "/usr/lib/jvm/java/bin/java /$program" ]]
}

holds() { # ARCHITECTURE
    local owners
    cmp "$work/$1/$program" "$here/../bootstrap/target/etcd-bootstrap.jar"
    owners=$(for layer in "$work/$1.tar"/*.tar.gz; do quiet_tar --numeric-owner -tvzf "$layer"; done | awk '{ print $2 }' | sort -u)
    [[ $owners == 0/0 ]] || { echo "owners: $owners"; return 1; }
    find "$work/$1" -xdev -path "$work/$1/dev/*" -o -type f,d -perm /7022 -print >"$work/open"
    cat "$work/open"
    [[ ! -s $work/open ]]
}

# Modules that gson, netty, Vert.x and SnakeYAML use only if they exist.
optional=(java.compiler java.desktop java.sql jdk.jfr)

# Checks that the image's Java has all modules that the program's classes refer to.
has_modules() { # ARCHITECTURE
    local lacking
    lacking=$(comm -23 <(jdeps --print-module-deps --ignore-missing-deps --multi-release 17 "$work/$1/$program" | tr , '\n' | sort) \
        <({ sed -n 's/^MODULES="\(.*\)"/\1/p' "$work/$1/usr/lib/jvm/java/release"; echo "${optional[*]}"; } | tr ' ' '\n' | sort) | xargs)
    echo "lacking: $lacking"
    [[ -z $lacking ]]
}

says_version() { [[ $(run "$1" --version) == "etcd-bootstrap $version" ]]; }

# Makes the root of a machine that has Java and was never booted.
make_blank_root() { # FOLDER
    local jvm=$1/usr/lib/jvm/java-17-openjdk
    cp -a "$("$fixtures/hosts" build)" "$1"
    mkdir -p "$jvm/bin"
    cp "$(readlink -f "$(command -v java)")" "$jvm/bin/java"
    echo 'JAVA_VERSION="17"' >"$jvm/release"
    ln -s /usr/lib/jvm/java-17-openjdk/bin/java "$1/usr/bin/java"
}

tree() { # FOLDER
    (cd "$1" && find . -xdev -printf '%P %y %m %U:%G %T@ %l\n' | sort && find . -xdev -type f -exec sha256sum {} + | sort -k 2)
}

# Checks that the image bakes the same files as the JAR does on this machine.
bakes_the_same() { # ARCHITECTURE
    cp -a "$work/blank" "$work/card"
    mount --bind "$work/card" "$work/$1/target"
    mount --bind "$work/stick" "$work/$1/seed"
    run "$1" bake --root /target --name x-k3s-m-1 --seed /seed
    umount "$work/$1/target" "$work/$1/seed"
    diff <(tree "$work/baked") <(tree "$work/card")
    rm -rf "$work/card"
}

without_debian() {
    local status=0
    mkdir -p "$work/bin"
    ln -sf "$(command -v bash)" "$(command -v dirname)" "$work/bin/"
    PATH=$work/bin "$work/bin/bash" "$here/image-parts" >"$work/out" 2>&1 || status=$?
    cat "$work/out"
    [[ $status == 1 ]] && grep -q '^error: .* on Debian only$' "$work/out" && grep -q '^  do: ' "$work/out"
}

publishes_with_sums() {
    "$here/assets" "$work/assets"
    cd "$work/assets" || return
    sha256sum --check --strict SHA256SUMS
    diff <(cut -c 67- SHA256SUMS) <(printf '%s\n' * | grep -vx SHA256SUMS)
    ls etcd-bootstrap.jar "etcd-bootstrap-$version"-linux-{amd64,arm64}.tar
    sh install.sh --prefix "$work/from-assets"
}

runs() { # ARCHITECTURE
    check "$1: unpacked"                                   unpack "$1"
    check "$1: processor, user, labels, date, layers"      configured "$1"
    check "$1: its own tag"                                tagged "$1"
    check "$1: the launcher's flags for Java"              starts_as_the_launcher_does "$1"
    check "$1: this JAR; all files belong to root"         holds "$1"
    check "$1: the modules that the program uses"          has_modules "$1"
    check "$1: --version"                                  says_version "$1"
    check "$1: bakes the same as the JAR on this machine"  bakes_the_same "$1"
}

version=$(basename "$(image_of arm64)" -linux-arm64.tar)
version=${version#etcd-bootstrap-}
built=$(sed -n 's/.*<project.build.outputTimestamp>\(.*\)<.*/\1/p' "$here/../pom.xml")
make_blank_root "$work/blank"
"$fixtures/seeds/cfssl-seed" "$work/stick" --etcd "$("$fixtures/etcd/release" 3.5.2 "$(dpkg --print-architecture)")" >/dev/null
cp -a "$work/blank" "$work/baked"
check 'the JAR on this machine bakes' \
    java -jar "$here/../bootstrap/target/etcd-bootstrap.jar" bake --root "$work/baked" --name x-k3s-m-1 --seed "$work/stick"
for architecture in amd64 arm64; do
    ! runs_here "$architecture" || runs "$architecture"
done
check 'each published file is in SHA256SUMS, and install.sh accepts them' publishes_with_sums
check 'image-parts refuses to run on other systems than Debian' without_debian
