#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Kills the leader of the forced log under load and measures how long no forced update is decided.
usage='Usage: faults/leader.sh [COUNT]        default 5

COUNT times the script kills the leader of the forced log with SIGKILL, while customers order and clients race for a delivery,
a name and ten portions of a dish. After the kill it requests a new name twenty times a second until one request is decided:
this is the failover time. The script prints it for each cycle, and the median at the end. Nothing may be decided twice.

  --clients N    clients in each race (default 60)

Example:
  faults/leader.sh 5            about two minutes'
default_cycles=5 most_cycles=10000
clients=60 times=()
readonly asking_max=40 answer_seconds=10

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"

# shellcheck source=faults/forced.sh
. "$root/faults/forced.sh"

read_option() { read_clients "$@"; }

clean_up() { end_clients; }

now_millis() { date +%s%3N; }

one_cycle() {
  local victim took killed
  await_decisions
  begin_race
  await_race_in_the_middle
  victim=$(leader)
  [ -n "$victim" ] || fail "the forced log has no leader"
  kill -KILL "$(pid_of "$victim")"
  killed=$(now_millis)
  await_first_decision "$killed" "$1"
  times+=("$took")
  end_now "$victim"
  end_race "cycle $1"
  start_together "$victim"
  cycle_text="killed the leader, $victim; first decision after $took ms"
}

# Every request runs in a process of its own and begins after the kill, so its outcome was decided after the kill.
await_first_decision() { # time of the kill, cycle; sets took
  local tries=0 first=''
  rm -f "$work"/decided.*
  await "a forced update is decided after the kill" is_decided "$2"
  took=$((first - $1))
}

is_decided() { # cycle; requests one more name each time, unless too many requests are under way
  if [ "$(jobs -rp | wc -l)" -le "$asking_max" ]; then
    ask_for_name "$(url_of "${fronts[tries % ${#fronts[@]}]}")" "$1-$tries" &
    tries=$((tries + 1))
  fi
  first=$(cat "$work"/decided.* 2>/dev/null | sort -n | head -n 1)
  [ -n "$first" ]
}

ask_for_name() { # front end, suffix that makes the name unique
  local code
  code=$(look --max-time "$answer_seconds" -o /dev/null -w '%{http_code}' -X POST -H 'Content-Type: application/json' -H "Idempotency-Key: pulse-$$-$2" \
    -d "{\"kind\":\"ACCOUNT\",\"name\":\"Pulse $$-$2\"}" "$1/v1/names")
  [ "$code" != 201 ] || now_millis >"$work/decided.$2"
}

# Waits until all replica managers take part in decisions again, so that the next one can be killed.
await_decisions() {
  local name tries=0
  for name in $(frontend_names); do
    await "a forced update is decided through $name" can_decide "$name"
  done
  # They need not be equal at any one moment while customers order, so this looks at their status only.
  await "fe1 hears all replica managers" is_everybody_heard
}

can_decide() { # front end
  rm -f "$work"/decided.*
  tries=$((tries + 1))
  ask_for_name "$(url_of "$1")" "before-$cycle-$1-$tries"
  [ -n "$(ls "$work"/decided.* 2>/dev/null)" ]
}

is_everybody_heard() { answers "$(url_of fe1)/v1/cluster" >"$work/seen" && ! grep -q '"status":"OFFLINE"' "$work/seen"; }

judge() {
  echo "failover times in ms: ${times[*]}; median $(printf '%s\n' "${times[@]}" | sort -n | sed -n "$(((${#times[@]} + 1) / 2))p")"
}

main "$@"
