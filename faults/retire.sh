#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Retires replica managers that lost their disk, or were only cut off. All of them come back as new members.
usage='Usage: faults/retire.sh [COUNT]        default 3

COUNT times, under load, one of three replica managers is retired and comes back as a new member:

  wiped   it is killed with SIGKILL and its data is deleted; then it is retired, and joins again with the same name and an empty disk
  cut     every third time: it is cut off together with one front end, so that some orders are on its disk only, and is retired
          while it still runs. When the network is back, it notices and stops (exit code 8). Its next start joins the cluster
          again and resubmits those orders

  --two          always wipe two of five replica managers together; every call goes to three of them

Writes acknowledged on two disks ("durability":2) may not be missing. Writes acknowledged on one disk may be; they are counted separately.

Example:
  sudo faults/retire.sh 3       about two minutes'
default_cycles=3 most_cycles=10000

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
checker_options=(--disks-fail)

# shellcheck source=faults/network.sh
. "$root/faults/network.sh"

# shellcheck source=faults/members.sh
. "$root/faults/members.sh"

read_option() { read_two "$1"; }

one_cycle() {
  local victims victim other began name
  learn_credential
  mapfile -t victims < <(replica_names | shuf -n $((at_once + 1)))
  other=${victims[-1]}
  unset 'victims[-1]'
  victim=${victims[0]}
  wait_a_while 500 1500
  if [ "$at_once" -eq 1 ] && [ $(($1 % 3)) -eq 0 ]; then retire_cut_off; else retire_wiped; fi
  for name in "${victims[@]}"; do await_active "$name"; done
  cycle_text+="; active $(($(now_millis) - began)) ms after the start"
  for name in "${victims[@]}"; do await_calls "$name"; done
}

retire_wiped() {
  for name in "${victims[@]}"; do kill -KILL "$(pid_of "$name")"; done
  for name in "${victims[@]}"; do
    end_now "$name"
    rm -rf "${data:?}/$name"
  done
  # Of two dead members, neither can be retired before the other is fenced. So these first requests only fence, and may fail.
  for name in "${victims[@]:1}"; do ask_for_change retire "$name" "$other" || :; done
  for name in "${victims[@]}"; do change_members retire "$name" "$other"; done
  rejoined+=("${victims[@]}")
  began=$(now_millis)
  for name in "${victims[@]}"; do start_one "$name"; done
  cycle_text="wiped and retired ${victims[*]}"
}

# For a while, one front end reaches only the replica manager that is about to be retired.
retire_cut_off() {
  local alone rules=() most=()
  alone=$(frontend_names | shuf -n 1)
  mapfile -t most < <(names | grep -vx -e "$victim" -e "$alone")
  mapfile -t rules < <(cut_off "$victim" "${most[@]}"; cut_off "$alone" "${most[@]}")
  set_rules "${rules[@]}"
  wait_a_while 1500 3000
  mapfile -t rules < <(cut_off "$victim" "${most[@]}" "$alone")
  set_rules "${rules[@]}"
  change_members retire "$victim" "$other"
  connect_all
  await_end "$victim"
  began=$(now_millis)
  start_one "$victim"
  await_active "$victim"
  await_handed_in
  cycle_text="retired $victim while it was cut off but running; it came back"
}

await_handed_in() { await "$victim hands in the records that only it had" has_handed_in; }

has_handed_in() { [ -z "$(ls -d "$data/$victim"/retired-* 2>/dev/null)" ]; }

judge() { judge_network; }

main "$@"
