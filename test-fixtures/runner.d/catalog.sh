# Which tests there are: the classes with @Covers, and the suites in suites.sh. Class@PART is a class's cases in a part.
# Class@variants is the whole class, since a variant may build on the cases before it.
# shellcheck shell=bash disable=SC2034 # for the other files

test_code=bootstrap/src/test/java
declare -A mode_of=() parts_of=() command_of=() places_of=() tests_of_place=()
patterns=()

read_catalog() {
  local fact test value
  while read -r fact test value; do
    case $fact in
      part) mode_of[$test]=--all parts_of[$test]+=" $value" ;;
      covers) covers "$test" "$value" ;;
    esac
  done < <(read_classes)
  for test in "${!parts_of[@]}"; do move_variants_to_long "$test"; done
  . test-fixtures/runner.d/suites.sh
}

move_variants_to_long() { # CLASS
  local class=$1
  case ${parts_of[$class]} in
    ' variants') mode_of[$class]=--long ;;
    *' variants'*)
      parts_of[$class]=${parts_of[$class]/ variants/}
      mode_of[$class@variants]=--long parts_of[$class@variants]=' variants'
      ;;
  esac
}

read_classes() {
  grep -rl --include='*Test.java' '^@Covers(' "$test_code" | xargs awk -f test-fixtures/runner.d/classes.awk
}

suite() { # NAME --all|--long PART COMMAND...
  local name=$1 command=("${@:4}")
  mode_of[$name]=$2 parts_of[$name]=" $3" command_of[$name]=${command[*]@Q}
}

covers() { # TEST PLACE...
  local test=$1 place
  for place in "${@:2}"; do
    if [[ $place == *'*'* && -z ${tests_of_place[$place]-} ]]; then patterns+=("$place"); fi
    tests_of_place[$place]+=" $test"
    places_of[$test]+=" $place"
  done
}

is_class() { # TEST
  [[ $1 == [[:upper:]]* ]]
}

# Succeeds for the tests that need no JAR.
is_quick() { # TEST
  [[ $1 =~ ^(pages|shellcheck|unit|build)$ ]]
}

parts() { # --all|--long
  local test
  for test in "${!mode_of[@]}"; do
    if [ "${mode_of[$test]}" = "$1" ]; then echo "${parts_of[$test]}"; fi
  done | grep -o '[^ ]*' | sort -u | paste -sd' '
}

# Prints the tests that a name stands for, or all of them.
tests_named() { # --all|--long [PART|TEST]
  local mode=$1 name=${2-} test
  for test in "${!mode_of[@]}"; do
    [ "${mode_of[$test]}" = "$mode" ] || continue
    if [[ $# == 1 || $test == "$name" || $test == "$name@variants" || ${parts_of[$test]} == " $name" ]]; then
      echo "$test"
    elif is_class "$test" && [[ "${parts_of[$test]} " == *" ${name#"$test@"} "* ]]; then
      echo "$test@${name#"$test@"}"
    fi
  done
}

list_tests() {
  local test
  printf '%s\n' "${!mode_of[@]}" "${!places_of[@]}" | sort -u | while read -r test; do
    echo "$(minutes_of "$test") $test (${mode_of[$test]-${mode_of[${test%@*}]}}${parts_of[$test]- usual})${places_of[$test]-}"
  done
}
