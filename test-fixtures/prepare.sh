# Installs and builds what a new machine needs to run the tests. Other scripts source this file, and use its functions.
# shellcheck shell=bash

say() {
  printf '\n==> %s\n' "$*"
}

can_run_hosts() {
  [ "$(id -u)" = 0 ] && unshare --mount --pid --net --uts --ipc --fork true 2>/dev/null
}

missing_hosts() {
  echo "NOT RUN: everything on the test hosts (test-fixtures/hosts-selftest, *HostsTest)," \
    "which needs root and Linux namespaces" >&2
}

can_cut_power() {
  [ -b "$(losetup --find 2>/dev/null)" ]
}

missing_cards() {
  echo "NOT RUN: power cuts that lose unflushed data, which needs loop devices." \
    "After the power cuts in this run, the hosts still had all data" >&2
}

# Remembers the result, since it takes a while to try.
can_run_pis() {
  [ -n "${pis_run:-}" ] || pis_run=$(try_pis >/dev/null 2>&1 && echo yes || echo no)
  [ "$pis_run" = yes ]
}

try_pis() {
  can_run_hosts && command -v qemu-system-aarch64 && command -v mke2fs && make_devices && try_tap && try_loop
}

# Creates the device files for tap and loop devices, which may be missing in a container although the kernel has them.
make_devices() {
  local number
  mkdir -p /dev/net
  [ -c /dev/net/tun ] || mknod -m 666 /dev/net/tun c 10 200
  [ -c /dev/loop-control ] || mknod -m 600 /dev/loop-control c 10 237
  # The kernel adds a file for each new loop device only to its own /dev. Each test host needs one.
  [ "$(findmnt --noheadings --output FSTYPE --target /dev | tail -n 1)" != devtmpfs ] || return 0
  for number in {0..255}; do
    [ -b "/dev/loop$number" ] || mknod -m 600 "/dev/loop$number" b 7 "$number"
  done
}

try_tap() {
  unshare --net ip tuntap add name probe mode tap
}

try_loop() {
  local image status=0
  image=$(mktemp -d)
  truncate -s 1M "$image/disk"
  mke2fs -q -t ext4 -O ^has_journal "$image/disk" &&
    unshare --mount mount -o loop "$image/disk" "$image" || status=1
  rm -rf "$image"
  return $status
}

missing_pis() {
  echo "NOT RUN: everything on virtual Pis (test-fixtures/pis-selftest, demo-pis)," \
    "which needs root, qemu-system-aarch64, tap and loop devices" >&2
}

# Builds the JAR, and runs a test class on the test hosts.
hosts_test() { # CLASS OPTION...
  can_run_hosts || { missing_hosts; exit 3; }
  say "Building the JAR, then $1"
  mvn --batch-mode --no-transfer-progress --quiet -pl bootstrap verify \
    -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dit.test="$1" -Dpart='any() | none()' "${@:2}"
}

say "Installing what is missing on this machine"
test-fixtures/packages
PATH=$PATH:/usr/local/go/bin
say "Getting etcd 3.5.2 for the tests: the official release, or a build if that cannot be downloaded"
for arch in amd64 arm64; do
  test-fixtures/etcd/release 3.5.2 "$arch"
done
if can_run_hosts; then
  make_devices 2>/dev/null || true
  say "Building the root file system of the test hosts"
  test-fixtures/hosts build
  say "Getting restic and rest-server"
  test-fixtures/restic/build
fi
