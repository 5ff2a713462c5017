#!/usr/bin/env bash
# Compares Grapevine with conventional alternatives, on this machine and in one run: an HTTP service on top of Redis or PostgreSQL.
# Each keeps three copies, and has an order on two disks before it acknowledges it. With --single, each keeps one, and syncs that.
set -u

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
here=$root/benchmark/compare
readonly root here host=127.0.0.1

peers=() rounds=3 seconds=10 warm_up=20 orders=100000 base=27000 json='' keep=false serve=false copies=3 earlier=''
first_compiler=false
connections=(1 16 64 256) operations=(place read)
systems=() work='' runs=''

# shellcheck source=scripts/jvm-flags.sh
. "$root/scripts/jvm-flags.sh"
# shellcheck source=benchmark/compare/common.sh
. "$here/common.sh"
# shellcheck source=benchmark/compare/install.sh
. "$here/install.sh"
# shellcheck source=benchmark/compare/systems.sh
. "$here/systems.sh"
# shellcheck source=benchmark/compare/orders.sh
. "$here/orders.sh"
# shellcheck source=benchmark/compare/measure.sh
. "$here/measure.sh"

main() {
  read_arguments "$@"
  systems=(grapevine ${earlier:+before} ${peers[@]+"${peers[@]}"})
  [[ $(compiler_flags_of_serve) != *TieredStopAtLevel=1* ]] || first_compiler=true
  begin curl wrk
  write_notes
  start_systems
  prepare_customers
  warm_up_systems
  measure_rounds
  check_orders
  report ComparisonMain
}

# --- arguments ---------------------------------------------------------------------------------------------------

read_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;; esac
    case $1 in
      --help | -h) print_help; exit 0 ;;
      --keep) keep=true ;;
      --serve) serve=true ;;
      --first-compiler) first_compiler=true ;;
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

print_help() {
  cat <<'HELP'
Usage: benchmark/compare.sh [options] [redis] [postgresql]                    default: both

Compares Grapevine (one front end, three replica managers, each order on two disks) with an HTTP/JSON service on top of
Redis (primary and two replicas, appendfsync always, WAIT 1) and of PostgreSQL (primary and two streaming standbys,
ANY 1 synchronous). All run on this machine and get the same requests from wrk. All systems stay started, but only one
gets load at a time; every round measures each of them. The script installs missing programs (on Debian, as root), and
at the end it stops everything and deletes its data. Nothing else should run on the machine meanwhile; the last line of
the result shows how much other load there was. Baskets differ and reads are spread, so that no cache helps a system.

An order counts only if its answer confirms two disks (one with --single). After the last round, the script reads every
counted order back from its system. The HTTP service does less than Grapevine: it checks no prices, opening hours or
repeated requests, and tells no kitchen. Grapevine gets the compilers that "grapevine serve" chooses on this machine.

  --rounds N             how often to measure everything (default 3)
  --seconds N            how long to measure each time (default 10)
  --warm-up N            seconds of load on each system before the first round, not counted (default 20)
  --connections "N ..."  numbers of connections to measure with (default "1 16 64 256")
  --operations "O ..."   place (an order) and read (a customer's own order by its id); default "place read"
  --orders N             how many orders the reads are spread over; they are placed first (default 100000)
  --serve                measure three machines of "grapevine serve", and not the four processes of launch.sh; the first gets the load
  --single               measure one machine of "grapevine serve", one Redis and one PostgreSQL; each syncs before it answers
  --before DIR           also measure the Grapevine of this other clone, for example of the last release, as "before"
  --first-compiler       give Grapevine, and "before", only Java's first compiler, as on a small machine
  --json FILE            also write every run and the comparison to this file
  --port BASE            first port to use (default 27000)
  --keep                 keep the directory with data and logs, and print its name at the end

"none" instead of redis or postgresql measures Grapevine alone.

Examples:
  benchmark/compare.sh
  benchmark/compare.sh --single --warm-up 120 --connections 64 --operations place
  benchmark/compare.sh redis --connections "64 256" --operations place --json /tmp/place.json
  benchmark/compare.sh none --rounds 1 --seconds 5 --connections 64
  benchmark/compare.sh none --before ../grapevine-released --first-compiler

Exit codes: 0 compared; 1 a program could not be started; 2 wrong arguments; 3 compared, but some requests failed, or
confirmed orders are missing; 130 interrupted.
HELP
}

# --- before and after --------------------------------------------------------------------------------------------

write_notes() {
  {
    machine_note
    echo "# $rounds rounds of $seconds s after $warm_up s of warm-up; ${systems[*]}; copies of each order: $copies; Grapevine at" \
      "$(commit) with $($first_compiler && echo "Java's first compiler only" || echo 'both compilers')$(peer_versions)"
    [ ${#peers[@]} -eq 0 ] || baseline_note
  } >"$runs"
}

main "$@"
