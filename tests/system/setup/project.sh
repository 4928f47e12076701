# shellcheck shell=bash
# Sourced by the tests of scripts. It makes the current folder a small project with copies of the scripts and a cache of its own.
set -euo pipefail
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../../.." && pwd -P)
work=$(cd -- "$(mktemp -d)" && pwd -P)
trap 'rm -rf -- "$work"' EXIT
mkdir "$work/project"
cd -- "$work/project"
cp -r -- "$root"/{tools,setup,test,.ci,.clang-format,.clang-tidy,.gitignore,CMakePresets.json} .

export TOUCHLINE_CACHE=$work/cache GIT_CEILING_DIRECTORIES=$work GIT_CONFIG_GLOBAL=/dev/null
export GIT_{AUTHOR,COMMITTER}_NAME=test GIT_{AUTHOR,COMMITTER}_EMAIL=test@localhost
status=0

# needs PROGRAM...: skips the test if one is missing.
needs() {
  local program
  for program; do
    command -v "$program" >/dev/null || { echo "skipped: there is no $program"; exit 77; }
  done
}

commit() {
  [ -e .git ] || git init --quiet --initial-branch=main .
  git add --all
  git commit --quiet --allow-empty --message Change
}

complain() {
  printf 'line %s: %s\n' "${BASH_LINENO[-2]}" "$1"
  # shellcheck disable=SC2034  # the test exits with it
  status=1
}

# run STATUS COMMAND...: checks the exit status, and keeps the output for `prints` and `omits`.
run() {
  local ended=0
  printed=$("${@:2}" 2>&1 </dev/null) || ended=$?
  [ "$ended" -eq "$1" ] || complain "'${*:2}' ended with $ended instead of $1:"$'\n'"$printed"
}

# prints PATTERN...
prints() {
  local pattern
  for pattern; do
    grep -qE -- "$pattern" <<<"$printed" || complain "'$pattern' is missing from:"$'\n'"$printed"
  done
}

# omits PATTERN
omits() {
  ! grep -qE -- "$1" <<<"$printed" || complain "'$1' should not be in:"$'\n'"$printed"
}
