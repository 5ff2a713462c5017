#!/usr/bin/env bash
# Compares what customers notice when machines die: three machines of Grapevine, and then three of PostgreSQL under Patroni.
set -u

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
here=$root/benchmark/compare
readonly root here host=127.0.0.1

rate=20 warm_up=30 phases=(10 60 20) base=27000 json='' keep=false
systems=(grapevine patroni) work='' runs='' survivor='' killed_at=''
# The parts that compare.sh uses too need these.
readonly serve=true copies=3 earlier='' first_compiler=false

# shellcheck source=scripts/jvm-flags.sh
. "$root/scripts/jvm-flags.sh"
# shellcheck source=benchmark/compare/common.sh
. "$here/common.sh"
# shellcheck source=benchmark/compare/install.sh
. "$here/install.sh"
# shellcheck source=benchmark/compare/systems.sh
. "$here/systems.sh"
# shellcheck source=benchmark/compare/patroni.sh
. "$here/patroni.sh"
# shellcheck source=benchmark/compare/orders.sh
. "$here/orders.sh"

main() {
  local system
  read_arguments "$@"
  begin curl
  write_notes
  for system in "${systems[@]}"; do
    say "starting $system"
    "start_$system"
    create_customers "$system" 1
    lose_machines "$system"
    check_survivor "$system"
    stop_systems
  done
  report FailoverReportMain
}

read_arguments() {
  local word
  while [ $# -gt 0 ]; do
    case $1 in --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;; esac
    case $1 in
      --help | -h) print_help; exit 0 ;;
      --keep) keep=true; shift; continue ;;
      --rate | --warm-up | --phases | --port | --json) case ${2-} in '' | --*) wrong "$1 needs a value" ;; esac ;;
      *) wrong "unknown argument $1" ;;
    esac
    case $1 in
      --rate) need_number "$1" "$2" 1 100; rate=$2 ;;
      --warm-up) need_number "$1" "$2" 0 120; warm_up=$2 ;;
      --port) need_number "$1" "$2" 1024 65000; base=$2 ;;
      --json) json=$2 ;;
      --phases)
        read -r -a phases <<<"$2"
        [ ${#phases[@]} -eq 3 ] || wrong "--phases needs three numbers, not '$2'"
        for word in "${phases[@]}"; do need_number "$1" "$word" 1 150; done ;;
    esac
    shift 2
  done
}

print_help() {
  cat <<'HELP'
Usage: benchmark/failover.sh [options]

Compares what customers notice when machines die. It runs three machines of "grapevine serve", and then three machines
with PostgreSQL, Patroni and etcd behind the HTTP service of compare.sh. All are processes on this computer. Customers
place orders at a steady rate with Grapevine's client library. The script kills all processes of the machine that takes
the orders, and later those of the machine that has taken over. At the end, it reads every confirmed order back from the
last machine. It takes about six minutes, installs missing programs (on Debian, as root), and deletes its data. Nothing
else should run on the computer meanwhile.

  --rate N            orders a second (default 20)
  --phases "A B C"    seconds with three machines, with two, and with one (default "10 60 20")
  --warm-up N         seconds of load before the first phase, not counted (default 30)
  --json FILE         also write the result to this file
  --port BASE         first port to use (default 27000)
  --keep              keep the directory with data and logs, and print its name at the end

Exit codes: 0 compared; 1 a program could not be started; 2 wrong arguments; 3 compared, but a confirmed order was lost,
or orders failed while all machines ran; 130 interrupted.
HELP
}

write_notes() {
  {
    machine_note
    echo "# $rate orders a second after $warm_up s of warm-up; Grapevine at $(commit)$(peer_versions)"
    echo "# Patroni has ttl 30, loop_wait 10, retry_timeout 10, synchronous_mode and synchronous_mode_strict."
    baseline_note
  } >"$runs"
}

# Each phase ends at a time that is fixed at the start, so that the load lasts through all of them however long a kill takes.
lose_machines() { # system
  local system=$1 urls phase began ends ended load
  urls=$(url_of "$system")
  [ "$system" != grapevine ] || urls+=,http://$host:$((base + 1)),http://$host:$((base + 2))
  spawn "$system" "load-$system" "${java[@]}" -XX:TieredStopAtLevel=1 grapevine.benchmark.compare.SteadyLoadMain --system "$system" \
    --urls "$urls" --customers "$work/customers-$system" --body "$(order_of "$system")" --rate "$rate" \
    --seconds $((warm_up + phases[0] + phases[1] + phases[2] + 1)) --outcomes "$work/outcomes" --confirmed "$work/confirmed-$system"
  load=$!
  await "the load" "load-$system" grep -qs '^began ' "$work/logs/load-$system.log"
  ends=$(($(sed -n 's/^began //p' "$work/logs/load-$system.log") + warm_up * 1000))
  began=$ends
  for phase in 0 1 2; do
    say "$system with $((3 - phase)) of 3 machines for ${phases[phase]} s"
    ends=$((ends + phases[phase] * 1000))
    sleep_until $ends
    ended=$ends
    if [ $phase -lt 2 ]; then
      kill_machine "$system" $((phase + 1))
      ended=$killed_at
    fi
    echo "phase $system $((3 - phase)) $began $ended" >>"$runs"
    began=$ended
  done
  wait "$load" || fail "the load on $system failed: $(tail -n 2 "$work/logs/load-$system.log")"
  cat "$work/outcomes" >>"$runs"
}

# Grapevine's clients begin with the first machine, and go on to the second.
kill_machine() { # system, 1 or 2
  local machines
  if [ "$1" = patroni ]; then
    kill_patroni_machine "$(primary_machine)"
  else
    read -r -a machines <<<"${children[grapevine]}"
    is_child "${machines[$2 - 1]}" || fail "Grapevine's machine $2 has ended by itself; --keep keeps its log"
    kill_trees "${machines[$2 - 1]}"
  fi
}

# Kills these processes and then all their descendants, with one call, so that none can react to the death of its child. Sets killed_at.
kill_trees() { # process ids
  local pids
  [ $# -gt 0 ] || return 0
  # A process may end after the shell has listed its directory.
  pids=$(cat /proc/[0-9]*/stat 2>/dev/null | awk -v roots=" $* " '
    /^[0-9]+ \(/ { pid = $1; sub(/^.*\) /, ""); parent[pid] = $2 }
    END { for (pid in parent) for (up = pid; up in parent; up = parent[up]) if (index(roots, " " up " ")) { print pid; break } }')
  # Otherwise bash would report each killed child.
  disown "$@" 2>/dev/null
  killed_at=$(now_millis)
  # shellcheck disable=SC2086 # the ids are words
  kill -KILL "$@" $pids 2>/dev/null
}

now_millis() { date +%s%3N; }

sleep_until() { # milliseconds since 1970
  local left=$(($1 - $(now_millis)))
  [ $left -gt 0 ] || return 0
  # Runs in the background, because bash handles a signal only after a foreground command has ended.
  spawn script sleep sleep "${left}e-3"
  wait $!
}

# The dead machines stay dead, as if their disks were lost too.
check_survivor() { # system
  if [ "$1" = patroni ]; then serve_patronis_survivor; else survivor=http://$host:$((base + 2)); fi
  find_missing "$1" "$survivor"
  sed "s/^/missing $1 /" "$work/missing-$1" >>"$runs"
}

main "$@"
