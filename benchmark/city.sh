#!/usr/bin/env bash
# Measures how restaurant lists and searches, start-up time and memory use scale with the number of restaurants.
set -eu

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
readonly root
base=28200 sizes=(1000 10000) work='' opened=0

main() {
  read_arguments "$@"
  command -v jq >/dev/null || fail "needs jq: install it"
  trap end EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  "$root/grapevine" build
  "$root/grapevine" bench --version >/dev/null
  work=$(mktemp -d)
  launch
  log_in
  echo "empty: $(memory)"
  for size in "${sizes[@]}"; do
    say "opening restaurants up to number $size"
    city --after "$opened" --open "$size" --requests 1 >/dev/null
    opened=$size
    say "starting the cluster again"
    "$root/launch.sh" --stop --data "$work/data" >/dev/null
    launch
    echo "$size restaurants: the cluster started in $started s"
    city
    echo "$size restaurants: $(memory)"
  done
}

read_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in
      --help | -h) print_help; exit 0 ;;
      --sizes) [[ ${2-} =~ ^[1-9][0-9]*(,[1-9][0-9]*)*$ ]] || wrong "--sizes needs numbers, the smallest first"
        IFS=, read -r -a sizes <<<"$2"; shift ;;
      --port) [[ ${2-} =~ ^[1-9][0-9]*$ ]] || wrong "--port needs a number"
        base=$2; shift ;;
      *) wrong "unknown argument $1" ;;
    esac
    shift
  done
}

print_help() {
  cat <<'HELP'
Usage: benchmark/city.sh [options]        on an otherwise idle machine; takes about fifteen minutes

Starts its own cluster (one front end, three replica managers) in a separate directory, without demo data, and opens
more and more restaurants of 100 dishes around one postcode. For each size it prints how long the cluster takes to start, how
long a customer waits for lists and searches, and what the replica managers keep in memory.

  --sizes N,N    numbers of restaurants (default 1000,10000)
  --port BASE    first port of the cluster (default 28200)
HELP
}

wrong() { echo "city.sh: $1; see benchmark/city.sh --help" >&2; exit 2; }
fail() { echo "city.sh: $1" >&2; exit 1; }
say() { echo "--- $1" >&2; }

launch() {
  local began
  began=$(date +%s%3N)
  "$root/launch.sh" --detach --no-demo --data "$work/data" --port "$base" 1 3 0 >&2
  started=$(awk -v began="$began" -v now="$(date +%s%3N)" 'BEGIN { printf "%.1f", (now - began) / 1000 }')
}

# Operators may open any number of restaurants.
log_in() {
  local password=$RANDOM-$RANDOM-$RANDOM
  HOME=$work GRAPEVINE_PASSWORD=$password "$root/grapevine" account create bench --role operator \
    --front-end "http://127.0.0.1:$base" --cluster-key "$work/data/cluster.key" >&2
  GRAPEVINE_SESSION=$(curl -sf -H 'Content-Type: application/json' "http://127.0.0.1:$base/v1/sessions" \
    -d "{\"name\":\"bench\",\"password\":\"$password\"}" | jq -r .session)
  export GRAPEVINE_SESSION
}

city() { "$root/grapevine" bench city --front-end "http://127.0.0.1:$base" "$@"; }

# The objects that survive a garbage collection, and the memory that the process has taken.
memory() {
  local pid live rss
  pid=$("$root/launch.sh" --status --json --data "$work/data" | jq -r '.. | objects | select(.name? == "rm1") | .pid')
  live=$(jcmd "$pid" GC.class_histogram | awk '/^Total/ { printf "%.0f", $3 / 1e6 }')
  rss=$(awk '/^VmRSS/ { printf "%.0f", $2 / 1e3 }' "/proc/$pid/status")
  echo "rm1 keeps $live MB of objects, and the process has $rss MB"
}

end() {
  [ -z "$work" ] || "$root/launch.sh" --stop --data "$work/data" >/dev/null 2>&1 || true
  [ -z "$work" ] || rm -rf "$work"
}

main "$@"
