#!/usr/bin/env bash
# shellcheck disable=SC2317 # lib.sh calls the functions here
# Kills processes between the steps of a payment. The Stripe stand-in's ledger must match every response that users got.
usage='Usage: faults/pay.sh [COUNT]        default 20

Customers order and pay online through the stand-in for Stripe, which listens on BASE+300. Half of them use a card, which is held,
and half iDEAL or Bancontact, which charge at once. Some pay twice, some never, and some at the door.
The kitchen rejects orders, removes dishes, cooks and cancels, and its owner issues refunds. The script kills processes
with SIGKILL COUNT times, at each of these points in turn:

  before-CALL    the stand-in blocks a call before executing it; the call continues after the restart
  after-CALL     the stand-in blocks a call after executing it, but before responding
                 CALL is capture, refund, cancel, open or read. The calling replica manager is killed; every third time, all are
  event          a front end is killed after it receives a webhook from the stand-in, but before it responds
  request        a front end is killed after it receives a refund request, but before it responds
  random         a random process is killed at a random time

Nobody may pay twice, no order, payment or refund may be lost, and no money may be kept for an order that was not fulfilled.

  --first POINT  begin with this point

Examples:
  faults/pay.sh 20
  faults/pay.sh 1 --first event'
default_cycles=20 most_cycles=1000

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
checker_command=(check pay) counted=paid last_line='N cycles, M paid, 0 twice, 0 lost, 0 kept without food'
# People repeat each call until they know its outcome, so that the judge knows all that is due.
patience=$hung_seconds rate=40

points=(after-capture before-refund event after-refund before-capture request after-cancel after-open before-cancel before-open
  after-read before-read random)
first=0 hit=() victims=() standin=''

read_option() {
  [ "$1" = --first ] || return
  option_values=1
  for first in "${!points[@]}"; do [ "${points[first]}" != "${2-}" ] || return 0; done
  wrong "--first needs one of: ${points[*]}"
}

prepare() {
  local webhooks
  standin=http://$host:$((base + 300))
  ! answers "$standin/" >/dev/null || fail "port $((base + 300)) is taken: choose others with --port"
  # It is built on its first use, which must not be while the cluster runs.
  "$root/grapevine" standin --help >/dev/null || return
  mkdir "$work/refunds"
  echo "sk_live_standin_$(random_hex)" >"$work/stripe.key"
  echo "whsec_$(random_hex)" >"$work/webhook.secret"
  # iDEAL and Bancontact need euros, and the demo is British.
  replica_options+=(--catalogue none --country IE --stripe-url "$standin" --stripe-key-file "$work/stripe.key")
  frontend_options+=(--stripe-webhook-secret-file "$work/webhook.secret")
  checker_options+=(--stripe-url "$standin" --stripe-key-file "$work/stripe.key" --cluster-key "$data/cluster.key" --refunds "$work/refunds")
  webhooks=$(for name in $(frontend_names); do echo "$(url_of "$name")/v1/stripe/events"; done | paste -sd ,)
  spawn standin standin --port $((base + 300)) --key-file "$work/stripe.key" --webhook-secret-file "$work/webhook.secret" \
    --webhook "$webhooks" --ledger "$work/ledger.jsonl"
  await "the stand-in is ready" control status >/dev/null
}

one_cycle() {
  local point=${points[(first + $1 - 1) % ${#points[@]}]}
  case $point in
    before-*) kill_at_call "$1" "${point#*-}" stall "before its effect" ;;
    after-*) kill_at_call "$1" "${point#*-}" stall-answer "after its effect" ;;
    event) kill_at_request unanswered_events "an event of Stripe" ;;
    request) kill_at_request unanswered_refunds "a request for a refund" ;;
    random)
      wait_a_while 0 1500
      mapfile -t victims < <(names | shuf -n 1)
      kill_victims
      cycle_text="killed ${victims[*]}" ;;
  esac
  hit+=("$point")
  cycle_text="$point: $cycle_text"
  wait_a_while 0 1500
  start_together "${victims[@]}"
  await_acknowledged "$acknowledged_a_cycle"
  # Stripe finishes a call whose caller is dead. By now, others have often tried the same again.
  must_control heal -d ''
}

