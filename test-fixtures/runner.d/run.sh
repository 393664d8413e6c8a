# Runs tests side by side, and judges their logs.
# shellcheck shell=bash disable=SC2154 # work, mode, names, base, results, mode_of, command_of: set by the other files

# The tests of this script name a file of their own.
: "${LOADAVG:=/proc/loadavg}"

run_test() { # TEST
  # shellcheck disable=SC2034 # for commands.sh
  local test_mode=${mode_of[$1]---all}
  case $1 in
    pages) page_tests ;;
    build) ensure_built ;;
    *) if [ "${command_of[$1]-}" ]; then eval "${command_of[$1]}"; else run_class "$1"; fi ;;
  esac
}

# Prints the skips in a log that may-skip does not list, and fails if there are none.
unlisted_skips() { # LOG
  grep -ao 'NOT RUN: .*' "$1" | grep -vEf <(grep '^[^#]' test-fixtures/runner.d/may-skip) | sort -u
}

# Prints what was skipped and what has failed. With CI set, a skip becomes a failure here.
print_faults() {
  if [[ -n ${CI-} && -s $work/skipped ]]; then
    echo "FAILED: CI is set, and test-fixtures/runner.d/may-skip does not list what was NOT RUN" >>"$work/failed"
  fi
  cat "$work/skipped" "$work/failed"
}

# Prints passed, skipped or failed. A test that ran no case has failed, unless it says that it cannot run here.
verdict() { # TEST EXIT-STATUS LOG
  local test=$1 status=$2 log=$3
  if ((status != 0 && status != 3)); then
    echo failed
  elif ((status == 3)) || unlisted_skips "$log" >/dev/null; then
    echo skipped
  elif [[ $test =~ ^(shellcheck|build)$ ]] || grep -qE 'Tests run: [1-9]|^[1-9][0-9]* passed|: [1-9][0-9]* histories' "$log"; then
    echo passed
  else
    echo "No test has run." >>"$log"
    echo failed
  fi
}

run_and_judge() { # TEST
  local test=$1 test_folder=$results/$1 log=$results/$1/log begun=$SECONDS status result
  mkdir -p "$test_folder"
  touch "$work/running-$test"
  # A command in a condition would not stop at its first error.
  set +e
  (set -e; run_test "$test") >"$log" 2>&1
  status=$?
  set -e
  result=$(verdict "$test" "$status" "$log")
  case $result in
    passed) remember "$test" "$(own_minutes $((SECONDS - begun)))" ;;
    skipped) { unlisted_skips "$log" || echo "NOT RUN: $test. See $log"; } >>"$work/skipped" ;;
    failed)
      echo "FAILED: $test, at a load of $(load) on $(nproc) cores. See $log" >>"$work/failed"
      # Maven's output ends without a line break.
      tail -n 40 "$log" | awk 1
      ;;
  esac
  printf '%-8s %s, %d s\n' "$result" "$test" $((SECONDS - begun))
  rm "$work/running-$test"
}

# Prints a test's share of its time, if more tests are running than there are cores.
own_minutes() { # SECONDS
  local seconds=$1 tests=("$work"/running-*)
  if ((${#tests[@]} > $(nproc))); then seconds=$((seconds * $(nproc) / ${#tests[@]})); fi
  echo $((seconds < 60 ? 1 : (seconds + 30) / 60))
}

# Notes a pass, unless one of the test's files was edited meanwhile: then nobody knows which version has passed.
remember() { # TEST MINUTES
  local test=$1 minutes=$2 key now=$work/selection-$BASHPID
  echo "$test" >>"$work/passed"
  echo "$minutes" >"$results/$test/minutes"
  key=$(key_of "$test" "$base" "$work/selection")
  changed_files "$base" >"$now.files"
  if ! cmp -s "$now.files" "$work/files"; then
    selection "$mode" "${names[@]}" <"$now.files" >"$now"
    [ "$(key_of "$test" "$base" "$now")" = "$key" ] || return 0
  fi
  echo "$key" >>"$results/$test/passed"
}

has_passed() { # TEST
  [ -e "$results/$1/passed" ] && grep -qx "$(key_of "$1" "$base" "$work/selection")" "$results/$1/passed"
}

load() {
  cut -d. -f1 "$LOADAVG"
}

# A test mostly waits, so a core carries two. On a busy machine they run one after the other, until the load has fallen
# once. From then on it is that of the tests themselves, and waiting for it would leave the cores idle.
has_room() {
  if (($(load) < 3 * $(nproc))); then room=$((2 * $(nproc))); fi
  (($(jobs -pr | wc -l) < ${room:-1}))
}

# A failure stops the tests of a change, and so does the budget on a slow machine. Other runs go on if they have a JAR.
may_start() { # TEST
  local spent=$(((EPOCHSECONDS - $(stat -c %Y "$results/begun")) / 60))
  [[ $mode != --changed || ! -s $work/failed ]] && { is_quick "$1" || [ -e "$work/built" ]; } &&
    fits_budget "$1" $((spent + $(minutes_of "$1")))
}

# Runs classes side by side, and all other tests alone. A running test may always finish, so that its pass is remembered.
run_all() { # TEST...
  local test
  touch "$results/begun"
  for test; do
    is_class "$test" || wait
    until has_room; do sleep 1; done
    if ! may_start "$test"; then
      [ "$test" = build ] || left_out+=("$test")
      continue
    fi
    printf '%-8s %s\n' started "$test"
    # It gets a process group of its own, so that `stop_all` reaches its Maven and its JVM too.
    set -m
    run_and_judge "$test" </dev/null 9>&- &
    set +m
    is_class "$test" || wait
  done
  wait
}

stop_all() {
  local job
  for job in $(jobs -pr); do kill -- "-$job" 2>/dev/null || kill "$job" 2>/dev/null || true; done
  wait
}
