#!/usr/bin/env bash
# Compares Grapevine with conventional alternatives, on this machine and in one run: an HTTP service on top of Redis or PostgreSQL.
# Each keeps three copies, and has an order on two disks before it acknowledges it. With --single, each keeps one, and syncs that.
set -u

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
here=$root/benchmark/compare
readonly root here host=127.0.0.1

peers=() rounds=3 seconds=10 warm_up=20 orders=100000 base=27000 json='' keep=false serve=false copies=3 earlier=''
connections=(1 16 64 256) operations=(place read)
systems=() work='' runs=''

# shellcheck source=scripts/jvm-flags.sh
. "$root/scripts/jvm-flags.sh"
# shellcheck source=benchmark/compare/install.sh
. "$here/install.sh"
# shellcheck source=benchmark/compare/systems.sh
. "$here/systems.sh"
# shellcheck source=benchmark/compare/measure.sh
. "$here/measure.sh"

main() {
  read_arguments "$@"
  [ -r /proc/self/stat ] || fail "needs Linux: it reads the processor time of processes from /proc"
  systems=(grapevine ${earlier:+before} ${peers[@]+"${peers[@]}"})
  trap end EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  install_programs
  build "$root"
  [ -z "$earlier" ] || build "$earlier"
  "$root/grapevine" bench --version >/dev/null || exit
  refuse_busy_ports
  make_directory
  write_notes
  start_systems
  prepare_customers
  warm_up_systems
  measure_rounds
  report
}

# The class archive of serve is made only once serve has been built.
build() { # clone
  ! $serve || "$1/grapevine" serve --help >/dev/null || exit
  "$1/grapevine" build || exit
}

# --- arguments ---------------------------------------------------------------------------------------------------

read_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;; esac
    case $1 in
      --help | -h) print_help; exit 0 ;;
      --keep) keep=true ;;
      --serve) serve=true ;;
      --single) serve=true copies=1 ;;
      --rounds | --seconds | --warm-up | --orders | --port | --connections | --operations | --json | --before)
        case ${2-} in '' | --*) wrong "$1 needs a value" ;; esac
        read_option "$1" "$2"
        shift ;;
      redis | postgresql) [[ " ${peers[*]-} " = *" $1 "* ]] || peers+=("$1") ;;
      none) peers=(none) ;;
      *) wrong "unknown argument $1" ;;
    esac
    shift
  done
  [ ${#peers[@]} -gt 0 ] || peers=(redis postgresql)
  [ "${peers[0]}" != none ] || peers=()
}

read_option() { # option value
  local word
  case $1 in
    --rounds) need_number "$1" "$2" 1 99; rounds=$2 ;;
    --seconds) need_number "$1" "$2" 1 600; seconds=$2 ;;
    --warm-up) need_number "$1" "$2" 0 600; warm_up=$2 ;;
    --orders) need_number "$1" "$2" 1 999999; orders=$2 ;;
    --port) need_number "$1" "$2" 1024 65000; base=$2 ;;
    --json) json=$2 ;;
    --before)
      earlier=$(readlink -f "$2")
      [ -x "$earlier/launch.sh" ] || wrong "--before needs the directory of another clone of this project, not '$2'" ;;
    --connections)
      read -r -a connections <<<"$2"
      for word in "${connections[@]}"; do need_number "$1" "$word" 1 1000; done ;;
    --operations)
      read -r -a operations <<<"$2"
      for word in "${operations[@]}"; do
        case $word in place | read) ;; *) wrong "--operations are place and read, not '$word'" ;; esac
      done ;;
  esac
}

need_number() { # what value least most
  if ! [[ $2 =~ ^(0|[1-9][0-9]{0,5})$ ]] || [ "$2" -lt "$3" ] || [ "$2" -gt "$4" ]; then
    wrong "$1 must be a number from $3 to $4, not '$2'"
  fi
}

wrong() { echo "compare.sh: $1; see benchmark/compare.sh --help" >&2; exit 2; }

fail() { echo "compare.sh: $1" >&2; exit 1; }

say() { echo "compare.sh: $1" >&2; }

