# shellcheck shell=bash
# What an owner and customers do in their browsers, as calls of the HTTP API. Source it after internet.sh.
# shellcheck disable=SC2154 # systems.sh and internet.sh declare the other variables

readonly owner_name=Owner owner_password='invented words for a test'
url=''                        # of the shop
caller=(outside)              # the command that runs curl
session='' restaurant='' dish='' # set by set_up_shop and open_restaurant
login_codes=PASSWORD_REQUIRED # the refusals after which as_owner logs in again, as a pattern
flow=''

# Retries with the same idempotency key, as the pages do. Prints the response.
call() { # method, path, JSON or nothing, more options of curl
  local key=${call_key:-$(cat /proc/sys/kernel/random/uuid)} body
  body=$(mktemp -p "$place")
  if ! "${caller[@]}" curl -sS --fail-with-body --cacert "$place/trusted.pem" --connect-timeout 3 --max-time 40 \
    --retry 20 --retry-delay 1 --retry-connrefused -X "$1" -H "Idempotency-Key: $key" -H 'Accept: application/json' \
    ${3:+-H 'Content-Type: application/json' -d "$3"} "${@:4}" -o "$body" "$url$2" 2>"$body.errors"; then
    echo "$1 $url$2 failed: $(tail -n 1 "$body.errors") $(cat "$body")" >&2
    return 1
  fi
  cat "$body"
  rm "$body" "$body.errors"
}

# Logs in again if the shop asks for that, and repeats the call.
as_owner() { # as for call
  local refusal
  { refusal=$(call "$1" "$2" "${3-}" "${@:4}" -H "Authorization: Bearer $session" 2>&1 >&3); } 3>&1 && return
  [[ $refusal =~ $login_codes ]] || { echo "$refusal" >&2; return 1; }
  session=$(log_in "$owner_name" "$owner_password") || return
  call "$1" "$2" "${3-}" "${@:4}" -H "Authorization: Bearer $session"
}

log_in() { call POST /v1/sessions "{\"name\": \"$1\", \"password\": \"$2\"}" | jq -er .session; } # name, password

set_up_shop() { # the link
  local login="\"name\": \"$owner_name\", \"password\": \"$owner_password\""
  call POST /v1/links/use "{\"secret\": \"${1#*#}\", $login}" >/dev/null
  session=$(log_in "$owner_name" "$owner_password")
  as_owner PUT /v1/settings '{"business": "ONE_RESTAURANT", "region": {"country": "IE"}}' >/dev/null
}

# Most scripts open no kitchen, so the restaurant must not pause without one.
open_restaurant() {
  create_restaurant
  as_owner PUT "/v1/restaurants/$restaurant/outage-policy" '{"pauseWithoutKitchen": false}' >/dev/null
}

create_restaurant() {
  restaurant=$(as_owner POST /v1/restaurants '{"name": "Harbour Chipper", "postcode": "D06 X285"}' | jq -er '.id // .restaurantId')
  as_owner PUT "/v1/restaurants/$restaurant/owner" "{\"account\": \"$owner_name\"}" >/dev/null
  as_owner PUT "/v1/restaurants/$restaurant/hours" '{"hours": {"mon-sun": "00:00-00:00"}}' >/dev/null
  as_owner PUT "/v1/restaurants/$restaurant/payments" '{"methods": ["CASH"]}' >/dev/null
  dish=$(as_owner POST "/v1/restaurants/$restaurant/menu/items" '{"category": "Fish", "name": "Cod and chips", "pricePence": 1250}' | jq -er .id)
}

connect_mail_and_stripe() {
  as_owner PUT /v1/office/mail-server \
    "{\"host\": \"mail.test\", \"port\": 587, \"encryption\": \"STARTTLS\", \"user\": \"shop\", \"password\": \"$mail_password\"}" >/dev/null
  as_owner PUT /v1/office/stripe "{\"key\": \"${first_stripe_key:-$stripe_key}\"}" >/dev/null
  as_owner PUT /v1/settings '{"mailFrom": "orders@example.test", "onlinePayments": true}' >/dev/null
  [ -z "$restaurant" ] || as_owner PUT "/v1/restaurants/$restaurant/payments" '{"methods": ["CASH", "ONLINE"]}' >/dev/null
}

