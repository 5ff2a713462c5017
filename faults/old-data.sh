#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Kills a cluster of an old release under load, and opens its data with this version. Data that was stopped cleanly cannot show a
# changed replay rule, and the simulator's old members run today's code.
usage='Usage: faults/old-data.sh COMMIT [--killed DIR] [--port BASE] [--keep]

Starts three replica managers of the released COMMIT, which the first run builds. Customers order with vouchers and limited stock,
couriers sign up, and, if the release has online payments, the owner refunds them at the stand-in for Stripe. One follower is paused,
then the other, and all are killed. The script checks that their logs differ, and that only the leader has the last Raft entries.

The release itself then opens two copies of that data: without the first follower, which commits those entries, and without the leader,
which drops them. This version opens copies in the same two ways, and with all members together. A missing member starts later.
Each time the digests must agree, every confirmed order and refund must be there, and the answers must be those of the release.

  --killed DIR   keeps the killed data and the answers of the release in DIR, or takes them from there if DIR exists
  --port BASE    the front end listens on BASE, replica managers on BASE+100, ..., the stand-in on BASE+300 (default 19080)
  --keep         keep data and logs after the run

Example:
  faults/old-data.sh 721e36c        about three minutes, and the first build

Exit codes: 0 nothing differs; 1 something does, or the kill proves too little; 2 wrong arguments; 3 this machine lacks something that the
script needs.'
most_cycles=0 cycle_text='' # it has its own main

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
# shellcheck source=faults/releases.sh
. "$root/faults/releases.sh"
# shellcheck source=faults/old-data/load.sh
. "$root/faults/old-data/load.sh"

frontends=1 commit='' killed='' leader='' lagging=''

main() {
  read_arguments "$@"
  need_command curl curl
  need_command jq jq
  need_release "$commit"
  "$root/grapevine" build || exit 1
  work=$(mktemp -d "${TMPDIR:-/tmp}/grapevine-old-data.XXXXXX") || exit 1
  data=$work/cluster killed=${killed:-$work/killed}
  trap 'stop_load; end_run' EXIT
  trap 'exit 130' INT TERM HUP
  [ -d "$killed" ] || make_killed_data
  [ "$(cat "$killed/commit")" = "$commit" ] || wrong "$killed holds no killed data of $commit"
  read -r leader lagging <"$killed/roles"
  data=$killed/cluster describe_logs
  # Without Stripe no payment moves on, so every opening of the same data must give the same answers.
  replica_options=() frontend_options=()
  [ -e "$killed/committed.json" ] || ask_old_release "$lagging" committed
  [ -e "$killed/dropped.json" ] || ask_old_release "$leader" dropped
  [ -n "$(differences "$killed/committed.json" "$killed/dropped.json")" ] || fail "the undecided entries change no answer"

  release=''
  check_opening '' committed dropped
  check_opening "$lagging" committed
  check_opening "$leader" dropped
  echo "$commit: 3 openings, $(count_confirmed order) confirmed orders, $(count_confirmed refund) confirmed refunds, 0 differences"
}

read_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in
      --help | -h) echo "$usage"; exit 0 ;;
      --port) [[ ${2-} =~ ^[1-9][0-9]{0,4}$ ]] || wrong "--port needs a number"; base=$2; shift ;;
      --killed) [ -n "${2-}" ] || wrong "--killed needs a directory"; killed=$(realpath -m "$2"); shift ;;
      --keep) keep=true ;;
      -*) wrong "unknown option $1" ;;
      *) [ -z "$commit" ] || wrong "give only one commit"; commit=$1 ;;
    esac
    shift
  done
  [[ -n $commit && " ${releases[*]} " == *" $commit "* ]] || wrong "give one of the released commits: ${releases[*]}"
}

# --- the old release ----------------------------------------------------------------------------------------------

