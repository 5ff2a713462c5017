#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Fuzzes the API of a cluster under load. No response may be a server error that the OpenAPI contract does not list.
usage='Usage: faults/requests.sh [COUNT]        default 10

Sends COUNT rounds of requests generated from docs/openapi.yaml. Half of them have an error in the path, parameters, headers or
body. Each must get a response, and no response may have a 5xx status that the contract does not list for it. No process may
exit or exceed its memory limit. Customers order meanwhile, and at the end all their orders must be there and unchanged.

  --requests N   requests in all rounds together (default 100000)
  --seed N       random seed for the requests (default 1)
  --memory MB    memory limit for each process (default 1000)

Examples:
  faults/requests.sh --requests 100000 --seed 7
  faults/requests.sh 1000 --requests 10000000        about an hour on two cores'
default_cycles=10 most_cycles=100000
requests=100000 seed=1 memory_mb=1000 largest_mb=0

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"

read_option() { # option, value
  [[ ${2-} =~ ^[1-9][0-9]{0,8}$ ]] || return
  case $1 in
    --requests) requests=$2 ;;
    --seed) seed=$2 ;;
    --memory) memory_mb=$2 ;;
    *) return 1 ;;
  esac
  option_values=1
}

one_cycle() {
  "$root/grapevine" check requests --front-ends "$(urls "${fronts[@]}")" --cluster-key "$data/cluster.key" \
    --connections 160 --requests $((requests / cycles + 1)) --seed $((seed * 1000000000 + $1 * (requests / cycles + 1))) >"$work/requests.report" ||
    { cat "$work/requests.report" >&2; fail "some answers are wrong"; }
  check_memory
  cycle_text="$(tail -n 1 "$work/requests.report"); largest process $largest_mb MB"
}

check_memory() {
  local name pid mb
  for name in $(names); do
    pid=$(pid_of "$name") || fail_with_log "$name" "$name has ended"
    mb=$(($(sed -n 's/^VmHWM:[^0-9]*\([0-9]*\) kB/\1/p' "/proc/$pid/status") / 1024))
    [ "$mb" -le "$memory_mb" ] || fail "$name has needed $mb MB, more than $memory_mb"
    [ "$mb" -le "$largest_mb" ] || largest_mb=$mb
  done
}

main "$@"
