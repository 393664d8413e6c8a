# Leads from names or changed files to tests.
# shellcheck shell=bash disable=SC2154 # test_code, mode_of, tests_of_place, patterns: set by catalog.sh

# Reads a line "STATE FILE" for each changed file. Prints a line for each selected test, and for each of these files on
# which its result depends: "TEST [STATE FILE]". The test `*` stands for any test. --all also takes the names
# that only --long has.
selection() { # MODE [NAME...]
  local mode=$1 name
  if [ "$mode" = --changed ]; then
    tests_for_changes
  else
    sed 's/^/* /'
    (($# > 1)) || tests_named "$mode"
    for name in "${@:2}"; do
      tests_named "$mode" "$name" | grep . || tests_named --long "$name" | grep . ||
        refuse "./test $mode has no part or test \"$name\"" "name a test from ./test --list, or one of: $(parts "$mode")"
    done
  fi | merge_tags
}

# Sets `places` to those that a file belongs to, as Covers.java describes them.
find_places() { # FILE
  local name=${1%.java} pattern
  case $name in
    bootstrap/src/main/java/*) name=${name#*/etcdbootstrap/} ;;
    bootstrap/src/main/*) name=${name#bootstrap/src/main/} ;;
    "$test_code"/*) name=tests/${name##*/} ;;
  esac
  places=("$name" "${name%/*}/")
  for pattern in "${patterns[@]}"; do
    # shellcheck disable=SC2053 # a pattern
    if [[ $name == $pattern ]]; then places+=("$pattern"); fi
  done
}

# Prints the tests that cover a file or a script that includes it, and fails if there is none.
tests_covering() { # FILE
  local files=("$1") file places place tests=
  if [[ $1 == *sh/lib/* ]]; then mapfile -tO1 files < <(grep -rlxF "# include ${1##*/}" "${1%/lib/*}"); fi
  for file in "${files[@]}"; do
    find_places "$file"
    for place in "${places[@]}"; do tests+=${tests_of_place[$place]-}; done
  done
  [ "$tests" ] && echo "$tests"
}

# Has the same rule as bootstrap/pom.xml.
is_slow_test() { # FILE
  [[ $1 == "$test_code"/*/hosts/*HostsTest.java || $1 == "$test_code"/*JarTest.java ]]
}

# Prints the slow tests that use a support class. If none does so directly, those that use it through other ones.
slow_users() { # FILE...
  local file found='' support=()
  while read -r file; do
    if is_slow_test "$file"; then
      found+=" $(tests_covering "$file" || basename "$file" .java)"
    elif [[ $file != *Test.java ]]; then
      support+=("$file")
    fi
  done < <(for file; do echo "$file" && direct_users "$file"; done | sort -u)
  if [[ -z $found ]] && ((${#support[@]} > $#)); then slow_users "${support[@]}"; else echo "$found"; fi
}

direct_users() { # FILE
  local class=${1#"$test_code"/}
  class=${class%.java}
  grep -lsw -- "${class##*/}" "${1%/*}"/*.java || true
  grep -rl "^import .*${class//\//.}[.;]" "$test_code" || true
}

# Prints the slow tests for a file. A change to a test selects its variants too.
slow_tests_for() { # FILE
  local class
  if tests_covering "$1" || [[ $1 != "$test_code"/*.java || ! -e $1 ]]; then
    return
  elif is_slow_test "$1"; then
    class=$(basename "$1" .java)
    echo "$class${mode_of[$class@variants]+ $class@variants}"
  elif [[ $1 != *Test.java && $1 != */package-info.java && $1 != */Phrases.java ]]; then
    slow_users "$1"
  fi
}

is_script() { # FILE
  [[ $1 == *.sh || $1 == *.confd ]] || { [ -f "$1" ] && grep -qIE '^#!.*(sh( |$)|openrc-run)|^# shellcheck shell=' -- "$1"; }
}

# Any slow test may depend on a fixture or a support class, so these are printed for the test `*` too.
tests_for_changes() {
  local state file slow test
  while read -r state file; do
    if [[ $file == *.md || $file == docs/* ]]; then
      echo "pages $state $file"
      for test in ${tests_of_place[$file]-}; do echo "$test $state $file"; done
      continue
    fi
    echo "unit $state $file"
    if is_script "$file"; then echo "shellcheck $state $file"; fi
    slow=$(slow_tests_for "$file")
    for test in $slow; do echo "$test $state $file"; done
    if [[ $slow == *[a-z]* && $file != *Test.java && $file =~ ^(test-fixtures|bootstrap/src/test)/ ]]; then
      echo "* $state $file"
    fi
  done
}

# Replaces a part of a class with the whole class, if that runs anyway.
merge_tags() {
  awk '{ line[NR] = $0; selected[$1] }
    END {
      for (n = 1; n <= NR; n++) {
        split(line[n], name, /[@ ]/)
        if (name[1] in selected && name[2] != "variants") sub(/^[^ ]*/, name[1], line[n])
        print line[n]
      }
    }'
}