# The directory gets its name last, so that a later run never takes an unfinished one.
make_killed_data() {
  local finished=$killed
  killed=$work/unfinished release=$root/target/release-$commit
  build_release "$commit" || exit 1
  mkdir -p "$killed/cluster" "$data/run" "$data/logs"
  random_hex >"$data/cluster.key"
  [ ! -d "$release/stripe" ] || start_stand_in
  start_cluster
  open_shop
  kill_under_load
  cp -a "$data"/cluster.key "$data"/rm? "$killed/cluster"
  rm -rf "$killed"/cluster/rm?/native
  echo "$commit" >"$killed/commit"
  echo "$leader $lagging" >"$killed/roles"
  mv "$killed" "$finished" || exit 1
  killed=$finished
}

ask_old_release() { # the member that starts late, what that does to the undecided entries
  release=$root/target/release-$commit
  build_release "$commit" || exit 1
  open_copy "$1"
  mv "$work/answers.json" "$killed/$2.json"
}

kill_under_load() {
  local attempt other
  start_load
  await_rounds 3
  leader=$(raft_leader)
  lagging=$(replica_names | grep -vx "$leader" | head -n 1)
  freeze "$lagging"
  say "$lagging is paused"
  await_rounds 3
  await "a courier signs up meanwhile" has_more create-account "$leader" "$lagging"
  start_rush
  # A leader that hears nobody steps down within a second, and no update may reach it in that time.
  for attempt in {1..20}; do
    await "the majority decides again" has_decided_more "$(forced_updates "$leader" | wc -l)"
    leader=$(raft_leader)
    other=$(replica_names | grep -vx -e "$leader" -e "$lagging")
    freeze "$other"
    sleep 2
    if has_undecided_entries "$other"; then
      kill_together "${cluster[@]}"
      stop_load
      end_now standin
      return
    fi
    say "attempt $attempt has left too few undecided entries at $leader"
    kill -CONT "$(pid_of "$other")"
  done
  fail "the leader never had the undecided entries that the check needs"
}

has_decided_more() { sleep 0.3; [ "$(forced_updates "$leader" | wc -l)" -ge $(($1 + 12)) ]; } # than this many updates

# Asks for a kind of update whose rules have changed since the release.
has_undecided_entries() { # the follower that was paused last
  local kind=set-stock
  [ -z "$stand_in" ] || kind=refund-order
  has_more $kind "$leader" "$1"
}

has_more() { [ "$(forced_updates "$2" | grep -cx "$1")" -gt "$(forced_updates "$3" | grep -cx "$1")" ]; } # type of update, member, other member

# The member that most others have voted for in the newest term.
raft_leader() {
  local file
  for file in "$data"/rm?/forced/*/current/raft-meta; do
    echo "$(sed -n 's/^term=//p' "$file") $(sed -n 's/^votedFor=\(rm[0-9]\).*/\1/p' "$file")"
  done | sort | uniq -c | sort -k2,2n -k1,1n | awk 'END { print $3 }'
}

# Fails unless the logs differ in the intended way.
describe_logs() {
  local name other
  local -A entries orders
  for name in $(replica_names); do
    orders[$name]=$(cat "$data/$name"/replica.db* | grep -aoFf <(jq -r '.order // empty' "$killed/confirmed") | sort -u | wc -l)
    entries[$name]=$(forced_updates "$name" | wc -l)
    echo "$name was killed with ${orders[$name]} confirmed orders in its own log, and ${entries[$name]} updates in its Raft log"
  done
  other=$(replica_names | grep -vx -e "$leader" -e "$lagging")
  ((orders[$lagging] < orders[$other] && entries[$lagging] < entries[$other] && entries[$other] < entries[$leader])) ||
    fail "the logs do not differ enough"
  echo "decided, but unknown to $lagging: $(forced_updates "$other" | tail -n +$((entries[$lagging] + 1)) | tally)"
  echo "undecided, only in the log of $leader: $(forced_updates "$leader" | tail -n +$((entries[$other] + 1)) | tally)"
}