# Each note has a number of its own, because a shop limits the unpaid orders of one number.
order_json() { # note, payment method
  local phone
  printf -v phone '01 5%06d' $(($(cksum <<<"$1" | cut -d ' ' -f 1) % 1000000))
  jq -cn --arg restaurant "$restaurant" --arg dish "$dish" --arg note "$1" --arg method "${2:-CASH}" --arg phone "$phone" '{restaurantId: $restaurant,
    service: "COLLECTION", lines: [{itemId: $dish, quantity: 1}], note: $note, paymentMethod: $method,
    deliverTo: {name: "Customer", phone: $phone}}'
}

place_order() { call POST /v1/orders "$(order_json "$1")" | jq -er .id; } # note

# A guest orders, and pays at the stand-in, which holds the money. Sets the caller's id and guest, for order_has.
order_by_card() { # the customer's email address
  call PUT /v1/email "{\"email\": \"$1\"}" -D "$place/headers" >/dev/null
  pay_by_card "paid by $1"
}

# The same, for the guest whose last response has its headers in $place/headers.
pay_by_card() { # note
  guest=(-H "$(grep -i '^Grapevine-Guest:' "$place/headers" | tail -n 1 | tr -d '\r')")
  id=$(call POST /v1/orders "$(order_json "$1" ONLINE)" "${guest[@]}" | jq -er .id)
  until_true "the order has no payment page" order_has "$id" '.payment.url' "${guest[@]}"
  outside curl -fsS -o /dev/null -d card=accepted "$(order_has "$id" '.payment.url' "${guest[@]}")"
  until_true "the payment did not arrive" order_has "$id" '.status == "PLACED"' "${guest[@]}"
}

# The kitchen's "ready" takes the money of the caller's order.
cook_and_charge() {
  local command
  for command in accept prepare ready; do as_owner POST "/v1/orders/$id/$command" '{}' >/dev/null; done
  until_true "the money was not taken" order_has "$id" '.payment.online == "TAKEN"' "${guest[@]}"
}

# A guest pays by card, is charged, and gets an email.
paid_order() { # the customer's email address
  local guest id
  order_by_card "$1"
  cook_and_charge
  until_true "the customer got no email" mail_to "$1"
  echo "paid online: $(order_has "$id" '"order \(.number), \(.totalPence) cents"' "${guest[@]}"); email: $(mail_to "$1")"
}

order_has() { call GET "/v1/orders/$1" '' "${@:3}" | jq -er "$2"; } # order, filter of jq, options of curl

backups_have() { as_owner GET /v1/office/backups | jq -e "$1"; } # filter of jq

mail_to() { outside curl -fsS "http://127.0.0.1:8025/api/v1/search?query=to:$1" | jq -er '.messages[0].Subject'; }

# Customers order one after another until stop_flow.
start_flow() { # command for one customer, which also gets their number and an idempotency key
  : >"$place/confirmed"
  rm -f "$place/stop-flow"
  (
    for ((count = 1; count <= 10000; count++)); do
      [ ! -e "$place/stop-flow" ] || exit 0
      "$@" "$count" "$(cat /proc/sys/kernel/random/uuid)" || exit 1
    done
  ) &
  flow=$!
}

# The order's note is written down once it is confirmed.
patient_customer() { # their number, idempotency key
  local call_key=$2
  sleep 0.3 # the customers' pace
  for _ in 1 2 3 4 5; do
    if place_order "flow $1" >/dev/null; then echo "flow $1" >>"$place/confirmed"; return; fi
  done
  return 1
}

stop_flow() {
  touch "$place/stop-flow"
  wait "$flow" || { echo "a customer could not order" >&2; exit 1; }
  flow=''
}

all_orders() {
  local page cursor=''
  while :; do
    page=$(as_owner GET "/v1/restaurants/$restaurant/orders?status=all&limit=100${cursor:+&cursor=$cursor}")
    jq -c '.items[]' <<<"$page"
    cursor=$(jq -r '.nextCursor // empty | @uri' <<<"$page")
    [ -n "$cursor" ] || break
  done
}

# Compares the flow's confirmed orders with those that the shop has.
count_flow() {
  all_orders | jq -r '.note | select(. != null and startswith("flow "))' | sort >"$place/found"
  echo "$(wc -l <"$place/confirmed") confirmed, $(sort "$place/confirmed" | comm -23 - "$place/found" | wc -l) lost, $(uniq -d "$place/found" | wc -l) doubled"
}
