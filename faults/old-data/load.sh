# shellcheck shell=bash
# Sourced by old-data.sh: the shop's users. They use only calls that every release has, besides those of online payments.
# What the shop confirms is appended to $killed/confirmed, as lines of JSON.

readonly restaurant=dh1-3le-burger dish=classic-beef-burger password='a password of nobody'
readonly shop=/v1/restaurants/$restaurant
declare -A sessions=()
users=() # process ids
stand_in='' token='' guest='' status='' answer=''

# --- calls --------------------------------------------------------------------------------------------------------

# Repeats the call until its outcome is known, and sets status and answer. Succeeds if the shop has confirmed it.
call() { # person, method, path, body
  local key=old-data-$BASHPID-$RANDOM-$RANDOM-$RANDOM
  await "an answer to $2 $3" has_outcome "$key" "$@"
  [[ $status == 2* ]]
}

must() { call "$@" || fail "$2 $3 was answered with $status: $answer"; }

has_outcome() { # idempotency key, then as for call
  local response line options=(-X "$3" -H 'Accept: application/json' -H "Causal-Token: $token")
  [ "$3" = GET ] || options+=(-H "Idempotency-Key: $1" -H 'Content-Type: application/json' -d "${5:-"{}"}")
  case $2 in
    guest) options+=(-H "Grapevine-Guest: $guest") ;;
    key) options+=(-H "Grapevine-Credential: $credential") ;;
    *) options+=(-H "Authorization: Bearer ${sessions[$2]}") ;;
  esac
  response=$(look --max-time 60 -i "${options[@]}" "$(url_of fe1)$4") || { sleep 0.5; return 1; }
  status=${response:9:3} answer=${response#*$'\r\n\r\n'}
  while IFS=$' \r' read -r -a line; do
    case ${line[0],,} in causal-token:) token=${line[1]} ;; grapevine-guest:) [ "$2" != guest ] || guest=${line[1]} ;; esac
  done <<<"${response%%$'\r\n\r\n'*}"
  case $status in 429 | 503 | 504) sleep 1; return 1 ;; esac
}

account() { echo "{\"name\": \"$1\", \"password\": \"$password\", \"role\": \"$2\"}"; } # name, role

log_in() { # name
  guest=''
  must guest POST /v1/sessions "{\"name\": \"$1\", \"password\": \"$password\"}"
  sessions[$1]=$(jq -r .session <<<"$answer")
}

# --- the load -----------------------------------------------------------------------------------------------------

start_stand_in() {
  stand_in=http://$host:$((base + 300))
  ! answers "$stand_in/" >/dev/null || fail "port $((base + 300)) is taken: choose others with --port"
  "$root/grapevine" standin --help >/dev/null || exit 1
  # A release that keeps guests out of test mode takes the stand-in's live keys. Earlier ones take only test keys.
  local prefix=sk_test_
  ! grep -rqs k_live_standin_ "$release/stripe/src/main" || prefix=sk_live_standin_
  echo "$prefix$(random_hex)" >"$work/stripe.key"
  echo "whsec_$(random_hex)" >"$work/webhook.secret"
  replica_options=(--stripe-url "$stand_in" --stripe-key-file "$work/stripe.key")
  frontend_options=(--stripe-webhook-secret-file "$work/webhook.secret")
  release='' spawn standin standin --port $((base + 300)) --key-file "$work/stripe.key" \
    --webhook-secret-file "$work/webhook.secret" --webhook "$(url_of fe1)/v1/stripe/events"
  await "the stand-in is ready" look -o /dev/null "$stand_in/"
}

open_shop() {
  credential=$("$release/grapevine" credential --cluster-key "$data/cluster.key") || exit 1
  must key POST /v1/accounts "$(account boss OPERATOR)"
  must key POST /v1/accounts "$(account vine RESTAURANT)"
  log_in boss
  must boss PUT "$shop/owner" '{"account": "vine"}'
  log_in vine
  must vine PUT "$shop/hours" '{"hours": {"mon-sun": [["00:00", "00:00"]]}}'
  set_stock
  [ -n "$stand_in" ] || return 0
  await "the cluster takes online payments" call boss PUT /v1/settings '{"onlinePayments": true}'
  must boss PUT "$shop/stripe-account" '{"account": "acct_1Burger000000000"}'
  must vine PUT "$shop/payments" '{"methods": ["CASH", "ONLINE"]}'
}

start_load() {
  local user
  touch "$killed/confirmed" "$work/served"
  for user in 1 2 3; do repeatedly "$user" play_round; done
  repeatedly 4 sign_up_courier
}

repeatedly() { # number of the user, then a command, which also gets the name of each round
  local round
  for ((round = 1; ; round++)); do guest=''; "${@:2}" "$1-$round"; done 2>>"$work/load.log" &
  users+=($!)
}

