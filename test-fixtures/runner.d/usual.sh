# Plain ./test: the part `usual`, arranged for speed. All classes share one JVM and its saved clusters, and no pass is
# remembered. Each step prints one line and its failures, and keeps the rest in a log.
# shellcheck shell=bash disable=SC2154 # work, results: set by the other files

run_usual() {
  logs=$results/usual
  PATH=$PATH:/usr/local/go/bin
  rm -rf "$logs" bootstrap/target/{surefire,failsafe}-reports
  mkdir -p "$logs"
  echo "The logs are in $logs. A first run also builds the fixtures."
  step fixtures none ./test prepare_usual
  if [ ! -s "$work/failed" ]; then run_steps; fi
  conclude
}

run_steps() {
  # The lint runs beside the compiler, which takes one processor.
  step lint none 'test-fixtures/shellcheck && mvn -pl bootstrap spotless:check' check_sources >"$work/beside" &
  step jar none 'mvn -pl bootstrap -Dall-tests package -DskipTests' build -Dspotless.check.skip -Dmaven.test.skip
  wait
  cat "$work/beside"
  if [[ ! -e $work/built ]]; then
    skip unit hosts bad-input release
  elif [[ ! -e $work/has-hosts ]]; then
    usual_unit_tests
    skip hosts bad-input release
  else
    # The release gets what others leave idle: the test hosts measure times.
    step release log './test --all release' packaging_usual >"$work/beside" &
    usual_unit_tests
    step hosts failsafe './test --all usual' maven -pl bootstrap failsafe:integration-test failsafe:verify
    step bad-input log 'test-fixtures/bad-input ci' test-fixtures/bad-input ci
    wait
    cat "$work/beside"
  fi
}

usual_unit_tests() {
  step unit surefire './test --all unit' unit_tests -Dspotless.check.skip -Dunit.left.out=extended,fleet
}

skip() { # STEP...
  printf 'skipped  %s\n' "$@"
  echo 0 0 $# >>"$work/counts"
}

prepare_usual() {
  prepare
  if can_run_hosts; then touch "$work/has-hosts"; fi
}

check_sources() {
  test-fixtures/shellcheck
  maven --quiet -pl bootstrap spotless:check
}

# Runs a command, and prints its line. The run goes on after a failure, since other steps may have their own.
step() { # NAME none|log|surefire|failsafe LINE-THAT-REPEATS-IT COMMAND...
  local name=$1 reports=$2 again=$3 log=$logs/$1.log begun=$SECONDS status passed failed skipped result=passed counts=''
  if [ -t 1 ]; then printf 'running  %s\r' "$name"; fi
  # A command in a condition would not stop at its first error.
  set +e
  (set -e; "${@:4}") >"$log" 2>&1
  status=$?
  set -e
  read -r passed failed skipped < <(count_cases "$reports" "$log")
  if [ "$reports" != none ] && ((status == 0 && passed + failed == 0)); then
    echo "No test has run." >>"$log"
    status=1
  fi
  # A failure outside of all cases, such as the compiler's, counts as one.
  if ((status != 0 && failed == 0)); then failed=1; fi
  echo "$passed $failed $skipped" >>"$work/counts"
  if ((failed)); then
    result=FAILED
    echo "FAILED: $name. See $log" >>"$work/failed"
  fi
  if [ "$reports" != none ]; then counts="  $passed of $((passed + failed + skipped)) cases"; fi
  printf '%-8s %-10s %4d s%s\n' "$result" "$name" $((SECONDS - begun)) "$counts"
  if ((failed)); then print_failures "$reports" "$log" "$again"; fi
}

# Prints how many cases have passed, failed, and were skipped.
count_cases() { # REPORTS LOG
  local reports=$1 log=$2
  if [ "$reports" = log ]; then
    awk '/^[0-9]+ passed, [0-9]+ failed$/ { passed = $1; failed = $3 } END { print passed + 0, failed + 0, 0 }' "$log"
  else
    read_reports "$reports" counts
  fi
}

# Prints the failed cases in Maven's reports. Without any, prints the log except for what went well.
print_failures() { # REPORTS LOG LINE-THAT-REPEATS-IT
  local reports=$1 log=$2 again=$3
  if ! read_reports "$reports" failures | grep -a ''; then
    awk '/^[^ ]/ { is_fine = /^(ok |\[INFO\])/ } !is_fine { print "    " $0 }' "$log"
    echo "  To repeat it: $again"
  fi
}

read_reports() { # REPORTS counts|failures|times
  local reports=$1 wanted=$2 files
  mapfile -t files < <(compgen -G "bootstrap/target/$reports-reports/TEST-*.xml")
  awk -v wanted="$wanted" -f test-fixtures/runner.d/reports.awk "${files[@]}" </dev/null
}

conclude() {
  { read_reports surefire times; read_reports failsafe times; } | sort -rn >"$logs/seconds"
  note_unchecked_format
  unlisted_skips <(cat "$logs"/*.log) >>"$work/skipped" || true
  print_faults
  if grep -q '^FAILED: CI is set' "$work/failed"; then echo 0 1 0 >>"$work/counts"; fi
  awk '{ passed += $1; failed += $2; skipped += $3 }
    END { printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped }' "$work/counts"
  [ ! -s "$work/failed" ]
}
