#!/usr/bin/env bash
# Compiles, lints and tests only what a change touches. .ci/run remains the complete check.
set -euf -o pipefail
caller=$PWD
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."

usage() {
  cat <<'END'
Usage: scripts/check.sh [--slow] [--dry-run] [--since COMMIT | FILE...]

Compiles, lints and tests the changed modules and the modules that depend on them. Also runs the browser tests of the
changed pages, and every test that reads a changed file.

  --slow          also run these modules' slow tests
  --dry-run       print what would be checked, and stop
  --since COMMIT  check all changes since this commit (default: all that is not pushed, or else not committed)
  FILE...         check as if these files had changed

Exits with 0 if all checks pass, 1 if one fails, and 2 if the arguments are wrong.
END
}

# In the order of the build, so a module comes after those that it depends on.
all_modules=$(sed -n 's|^ *<module>\(.*\)</module>$|\1|p' pom.xml)
changed=''  # modules whose code has changed, and then their dependants
compiled='' # modules that are only compiled and linted
tests=''    # other test classes, whatever their tags
sources=''  # Java files whose format is checked

main() {
  local tags='!slow & !long' dry_run=false since='' files=() file
  while [ $# -gt 0 ]; do
    case $1 in
      --slow) tags='!long' ;;
      --dry-run) dry_run=true ;;
      --since) since=$(git rev-parse --verify --quiet "${2-}^{commit}") || refuse "--since needs a commit, not '${2-}'."; shift ;;
      -h | --help) usage; return ;;
      -*) refuse "There is no option $1." ;;
      *) file=$(in_project "$1") || refuse "$1 is no file of this project."; files+=("$file") ;;
    esac
    shift
  done
  if [ ${#files[@]} -gt 0 ]; then
    [ -z "$since" ] || refuse "Give --since or files, not both."
  else
    since=${since:-$(git merge-base HEAD '@{upstream}' 2> /dev/null || echo HEAD)}
    while IFS= read -r file; do files+=("$file"); done \
      < <(git diff --name-only --no-renames "$since"; git ls-files --others --exclude-standard)
  fi
  if [ ${#files[@]} -eq 0 ]; then echo "Nothing has changed. Use --since COMMIT to check earlier commits."; return; fi

  for file in "${files[@]}"; do select_for "$file"; done
  add_dependants
  changed=$(distinct "$changed") compiled=$(distinct "$changed $compiled") tests=$(distinct "$tests")
  echo "Changed${since:+ since $(git rev-parse --short "$since")}:"
  printf '  %s\n' "${files[@]}"
  echo "Java to compile, lint and check for its format: ${compiled:-none}"
  echo "Modules to test, $([[ $tags == *slow* ]] && echo without || echo with) their slow tests: ${changed:-none}"
  echo "Other tests and linters: ${tests:-none}"
  if $dry_run; then return; fi
  run "$tags"
  echo "All checks of the change passed in $SECONDS s."
}

refuse() {
  echo "check.sh: $1 See --help." >&2
  exit 2
}

# Prints the path from the project's folder.
in_project() { # path from the caller's folder
  local path
  path=$(cd "$caller" && [ -f "$1" ] && cd -P "$(dirname "$1")" && echo "$PWD/${1##*/}") && [[ $path == "$PWD"/* ]] && echo "${path#"$PWD"/}"
}

select_for() { # file
  local module=${1%%/*} name=${1##*/} pattern classes
  case $1 in
    pom.xml | .mvn/* | mvnw) changed+=" $all_modules" ;;
    */src/test/java/*Test.java) compiled+=" $module"; if [ -f "$1" ]; then tests+=" ${name%.java}"; fi ;;
    browser/src/* | browser/pom.xml) compiled+=' browser'; tests+=" $(tests_with -w -e "${name%.*}" -- 'browser/*Test.java')" ;;
    */src/main/resources/web/*) ;; # no Java depends on a page
    */src/* | */pom.xml) if has "$all_modules" "$module"; then changed+=" $module"; fi ;;
  esac
  if [[ $1 == *.java ]]; then
    sources+=",.*/${name%.java}.java"
  else
    tests+=" $(tests_with -e "/$name\"" -e "\"$name\"" -- '*Test.java')"
  fi
  while read -r pattern classes; do
    # shellcheck disable=SC2053 # it is a pattern
    if [[ $1 == $pattern ]]; then tests+=" $classes"; fi
  done < <(sed '/^#/d; s|^web/|*/src/main/resources/web/|' scripts/tests-by-file.txt)
}

# The test classes in which git grep finds something. The test of this script names files without reading them.
tests_with() { git grep --untracked -lF "$@" ':!*/CheckScriptTest.java' | sed 's|.*/||; s|\.java$||' || true; }

add_dependants() {
  local module needed
  for module in $all_modules; do
    for needed in $changed; do
      # The client library's artifact is grapevine-api.
      if grep -qE "<dependency><groupId>grapevine</groupId><artifactId>(grapevine-)?$needed<" "$module/pom.xml"; then
        changed+=" $module"
        break
      fi
    done
  done
  if [ -n "$changed" ]; then compiled+=' browser'; fi
}

run() { # tags of the modules' tests
  local module class patterns='' homes=''
  # Error Prone sees only what is compiled. -Plint would remove the classes of every module for that.
  for module in $compiled; do rm -rf "$module/target/classes" "$module/target/test-classes" "$module/target/generated-sources"; done
  if [ -n "$compiled" ]; then
    for module in $changed; do patterns+=",grapevine/$module/**/*Test"; done
    maven "$compiled" -Dtest="NoOtherTest$patterns" -Dtest.tags="$1" -DspotlessFiles="none$sources" test spotless:check
  fi
  if [ -n "$tests" ]; then
    for class in $tests; do homes+=" $(git ls-files --cached --others --exclude-standard "*/${class%#*}.java" | cut -d/ -f1)"; done
    maven "$(distinct "$homes")" -Dtest="${tests// /,}" test
  fi
}

maven() { # modules, arguments
  ./mvnw --batch-mode --no-transfer-progress -Plint,browser -DskipTests=false -Dmaven.clean.skip \
    -Dsurefire.failIfNoSpecifiedTests=false -pl "${1// /,}" -am "${@:2}"
}

has() { grep -qxF -- "$2" <<< "$1"; } # lines, line

# shellcheck disable=SC2086 # splits the words
distinct() { printf '%s\n' $1 | sort -u | paste -sd' ' -; }

main "$@"
