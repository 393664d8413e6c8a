# The parts of ./test: what is asked in each, how long it took, and what failed.
# shellcheck shell=bash disable=SC2154 # parts, every: set by test

work=$(mktemp -d)
trap 'jobs -p | xargs -r kill 2>/dev/null || true; rm -rf "$work"' EXIT
touch "$work/failed" "$work/classes"
lacks=

part_usual() {
  # Beside the compiler, which takes one processor.
  beside "shell scripts" test-fixtures/shellcheck
  timed "build and unit tests" build -pl bootstrap
  ensure_built
  classes surefire
  tell "shell scripts"
  if can_run_hosts; then
    # It gets what others leave idle: the test hosts measure times.
    beside "release and images" packaging_usual
    on_hosts "test hosts" 'none()'
    timed "bad input" test-fixtures/bad-input ci
    tell "release and images"
  fi
}

part_repairs() { on_hosts repairs repairs; }
part_restarts() { on_hosts restarts restarts; }
part_losses() { on_hosts losses losses; }
part_refusals() { on_hosts refusals refusals; }
part_cards() { on_hosts cards cards; }
part_clusters() { on_hosts clusters clusters; }
part_stops() { on_hosts stops stops; }
part_together() { on_hosts together together; }

# The tests that run with the stand-in in other parts run with K3s itself here. Three such clusters for each core
# would not start in time.
part_k3s() {
  on_hosts k3s k3s
  test-fixtures/k3s/release
  on_hosts "k3s: K3s itself" 'any() | none()' -Dk3s=real -Dclasses.per.core=1 \
    '-Dit.test=K3sCardHostsTest,K3sOptionsHostsTest,K3sNeedsHostsTest,BadDayVolumesHostsTest,StolenHostsTest,RotateHostsTest,UpAgentHostsTest,ShutdownHostsTest,UpdateHostsTest#all*'
}

part_upgrades() {
  local version
  on_hosts upgrades upgrades
  for version in 3.6.17 3.7.4; do
    on_hosts "upgrades: no member starts empty on $version" 'any() | none()' \
      -Dit.test=AmnesiaHostsTest -Dtables.etcd="$version"
  done
}

part_kills() { timed kills test-fixtures/kill-hosts --count 100; }
part_simulation() { timed simulation test-fixtures/simulate --histories 2273 --seed 1000000; }

part_input() {
  timed "input: all random cases" maven -pl bootstrap test -Dcases.all=true \
    -Dtest=DamagedInputTest,InterleavedMeetingsTest,MembershipInvariantsTest,SnapshotMonthsTest,UpPlanTest,UpdateSystemsTest,LockoutTest,RemovalTest,RestoreStepsTest,AgentSetupTest,LostVolumesTest
  on_hosts "input: files" input
  timed "input: on hosts" test-fixtures/bad-input
}

part_up() { on_hosts up up; }
part_volumes() { on_hosts volumes volumes; }
part_jobs() { on_hosts jobs jobs; }

# `up` finds the image on a card. Stand-ins run there, since the programs in it are for another processor.
part_alpine() {
  local image=${ALPINE_IMAGE:-}
  test-fixtures/packages --arm64
  if [ "$image" ] || image=$(test-fixtures/alpine/image)/alpine-rpi.img.gz; then
    ALPINE_IMAGE=$(realpath "$image") on_hosts "Alpine's image" alpine
  else
    echo "NOT RUN: the part alpine, since its image could not be built" >&2
    lacks=yes
  fi
}

part_fixtures() {
  timed packaging packaging_itself
  timed fixtures fixtures_themselves
}

part_pis() {
  test-fixtures/packages --arm64
  if can_run_pis; then
    test-fixtures/pis build
    timed "pis: the fixture itself" test-fixtures/pis-selftest
    timed "pis: three baked cards" test-fixtures/demo-pis
  else
    missing_pis
    lacks=yes
  fi
}

packaging_usual() {
  renice -n 19 "$BASHPID" >/dev/null
  TRIALS=4 packaging_itself install launcher completion release image
}

packaging_itself() { # [PART...]
  maven --quiet -pl packaging package
  packaging/selftest "$@"
}

fixtures_themselves() {
  test-fixtures/selftest
  test-fixtures/hosts-selftest
}

# The JVM's quick compiler alone halves a build.
maven() {
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS-}" mvn --batch-mode --no-transfer-progress "$@"
}

build() {
  maven package "$@"
  touch "$work/built"
}

# The end-to-end tests and the release need the JAR even if a unit test has failed.
ensure_built() {
  [ -e "$work/built" ] || build --quiet -pl bootstrap -DskipTests
}

# The end-to-end tests with these tags, six classes at a time on two cores, on the JAR as it is built now.
on_hosts() { # NAME TAGS [OPTION-OF-MAVEN...]
  local name=$1 tags=$2
  ensure_built
  rm -rf bootstrap/target/failsafe-reports
  timed "$name" maven -pl bootstrap failsafe:integration-test failsafe:verify "-Dpart=$tags" "${@:3}"
  classes failsafe
}

# Goes on after a failure, since the other parts have their own to tell. What fails ends its own shell at once, which
# it would not do as a condition.
timed() { # NAME COMMAND...
  local name=$1 begun=$SECONDS status=0
  say "$name"
  set +e
  (set -e; "${@:2}")
  status=$?
  set -e
  if ((status != 0)); then echo "FAILED: $name" >>"$work/failed"; fi
  printf '%6d s  %s\n' $((SECONDS - begun)) "$name" >>"$work/parts"
}

beside() { # NAME COMMAND...: while others go on
  timed "$@" >"$work/$1" 2>&1 &
}

tell() { # NAME: what ran beside others, once all such have ended
  wait
  cat "$work/$1"
}

# Notes how long each class took, by Maven's reports.
classes() { # surefire|failsafe
  find bootstrap/target/"$1"-reports -name 'TEST-*.xml' -exec grep -ho '<testsuite [^>]*>' {} + |
    sed -E 's/.* name="([^"]*)".* time="([0-9.]*)".*/\2 \1/; s/ .*\./ /' >>"$work/classes" || true
}

# Repeats the warning of pom.xml, which has scrolled away by now.
note_unchecked_format() {
  if [[ $(mvn --batch-mode --version 2>&1) != *'Java version: 17'* ]]; then
    echo "warning: format and lint were not checked, since that needs JDK 17. CI checks both."
  fi
}

conclude() {
  say "Seconds of each part, and of the twenty slowest classes"
  cat "$work/parts"
  echo
  sort -rn "$work/classes" | awk 'NR <= 20 { printf "%6.0f s  %s\n", $1, $2 }'
  if ! can_run_hosts; then missing_hosts; lacks=yes; elif ! can_cut_power; then missing_cards; lacks=yes; fi
  if [ "${parts[*]}" = usual ]; then
    echo "Left to ./test --all: ${every[*]}"
    echo "Of those, ./test --changed runs the tests that your change touches."
  fi
  note_unchecked_format
  cat "$work/failed"
  [ ! -s "$work/failed" ] && { [ -z "$lacks" ] || [ -z "${CI:-}" ]; }
}
