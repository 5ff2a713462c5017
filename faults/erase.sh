#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Kills processes while customers' personal data is erased. Afterwards no data directory or log may contain that data.
usage='Usage: faults/erase.sh [COUNT]        default 10

In each cycle, twelve customers with unique names, phone numbers, addresses and messages place orders, as guests and with accounts.
A byte search must find their data at every replica manager. Then six of them request erasure, while other customers keep ordering.
When an erasure reaches the stage PURGING, ERASING or GATHERING (each in turn), the script sends SIGKILL to a replica manager and a
front end, to two replica managers, or to all processes. Then it restarts them.

As soon as the erasures are complete, no data directory and no log may contain data of an erased customer. The other customers
must have lost nothing, the sales totals must be unchanged, and the replica managers must converge.

Example:
  faults/erase.sh 10'
default_cycles=10 most_cycles=100

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
checker_command=(check erase) counted=erased last_line='N cycles, M erased, 0 found again, 0 lost'
# People repeat each call until they know its outcome. Nobody is erased before the first cycle.
patience=$hung_seconds rate=4 acknowledged_at_first=0

stages=(PURGING ERASING GATHERING) hit=()

prepare() {
  mkdir "$work/rounds"
  checker_options+=(--data "$data" --rounds "$work/rounds")
}

one_cycle() {
  local stage=${stages[($1 - 1) % 3]} before victims
  before=$(acknowledged)
  # Nine cycles have each choice of victims in each stage.
  case $((($1 - 1 + ($1 - 1) / 3) % 3)) in
    0) mapfile -t victims < <(replica_names | shuf -n 1; frontend_names | shuf -n 1) ;;
    1) mapfile -t victims < <(names) ;;
    2) mapfile -t victims < <(replica_names | shuf -n 2) ;;
  esac
  : >"$work/rounds/$1"
  await "an erasure is $stage" has_reached "$1" "$stage" "$before"
  if [ -e "$work/rounds/$1.$stage" ]; then hit+=("$stage"); else stage=COMPLETE; fi
  kill_together "${victims[@]}"
  cycle_text="killed ${victims[*]} when an erasure was $stage"
  wait_a_while 0 1500
  start_together "${victims[@]}"
  await "the erasures are complete" have_acknowledged $((before + 1))
}

# A short stage can pass unseen. Then the end of the round has to do.
has_reached() { # cycle, stage, how many were erased before
  [ -e "$work/rounds/$1.$2" ] || have_acknowledged $(($3 + 1))
}

judge() {
  local stage counts=''
  for stage in "${stages[@]}"; do
    counts+="${counts:+, }$(printf '%s\n' ${hit[@]+"${hit[@]}"} | grep -cx "$stage") at $stage"
  done
  echo "kills: $counts"
  [ "${#hit[@]}" -gt 0 ] || { echo "TOO FEW: no process was killed during an erasure"; false; }
}

main "$@"
