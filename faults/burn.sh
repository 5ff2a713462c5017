#!/usr/bin/env bash
# Destroys a shop's only machine while customers pay for orders, and restores it from the emergency kit alone. See --help.
set -eu -o pipefail

here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=faults/hosts.sh
. "$here/hosts.sh"
# shellcheck source=faults/storage.sh
. "$here/storage.sh"

# When the machine burns, in seconds after its first backup. The first time is just before the next backup, which loses the most.
readonly burn_after=(295 20 320 40 60) lost_seconds_max=360 back_seconds_max=120 retried=3
host=1 most_lost=0 older_lost=0 is_wrong=0

usage() {
  cat <<HELP
Usage: faults/burn.sh COUNT [PACKAGE.deb [SYSTEM.tar]]

Opens a shop on one machine. COUNT times, while customers order and pay online, the machine is destroyed with its disk, and a new one
restores the shop from the emergency kit. The backups go to S3 and to SFTP in turn. Customers whose orders are lost send them again.
Five cycles take about 20 minutes.

Exit codes: 0 at most $lost_seconds_max s were lost, nothing older, nobody paid twice, the restore listed every lost payment, and the shop was back
within $back_seconds_max s; 1 otherwise; 2 wrong arguments; 3 this machine lacks something that the script needs.
HELP
}

main() {
  local cycle twice
  read_arguments "$@"
  need_storage restic
  start_world
  step "opens a shop"
  on 1 new_host "$system"
  start_storage
  unless_failing open_shop
  : >"$place/kept"
  for ((cycle = 1; cycle <= $1; cycle++)); do one_cycle "$cycle"; done
  read_payments
  twice=$(jq -s 'group_by(.order) | map(select(length > 1)) | length' "$place/payments")
  echo "$(wc -l <"$place/payments") payments at the stand-in"
  echo "$1 cycles, at most $most_lost s lost, $older_lost older lost, $twice paid twice"
  [ "$most_lost" -le "$lost_seconds_max" ] && [ $((older_lost + twice + is_wrong)) -eq 0 ]
}

# --- customers -----------------------------------------------------------------------------------------------------

# Sends an order, and pays on the page that it offers, if any. Prints its id.
order_and_pay() { # idempotency key, guest
  local guest=(-H "Grapevine-Guest: $2") id page
  id=$(call_key=$1 call POST /v1/orders "$(order_json "$1" ONLINE)" "${guest[@]}" | jq -er .id)
  echo "{\"id\": \"$id\", \"key\": \"$1\", \"guest\": \"$2\", \"at\": $(now)}" >>"$place/orders"
  until_true "the order got no payment page" order_has "$id" '.payment.url or .status != "AWAITING_PAYMENT"' "${guest[@]}"
  if page=$(order_has "$id" '.payment.url // empty' "${guest[@]}"); then outside curl -sS -o /dev/null -d card=accepted "$page"; fi
  echo "$id"
}

customers() {
  local guest id command
  while :; do
    call GET /v1/sessions '' -D "$place/headers" >/dev/null
    guest=$(sed -n 's/^grapevine-guest: //Ip' "$place/headers" | tail -n 1 | tr -d '\r')
    id=$(order_and_pay "$(cat /proc/sys/kernel/random/uuid)" "$guest")
    until_true "the payment did not arrive" order_has "$id" '.status == "PLACED"' -H "Grapevine-Guest: $guest"
    for command in accept prepare ready collect; do as_owner POST "/v1/orders/$id/$command" '{}' >/dev/null; done
    sleep 2 # the customers' pace
  done
}

stop_customers() {
  kill -0 "$flow" || { echo "a customer could not order" >&2; exit 1; }
  kill -KILL -- "-$flow"
  wait "$flow" 2>/dev/null || true
  flow=''
}