print_help() {
  cat <<'HELP'
Usage: benchmark/compare.sh [options] [redis] [postgresql]                    default: both

Compares Grapevine (one front end, three replica managers, each order on two disks) with an HTTP/JSON service on top of
Redis (primary and two replicas, appendfsync always, WAIT 1) and of PostgreSQL (primary and two streaming standbys,
ANY 1 synchronous). All run on this machine and get the same requests from wrk. All systems stay started, but only one
gets load at a time; every round measures each of them. The script installs missing programs (on Debian, as root), and
at the end it stops everything and deletes its data. Nothing else should run on the machine meanwhile; the last line of
the result shows how much other load there was. Baskets differ and reads are spread, so that no cache helps a system.

  --rounds N             how often to measure everything (default 3)
  --seconds N            how long to measure each time (default 10)
  --warm-up N            seconds of load on each system before the first round, not counted (default 20)
  --connections "N ..."  numbers of connections to measure with (default "1 16 64 256")
  --operations "O ..."   place (an order) and read (a customer's own order by its id); default "place read"
  --orders N             how many orders the reads are spread over; they are placed first (default 100000)
  --serve                measure three machines of "grapevine serve", and not the four processes of launch.sh; the first gets the load
  --single               measure one machine of "grapevine serve", one Redis and one PostgreSQL; each syncs before it answers
  --before DIR           also measure the Grapevine of this other clone, for example of the last release, as "before"
  --json FILE            also write every run and the comparison to this file
  --port BASE            first port to use (default 27000)
  --keep                 keep the directory with data and logs, and print its name at the end

"none" instead of redis or postgresql measures Grapevine alone.

Examples:
  benchmark/compare.sh
  benchmark/compare.sh --single --warm-up 120 --connections 64 --operations place
  benchmark/compare.sh redis --connections "64 256" --operations place --json /tmp/place.json
  benchmark/compare.sh none --rounds 1 --seconds 5 --connections 64
  benchmark/compare.sh none --before ../grapevine-released

Exit codes: 0 compared; 1 a program could not be started; 2 wrong arguments; 3 compared, but some requests failed;
130 interrupted.
HELP
}

# --- before and after --------------------------------------------------------------------------------------------

make_directory() {
  local parent=${TMPDIR:-/var/tmp}
  work=$(mktemp -d "$parent/grapevine-compare.XXXXXX") || fail "cannot write to $parent; set TMPDIR to another directory"
  # The user postgres must be able to reach its own directory below this one.
  chmod 711 "$work"
  case $(stat -f -c %T "$work") in
    tmpfs | ramfs) fail "$parent is memory, not a disk; set TMPDIR to a directory on one" ;;
  esac
  mkdir "$work/logs"
  runs=$work/runs
}

write_notes() {
  {
    echo "# $(date -u '+%Y-%m-%d %H:%M UTC'), $(nproc) x $(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -n 1)," \
      "Linux $(uname -r), load before $(cut -d' ' -f1-3 /proc/loadavg)"
    echo "# $rounds rounds of $seconds s after $warm_up s of warm-up; ${systems[*]}; copies of each order: $copies; Grapevine at" \
      "$(git -C "$root" describe --always --dirty 2>/dev/null || echo unknown)$(peer_versions)"
  } >"$runs"
}

peer_versions() {
  if compares redis; then redis-server --version | sed 's/.* v=\([^ ]*\).*/, Redis \1/' | tr -d '\n'; fi
  if compares postgresql; then "$postgresql_bin/postgres" --version | sed 's/.*(PostgreSQL) \([^ ]*\).*/, PostgreSQL \1/'; fi
}

report() {
  local code=0
  "${java[@]}" grapevine.benchmark.compare.ComparisonMain "$runs" ${json:+--json "$json"} || code=$?
  exit "$code"
}

# shellcheck disable=SC2317 # the exit trap calls this function
end() {
  local code=$?
  trap '' INT TERM HUP
  stop_load
  stop_systems
  allow_services
  if $keep && [ -n "$work" ]; then
    say "data, logs and runs are in $work"
  elif [ -n "$work" ]; then
    rm -rf -- "$work"
  fi
  exit "$code"
}

main "$@"
