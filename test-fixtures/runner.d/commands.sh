# The commands that run tests.
# shellcheck shell=bash disable=SC2154 # work, seed: set by runner; test_folder, test_mode: by run.sh; test_code: by catalog.sh

# The JVM's quick compiler alone halves a build. Without -Dall-tests, Maven would run only the portable unit tests.
maven() {
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS-}" mvn --batch-mode --no-transfer-progress \
    -Dall-tests "$@"
}

# Repeats the warning of pom.xml, which has scrolled away by now.
note_unchecked_format() {
  if [[ $(mvn --batch-mode --version 2>&1) != *'Java version: 17'* ]]; then
    echo "warning: format and lint were not checked, since that needs JDK 17. CI checks both."
  fi
}

build() { # [OPTION-OF-MAVEN...]
  maven -pl bootstrap "$@" package && touch "$work/built"
}

ensure_built() {
  [ -e "$work/built" ] || build --quiet -DskipTests
}

# Builds the JAR too, even if a test fails, since the end-to-end tests still have their own to tell.
unit_tests() { # [OPTION-OF-MAVEN...]
  if [ -e "$work/built" ]; then
    maven -pl bootstrap "$@" test
  elif ! build "$@"; then
    ensure_built
    return 1
  fi
}

# Runs the unit tests that name a page.
page_tests() {
  local file classes
  classes=$(grep -rlE --include='*Test.java' '[.]md"|"docs["/]' "$test_code" | sort | while read -r file; do
    is_slow_test "$file" || basename "$file" .java
  done | paste -sd,)
  maven -pl bootstrap test -Dtest="$classes"
}

# Each class has a Maven of its own, with its own folders, so that its result is known as soon as it ends. Only the
# tests of --long run variants and whole tables.
run_class() { # CLASS[@PART] [OPTION-OF-MAVEN...]
  local tags='!alpine' sample=()
  if [ "$test_mode" != --long ]; then
    sample=("-Dsample.seed=$seed")
    case $1 in
      *@usual) tags='none()' ;;
      *@*) tags="${1#*@} & !variants" ;;
      *) tags+=' & !variants' ;;
    esac
  elif [[ $1 == *@alpine ]]; then
    tags=alpine
  fi
  rm -rf "$test_folder/reports"
  maven -pl bootstrap failsafe:integration-test failsafe:verify "-Dit.test=${1%@*}" "-Dpart=$tags" \
    "-Dit.reports=$PWD/$test_folder/reports" "-DtempDir=${test_folder#bootstrap/target/}/temp" "${sample[@]}" "${@:2}"
}

run_cells() { # PATTERNS
  run_class JobsHostsTest "-Djobs.cells=$1"
}

with_recommended_etcd() { # CLASSES [OPTION-OF-MAVEN...]
  run_class "$@" "-Dtables.etcd=$(test-fixtures/etcd/recommended)"
}

# Three such clusters for each core would not start in time.
with_k3s_itself() { # CLASSES
  test-fixtures/k3s/release
  with_recommended_etcd "$1" -Dk3s=real -Dclasses.per.core=1
}

simulate() { # HISTORIES-OF-EACH-KIND-AND-SIZE
  test-fixtures/simulate --histories "$1" --seed "$seed"
}

# Tries each job on each bad day in memory, and a sample of the cuts, faults and second machines.
cut_jobs() { # ONE-IN
  maven -pl bootstrap surefire:test -Dtest=FleetTableTest "-Dfleet.stride=$1" "-Dfleet.seed=$seed"
}

fleet_histories() { # COUNT
  maven -pl bootstrap surefire:test -Dtest=FleetHistoryTest "-Dfleet.histories=$1" "-Dfleet.seed=$seed"
}

kill_hosts() { # COUNT
  test-fixtures/etcd/release 3.6.17 amd64
  with_recommended_etcd KilledHostsTest "-Dkill.count=$1" "-Dkill.seed=$seed" -Dkill.fleets=3
}

# Runs some of the cases that `bad-input ci` leaves out.
bad_input_sample() { # COUNT
  test-fixtures/bad-input --list | grep -vxFf <(test-fixtures/bad-input ci --list) |
    awk -v seed="$seed" 'BEGIN { srand(seed) } { printf "%f %s\n", rand(), $0 }' | sort | sed -n "1,$1s/[^ ]* //p" |
    xargs -rd '\n' test-fixtures/bad-input
}

packaging_usual() {
  renice -n 19 "$BASHPID" >/dev/null
  TRIALS=4 packaging_itself install launcher completion release image
}

packaging_itself() { # [PART...]
  maven --quiet -pl packaging package
  packaging/selftest "$@"
}

# `up` finds the image on a card. Stand-ins run there, since the programs in it are for another processor.
alpine_image() {
  local image=${ALPINE_IMAGE:-}
  test-fixtures/packages --arm64
  if [ "$image" ] || image=$(test-fixtures/alpine/image)/alpine-rpi.img.gz; then
    ALPINE_IMAGE=$(realpath "$image") run_class UpInstallHostsTest@alpine
  else
    echo "NOT RUN: the part alpine, since its image could not be built"
  fi
}

virtual_pis() {
  test-fixtures/packages --arm64
  can_run_pis || { missing_pis; return; }
  test-fixtures/pis build
  test-fixtures/pis-selftest
  test-fixtures/demo-pis
}