judge() {
  local point missed=()
  for point in "${points[@]}"; do [[ " ${hit[*]} " == *" $point "* ]] || missed+=("$point"); done
  echo "killed at $((${#points[@]} - ${#missed[@]})) of ${#points[@]} points${missed[0]+; not at ${missed[*]}}"
}

kill_victims() { kill_together "${victims[@]}"; }

# --- the stand-in -------------------------------------------------------------------------------------------------

control() { # name, then arguments of curl
  is_running standin || fail_with_log standin "the stand-in has ended"
  look -f --max-time 60 -H "Authorization: Bearer $(<"$work/stripe.key")" "$standin/control/$1" "${@:2}"
}

must_control() { control "$@" >/dev/null || fail "the stand-in has refused the control $*"; }

# --- a replica manager that waits for Stripe ----------------------------------------------------------------------

kill_at_call() { # cycle, call, mishap, words
  local waiter=''
  # A caller gives up after ten seconds. If the machine is slower than that, the next call has to do.
  until [ -n "$waiter" ]; do
    must_control heal -d ''
    must_control next -d "call=$2&mishap=$3"
    await "the stand-in holds a call of the kind $2" find_stalled
    freeze_waiter
  done
  victims=("$waiter")
  [ $(($1 % 3)) -ne 0 ] || mapfile -t victims < <(replica_names)
  kill_victims
  cycle_text="killed ${victims[*]} while the stand-in held $waiter's $2 $4"
}

find_stalled() { # sets caller_port
  require_checker
  [[ $(control status) =~ \"stalledPorts\":\[([0-9]+) ]] && caller_port=${BASH_REMATCH[1]}
}

# Sets waiter to the replica manager whose call is held. It is frozen first, so that it cannot give up before it dies.
freeze_waiter() {
  local name
  for name in $(replica_names); do
    has_call "$name" || continue
    freeze "$name"
    if has_call "$name"; then waiter=$name; else kill -CONT "$(pid_of "$name")"; fi
  done
}

has_call() { # name; whether it has an open connection from caller_port to the stand-in
  local inode
  inode=$(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
    awk -v from="$(printf ':%04X$' "$caller_port")" -v to="$(printf ':%04X$' $((base + 300)))" '$2 ~ from && $3 ~ to && $4 == "01" { print $10 }')
  [ -n "$(find "/proc/$(pid_of "$1")/fd" -lname "socket:\[$inode\]" 2>/dev/null)" ]
}

# --- a front end that owes an answer ------------------------------------------------------------------------------

# Both print a line PORT.ID for each request that a front end has not answered yet.
unanswered_events() { control status | grep -o ':[0-9]*/v1/stripe/events evt_[0-9a-f]*' | sed 's|^:||; s|/.* |.|'; }

unanswered_refunds() { for file in "$work"/refunds/*; do [ ! -e "$file" ] || echo "${file##*/}"; done; }

kill_at_request() { # one of the two above, words
  local name pids=()
  for name in $(replica_names); do pids+=("$(pid_of "$name")"); done
  await "a front end owes the answer to $2" has_killed_at_request "$1"
  cycle_text="killed ${victims[*]} between $2 and its answer"
}

# An answer takes milliseconds. So the replica managers stand still for a moment, and the front end has to wait for them.
has_killed_at_request() { # prints the requests
  local requests request is_owed=false
  require_checker
  requests=$($1)
  [ -n "$requests" ] || return
  kill -STOP "${pids[@]}"
  sleep 0.3
  if request=$($1 | grep -xF -m 1 "$requests"); then
    victims=("fe$((${request%.*} - base + 1))")
    freeze "${victims[0]}"
    # An answer that was already on its way has time to arrive.
    sleep 0.3
    if $1 | grep -qxF "$request"; then is_owed=true; kill_victims; else kill -CONT "$(pid_of "${victims[0]}")"; fi
  fi
  kill -CONT "${pids[@]}"
  $is_owed
}

main "$@"
