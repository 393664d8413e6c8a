# How long tests take, and the order, the shards and the budget that follow from it.
# shellcheck shell=bash disable=SC2154 # work, mode, mode_of: set by the other files

# It has a folder for each test, with its log, and with its keys and its minutes once it has passed.
results=bootstrap/target/runner
# The minutes for the tests of a change.
budget=15

declare -A listed_minutes=()
while read -ra row; do
  for name in "${row[@]:1}"; do listed_minutes[$name]=${row[0]}; done
done < <(grep -v '^#' test-fixtures/runner.d/minutes)

listed_minutes_of() { # TEST
  echo "${listed_minutes[$1]-${listed_minutes[${1%@*}]-3}}"
}

minutes_of() { # TEST
  if [ -s "$results/$1/minutes" ]; then cat "$results/$1/minutes"; else listed_minutes_of "$1"; fi
}

# Two classes share what a suite has to itself.
cost_of() { # TEST MINUTES
  if is_class "$1"; then echo "$2"; else echo $((2 * $2)); fi
}

# Prints one share of the tests on its input. Each test, from the longest on, goes to the share that is shortest so far.
# Only the listed minutes count, so that all machines get the same shares.
in_shard() { # I/N
  local test
  while read -r test; do echo "$(cost_of "$test" "$(listed_minutes_of "$test")") $test"; done | sort -k1,1nr -k2 |
    awk -v own="${1%/*}" -v shares="${1#*/}" '{
      shortest = 1
      for (n = 2; n <= shares; n++) if (sum[n] + 0 < sum[shortest] + 0) shortest = n
      sum[shortest] += $1
      if (shortest == own) print $2
    }'
}

# Sorts the tests on its input, after those that need no JAR. A change gets the classes that it has edited, and then the
# cheapest tests. Otherwise the longest class is first, so that no core is idle at the end, and the suites are last.
in_order() { # MODE
  local test rank
  while read -r test; do
    rank='3 '
    if [ "$1" = --changed ] && grep -q "/${test%@*}[.]java$" "$work/files"; then rank='2 '; fi
    if [ "$1" != --changed ] && is_class "$test"; then rank='2 -'; fi
    if is_quick "$test"; then rank='1 '; fi
    echo "$rank$(cost_of "$test" "$(minutes_of "$test")") $test"
  done | sort -k1,1n -k2,2n -k3 | cut -d' ' -f3
}

# Prints the minutes for all of these tests. Those of a class are for one core.
total_minutes() { # TEST...
  local test
  for test; do echo "$(minutes_of "$test") $test"; done | awk -v cores="$(nproc)" '
    $2 !~ /^[A-Z]/ { alone += $1; next }
    { sum += $1; if ($1 > longest) longest = $1 }
    END { sum = int((sum + cores - 1) / cores); print alone + (sum > longest ? sum : longest) }'
}

# Succeeds if a test may run and be done after so many minutes. The build does not count.
fits_budget() { # TEST MINUTES
  if [ "$mode" != --changed ] || is_quick "$1"; then return 0; fi
  [ "${mode_of[$1]-}" != --long ] && (($2 <= budget + $(minutes_of build)))
}
