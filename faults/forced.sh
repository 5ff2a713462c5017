# shellcheck shell=bash
# Sourced by the scripts here: runs races for limited resources, and finds the leader of the forced log.

race='' # process id of the running race

read_clients() { # option, value
  [ "$1" = --clients ] || return
  [[ ${2-} =~ ^[1-9][0-9]{0,2}$ ]] || wrong "$1 needs a number up to 999"
  clients=$2 option_values=1
}

begin_race() {
  rm -f "$work/race.progress"
  # A simple command, so that its process id is the JVM's.
  "$root/grapevine" check race --front-ends "$(urls "${fronts[@]}")" --clients "$clients" --patience "$hung_seconds" \
    --cluster-key "$data/cluster.key" --progress "$work/race.progress" >"$work/race.report" 2>"$work/race.log" &
  race=$!
}

known_outcomes() { cat "$work/race.progress" 2>/dev/null || echo 0; }

# Waits until a quarter of all outcomes are known. Then some calls are under way and others have not begun.
await_race_in_the_middle() {
  # Every client first signs up as a courier, which is slow because its password is hashed.
  await "a quarter of the race's outcomes are known" is_race_in_the_middle
}

is_race_in_the_middle() {
  kill -0 "$race" 2>/dev/null || { cat "$work/race.log" "$work/race.report" >&2; fail "the race ended early"; }
  [ "$(known_outcomes)" -ge "$clients" ]
}

end_race() { # name of the race, for the error message
  local code=0
  wait "$race" || code=$?
  race=''
  sed "s/^/$script: /" "$work/race.report" >&2
  [ "$code" -eq 0 ] || { cat "$work/race.log" >&2; fail "the race of $1 failed"; }
}

end_clients() { [ -z "$race" ] || kill -KILL "$race" 2>/dev/null; }

# Prints the leader: the replica manager that got at least two votes in the newest term, according to the files of all voters.
leader() {
  local name meta
  for name in $(replica_names); do
    for meta in "$data/$name"/forced/*/current/raft-meta; do
      sed -n 's/^term=//p; s/^votedFor=\(rm[0-9]*\)\..*/\1/p' "$meta" 2>/dev/null | sort -n | tr '\n' ' '
      echo
    done
  done | awk '
    NF == 2 { term = $1 ~ /^rm/ ? $2 : $1; for_whom = $1 ~ /^rm/ ? $1 : $2; votes[term " " for_whom]++ }
    END { for (v in votes) if (votes[v] > 1) { split(v, w, " "); if (w[1] + 0 > newest) { newest = w[1] + 0; who = w[2] } } print who }'
}

