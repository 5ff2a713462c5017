# shellcheck shell=bash
# Sourced by compare.sh: prepares customers, sends the load, measures its processor time, and checks its orders.

readonly load_threads_most=2 warm_up_connections=64 settle_looks_most=25
ticks_a_second=$(getconf CLK_TCK)
readonly ticks_a_second
loads=0 # number of runs so far

prepare_customers() {
  local system each=1
  [[ " ${operations[*]} " != *" read "* ]] || each=$(((orders + guests - 1) / guests))
  for system in "${systems[@]}"; do create_customers "$system" "$each"; done
}

# A JVM is slow until it has compiled its code.
warm_up_systems() {
  local system operation
  [ "$warm_up" -gt 0 ] || return 0
  for system in "${systems[@]}"; do
    say "warming up $system"
    for operation in "${operations[@]}"; do
      run_load "$system" "$operation" "$warm_up_connections" "$warm_up"
      settle "$system"
    done
  done
}

measure_rounds() {
  local round operation count i
  for ((round = 1; round <= rounds; round++)); do
    for operation in "${operations[@]}"; do
      for count in "${connections[@]}"; do
        # Each round begins with another system, so that no system is always measured first or last.
        for ((i = 0; i < ${#systems[@]}; i++)); do
          measure "$round" "$operation" "$count" "${systems[(i + round - 1) % ${#systems[@]}]}"
        done
      done
    done
  done
}

measure() { # round operation connections system
  local round=$1 operation=$2 count=$3 system=$4
  local -A before after settled
  local name idle=0 all=0 machine result
  read_costs before
  run_load "$system" "$operation" "$count" "$seconds"
  read_costs after
  settle "$system"
  read_costs settled
  for name in "${systems[@]}"; do
    all=$((all + after[$name] - before[$name]))
    [ "$name" = "$system" ] || idle=$((idle + after[$name] - before[$name]))
  done
  machine=$((after[machine] - before[machine]))
  local others=$((after[busy] - before[busy] - all - (after[load] - before[load])))
  read -r -a result < <(measured)
  [ ${#result[@]} -eq 6 ] || fail "wrk measured nothing: $(tail -n 2 "$work/wrk")"
  [ "$operation" != place ] || cat "$work"/placed-"$loads"-* >>"$work/confirmed-$system"
  echo "$round $operation $count $system ${result[*]}" \
    "$(ratio $((settled[$system] - before[$system])) "$ticks_a_second")" "$(ratio $idle $machine)" \
    "$(ratio $((others > 0 ? others : 0)) $machine)" >>"$runs"
  say "$(printf 'round %d %-5s %4d connections %-10s %8.0f req/s %6d errors %6d on one disk' "$round" "$operation" "$count" \
    "$system" "$(ratio "${result[0]}" "${result[1]}")" "${result[4]}" "${result[5]}")"
}

check_orders() {
  local system
  for system in "${systems[@]}"; do
    [ -e "$work/confirmed-$system" ] || continue
    find_missing "$system" "$(url_of "$system")"
    echo "checked $system $(wc -l <"$work/confirmed-$system") $(wc -l <"$work/missing-$system")" >>"$runs"
  done
}

ratio() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.4f", b ? a / b : 0 }'; }

# --- the load ----------------------------------------------------------------------------------------------------

# Each run has a number that is part of its idempotency keys. A repeated key would be a retry, which places no order.
run_load() { # system operation connections seconds
  local threads=$(($3 < load_threads_most ? $3 : load_threads_most)) durability=0
  # Grapevine's answer says how many disks have the order. The other systems answer only when enough of them do.
  case $1 in grapevine | before) durability=$((copies > 1 ? 2 : 1)) ;; esac
  # Counted here, because a command in the background changes only its own copy of a variable.
  loads=$((loads + 1))
  wrk -t "$threads" -c "$3" -d "$4" --timeout 10s -s "$here/orders.lua" "$(url_of "$1")" -- \
    "$2" "$work/customers-$1" "$(order_of "$1")" "$durability" "$work/placed" "$loads" >"$work/wrk" 2>&1 </dev/null &
  children["wrk"]=$!
  # Runs in the background, because bash handles a signal only after a foreground command has ended.
  wait $! || fail "wrk against $1 failed: $(tail -n 2 "$work/wrk")"
}

measured() { sed -n 's/^measured //p' "$work/wrk"; }

# --- processor time ----------------------------------------------------------------------------------------------

# Waits until a system has finished the work that it does after its answers. That work counts as its own, and must not disturb the
# measurement of the next system.
settle() { # system
  local -A now
  local before looks=0
  read_costs now
  while [ $((looks++)) -lt $settle_looks_most ]; do
    before=${now[$1]}
    sleep 0.2
    read_costs now
    # A system that uses less than a fifth of one processor counts as idle.
    [ $(((now[$1] - before) * 25)) -gt "$ticks_a_second" ] || return 0
  done
}

# Reads the clock ticks that each system, the load generator and the whole machine have used so far.
read_costs() { # name of an associative array
  local name ticks
  while read -r name ticks; do printf -v "$1[$name]" %s "$ticks"; done < <(costs_by_name)
}

costs_by_name() {
  local system pid
  {
    for system in "${systems[@]}"; do for pid in $(roots_of "$system"); do echo "root $system $pid"; done; done
    cat /proc/stat
    # A process may end after the shell has listed its directory.
    cat /proc/[0-9]*/stat 2>/dev/null
  } | awk -v self=$$ -v systems="${systems[*]}" -f "$here/costs.awk"
}
