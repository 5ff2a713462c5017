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
clients=200 at_once=1

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
frontends=3

# shellcheck source=faults/forced.sh
. "$root/faults/forced.sh"

# To survive two losses at once, a cluster needs five members, and every write must be on three disks.
read_option() {
  [ "$1" = --two ] || { read_clients "$@"; return; }
  at_once=2 replicas=5 fan_out=3 replica_options+=(--fan-out 3)
}

clean_up() { end_clients; }

one_cycle() {
  local victims
  mapfile -t victims < <(replica_names | shuf -n "$at_once")
  begin_race
  await_race_in_the_middle
  kill_together "${victims[@]}"
  cycle_text="killed ${victims[*]} when $(known_outcomes) of $((4 * clients)) outcomes were known"
  end_race "cycle $1"
  start_together "${victims[@]}"
}

main "$@"
