# How long tests take.
# shellcheck shell=bash

results=bootstrap/target/changed

# Prints what kind of test a name is. The quick ones and the parts use all processors, and so run alone.
kind_of() { # TEST
  case $1 in
    pages | shellcheck | unit | build) echo quick ;;
    */*) echo script ;;
    *.*) echo cell ;;
    [A-Z]*) echo class ;;
    *) echo part ;;
  esac
}

runs_alone() { # TEST
  [[ $(kind_of "$1") =~ quick|part ]]
}

# Prints the folder with the log of a test, and with its key and its minutes once it has passed.
folder_of() { # TEST
  echo "$results/${1//[\/:]/-}"
}

listed_minutes() { # TEST
  local default=3
  if [ "$(kind_of "$1")" = cell ]; then default=6; fi
  awk -v test="$1" -v minutes=$default '!/^#/ { for (n = 2; n <= NF; n++) if ($n == test) minutes = $1 }
    END { print minutes }' test-fixtures/changed.d/minutes
}

minutes_of() { # TEST
  cat "$(folder_of "$1")/minutes" 2>/dev/null || listed_minutes "$1"
}

# Sorts the tests on its input by what a function prints for them. The quick kind comes first, and the parts last.
quickest_first() { # FUNCTION
  local test
  local -A rank=([quick]=1 [script]=2 [cell]=2 [class]=2 [part]=3)
  while read -r test; do
    if [ "$test" ]; then echo "${rank[$(kind_of "$test")]} $("$1" "$test") $test"; fi
  done | sort -k1,1n -k2,2n -k3 | cut -d' ' -f3
}

# Prints the minutes for all of these tests. Of those that run side by side, each keeps about one core busy.
total_minutes() { # FUNCTION CORES TEST...
  local minutes_of=$1 cores=$2 test minutes alone=0 sum=0 longest=0
  for test in "${@:3}"; do
    minutes=$("$minutes_of" "$test")
    if runs_alone "$test"; then
      alone=$((alone + minutes))
    else
      sum=$((sum + minutes))
      longest=$((minutes > longest ? minutes : longest))
    fi
  done
  sum=$(((sum + cores - 1) / cores))
  echo $((alone + (sum > longest ? sum : longest)))
}
