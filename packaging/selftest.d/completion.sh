# shellcheck shell=bash disable=SC2154 # here, work: set by selftest
# Tests the release's completion in bash, zsh and fish.

script=$here/target/release/etcd-bootstrap.bash

# completes EXPECTED WORD...: checks what bash would offer for the last word.
completes() {
    local expected=$1 offered
    shift
    # shellcheck disable=SC2016 # for another shell
    offered=$(bash --norc --noprofile -euc '
        . "$0"
        [[ $(complete -p etcd-bootstrap) =~ -F\ ([^ ]+) ]]
        COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE="$*"
        COMP_POINT=${#COMP_LINE} COMP_TYPE=9 COMPREPLY=()
        # Only readline lets a completion change its own options.
        compopt() { :; }
        "${BASH_REMATCH[1]}" etcd-bootstrap "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}" || true
        echo "${COMPREPLY[*]-}"' "$script" etcd-bootstrap "$@" | xargs)
    echo "offered: $offered"
    [[ $offered == "$expected" ]]
}

# bash-completion loads the script at the first TAB.
is_loaded_by_name() {
    [[ $(bash --norc --noprofile -c '. "$0" && complete -p etcd-bootstrap' "$script") == \
        "complete -o default -F "*" etcd-bootstrap" ]]
}

# zsh can read the file for bash.
is_read_by_zsh() {
    [[ $(HOME=$work zsh -f -c 'autoload -U +X compinit && compinit -u -D && . "$0" && print -r -- "$_comps[etcd-bootstrap]"' \
        "$script") == *_complete_etcd-bootstrap* ]]
}

# in_fish EXPECTED LINE: checks the words that fish would offer at the end of this line.
in_fish() {
    local offered
    # shellcheck disable=SC2016 # for another shell
    offered=$(HOME=$work fish --no-config -c 'source $argv[1]; complete -C $argv[2]' "${script%.bash}.fish" "$2" | cut -f 1 | xargs)
    echo "offered: $offered"
    [[ $offered == "$1" ]]
}

# All commands in the program's help have to be offered.
offers_every_command() {
    local named
    named=$(java -jar "$here"/target/release/etcd-bootstrap-[0-9]*.jar --help |
        sed -n '/^Commands /,/^Options/s/^  \([a-z0-9 ]*\).*/\1/p' | xargs)
    echo "named: $named"
    [[ -n $named ]]
    completes "$named" ''
}

# with_seed COMMAND...: runs it in a folder with a seed, and with the program on the PATH.
with_seed() (
    mkdir -p "$work/names/seed" && cd "$work/names" || exit
    echo '{cluster: home, members: {pi-1: 192.168.7.11, pi-2: 192.168.7.12}}' >seed/cluster.yml
    echo 'worker: root@192.168.7.21' >seed/agents.yml
    printf '#!/bin/sh\nexec java -jar %q "$@"\n' "$here"/target/release/etcd-bootstrap-[0-9]*.jar >etcd-bootstrap
    chmod +x etcd-bootstrap
    PATH=$PWD:$PATH "$@"
)

check 'bash loads it for etcd-bootstrap'        is_loaded_by_name
check 'all commands'                            offers_every_command
check 'the beginning of a command'              completes plan pl
check 'a subcommand'                            completes 'init' seed ''
check 'options of a command'                    completes '--root' bake --r
check 'options of all commands'                 completes '--version --verbose' status --ver
check 'the values of an option'                 completes 'auto always never' plan --color ''
check 'the beginning of a value'                completes 'always' --color al
check 'a path: bash itself offers files'        completes '' bake --root ''
check 'nothing for an unknown command'          completes '' no-such
check 'the names of Pis'                        with_seed completes 'pi-1 pi-2 worker' host reboot ''
check 'a name as the value of an option'        with_seed completes worker up --spare w
check 'the words of --volume-copies'            completes 'on off' up --volume-copies o
check 'zsh loads it for etcd-bootstrap'         is_read_by_zsh
check 'fish: the beginning of a command'        in_fish plan 'etcd-bootstrap pl'
check 'fish: a subcommand'                      in_fish init 'etcd-bootstrap seed '
check 'fish: options of a command'              in_fish --root 'etcd-bootstrap bake --roo'
check 'fish: the values of an option'           in_fish always 'etcd-bootstrap plan --color al'
check 'fish: the names of Pis'                  with_seed in_fish 'pi-1 pi-2' 'etcd-bootstrap card pi'
