#!/bin/sh
# install.sh [--prefix FOLDER] [--sha256 SUM] [FROM] - installs a release of etcd-bootstrap, or replaces an older one.
# install.sh [--prefix FOLDER] --uninstall           - removes it.
#
# FROM is the folder or the address (http, https) of the release. The default is the folder of this script.
# SUM is the SHA-256 of the release's file SHA256SUMS, from a source that you trust.
# In a clone of the project it builds the release first, which needs Maven and a JDK. Otherwise it needs only what
# busybox or macOS has. All checksums are checked before a file is replaced, and an error changes nothing.

# shellcheck disable=SC2317 # `each` calls functions by name
main() {
  # The lists of paths have one in each line, since a prefix may contain spaces and wildcards.
  set -fu
  IFS='
'
  umask 022
  wanted='' prefix='' removing='' made='' locked='' fetched='' renamed='' done=''
  arguments "$@"
  choose_places
  trap undo EXIT
  trap 'exit 1' HUP INT TERM
  if [ "$removing" ]; then uninstall; else install; fi
}

install() {
  find_release
  each make_folder_of
  lock
  [ -e "$from/SHA256SUMS" ] || [ ! -e "$from/pom.xml" ] || build
  sums
  each stage
  if [ -z "$fetched" ]; then
    result="nothing to change: etcd-bootstrap $version is in place"
  else
    in_place
    result="etcd-bootstrap $version is in place: $LAUNCHER"
  fi
  done=yes
  undo
  printf '%s\n' "$result"
  check_path
  # The launcher knows where to look for Java, and how to get it on this system.
  "$LAUNCHER" --version 2>&1 </dev/null | sed -n 's/^  do: /it needs a Java that is not here yet: /p'
}

uninstall() {
  if [ "$prefix" = /usr/local ] && [ -e /etc/init.d/etcd-bootstrap ]; then
    fail "this host runs etcd-bootstrap at every boot" "take it out of its cluster: etcd-bootstrap host remove"
  fi
  if [ -d "$LIB" ] || [ -e "$LAUNCHER" ]; then
    make_folder "$LIB"
    lock
    each remove
    rm -rf "${XDG_CACHE_HOME:-${HOME:-}/.cache}/etcd-bootstrap/classes" 2>/dev/null
    undo
    rmdir "$LIB" 2>/dev/null
    printf '%s\n' "etcd-bootstrap is removed from $prefix; your seed and the downloads in ~/.cache/etcd-bootstrap stay"
  else
    printf '%s\n' "nothing to change: etcd-bootstrap is not installed in $prefix"
  fi
  if other=$(command -v etcd-bootstrap); then
    printf '%s\n' "there is still $other: to remove it, name its prefix with --prefix"
  fi
}

remove() { # TARGET
  fault=$(rm -f "$1" 2>&1) || cannot_write "$1"
}

arguments() {
  from=
  while [ $# -gt 0 ]; do
    case $1 in
      --sha256=*) wanted=${1#*=} wanted=${wanted:-nothing} ;;
      --sha256) wanted=${2:-nothing} ;;
      --prefix=*) set_prefix "${1#*=}" ;;
      --prefix) set_prefix "${2:-}" ;;
      --uninstall) removing=yes ;;
      -h | --help) usage && exit ;;
      -* | '') fail "'$1' is not an option" "see install.sh --help" 2 ;;
      *)
        [ -z "$from" ] || fail "two releases are named: $from and $1" "name only one" 2
        from=${1%/}
        ;;
    esac
    case $1 in --sha256 | --prefix) [ $# -eq 1 ] || shift ;; esac
    shift
  done
  [ -z "$wanted" ] || is_sum "$wanted" ||
    fail "--sha256 $wanted: that is not a SHA-256" "give all 64 digits, as sha256sum prints them" 2
  if [ "$removing" ] && [ "$from$wanted" ]; then
    fail "--uninstall takes no release" "leave it out; --prefix names where the program is installed" 2
  fi
}

