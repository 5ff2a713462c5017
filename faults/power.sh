#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Cuts the power, so that everything not yet synced to disk is lost. kill -9 never loses that.
usage='Usage: faults/power.sh [COUNT] [--control]        default 10

Every replica manager has a small ext4 disk of its own. COUNT times the script cuts the power, alternately to one replica manager
and to all of them. The disk keeps only what was synced, the process is killed, the disk is mounted again and the process started.
Meanwhile customers order and compete for names, which are forced updates. Every replica manager must start again and take part
in the forced log again.

  --control      the replica managers do not sync every commit, and all of them lose power together. Now acknowledged orders
                 must be lost, or the power cuts would prove nothing; the last line says how many were

Examples:
  sudo faults/power.sh 10       about a minute
  sudo faults/power.sh --control'
default_cycles=10 most_cycles=100000
readonly names_a_second=5
control=false credential=''

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
# shellcheck source=faults/disks.sh
. "$root/faults/disks.sh"

read_option() {
  [ "$1" = --control ] || return
  control=true default_cycles=1 most_cycles=1 convergence=10 patience=3
}

need_more() {
  need_disks
  need_command xfs_io xfsprogs
}

prepare() {
  make_disks 96 || return
  $control || checker_options+=(--names "$names_a_second")
  credential=$("$root/grapevine" credential --cluster-key "$data/cluster.key")
}

clean_up() { remove_disks; }

wrap() {
  wrapper=()
  case $1 in
    rm*) if $control; then wrapper=(env JAVA_TOOL_OPTIONS=-Dgrapevine.unsafe.synchronous=NORMAL); fi ;;
  esac
}

# Freezes the processes first: ext4 may report a sync as done that is under way when it shuts down. A real power cut never does.
cut_power() { # names
  local name
  for name in "$@"; do freeze "$name"; done
  for name in "$@"; do xfs_io -x -c shutdown "$data/$name" || fail "cannot stop the disk of $name"; done
  for name in "$@"; do end_now "$name"; done
}

power_comes_back() { # names
  local name
  for name in "$@"; do
    unmount_disk "$name"
    mount_disk "$name" || fail "cannot mount the disk of $name again"
  done
  for name in "$@"; do start_one "$name"; done
}

# A replica manager that already listens may still stop while it reads its forced log.
await_majority() { # name
  local deadline=$((SECONDS + hung_seconds))
  until [[ $(look -H "Authorization: Bearer $credential" "$(url_of "$1")/members") == *'"majority":true'* ]]; do
    is_running "$1" || { tail -n 2 "$data/logs/$1.log" >&2; fail "$1 ended after its start"; }
    [ "$SECONDS" -lt "$deadline" ] || fail "$1 takes no part in the forced log $hung_seconds s after its start"
    sleep 0.1
  done
}

one_cycle() {
  local victims name
  mapfile -t victims < <(replica_names)
  if $control; then
    wait_a_while 3000 4000
    echo rest >"$work/control"
    cut_power "${victims[@]}"
    # A customer's token that names lost records stops a replica manager, so wait until no customer calls any more.
    sleep $((patience + 3))
    power_comes_back "${victims[@]}"
    cycle_text="cut the power of ${victims[*]}, which had not synced"
    return
  fi
  wait_a_while 500 2000
  if [ $(($1 % 2)) -eq 1 ]; then victims=("$(one_of "${victims[@]}")"); fi
  cut_power "${victims[@]}"
  wait_a_while 0 1000
  power_comes_back "${victims[@]}"
  for name in "${victims[@]}"; do await_ready "$name"; done
  for name in "${victims[@]}"; do await_majority "$name"; done
  cycle_text="cut the power of ${victims[*]}"
}

# A replica manager may notice at its start that records are missing. Then it stops and cannot be read.
finish_control() {
  local last lost
  start_witnesses
  echo read >"$work/control"
  wait "$checker"
  checker=''
  last=$(tail -n 1 "$work/report")
  lost=$(sed -n 's/.* acknowledged, \([0-9]*\) lost, .*/\1/p' <<<"$last")
  head -n -1 "$work/report"
  echo "$cycles cycles, $last"
  if [ "${lost:-0}" -eq 0 ]; then fail "the control run lost nothing, so these power cuts prove nothing"; fi
  say "orders were lost, as expected without syncs"
  exit 0
}

mend() { if $control; then finish_control; fi; }

main "$@"