# Prints the type of each update in a member's Raft log. "recorded" and "batch" only wrap others. An update that a front end has sent
# to two members is there twice.
forced_updates() { # name
  find "$data/$1/forced" -name 'log_*' | sed 's/.*log_\(inprogress_\)\?\([0-9]*\).*/\2 &/' | sort -n | cut -d' ' -f2- | xargs -d '\n' cat 2>/dev/null |
    grep -aoP '(?<!"operation":)\{"op":"(recorded".*?"operation":\{"op":")?\K[a-z-]+' | grep -vx batch
}

tally() { sort | uniq -c | awk '{ print $1, $2 }' | paste -sd , | sed 's/,/, /g'; }

# --- opening the killed data --------------------------------------------------------------------------------------

check_opening() { # the member that starts late or '', the outcomes that are possible then
  local outcome how=${1:+without $1 at first}
  open_copy "$1"
  for outcome in "${@:2}"; do
    differences "$killed/$outcome.json" "$work/answers.json" >"$work/$outcome.differences" || fail "cannot compare the answers"
    if [ ! -s "$work/$outcome.differences" ]; then
      echo "${how:-all together}: the digests agree, and the answers are those of $commit with the undecided entries $outcome"
      return
    fi
  done
  for outcome in "${@:2}"; do head -v -n 20 "$work/$outcome.differences" >&2; done
  fail "${how:-all together}: the answers differ from those of $commit"
}

open_copy() { # the member that starts late or ''; writes answers.json
  local first
  say "${release:-this version} opens the killed data${1:+ without $1}"
  rm -rf "$data"/rm?
  mkdir -p "$data/run" "$data/logs"
  cp -a "$killed"/cluster/. "$data"
  mapfile -t first < <(names | grep -vx "$1")
  start_together "${first[@]}"
  token=''
  log_in boss
  # A forced update comes after all the old entries in the Raft log.
  must boss POST /v1/names '{"kind": "RESTAURANT", "name": "Open again"}'
  [ -n "$release" ] || await "the cluster has risen to level $last_level" has_level "$last_level"
  [ -z "$1" ] || start_together "$1"
  await "the three replica managers have executed the same updates" have_equal_timestamps
  jq -e '[.replicaManagers[].stateDigest] | all and (unique | length == 1)' "$work/cluster.json" >/dev/null ||
    fail "the digests differ: $(jq -c '[.replicaManagers[] | {name, stateDigest}]' "$work/cluster.json")"
  read_shop >"$work/answers.json"
  check_confirmed "$work/answers.json"
  mapfile -t first < <(names)
  kill_together "${first[@]}"
}

have_equal_timestamps() {
  local name
  for name in $(names); do is_running "$name" || fail_with_log "$name" "$name has ended"; done
  cluster_view >"$work/cluster.json" &&
    jq -e '.replicaManagers | length == 3 and all(.status == "ACTIVE" and .valueTimestamp + .replicaTimestamp == .valueTimestamp)
      and (map(.valueTimestamp) | unique | length == 1)' "$work/cluster.json" >/dev/null && return
  sleep 0.5
  false
}

# Prints each value of the first file that the second lacks, and each order, refund or account that only the second has.
differences() {
  jq -rn --slurpfile old "$1" --slurpfile new "$2" '
    def moves: IN("settled", "durability", "degraded", "etaMinutes", "openNow");
    def values_lost($new): paths(type | IN("object", "array") | not) as $path | select($path | any(moves) | not)
      | getpath($path) as $was | ($new | try getpath($path) catch null) as $is
      | select($was != $is) | "\($path | map(tostring) | join("/")) was \($was | tojson), is \($is | tojson)";
    def things: [(.orders, .accounts | keys[]), .orders[].payment.refunds[]?.id];
    ($old[0] | values_lost($new[0])), (($new[0] | things) - ($old[0] | things) | "\(.[]) is new")'
}

main "$@"
