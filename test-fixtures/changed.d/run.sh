# Runs tests side by side, and judges their logs.
# shellcheck shell=bash disable=SC2154 # work, base, test_code: set by the other files

# The tests of this script name a file of their own.
: "${LOADAVG:=/proc/loadavg}"

run_test() { # TEST
  local test=$1
  case $(kind_of "$test"):$test in
    quick:pages) maven -pl bootstrap test -Dtest="$(tests_of_pages)" ;;
    quick:shellcheck) test-fixtures/shellcheck ;;
    quick:unit) build -pl bootstrap ;;
    quick:build) ensure_built ;;
    script:*:*) "${test%:*}" "${test#*:}" ;;
    script:*) "$test" ;;
    part:*) ./test --all "$test" ;;
    cell:*) run_class "$test" JobsHostsTest jobs "-Djobs.cells=$test" ;;
    class:*@usual) run_class "$test" "${test%@*}" 'none()' ;;
    class:*@*) run_class "$test" "${test%@*}" "${test#*@}" ;;
    class:*) run_class "$test" "$test" '!alpine' ;; # Only the part alpine has the image for that tag.
  esac
}

# Each class has a Maven of its own, with its own folders, so that its result is known as soon as it ends.
run_class() { # TEST CLASS TAGS [OPTION-OF-MAVEN...]
  local test=$1 class=$2 tags=$3 folder
  folder=$(folder_of "$test")
  rm -rf "$folder/reports"
  maven -pl bootstrap failsafe:integration-test failsafe:verify "-Dit.test=$class" "-Dpart=$tags" \
    "-Dit.reports=$PWD/$folder/reports" "-DtempDir=${folder#bootstrap/target/}/temp" "${@:4}"
}

# Prints the unit tests that name a page, with commas.
tests_of_pages() {
  local file
  grep -rlE --include='*Test.java' '[.]md"|"docs["/]' "$test_code" | sort | while read -r file; do
    is_slow_test "$file" || basename "$file" .java
  done | paste -sd,
}

# Prints passed, skipped or failed. A test that ran no case has failed, unless it says that it cannot run here.
verdict() { # TEST EXIT-STATUS LOG
  local test=$1 status=$2 log=$3
  if ((status == 3)) && [ "$(kind_of "$test")" = script ]; then
    echo skipped
  elif ((status != 0)); then
    echo failed
  elif grep -qE 'NOT RUN|did not run: |Tests run: .*Skipped: [1-9]' "$log"; then
    echo skipped
  elif [[ $test =~ ^(shellcheck|build|simulation|kills)$ ]] || grep -qE 'Tests run: [1-9]|^[1-9][0-9]* passed' "$log"; then
    # The four that are named print no such count.
    echo passed
  else
    echo "No test has run." >>"$log"
    echo failed
  fi
}

run_and_judge() { # TEST
  local test=$1 folder begun=$SECONDS status result
  folder=$(folder_of "$test")
  mkdir -p "$folder"
  # A command in a condition would not stop at its first error.
  set +e
  (set -e; run_test "$test") >"$folder/log" 2>&1
  status=$?
  set -e
  result=$(verdict "$test" "$status" "$folder/log")
  case $result in
    passed) remember "$test" $(((SECONDS - begun + 59) / 60)) ;;
    skipped) echo "NOT RUN, in whole or in part: $test. See $folder/log" >>"$work/skipped" ;;
    failed)
      echo "FAILED: $test, at a load of $(load) on $(nproc) cores. See $folder/log" >>"$work/failed"
      tail -n 40 "$folder/log"
      ;;
  esac
  printf '%-8s %s, %d s\n' "$result" "$test" $((SECONDS - begun))
}

# Notes a pass, unless one of the test's files was edited meanwhile: then nobody knows which version has passed.
remember() { # TEST MINUTES
  local test=$1 minutes=$2 folder key now=$work/selection-$BASHPID
  folder=$(folder_of "$test")
  key=$(key_of "$test" "$base" "$work/selection")
  changed_files "$base" >"$now.files"
  if ! cmp -s "$now.files" "$work/files"; then
    tests_for_changes <"$now.files" >"$now"
    [ "$(key_of "$test" "$base" "$now")" = "$key" ] || return 0
  fi
  echo "$key" >"$folder/passed"
  echo "$minutes" >"$folder/minutes"
}

has_passed() { # TEST
  [ "$1" != build ] && grep -qsx "$(key_of "$1" "$base" "$work/selection")" "$(folder_of "$1")/passed"
}

load() {
  cut -d. -f1 "$LOADAVG"
}

running() {
  jobs -pr | wc -l
}

# A test mostly waits, so a core carries two. On a busy machine they run one after the other.
has_room() {
  (($(running) == 0 || ($(running) < 2 * $(nproc) && $(load) < 3 * $(nproc))))
}

# Starts no further test after a failure. Those that are running may finish, so that their passes are remembered.
run_all() { # TEST...
  local test
  for test; do
    if runs_alone "$test"; then wait; fi
    until has_room; do sleep 1; done
    [ ! -s "$work/failed" ] || break
    printf '%-8s %s\n' started "$test"
    # It gets a process group of its own, so that `stop_all` reaches its Maven and its JVM too.
    set -m
    (run_and_judge "$test"; touch "$work/ended-${test//\//-}") </dev/null 9>&- &
    set +m
    if runs_alone "$test"; then wait; fi
  done
  wait
}

stop_all() {
  local job
  for job in $(jobs -pr); do kill -- "-$job" 2>/dev/null || true; done
  wait
}
