# shellcheck shell=bash disable=SC2154,SC2034 # set by bad-input and world.sh, read there
# Runs a case and checks the program's output, its exit code and the host.

faults=() begins=bare
# Matches the lines that a run prints while it tries one source after the other, and while it waits.
progress_lines='^(fetching |waiting |etcd-v[^ ]* [0-9.]+ of |(file|https?)://.*; another source was used$)'

# bad NAME EXIT WORDS DAMAGE ARGS...: a case in which the program must change nothing
#
# WORDS:  extended regular expressions, one on each line. Each has to match a line of the message
# DAMAGE: the function or command that makes the fault. It can set `arguments` for the program. It can also set
#         `program` to another command, which then runs in a new JVM
bad() {
    local name=$1 expected=$2 words=$3 status=0 arguments=() program=() progress=no timeless=no
    shift 3
    chosen "$name" || return 0
    faults=()
    enter "$begins"
    renew_stick
    "$@" || fault "the damage could not be made"
    sums >"$own/before"
    run_program || status=$?
    sums >"$own/after"
    # `plan` prints a refusal as its result, on standard output.
    [[ " ${arguments[*]} " != *" plan "* || $status != 4 ]] || { cat "$own/out" >>"$own/err"; : >"$own/out"; }
    diff "$own/before" "$own/after" >"$own/changed" || { fault "changed"; world=spent; }
    undo_all
    judge_exit "$expected" "$status"
    judge_form "$status"
    judge_words "$words"
    conclude "$name" "$status" "$own/err"
}

fault() { faults+=("$*"); }

judge_exit() { # EXPECTED STATUS
    (($1 == $2)) || fault "exit code $2, expected $1"
}

judge_form() { # STATUS
    local said
    said=$(grep -vE '^(warning: |waiting for the others: )' "$own/err" || true)
    [[ $progress == no ]] || said=$(grep -vE "$progress_lines" <<<"$said" || true)
    ! grep -qE 'Exception|^[[:space:]]+at |a bug in' "$own/err" || fault "prints a stack trace"
    case $1 in
        1|2) is_form '(error: [^\n]+\n  do: [^\n]+\n)+' "$said" || fault "is not one line with the cause and one with the remedy" ;;
        4)   is_form 'refused: [^\n]+\n(  seen: [^\n]+\n)*(  do: [^\n]+\n)+( \n(  [^\n]+\n)+)?' "$said" || fault "does not have the form of a refusal" ;;
        *)   [[ -z $said ]] || fault "prints more than warnings" ;;
    esac
    ! [[ $1 == [124] && -s $own/out && $progress == no ]] || fault "prints something on standard output"
}

is_form() { # REGEX TEXT
    printf '%s\n' "$2" | perl -0777 -ne 'exit !/\A'"$1"'\z/'
}

judge_words() { # WORDS
    local word
    while IFS= read -r word; do
        [[ -z $word ]] || grep -qE -- "$word" "$own/err" || fault "no line matches: $word"
    done <<<"$1"
}

# Prints the result all at once, because other workers print at the same time.
conclude() { # NAME STATUS MESSAGE
    local verdict=ok
    ((${#faults[@]} == 0)) || verdict=FAIL
    echo "$verdict" >>"$work/verdicts"
    {
        echo "$verdict $1"
        ((${#faults[@]} == 0)) || printf '    WRONG: %s\n' "${faults[@]}"
        cut -c 1-400 "$3" | sed 's/^/    /'
        if [[ -s $own/changed ]]; then
            echo "    exit $2, changed:"
            head -n 20 "$own/changed" | sed 's/^/        /'
        else
            echo "    exit $2, host unchanged"
        fi
    } >"$own/said"
    cat "$own/said"
}

# both NAME EXIT WORDS DAMAGE ARGS...: two cases, one for a run and one for `plan`
both() {
    bad "$@"
    bad "plan: $1" "$2" "$3" also_plan "${@:4}"
}

also_plan() { "$@"; arguments+=(plan); }
