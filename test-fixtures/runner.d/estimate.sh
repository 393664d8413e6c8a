# How long tests take, and the order and the shards that follow from it.
# shellcheck shell=bash

# It has a folder for each test, with its log, and with its keys and its minutes once it has passed.
results=bootstrap/target/runner

# Reads tests, and prints "MINUTES TEST" for each, by the file `minutes`.
with_listed_minutes() {
  awk 'NR == FNR { if (!/^#/) for (n = 2; n <= NF; n++) minutes[$n] = $1; next }
    NF { split($1, name, "@"); print ($1 in minutes ? minutes[$1] : name[1] in minutes ? minutes[name[1]] : 3), $1 }' \
    test-fixtures/runner.d/minutes -
}

minutes_of() { # TEST
  local minutes
  read -r minutes 2>/dev/null <"$results/$1/minutes" || minutes=$(with_listed_minutes <<<"$1")
  echo "${minutes% *}"
}

# Prints one share of the tests on its input. Each test, from the longest on, goes to the share that is shortest so far.
# Only the listed minutes count, so that all machines get the same shares. Two classes share what a suite has to itself.
in_shard() { # I/N
  with_listed_minutes | awk '{ print $1 * ($2 ~ /^[A-Z]/ ? 1 : 2), $2 }' | sort -k1,1nr -k2 |
    awk -v own="${1%/*}" -v shares="${1#*/}" '{
      shortest = 1
      for (n = 2; n <= shares; n++) if (sum[n] + 0 < sum[shortest] + 0) shortest = n
      sum[shortest] += $1
      if (shortest == own) print $2
    }'
}

# Sorts the tests on its input: the quick ones, the classes, the suites. For a change the shortest class is first, to
# fail early. Otherwise the longest is, so that no core is idle at the end.
in_order() { # MODE
  local test sign=- rank
  if [ "$1" = --changed ]; then sign=; fi
  while read -r test; do
    if is_quick "$test"; then rank='1 '; elif is_class "$test"; then rank="2 $sign"; else rank='3 '; fi
    echo "$rank$(minutes_of "$test") $test"
  done | sort -k1,1n -k2,2n -k3 | cut -d' ' -f3
}

# Prints the minutes for all of these tests. Those of a class are for one core.
total_minutes() { # CORES TEST...
  local cores=$1 test minutes alone=0 sum=0 longest=0
  for test in "${@:2}"; do
    minutes=$(minutes_of "$test")
    if is_class "$test"; then
      sum=$((sum + minutes))
      longest=$((minutes > longest ? minutes : longest))
    else
      alone=$((alone + minutes))
    fi
  done
  sum=$(((sum + cores - 1) / cores))
  echo $((alone + (sum > longest ? sum : longest)))
}
