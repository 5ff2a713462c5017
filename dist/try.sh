#!/usr/bin/env bash
# Tries a package as its users will: an ordinary user unpacks it where nobody can write, without sources and network, starts a
# cluster, orders, stops it, and removes it. Made for root, who can leave the network and become another user. Where that is
# not allowed, as in most containers, these two steps are skipped.
# With --quick, only the first start is tried.
set -eu

script=$(readlink -f "${BASH_SOURCE[0]}")
readonly script user=65534 # nobody
package='' place=''
grapevine='' # path of the launcher in the package
inner=false  # whether this is the second run, without network and as another user
quick=false
options=()   # of the second run

main() {
  if [ "${1-}" = --inside ]; then inner=true; shift; fi
  if [ "${1-}" = --quick ]; then quick=true; options=(--quick); shift; fi
  if $inner; then place=$PWD; try; return; fi
  if [ ! -f "${1-}" ]; then echo "Usage: dist/try.sh [--quick] dist/target/grapevine-VERSION.tar.gz" >&2; exit 2; fi
  package=$(readlink -f "$1")
  place=$(mktemp -d)
  trap clean_up EXIT
  mkdir "$place/a place" "$place/a home"
  tar -C "$place/a place" -xzf "$package"
  chmod -R a-w "$place/a place"
  cd "$place"
  # A copy, because another user may not be able to read the checkout.
  install -m 644 "$script" "$place/try.sh"
  # With the caller's XDG_DATA_HOME, it would stop the caller's own cluster.
  local inside=(env -i PATH="$PATH" LANG=C.UTF-8 ${JAVA_HOME:+JAVA_HOME="$JAVA_HOME"} HOME="$place/a home"
    bash "$place/try.sh" --inside "${options[@]}")
  if [ "$(id -u)" -eq 0 ] && unshare --net -- ip link set lo up 2>/dev/null; then
    chmod 755 "$place"
    chown "$user" "$place/a home"
    # shellcheck disable=SC2016 # the inner shell expands these
    unshare --net -- bash -c 'ip link set lo up && exec setpriv --reuid="$1" --regid="$1" --clear-groups -- "${@:2}"' bash "$user" "${inside[@]}"
  else
    echo "try.sh: running as this user, with this machine's network" >&2
    "${inside[@]}"
  fi
  echo "The package works: $(basename "$package")"
}

# If this script is interrupted, the second run may not have stopped its cluster. Only that cluster has jars in this folder.
clean_up() {
  pgrep -f -- "-jar $place/" | xargs --no-run-if-empty kill -KILL || true
  chmod -R u+w "$place"
  rm -rf "$place"
}

try() {
  local port left
  grapevine=$(echo "$place/a place"/grapevine-*/bin/grapevine)
  step "says its version"
  "$grapevine" --version | grep -E '^grapevine [0-9][^ ]*, commit [^ ]+, feature level [0-9]+$'
  step "explains itself, with the default directory for data"
  "$grapevine" up --help | grep -F "(default: $HOME/.local/share/grapevine)"

  port=$(free_ports)
  trap '"$grapevine" up --stop >/dev/null 2>&1 || true' EXIT
  step "starts"
  "$grapevine" up --detach --port "$port"
  order "$port"
  step "shows the release that its processes run"
  "$grapevine" cluster --json --front-end "http://127.0.0.1:$port" >"$HOME/cluster.json"
  same_release "$grapevine" "$HOME/cluster.json"
  if $quick; then "$grapevine" up --stop; else try_more "$port"; fi

  step "leaves nothing but its data and the user's session"
  rm -rf "$HOME/.local/share/grapevine" "$HOME/.grapevine" "$HOME/backup.db" "$HOME"/erasures-*.txt "$HOME/cluster.json"
  left=$(find "$HOME" -type f; pgrep -af -- "-jar $place" || true)
  [ -z "$left" ] || { echo "left behind: $left" >&2; exit 1; }
}

try_more() { # port
  step "backs up"
  "$grapevine" backup "$HOME/backup.db" --front-end "http://127.0.0.1:$1" --cluster-key "$HOME/.local/share/grapevine/cluster.key"
  step "makes class archives for the next start"
  await_archives

  step "stops, and starts again from the archives"
  "$grapevine" up --stop
  "$grapevine" up --detach
  grep -q SharedArchiveFile "/proc/$(cut -d' ' -f1 "$HOME/.local/share/grapevine/run/rm1.pid")/cmdline"
  "$grapevine" orders --front-end "http://127.0.0.1:$1" | grep -F 'Stack Yard'

  step "is replaced by another release while customers order"
  cp -R "$place/a place"/grapevine-* "$HOME/newer"
  "$HOME/newer/bin/grapevine" up --upgrade
  order "$1"
  "$HOME/newer/bin/grapevine" up --stop
  chmod -R u+w "$HOME/newer"
  rm -r "$HOME/newer"

  step "says what needs the sources"
  { "$grapevine" simulate --mutants 2>&1 || true; } | grep -F 'needs the sources'
}

step() { echo "--- $1 (after $SECONDS s)"; }

order() { # port
  step "takes an order"
  "$grapevine" place dh1-3le-burger --collection --item classic-beef-burger --name Ada --phone '0191 496 0000' \
    --front-end "http://127.0.0.1:$1"
}

# Without a network of its own, other programs may use the default ports.
free_ports() {
  local base
  while :; do
    base=$((RANDOM % 100 * 100 + 20000))
    # launch.sh uses up to 200 ports from here on.
    ss -Htln | grep -qE ":($((base / 100))|$((base / 100 + 1)))[0-9][0-9] " || { echo "$base"; return; }
  done
}

# What --version says must be what the cluster shows.
same_release() { # launcher, the cluster's JSON
  local text release level
  text=$("$1" --version)
  release=$(sed -E 's/^grapevine ([^,]*),.*/\1/' <<<"$text")
  level=${text##* }
  if ! grep -qF "\"release\":\"$release\"" "$2" || ! grep -qF "\"level\":$level" "$2"; then
    echo "the cluster shows another release than $text: $(cat "$2")" >&2
    exit 1
  fi
}

# The program that makes them gives up by itself when a step takes too long, and then an archive is missing.
await_archives() {
  local pid_file=$HOME/.local/share/grapevine/run/archives.pid
  while kill -0 "$(cut -d' ' -f1 "$pid_file")" 2>/dev/null; do sleep 0.2; done
  ls -l "$HOME"/.local/share/grapevine/archives/*/grapevine-{replica,frontend,client,serve}-*.jsa
}

main "$@"