set_prefix() { # FOLDER
  # shellcheck disable=SC2088 # the shell leaves the ~ of --prefix=~/x as it is
  case $1 in
    '' | -*) fail "--prefix names no folder" "add one, such as --prefix ~/.local" 2 ;;
    '~' | '~/'*) prefix=${HOME:-}${1#?} ;;
    /*) prefix=$1 ;;
    *) prefix=${PWD%/}/${1#./} ;;
  esac
}

choose_places() {
  if [ "$prefix" ]; then
    prefix=${prefix%/}
  elif is_root || { [ -w /usr/local/bin ] && [ -w /usr/local/lib ] && [ -w /usr/local/share ]; }; then
    prefix=/usr/local
  else
    [ "${HOME:-}" ] || fail "/usr/local cannot be written, and HOME is not set" "name a folder with --prefix" 2
    prefix=${HOME%/}/.local
  fi
  LIB=$prefix/lib/etcd-bootstrap
  JAR=$LIB/etcd-bootstrap.jar
  LAUNCHER=$prefix/bin/etcd-bootstrap
  COMPLETION=$prefix/share/bash-completion/completions/etcd-bootstrap
  SUMS=$LIB/.SHA256SUMS.installing
  LOCK=$LIB/.lock
}

find_release() {
  [ "$from" ] || case $0 in
    */install.sh) from=${0%/*} ;;
    install.sh) from=. ;;
    *) fail "no release is named" "add its folder or address: install.sh FROM" 2 ;;
  esac
  from=${from#file://}
}

# Builds the release of a clone. The JVM's quick compiler alone halves the time.
build() {
  echo "building the release, which takes a minute or two"
  clone=$(CDPATH='' cd "$from/.." && pwd) from=$from/target/release
  # shellcheck disable=SC2016 # for the other shell
  as_builder sh -c 'export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}"
    cd "$1" && mvn -B -q -pl bootstrap package -Puse && mvn -B -q -pl packaging antrun:run@release' - "$clone" ||
    fail "the release cannot be built" "see above what is missing: it needs Maven and JDK 17 or later$(how_to_get_maven)"
}

# Runs a command as the user who called sudo, since Maven would otherwise leave files in the clone that belong to root.
as_builder() { # COMMAND...
  if is_root && [ "${SUDO_USER:-}" ]; then sudo -u "$SUDO_USER" "$@"; else "$@"; fi
}

how_to_get_maven() {
  if [ "$(uname)" = Darwin ]; then
    echo " (brew install maven openjdk@25; export JAVA_HOME=\$(brew --prefix openjdk@25)/libexec/openjdk.jdk/Contents/Home)"
  elif [ -e /etc/debian_version ]; then
    echo " (sudo apt install maven default-jdk-headless)"
  fi
}

# Says so if typing the program's name would not start this installation.
check_path() {
  found=$(command -v etcd-bootstrap)
  # shellcheck disable=SC3013 # all shells have -ef
  if [ -z "$found" ]; then
    printf '%s\n' "$prefix/bin is not on your PATH. Type this, and add it to ~/.profile (zsh: ~/.zprofile):"
  elif [ "$found" -ef "$LAUNCHER" ]; then
    return
  else
    printf '%s\n' "$found comes first on your PATH. Remove it, or type this:"
  fi
  printf '  export PATH="%s/bin:%s"\n' "$(printf '%s\n' "$prefix" | sed 's/["$`\\]/\\&/g')" "\$PATH"
}

usage() {
  echo "usage: install.sh [--prefix FOLDER] [--sha256 SUM] [FROM]"
  echo "       install.sh [--prefix FOLDER] --uninstall"
  echo "  FROM             the folder or http(s) address of the release (default: the folder of install.sh,"
  echo "                   or a new build in a clone of the project)"
  echo "  --prefix FOLDER  where bin, lib and share are (default: /usr/local if you may write there, else ~/.local)"
  echo "  --sha256 SUM     the SHA-256 that the release's file SHA256SUMS must have"
  echo "  --uninstall      remove the program"
}

# --- Download each file next to its place, and check it -----------------------------------------

# Refuses to run beside another install.sh, then removes the files that a killed one has left. The lock is a link whose
# target is the ID of its process, so it is taken and signed in one step.
lock() {
  if holder=$(readlink "$LOCK"); then
    # In a container each run may have the same ID. `kill` fails for the process of another user.
    if [ "$holder" != $$ ] && { kill -0 "$holder" 2>/dev/null || [ -d "/proc/$holder" ]; }; then
      fail "another install.sh is running, as process $holder" "wait until it has ended; if that is another program, delete $LOCK"
    fi
    rm -f "$LOCK" 2>/dev/null
  fi
  fault=$(ln -s $$ "$LOCK" 2>&1) || cannot_write "$LOCK"
  locked=yes
  each forget
}

make_folder_of() { # TARGET
  [ ! -d "$1" ] || fail "$1 is a folder" "move it away, and run this again"
  make_folder "${1%/*}"
}

make_folder() {
  [ ! -d "${1:-/}" ] || return 0
  make_folder "${1%/*}"
  fault=$(mkdir "$1" 2>&1) || cannot_write "$1"
  made="$1
$made"
}

sums() {
  fetch SHA256SUMS "$SUMS"
  [ -z "$wanted" ] || [ "$(sum "$SUMS")" = "$wanted" ] ||
    fail "$from/SHA256SUMS has the sum $(sum "$SUMS"), not $wanted" "get the release again, or ask its publisher for the sum"
  jar_name='' launcher_name='' completion_name=''
  while IFS=" $(printf '\t')" read -r sum name; do
    name=${name#\*}
    is_sum "$sum" || fail "$from/SHA256SUMS has a line that is not a checksum and a name" "get the release again"
    case $name in
      */*) ;;
      etcd-bootstrap-[0-9]*.jar) once "$jar_name" && jar_name=$name jar_sum=$sum ;;
      etcd-bootstrap) once "$launcher_name" && launcher_name=$name launcher_sum=$sum ;;
      etcd-bootstrap.bash) once "$completion_name" && completion_name=$name completion_sum=$sum ;;
    esac
  done <"$SUMS"
  { [ "$jar_name" ] && [ "$launcher_name" ] && [ "$completion_name" ]; } ||
    fail "$from/SHA256SUMS does not name the JAR, the launcher and the completion" "name the folder of a complete release"
  version=${jar_name#etcd-bootstrap-}
  version=${version%.jar}
}

