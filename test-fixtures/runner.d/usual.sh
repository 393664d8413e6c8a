# Plain ./test: the part `usual`, arranged for speed. All classes share one JVM and its saved clusters, and no pass is
# remembered.
# shellcheck shell=bash disable=SC2154 # work: set by runner

run_usual() {
  # Beside the compiler, which takes one processor.
  beside "shell scripts and format" check_sources
  timed "build and unit tests" logged unit_tests -Dspotless.check.skip
  [ -e "$work/built" ] || exit 1
  classes surefire
  tell "shell scripts and format"
  if can_run_hosts; then
    # It gets what others leave idle: the test hosts measure times.
    beside "release and images" packaging_usual
    rm -rf bootstrap/target/failsafe-reports
    timed "test hosts" logged maven -pl bootstrap failsafe:integration-test failsafe:verify
    classes failsafe
    timed "bad input" test-fixtures/bad-input ci
    tell "release and images"
  fi
  conclude
}

check_sources() {
  test-fixtures/shellcheck
  maven --quiet -pl bootstrap spotless:check
}

logged() { # COMMAND...
  "$@" | tee -a "$work/log"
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
  logged cat "$work/$1"
}

# Notes how long each class took, by Maven's reports.
classes() { # surefire|failsafe
  find bootstrap/target/"$1"-reports -name 'TEST-*.xml' -exec grep -ho '<testsuite [^>]*>' {} + |
    sed -E 's/.* name="([^"]*)".* time="([0-9.]*)".*/\2 \1/; s/ .*\./ /' >>"$work/classes" || true
}

conclude() {
  say "Seconds of each part, and of the twenty slowest classes"
  cat "$work/parts"
  echo
  sort -rn "$work/classes" | awk 'NR <= 20 { printf "%6.0f s  %s\n", $1, $2 }'
  echo "./test --all runs the other tests too, and ./test --changed those that your change touches."
  note_unchecked_format
  unlisted_skips "$work/log" >>"$work/skipped" || true
  print_faults
  [ ! -s "$work/failed" ]
}