# Writes what the stand-in holds or has taken into $place/payments.
read_payments() {
  local page after=''
  : >"$place/payments"
  while :; do
    page=$(outside curl -fsS -H "Authorization: Bearer $stripe_key" -H "Stripe-Version: $stripe_version" \
      "$stripe_url/v1/payment_intents?limit=100${after:+&starting_after=$after}")
    jq -c '.data[] | select(.status == "succeeded" or .status == "requires_capture") | {id, order: .metadata.grapevine_order}' <<<"$page" >>"$place/payments"
    after=$(jq -r 'select(.has_more) | .data[-1].id' <<<"$page")
    [ -n "$after" ] || break
  done
}

# --- a cycle -------------------------------------------------------------------------------------------------------

one_cycle() { # its number
  local kinds=(s3 sftp) kind burn_at burned back
  kind=${kinds[($1 - 1) % 2]}
  unless_failing on "$host" back_up_to "$kind" "cycle$1"
  burn_at=$(($(backups_have .progress.savedAt | xargs date +%s -d) + burn_after[($1 - 1) % ${#burn_after[@]}]))
  : >"$place/orders"
  set -m
  on "$host" customers &
  flow=$!
  set +m
  on $((host + 1)) new_host "$system"
  sleep $((burn_at > $(date +%s) ? burn_at - $(date +%s) : 0))
  stop_customers
  burned=$(now)
  on "$host" pull_plug
  rm -rf "$place/host$host"
  host=$((host + 1))
  unless_failing on "$host" restore
  back=$((($(now) - burned) / 1000))
  [ "$back" -le "$back_seconds_max" ] || is_wrong=1
  session=$(log_in "$owner_name" "$owner_password") # the restore has ended every login
  judge "cycle $1, $kind" "$burned" "$back"
}

restore() {
  install_package "$package"
  cp "$place/kit.txt" "$root/root"
  typed 'grapevine restore --kit kit.txt --data /var/lib/grapevine'
  cp "$place/output" "$place/restored"
  delete_record "$site" $((number - 1))
  add_record "$site" "$number"
  call GET "/v1/restaurants/$restaurant"
}

judge() { # heading, when the machine burned, seconds until the shop was back
  local seconds older unlisted=0 id key guest
  jq -r .id "$place/orders" | while read -r id; do ! as_owner GET "/v1/orders/$id" >/dev/null 2>&1 || echo "\"$id\""; done >"$place/found"
  jq -c --slurpfile found "$place/found" 'select(.id | IN($found[]) | not)' "$place/orders" >"$place/lost"
  seconds=$(jq -s --argjson burned "$2" '($burned - (map(.at) | min // $burned)) / 1000 | ceil' "$place/lost")
  # An order is older if a later one has survived, or if it had survived an earlier cycle.
  older=$(jq -s --slurpfile found "$place/found" 'map(.id | IN($found[])) | .[:(rindex(true) // 0)] | map(select(not)) | length' "$place/orders")
  older=$((older + $(all_orders | jq .id | sort | comm -13 - <(sort "$place/kept") | wc -l)))
  all_orders | jq .id >"$place/kept"
  read_payments
  for id in $(jq -r --slurpfile lost "$place/lost" 'select(.order | IN($lost[].id)) | .id' "$place/payments"); do
    grep -q "$id" "$place/restored" || unlisted=$((unlisted + 1))
  done
  echo "$1: $(wc -l <"$place/orders") orders, $(wc -l <"$place/lost") lost in $seconds s, $older older lost; $(grep -c '^  order ' "$place/restored" || true) payments listed, $unlisted missed; back after $3 s"
  [ ! -s "$place/lost" ] || on "$host" until_true "the office lists no lost payment" office_lists
  tail -n "$retried" "$place/lost" | jq -r '"\(.key) \(.guest)"' | while read -r key guest; do on "$host" order_and_pay "$key" "$guest" >/dev/null; done
  most_lost=$((seconds > most_lost ? seconds : most_lost)) older_lost=$((older_lost + older)) is_wrong=$((is_wrong + unlisted))
}

office_lists() { as_owner GET /v1/office/comparisons | jq -e '.items[0].last.differences | length > 0'; }

main "$@"