once() {
  [ -z "$1" ] || fail "$from/SHA256SUMS names two of $1" "name the folder of one release"
}

stage() { # TARGET NAME SUM MODE
  [ -f "$1" ] && [ ! -L "$1" ] && [ "$(find "$1" -perm "$4")" ] && [ "$(sum "$1")" = "$3" ] && return
  fetch "$2" "$(new "$1")"
  [ "$(sum "$(new "$1")")" = "$3" ] ||
    fail "$from/$2 does not match its checksum: it is incomplete or was changed" "get the release again"
  fault=$(chmod "$4" "$(new "$1")" 2>&1) || cannot_write "$1"
  fetched="$fetched$1
"
}

fetch() { # NAME TO
  case $from in
    http://* | https://*)
      fault=$(download "$from/$1" "$2" 2>&1) && return
      ;;
    *)
      [ -f "$from/$1" ] || fail "there is no $from/$1" "name the release's folder or its address"
      fault=$(cp "$from/$1" "$2" 2>&1) && return
      ;;
  esac
  case $fault in
    *certificate*)
      fail "$from/$1 cannot be fetched: $(echo "$fault" | grep -m 1 certificate)" \
        "set the clock if it is wrong (it says $(date -u)). Otherwise the server's certificate is not valid: name another address"
      ;;
  esac
  fail "$from/$1 cannot be fetched: $(reason)" "check that it can be read, and that $LIB is writable and has free space"
}

download() { # URL TO
  if command -v wget >/dev/null; then
    wget -q -T 60 -O "$2" "$1"
  else
    curl -fsSL --connect-timeout 60 --speed-limit 1 --speed-time 60 -o "$2" "$1"
  fi
}

# --- Replace each file with one rename, and undo all of them if one fails -----------------------

in_place() {
  fault=$(sync -f "$LIB" "${LAUNCHER%/*}" 2>&1) || cannot_write "$LIB"
  for target in $fetched; do
    [ ! -e "$target" ] || fault=$(ln "$target" "$(old "$target")" 2>&1) || cannot_write "$target"
  done
  for target in $fetched; do
    renamed="$target
$renamed"
    fault=$(mv -f "$(new "$target")" "$target" 2>&1) || cannot_write "$target"
  done
  fault=$(sync -f "$LIB" "${LAUNCHER%/*}" 2>&1) || cannot_write "$LIB"
}

# Runs however the script ends. Brings the old files back, unless all new ones are in place and on the disk.
undo() {
  trap - EXIT
  [ "$done" ] || for target in $renamed; do
    if [ -e "$(old "$target")" ]; then
      mv -f "$(old "$target")" "$target"
    else
      rm -f "$target"
    fi
  done
  if [ "$locked" ]; then
    each forget
    rm -f "$LOCK" 2>/dev/null
  fi
  [ "$done" ] || for folder in $made; do
    rmdir "$folder" 2>/dev/null
  done
}

# Removes the temporary files of a target.
forget() { # TARGET
  rm -f "$(new "$1")" "$(old "$1")" "$SUMS" 2>/dev/null
}

# --- Helpers ------------------------------------------------------------------------------------

# Calls a function for each file that is installed, with TARGET NAME SUM MODE.
each() { # FUNCTION
  "$1" "$JAR" "${jar_name:-}" "${jar_sum:-}" 644
  "$1" "$COMPLETION" "${completion_name:-}" "${completion_sum:-}" 644
  "$1" "$LAUNCHER" "${launcher_name:-}" "${launcher_sum:-}" 755
}

new() { printf '%s\n' "${1%/*}/.${1##*/}.installing"; }
old() { printf '%s\n' "${1%/*}/.${1##*/}.before"; }
is_root() { [ "$(id -u)" = 0 ]; }

sum() { # FILE
  if command -v sha256sum >/dev/null; then digits=$(sha256sum <"$1"); else digits=$(shasum -a 256 <"$1"); fi
  echo "${digits%% *}"
}

is_sum() {
  case $1 in
    *[!0-9a-f]*) return 1 ;;
  esac
  [ ${#1} -eq 64 ]
}

reason() { echo "${fault:-it was cut short}" | tail -n 1; }

cannot_write() { # PATH
  fail "$1 cannot be written: $(reason)" "run this as root, or name a folder of yours with --prefix; its disk must be writable and have free space"
}

fail() { # CAUSE REMEDY [STATUS]
  echo "error: $1" >&2
  echo "  do: $2" >&2
  exit "${3:-1}"
}

# Starts only here, so that a script whose download was cut short does nothing.
{ main "$@"; exit; }
