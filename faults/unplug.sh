#!/usr/bin/env bash
# Measures how long people wait in three browsers when the machine that serves their page loses its network. See --help.
set -eu -o pipefail

# shellcheck source=faults/kitchen.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/kitchen.sh"

readonly wait_millis_max=8000 live_millis_max=5000 first_visit_millis_max=150000
read -ra browsers <<<"${BROWSERS:-chromium firefox webkit}"
# Browsers then try the same address first, so the script knows which machine they use.
dns_options=(--no-round-robin)
victim='' began='' too_slow=0

usage() {
  cat <<HELP
Usage: faults/unplug.sh COUNT [PACKAGE.deb [SYSTEM.tar]]

Opens a shop on three machines. COUNT times in each browser, the machine that the browser uses drops all packets, and the script
measures how long it takes until an open kitchen shows an order, until an open checkout has ordered, and until the shop loads again.
It then measures one first visit, which has no limit. BROWSERS chooses among chromium, firefox and webkit.

Exit codes: 0 nothing took over 8 seconds, and the kitchen said "Live" for at most 5; 1 otherwise; 2 wrong arguments; 3 this machine
lacks something that the script needs.
HELP
}

main() {
  local name round
  prepare "$@"
  victim=$(on_tablet getent ahostsv4 "$site" | sed -nE '1s/^[0-9.]*\.([0-9]+) .*/\1/p')
  for name in "${browsers[@]}"; do
    step "$name"
    start_driver "$name"
    for ((round = 1; round <= $1; round++)); do
      in_new_browser "$name" open_kitchen_rings
      in_new_browser "$name" open_checkout_orders
    done
    in_new_browser "$name" first_visit
  done
  echo "$too_slow too slow"
  [ "$too_slow" -eq 0 ]
}

in_new_browser() { # browser, function
  open_browser "$1"
  "$2"
  close_browser
  on "$victim" block_port none
  await_machines
}

unplug() {
  local used
  used=$(webdriver /execute/async '{"script": "fetch(\"/v1/cluster\").then(answer => answer.json()).then(arguments[0])", "args": []}' |
    jq -r '.answeredBy as $name | .frontEnds[] | select(.name == $name) | .url')
  on 1 is "https://m$victim.$site" "$used"
  on "$victim" dropping
  began=$(now)
}

report() { # what happened, when, its limit in milliseconds
  local millis=$(($2 - began))
  printf '%s after %d.%d s\n' "$1" $((millis / 1000)) $((millis % 1000 / 100))
  [ "$millis" -le "$3" ] || too_slow=$((too_slow + 1))
}

is_true() { [ "$(in_page "return Boolean($1)")" = true ]; } # JavaScript

await_true() { on 1 until_true "this never became true: $1" is_true "$1"; } # JavaScript

knows_other_machines() { await_true "JSON.parse(localStorage.getItem('grapevine.frontEnds'))?.length === 3"; }

open_kitchen_rings() {
  local order
  open_kitchen "$url"
  knows_other_machines
  unplug
  order=$(url=https://m$((victim % 3 + 1)).$site place_order unplugged)
  await_true "notes.seen['$order']"
  report "the kitchen shows the order" "$(in_page "return notes.seen['$order']")" "$wait_millis_max"
  report "it stopped saying Live" "$(in_page "return notes.states.find(({state}) => state !== 'live')?.at ?? notes.seen['$order']")" "$live_millis_max"
}

open_checkout_orders() {
  visit "$url/"
  knows_other_machines
  await_page '.dish > button'
  in_page "document.querySelector('.dish > button').click();
    setInterval(() => caches.match('/', {ignoreVary: true}).then(copy => window.isKept = Boolean(copy)), 100)" >/dev/null
  await_true window.isKept
  await_page '#to-checkout, .to-basket .button'
  in_page "document.querySelector('#to-checkout, .to-basket .button').click()" >/dev/null
  await_page '#place'
  in_page "['COLLECTION', 'CASH'].forEach(value => document.querySelector('input[value=' + value + ']').click());
    for (const [id, value] of [['deliver-name', 'Customer'], ['deliver-phone', '01 555 0100']]) {
      Object.assign(document.getElementById(id), {value}).dispatchEvent(new Event('input', {bubbles: true}));
    }
    setInterval(() => document.querySelector('#status') && (window.placed ??= Date.now()), 50)" >/dev/null
  await_page '#place:enabled'
  unplug
  in_page "document.querySelector('#place').click()" >/dev/null
  await_true window.placed
  report "the checkout shows the placed order" "$(in_page 'return placed')" "$wait_millis_max"
  began=$(now)
  # Firefox's driver would reload as with the shift key, which bypasses the service worker.
  in_page 'setTimeout(() => location.reload())' >/dev/null
  await_true "!window.placed && document.querySelector('#status')"
  report "a reload shows it again" "$(now)" "$wait_millis_max"
}

first_visit() {
  webdriver /timeouts "{\"pageLoad\": $first_visit_millis_max}" >/dev/null
  on "$victim" dropping
  began=$(now)
  if visit "$url/" 2>/dev/null && page_has .dish; then
    report "a first visit shows the menu" "$(now)" "$first_visit_millis_max"
  else
    report "a first visit fails" "$(now)" $((2 * first_visit_millis_max))
  fi
}

main "$@"
