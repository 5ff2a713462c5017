#!/usr/bin/env bash
# Saves the data that a release stores, for ReleasedDataTest: every later release must be able to read all of it
# (docs/testing.md).
set -eu

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
readonly root
port=19080
work='' # temporary directory, removed at the end

# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"

main() {
  read_arguments "$@"
  find_java
  work=$(mktemp -d)
  readonly release=$work/release data=$work/data kept=$work/kept
  trap end EXIT
  trap 'exit 130' INT TERM HUP
  git clone -q --no-checkout "$root" "$release"
  git -C "$release" checkout -q --detach "$commit"
  mkdir -p "$kept" "$work/sessions"
  # The program that fills the cluster is one of the tests' classes, and uses their libraries.
  (cd "$release" && ./mvnw --quiet --batch-mode -pl client -am test-compile \
    dependency:build-classpath -Dmdep.outputFile=target/test-class-path.txt)

  launch --port "$port" 2 3 0
  live
  retire fe9
  kill_all
  keep killed
  launch
  "$release/launch.sh" --stop --data "$data"
  keep stopped

  mkdir -p "$(dirname "$target")"
  cp -R "$kept" "$target"
  echo "Saved in $target. Check that the current program can read it, then commit it:"
  echo "  ./mvnw -pl client -am test -Dtest=ReleasedDataTest -Dsurefire.failIfNoSpecifiedTests=false"
}

read_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in
      --port) port=${2-}; shift ;;
      -*) print_help; [ "$1" = --help ] && exit 0 || exit 2 ;;
      *) [ -z "${wanted-}" ] || fail "give one commit only"; wanted=$1 ;;
    esac
    shift
  done
  [ -n "${wanted-}" ] || { print_help >&2; exit 2; }
  commit=$(git -C "$root" rev-parse --verify -q --short=7 "$wanted^{commit}") || fail "there is no commit $wanted"
  target=$root/client/src/test/resources/released/$commit
  [ ! -e "$target" ] || fail "$target already exists; saved data must not change"
}

print_help() {
  cat <<'HELP'
Usage: scripts/keep-released-data.sh COMMIT [--port BASE]

Builds COMMIT in a temporary directory, starts a new cluster with it and fills it through the public API. Then saves the
cluster's data twice, after kill -9 and after a clean stop, together with the answers that each user got, in
client/src/test/resources/released/. --port is that of launch.sh (default 19080).
HELP
}

fail() { echo "keep-released-data.sh: $1" >&2; exit 2; }

launch() { "$release/launch.sh" --detach --data "$data" "$@"; }

live() {
  local built=$release/client/target
  "$java" -cp "$built/test-classes:$built/grapevine-client.jar:$(<"$built/test-class-path.txt")" \
    grapevine.client.endtoend.KeepReleasedData "http://127.0.0.1:$port" "$data/cluster.key" "$work/sessions" "$kept/people.json"
}

# Revokes a front end's access; only the replica managers record that.
retire() { # name
  "$release/grapevine" cluster retire "$1" --front-end --url "http://127.0.0.1:$((port + 100))" --cluster-key "$data/cluster.key"
  echo "$1" >"$kept/retired.txt"
}

# Kills the processes that were just started, by the ids in the launcher's pid files.
kill_all() {
  local ids id
  mapfile -t ids < <(cut -d' ' -f1 "$data"/run/*.pid)
  kill -KILL "${ids[@]}"
  for id in "${ids[@]}"; do
    while kill -0 "$id" 2>/dev/null; do sleep 0.1; done
  done
}

# Leaves out the native libraries, which every start unpacks again.
keep() { # name
  rm -rf "$data"/rm*/native
  (cd "$data" && "$(dirname "$(readlink -f "$(command -v "$java")")")/jar" --create --no-manifest --file "$kept/$1.zip" \
    cluster.key cluster.conf rm1 rm2 rm3)
}

end() {
  [ ! -e "$data/cluster.conf" ] || "$release/launch.sh" --stop --data "$data" >/dev/null 2>&1 || true
  rm -rf "$work"
}

main "$@"
