# Leads from changed files to tests, by the table.
# shellcheck shell=bash

test_code=bootstrap/src/test/java
users_to_run=3

# Prints the table with each row on one line.
rows() {
  awk '/^#|^$/ { next } { printf "%s%s", /^ / ? "" : "\n", $0 } END { print "" }' test-fixtures/changed.d/table |
    sed '/^$/d'
}

# Fills `tests_of_place`.
read_table() {
  local places tests place
  declare -gA tests_of_place=()
  while IFS=: read -r places tests; do
    read -ra places <<<"$places"
    for place in "${places[@]}"; do tests_of_place[$place]+=" $tests"; done
  done < <(rows)
}

# Prints the name that a file has in the table.
name_in_table() { # FILE
  case $1 in
    bootstrap/src/main/java/*) echo "${1#*/etcdbootstrap/}" ;;
    bootstrap/src/main/*) echo "${1#bootstrap/src/main/}" ;;
    "$test_code"/*) echo "tests/${1##*/}" ;;
    *) echo "$1" ;;
  esac
}

# Prints the tests in the rows for a file, and fails if it has no row.
tests_in_table() { # FILE
  local name place rows=()
  name=$(name_in_table "$1")
  for place in "${!tests_of_place[@]}"; do
    # shellcheck disable=SC2053 # a place is a pattern
    if [[ $name == $place ]]; then rows+=("${tests_of_place[$place]}"); fi
  done
  if ((${#rows[@]})); then
    echo "${rows[*]}"
  elif [[ ${tests_of_place[${name%/*}/]+found} ]]; then
    echo "${tests_of_place[${name%/*}/]}"
  else
    return 1
  fi
}

# Has the same rule as bootstrap/pom.xml.
is_slow_test() { # FILE
  [[ $1 == "$test_code"/*/hosts/*HostsTest.java || $1 == "$test_code"/*JarTest.java ]]
}

# Prints the slow tests that use a support class. If none does so directly, those that use it through other ones.
slow_users() { # FILE
  local level=("$1") next=() found=() file user
  local -A seen=(["$1"]=yes)
  while ((${#level[@]} && ${#found[@]} == 0)); do
    next=()
    for file in "${level[@]}"; do
      while read -r user; do
        [[ -z ${seen[$user]-} ]] || continue
        seen[$user]=yes
        if is_slow_test "$user"; then
          found+=("$(tests_in_table "$user" || basename "$user" .java)")
        elif [[ $user != *Test.java ]]; then
          next+=("$user")
        fi
      done < <(direct_users "$file")
    done
    level=("${next[@]}")
  done
  echo "${found[*]}"
}

direct_users() { # FILE
  local class=${1#"$test_code"/}
  class=${class%.java}
  grep -lsw -- "${class##*/}" "${1%/*}"/*.java || true
  grep -rl "^import .*${class//\//.}[.;]" "$test_code" || true
}

# Prints the slow tests for a file.
slow_tests_for() { # FILE
  if tests_in_table "$1" || [[ $1 != "$test_code"/*.java || ! -e $1 ]]; then
    return
  elif is_slow_test "$1"; then
    basename "$1" .java
  elif [[ $1 != *Test.java && $1 != */package-info.java ]]; then
    slow_users "$1" | tr -s ' ' '\n' | sort -u | quickest_first listed_minutes | sed -n "1,${users_to_run}p"
  fi
}

is_script() { # FILE
  [[ $1 == *.sh || $1 == *.confd ]] || { [ -f "$1" ] && grep -qIE '^#!.*(sh( |$)|openrc-run)|^# shellcheck shell=' -- "$1"; }
}

# Reads lines "STATE FILE". Prints "TEST STATE FILE" for each test that the file leads to. The test `*` means that the
# file is a fixture or support class, on which any slow test may depend.
tests_for_changes() {
  local state file slow test
  while read -r state file; do
    if [[ $file == *.md || $file == docs/* ]]; then
      echo "pages $state $file"
      continue
    fi
    echo "unit $state $file"
    if is_script "$file"; then echo "shellcheck $state $file"; fi
    slow=$(slow_tests_for "$file")
    for test in $slow; do echo "$test $state $file"; done
    if [[ $slow == *[a-z]* && $file != *Test.java && $file =~ ^(test-fixtures|bootstrap/src/test)/ ]]; then
      echo "* $state $file"
    fi
  done | merge_tags
}

# Replaces Class@TAG with Class if all of that class runs anyway.
merge_tags() {
  awk '{ line[NR] = $0; selected[$1] }
    END {
      for (n = 1; n <= NR; n++) {
        split(line[n], name, /[@ ]/)
        if (name[1] in selected) sub(/^[^ ]*/, name[1], line[n])
        print line[n]
      }
    }'
}
