#!/usr/bin/env bash
# Measures how a cluster behaves when it is overloaded, and when one replica manager is paused.
# Each replica manager gets only a small share of a processor, so that one machine can overload them.
set -u

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
readonly root host=127.0.0.1 cgroup=/sys/fs/cgroup

percent=10 seconds=15 base=28000 factors=(2 5 10) connections=5000 work=''
groups=() pids=()

main() {
  read_arguments "$@"
  [ "$(id -u)" = 0 ] || fail "needs root: it limits the processor time of the replica managers with control groups"
  command -v jq >/dev/null || fail "needs jq: install it"
  trap end EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  "$root/grapevine" build && "$root/grapevine" bench --version >/dev/null || exit
  work=$(mktemp -d)
  GRAPEVINE_JIT=full "$root/launch.sh" --detach --data "$work/data" --port "$base" 1 3 0 >&2 || exit
  read_pids
  say "warming up without a limit"
  bench warm --closed-loop 64 --duration 45 --warm-up 0
  # An overloaded cluster runs other code as well, which the JVM must have compiled too.
  bench busy --rate 10000 --duration 20 --warm-up 0 --connections $connections
  limit_replicas
  find_peak
  measure_overload
  measure_recovery
  measure_pause
}

read_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in
      --help | -h) print_help; exit 0 ;;
      --percent | --seconds | --port)
        [[ ${2-} =~ ^[1-9][0-9]*$ ]] || wrong "$1 needs a number"
        case $1 in --percent) percent=$2 ;; --seconds) seconds=$2 ;; --port) base=$2 ;; esac
        shift ;;
      *) wrong "unknown argument $1" ;;
    esac
    shift
  done
}

print_help() {
  cat <<'HELP'
Usage: benchmark/overload.sh [options]        as root, on an otherwise idle machine; takes about five minutes

Starts its own cluster (one front end, three replica managers) in a separate directory, limits the replica
managers' processor time, finds the peak throughput, and then measures
  - goodput, latency and refusals at 2, 5 and 10 times the peak,
  - how long the cluster needs to recover: to serve half the peak as before, after ten times the peak has ended,
  - the latency at half the peak before, during and after a pause of one replica manager (SIGSTOP).

  --percent N    processor time of each replica manager, in percent of one processor (default 10)
  --seconds N    how long to measure each load (default 15)
  --port BASE    first port of the cluster (default 28000)
HELP
}

wrong() { echo "overload.sh: $1; see benchmark/overload.sh --help" >&2; exit 2; }
fail() { echo "overload.sh: $1" >&2; exit 1; }
say() { echo "--- $1" >&2; }

# --- the cluster and its limits ------------------------------------------------------------------------------------

