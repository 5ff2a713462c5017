#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Fills the disks of replica managers, and then frees the space again.
usage='Usage: faults/full-disk.sh [COUNT]        default 6

Every replica manager has a small ext4 disk of its own. COUNT times the script fills disks, alternating between one disk
and all of them, and frees the space a few seconds later. While all disks are full, orders are refused with 507
INSUFFICIENT_STORAGE and reads still work. Once there is free space again, orders are accepted without a restart.

Example:
  sudo faults/full-disk.sh 6    about a minute and a half'
default_cycles=6 most_cycles=10000
readonly full_seconds=6
restarted=0 unread=0

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
# shellcheck source=faults/disks.sh
. "$root/faults/disks.sh"

need_more() { need_disks; }

prepare() { make_disks 48; }

clean_up() { remove_disks; }

fill() {
  # First in large pieces, then to the last block.
  dd if=/dev/zero of="$data/$1/filler" bs=1M status=none 2>/dev/null
  dd if=/dev/zero of="$data/$1/filler" bs=4k oflag=append conv=notrunc status=none 2>/dev/null
  sync -f "$data/$1"
}

one_cycle() {
  local victims name
  mapfile -t victims < <(replica_names)
  wait_a_while 500 1500
  if [ $(($1 % 2)) -eq 1 ]; then victims=("$(one_of "${victims[@]}")"); fi
  for name in "${victims[@]}"; do fill "$name"; done
  sleep "$full_seconds"
  answers "$(url_of fe1)/v1/orders" >/dev/null || unread=$((unread + 1))
  for name in "${victims[@]}"; do rm -f "$data/$name/filler"; done
  cycle_text="filled the disk of ${victims[*]}"
  for name in "${victims[@]}"; do
    if ! is_running "$name"; then
      restarted=$((restarted + 1)) cycle_text+=", $name stopped"
      start_one "$name"
      await_ready "$name"
    fi
  done
  await_acknowledged 20
}

mend() { rm -f "$data"/rm*/filler; }

judge() {
  local code=0
  grep -q INSUFFICIENT_STORAGE "$work/report" || { echo "NOT SEEN: no order was refused with INSUFFICIENT_STORAGE"; code=1; }
  [ "$restarted" -eq 0 ] || { echo "STOPPED: a replica manager stopped on a full disk, $restarted times"; code=1; }
  [ "$unread" -eq 0 ] || { echo "UNREAD: orders could not be read while disks were full, $unread times"; code=1; }
  return $code
}

main "$@"
