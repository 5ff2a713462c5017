#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Damages bytes in the databases of replica managers, which must notice and repair them.
usage='Usage: faults/flip.sh [COUNT]        default 6

COUNT times the script stops a replica manager of a cluster under load, changes bytes of some live orders in its replica.db,
and starts it again. The replica manager must notice every changed record that matters, never show it, and repair it from its
peers. If the damage may have hit the end of its own log, it must refuse to start; then the script puts the old bytes back.

Example:
  faults/flip.sh 6              about a minute'
default_cycles=6 most_cycles=10000
readonly records=3 repair_seconds=60
flipped=0 refused=0 repaired=0

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"

# Check all rows within seconds, so that one cycle's damage is repaired before the next cycle damages another disk.
replica_options=(--scrub-rows 5000)

need_more() { need_command shuf coreutils; }

stop_cleanly() { # a clean stop moves the write-ahead log into the database file
  local pid
  pid=$(pid_of "$1") || return 0
  kill -TERM "$pid"
  while is_running "$1"; do sleep 0.05; done
}

# Changes one letter in the notes of some orders. A note belongs to a record, never to the structure of a table.
flip() { # name
  local offset
  while read -r offset; do
    printf 'X' | dd of="$data/$1/replica.db" bs=1 seek=$((offset + 1)) conv=notrunc status=none
    flipped=$((flipped + 1))
  done < <(grep -abo 'r[0-9a-f]*-h[0-9]*-s[0-9]*-[0-9]*' "$data/$1/replica.db" | cut -d: -f1 | shuf -n "$records")
}

repaired_rows() { # name
  local credential
  credential=$("$root/grapevine" credential --cluster-key "$data/cluster.key")
  look -H "Authorization: Bearer $credential" "$(url_of "$1")/metrics" |
    awk '/^grapevine_repaired_rows_total/ { rows += $2 } END { print rows + 0 }'
}

# Counts the starts at which the replica manager found a damaged log row and fetched everything from a peer.
mended_starts() { # name
  grep -c 'was repaired from the snapshot' "$data/logs/$1.log"
}

# The peers' disks may be damaged too. Once the peers have repaired them, their snapshots can be used.
needs_another_start() { last_words "$1" | grep -q 'no peer provided a usable snapshot'; }

last_words() { grep -v '^\s' "$data/logs/$1.log" | tail -n 2; }

one_cycle() {
  local all name before=$flipped rows='' starts deadline
  wait_a_while 1500 2500
  mapfile -t all < <(replica_names)
  name=$(one_of "${all[@]}")
  stop_cleanly "$name"
  cp "$data/$name/replica.db" "$work/$name.before"
  flip "$name"
  starts=$(mended_starts "$name")
  start_one "$name"
  cycle_text="changed $((flipped - before)) records of $name"
  await "$name is ready or refuses to start" is_ready_or_gone "$name"
  deadline=$((SECONDS + repair_seconds))
  while [ "$SECONDS" -lt "$deadline" ]; do
    if ! is_running "$name"; then
      needs_another_start "$name" || break
      start_one "$name"
    fi
    rows=$(($(repaired_rows "$name") + $(mended_starts "$name") - starts))
    [ "$rows" -eq 0 ] || break
    sleep 0.5
  done
  if ! is_running "$name"; then
    # If the last records of its own log may be damaged, it cannot know what it has already sent to others.
    last_words "$name" | grep -q "may hold this member's own records" ||
      fail "$cycle_text, which then refused to start: $(last_words "$name")"
    refused=$((refused + 1))
    rows=0
    cycle_text+=', which refused to start; put the old bytes back'
    cp "$work/$name.before" "$data/$name/replica.db"
    start_one "$name"
  fi
  repaired=$((repaired + ${rows:-0}))
  cycle_text+=", ${rows:-0} repairs"
}

is_ready_or_gone() { is_ready "$1" || ! is_running "$1"; }

judge() {
  echo "$flipped records changed, $repaired repairs (all repairs of one start count as one), $refused refusals to start"
  [ "$flipped" -gt 0 ] || { echo "TOO FEW: no record was changed"; return 1; }
  [ "$repaired" -gt 0 ] || { echo "NOT SEEN: no record was repaired"; return 1; }
}

main "$@"
