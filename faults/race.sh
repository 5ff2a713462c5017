#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Many clients compete for limited resources while a replica manager is killed. Each resource must go to exactly one client.
usage='Usage: faults/race.sh [COUNT]        default 3

COUNT times 200 clients race through three front ends for one delivery, one name, ten portions of one dish, and the last order in
a 15-minute slot. In the middle of the race the script kills one of three replica managers with SIGKILL, and starts it again
when the race is over. One client must get the delivery, one the name, one the slot and ten a portion. All others must be
refused, and a retry with the same idempotency key must get the same answer. Customers order meanwhile: no order of theirs may be missing or
placed twice.

  --clients N    clients in each race (default 200)
  --two          kill two of five replica managers together; every call goes to three of them

Example:
  faults/race.sh 3              about three minutes'
default_cycles=3 most_cycles=10000
clients=200

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
frontends=3

# shellcheck source=faults/forced.sh
. "$root/faults/forced.sh"

read_option() { read_two "$1" || read_clients "$@"; }

clean_up() { end_clients; }

one_cycle() {
  local victims name
  mapfile -t victims < <(replica_names | shuf -n "$at_once")
  begin_race
  await_race_in_the_middle
  for name in "${victims[@]}"; do kill -KILL "$(pid_of "$name")"; done
  cycle_text="killed ${victims[*]} when $(known_outcomes) of $((4 * clients)) outcomes were known"
  for name in "${victims[@]}"; do end_now "$name"; done
  end_race "cycle $1"
  for name in "${victims[@]}"; do start_one "$name"; done
  for name in "${victims[@]}"; do await_ready "$name"; done
}

main "$@"