stop_load() {
  local code=$?
  [ ${#users[@]} -eq 0 ] || { kill -KILL "${users[@]}"; wait "${users[@]}"; } 2>/dev/null
  users=()
  return "$code"
}

await_rounds() { await "$1 more orders are served" have_served $(($(wc -l <"$work/served") + $1)); } # how many

have_served() { # how many in total
  local user
  for user in "${users[@]}"; do
    kill -0 "$user" 2>/dev/null || { tail -n 5 "$work/load.log" >&2; fail "a user has given up"; }
  done
  sleep 0.3
  [ "$(wc -l <"$work/served")" -ge "$1" ]
}

play_round() { # name of the round
  local order step
  must boss POST /v1/vouchers "{\"code\": \"ROUND-$1\", \"discountPence\": 200, \"limit\": 2}"
  set_stock
  place "ROUND-$1" "${stand_in:+ONLINE}"
  for step in accept prepare ready collect; do must vine POST "/v1/orders/$order/$step"; done
  echo "{\"order\": \"$order\", \"status\": \"COMPLETED\"}" >>"$killed/confirmed"
  # Refunds are refused until the payment is captured.
  [ -z "$stand_in" ] || await "$order is refunded" refund "$order" "cold-$1"
  echo "$order" >>"$work/served"
}

# Hashing a password is expensive, so couriers come one at a time.
sign_up_courier() { must guest POST /v1/accounts "$(account "courier-$1" COURIER)"; sleep 2; } # name of the round

set_stock() { must vine PUT "$shop/menu/items/$dish/stock" "{\"portions\": $((500 + RANDOM % 400))}"; }

place() { # voucher, payment method or ''; sets order
  must guest POST /v1/orders "{\"restaurantId\": \"$restaurant\", \"service\": \"COLLECTION\", \"voucher\": \"$1\",
    ${2:+\"paymentMethod\": \"$2\",} \"lines\": [{\"itemId\": \"$dish\", \"quantity\": 3}],
    \"deliverTo\": {\"name\": \"Ada King\", \"line1\": \"1 North Road\", \"phone\": \"07700 900$((100 + RANDOM % 900))\"}}"
  order=$(jq -r .id <<<"$answer")
  # Until it is paid, an order is not confirmed, and only its customer sees it.
  [ -z "$2" ] || pay
  jq -c '{order: .id, totalPence}' <<<"$answer" >>"$killed/confirmed"
}

pay() {
  await "$order can be paid" order_has .payment.url
  look --max-time 60 -o /dev/null -d card=accepted "$(jq -r .payment.url <<<"$answer")"
  await "$order is paid" order_has '.status == "PLACED"'
}

order_has() { sleep 0.3; must guest GET "/v1/orders/$order"; jq -e "$1" <<<"$answer" >/dev/null; } # condition for jq

refund() { # order, reason
  local pence=$((1 + RANDOM % 20))
  call vine POST "/v1/orders/$1/refunds" "{\"pence\": $pence, \"reason\": \"$2\"}" || { sleep 0.5; return 1; }
  echo "{\"refund\": \"$2\", \"of\": \"$1\", \"pence\": $pence}" >>"$killed/confirmed"
}

# Adds users who send nothing but forced updates, so that some are under way at any moment.
start_rush() {
  local order user=0
  must boss POST /v1/vouchers '{"code": "RUSH", "discountPence": 100, "limit": 1000}'
  for order in $(head -n 3 "$work/served"); do
    user=$((user + 1))
    if [ -n "$stand_in" ]; then repeatedly "$user" rush_refund "$order"; else repeatedly "$user" set_stock; fi
  done
  repeatedly 5 rush_order
}

rush_refund() { refund "$1" "rush-refund-$2"; } # order, name of the round

rush_order() { place RUSH ''; }

# --- reading it back ----------------------------------------------------------------------------------------------

# Prints the orders, the accounts and the stock, as the operator sees them.
read_shop() {
  local order orders
  must boss GET "$shop/orders?status=all&limit=100"
  orders=$({ jq -r '.items[].id' <<<"$answer"; jq -r '.order // empty' "$killed/confirmed"; } | sort -u)
  {
    for order in $orders; do
      must boss GET "/v1/orders/$order"
      echo "{\"orders\": {\"$order\": $answer}}"
    done
    must boss GET '/v1/accounts?limit=100'
    jq '{accounts: INDEX(.items[]; .name)}' <<<"$answer"
    must boss GET "$shop/menu"
    jq --arg dish "$dish" '{portionsLeft: first(.. | objects | select(.id == $dish)).portionsLeft}' <<<"$answer"
  } >"$work/parts.json"
  jq -s 'reduce .[] as $part ({}; . * $part)' "$work/parts.json"
}

check_confirmed() { # file from read_shop
  local lost
  lost=$(jq -c --slurpfile shop "$1" '. as $told | $shop[0].orders[.order // .of] as $order | select(
    if .refund then [$order.payment.refunds[] | select(.reason == $told.refund) | .pence] != [$told.pence]
    else del(.order) | to_entries | any($order[.key] != .value) end)' "$killed/confirmed") || fail "cannot check what was confirmed"
  [ -z "$lost" ] || fail "this was confirmed, and differs now: $lost"
}

count_confirmed() { jq -r ".$1 // empty" "$killed/confirmed" | sort -u | wc -l; } # order or refund
