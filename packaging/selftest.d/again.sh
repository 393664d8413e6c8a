# shellcheck shell=bash disable=SC2154 # here, work: set by selftest
# Tests that a second build of the release and the images gives the same bytes, and that a build works without images.

sums() { (cd "$here/target" && sha256sum release/* images/*); }

builds_the_same_again() {
    sums >"$work/before"
    rm -r "$here"/target/{images,jib-cache,release}
    (cd "$here/.." && mvn --offline --batch-mode --quiet -pl packaging package)
    diff "$work/before" <(sums)
}

# Builds the release from a copy of this project, with the JAR that exists. In the copy, no package can be downloaded.
build_without_mirror() { # ARGUMENT-OF-ENV...
    rm -rf "$work/clone"
    mkdir -p "$work/clone/bootstrap/target"
    cp -a "$here/../pom.xml" "$here/../LICENSE" "$here/../packaging" "$work/clone/"
    rm -rf "$work/clone/packaging/target"/{release,parts}
    cp -a "$here/../bootstrap/target/etcd-bootstrap.jar" "$work/clone/bootstrap/target/"
    cp -a "$here/../bootstrap/src" "$work/clone/bootstrap/"
    sed -i '/^fetch() {/a\    echo "no mirror answers"; return 1' "$work/clone/packaging/image-parts"
    (cd "$work/clone/packaging" && env "$@" XDG_CACHE_HOME="$work/empty" \
        mvn --offline --batch-mode package >"$work/out" 2>&1)
}

# Without images the release is still built, and the images of an earlier build are removed.
without_images() {
    build_without_mirror --unset=CI || { cat "$work/out"; return 1; }
    grep -q 'There are no container images of this build' "$work/out"
    grep -q 'error: the parts of the images could not be made' "$work/out"
    grep -q ' do: see .*/image-.*\.log' "$work/out"
    [[ -s $work/clone/packaging/target/release/SHA256SUMS ]]
    [[ -z $(ls "$work/clone/packaging/target/images") ]]
}

without_images_in_ci() {
    local status=0
    build_without_mirror CI=true || status=$?
    ((status == 1)) && grep -q 'BUILD FAILURE' "$work/out"
    grep -q 'error: the parts of the images could not be made' "$work/out"
}

check 'a second build gives the same bytes' builds_the_same_again
check 'if the images cannot be built, the release is, and the reason is printed' without_images
check 'if CI is set, the build fails' without_images_in_ci