read_pids() {
  local status
  status=$("$root/launch.sh" --status --json --data "$work/data") || fail "launch.sh --status does not list the cluster's processes"
  mapfile -t pids < <(jq -r '.. | objects | select((.name? // "") | startswith("rm")) | .pid' <<<"$status")
  [ ${#pids[@]} -eq 3 ] || fail "three replica managers expected, found ${#pids[@]}"
}

# Uses the smallest possible quota, 1 ms, with a period to match: with the usual period of 100 ms a process would get no processor
# for long stretches. The JVM's compiler threads are not limited where control groups can hold single threads (version 1). On a real
# machine they run on other processors; here they would use up a third of the small quota.
limit_replicas() {
  local pid group period=$((100000 / percent))
  for pid in "${pids[@]}"; do
    if [ -e "$cgroup/cgroup.controllers" ]; then
      group=$cgroup/grapevine-overload-$pid
      mkdir "$group" && echo "1000 $period" >"$group/cpu.max" && groups+=("$group") && echo "$pid" >"$group/cgroup.procs"
    else
      group=$cgroup/cpu/grapevine-overload-$pid
      mkdir "$group" && echo "$period" >"$group/cpu.cfs_period_us" && echo 1000 >"$group/cpu.cfs_quota_us" &&
        groups+=("$group") && limit_threads "$pid" "$group"
    fi || fail "cannot limit the processor time of process $pid with control groups under $cgroup"
  done
}

limit_threads() { # process id, control group
  local thread
  for thread in "/proc/$1/task"/*; do
    # A thread that has ended meanwhile needs no limit.
    grep -qs '^C[12] Compiler\|^Sweeper' "$thread/comm" || echo "${thread##*/}" 2>/dev/null >"$2/tasks"
  done
  [ "$(wc -l <"$2/tasks")" -gt 1 ]
}

end() {
  local i group
  for i in "${!pids[@]}"; do kill -CONT "${pids[i]}" 2>/dev/null; done
  [ -z "$work" ] || "$root/launch.sh" --stop --data "$work/data" >/dev/null 2>&1
  for group in ${groups[@]+"${groups[@]}"}; do rmdir "$group" 2>/dev/null; done
  [ -z "$work" ] || rm -rf "$work"
}

# --- measuring -----------------------------------------------------------------------------------------------------

bench() { # name options...
  local name=$1
  shift
  "$root/grapevine" bench --front-end "http://$host:$base" --json "$@" >"$work/$name.json" 2>"$work/$name.err" ||
    { cat "$work/$name.err" >&2; fail "the load generator failed ($name)"; }
}

find_peak() {
  say "finding the peak, with $percent % of a processor for each replica manager"
  bench peak --find-peak --duration 8 --warm-up 4
  peak=$(jq '.peakPerSecond | floor' "$work/peak.json")
  [ "$peak" -gt 0 ] || fail "no peak found"
  echo "peak: $peak orders a second (closed loop)"
}

measure_overload() {
  local factor
  printf '%-6s %9s %8s %7s %8s %8s %10s %11s %11s %8s\n' load offered/s good/s '% peak' 'p50 ms' 'p99 ms' \
    refused/s 'refused p50' 'refused p99' timeout
  for factor in 1 "${factors[@]}"; do
    say "sending $factor times the peak"
    bench "x$factor" --rate $((peak * factor)) --duration "$seconds" --warm-up 5 --connections $connections
    jq -r --argjson peak "$peak" --arg load "${factor}x" --argjson seconds "$seconds" '.steps[0] |
      [$load, .offeredPerSecond, (.total.goodPerSecond | floor), (100 * .total.goodPerSecond / $peak | floor),
       .total.latency.p50Micros / 1000, .total.latency.p99Micros / 1000, (.total.refused / $seconds | floor),
       .total.refusedLatency.p50Micros / 1000, .total.refusedLatency.p99Micros / 1000, .total.timedOut] | @tsv' \
      "$work/x$factor.json" |
      while IFS=$'\t' read -r -a row; do
        printf '%-6s %9.0f %8s %7s %8.1f %8.1f %10s %11.1f %11.1f %8s\n' "${row[@]}"
      done
  done
}

# One generator sends half the peak all the time; another adds ten times the peak for ten seconds.
measure_recovery() {
  local steady=$((peak / 2)) generator ended
  say "sending half the peak, and ten times the peak in addition for ten seconds"
  bench steady --rate "$steady" --duration 40 --warm-up 5 --connections 1000 &
  generator=$!
  sleep 15
  bench burst --rate $((peak * 10)) --duration 10 --warm-up 0 --connections $connections
  ended=$(jq '.steps[0].startedAtMillis + 10000' "$work/burst.json")
  wait "$generator" || exit 1
  jq -r --argjson ended "$ended" '.steps[0] | .startedAtMillis as $from | .offeredPerSecond as $offered |
    (($ended - $from) / 1000) as $last |
    ([.perSecond[1:8][].p99Micros] | max) as $before |
    [.perSecond[] | select(.second + 1 > $last and .second < 38)] as $after |
    def since(bad): (map(select(bad)) | map(.second + 1) | max) as $bad |
      if $bad == null then 0 else (($bad - $last) * 10 | ceil / 10) end;
    "recovery after the overload: every request is answered again after " +
    "\($after | since(.good < 0.95 * $offered or .refused > 0)) s, and p99 is below twice the earlier " +
    "\($before / 1000) ms after \($after | since(.p99Micros > 2 * $before)) s"' \
    "$work/steady.json"
}

measure_pause() {
  say "sending half the peak, with one replica manager paused from second 10 to 20"
  bench pause --rate $((peak / 2)) --duration 30 --warm-up 5 --connections 1000 &
  local generator=$! victim=${pids[2]}
  await_first_second
  sleep 10
  local stopped
  stopped=$(date +%s%3N)
  kill -STOP "$victim"
  sleep 10
  kill -CONT "$victim"
  wait "$generator" || exit 1
  jq -r --argjson stopped "$stopped" '.steps[0] | (($stopped - .startedAtMillis) / 1000 | floor) as $at | .perSecond as $s |
    def line(what; seconds): "\(what): p50 \([seconds[].p50Micros] | add / length / 1000 | floor) ms, p99 by second " +
      "\([seconds[].p99Micros / 1000 | floor] | map(tostring) | join(" ")) ms; answered " +
      "\([seconds[].succeeded] | add) of \([seconds[].offered] | add)";
    line("before"; $s[($at - 8):$at]), line("paused"; $s[$at:($at + 10)]), line("after "; $s[($at + 10):($at + 18)])' \
    "$work/pause.json"
}

# Before its first measured second the generator starts, fetches the catalogue and warms up.
await_first_second() { sleep 7; }

main "$@"
