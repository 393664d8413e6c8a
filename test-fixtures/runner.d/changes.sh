# What has changed since a commit.
# shellcheck shell=bash disable=SC2154 # work, mode, seed: set by runner

refuse() { # CAUSE REMEDY
  local cause=$1 remedy=$2
  printf 'error: %s\n  do: %s\n' "$cause" "$remedy" >&2
  exit 2
}

# Prints the commit at which this branch left REV, or else origin/main or main.
base_commit() { # [REV]
  local rev=${1-HEAD} branch answer
  answer=$(git rev-parse --verify HEAD 2>&1) ||
    refuse "git cannot tell what has changed in $PWD: ${answer%%$'\n'*}" "use a clone that git can read, or run ./test"
  if (($# == 0)); then
    for branch in main origin/main; do
      if git merge-base "$branch" HEAD >/dev/null 2>&1; then rev=$branch; fi
    done
  fi
  git rev-parse --quiet --verify "$rev^{commit}" >/dev/null 2>&1 ||
    refuse "\"$rev\" is not a commit of this repository" \
      "name a branch, a tag or a commit from \`git log --oneline\`, as in: ./test --changed HEAD~1"
  git merge-base "$rev" HEAD ||
    refuse "\"$rev\" has no history in common with HEAD" \
      "name a commit from \`git log --oneline\`. In a shallow clone, run first: git fetch --unshallow"
}

# Prints "MODE:HASH FILE" for each file that differs from a commit, whether it is committed, untracked or deleted. A
# renamed file counts under both names. git gets an index and objects of its own, so that the repository stays as it is.
changed_files() ( # COMMIT
  own=$(mktemp -dp "$work")
  cp -p "$(git rev-parse --git-path index)" "$own/index"
  objects=$(realpath "$(git rev-parse --git-path objects)")
  export GIT_INDEX_FILE=$own/index GIT_OBJECT_DIRECTORY=$own GIT_ALTERNATE_OBJECT_DIRECTORIES=$objects
  git add --all
  git diff --cached --raw --no-abbrev --no-renames --relative -z "$1" | while read -rd '' _ bits _ hash _ && read -rd '' file; do
    echo "$bits:$hash $file"
  done
)

# Prints a checksum of all that a test's result depends on: the commit, the seed, and the changed files that lead to the test.
key_of() { # TEST COMMIT SELECTION
  local test=$1 commit=$2 selection=$3 shared='*'
  if [ "$mode" = --changed ] && is_quick "$test"; then shared=$test; fi
  {
    echo "$commit $seed ${ALPINE_IMAGE-}"
    awk -v test="$test" -v shared="$shared" '$1 == test || $1 == shared { $1 = ""; print }' "$selection" | sort -u
  } | sha256sum | cut -d' ' -f1
}
