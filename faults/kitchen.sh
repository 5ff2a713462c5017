# shellcheck shell=bash
# A shop on three machines, and a tablet with a real browser. For unseen.sh and unplug.sh.

# shellcheck source=faults/hosts.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/hosts.sh"

readonly tablet=9
declare -rA drivers=([chromium]=chromedriver [firefox]=geckodriver [webkit]=WebKitWebDriver) driver_ports=([chromium]=9515 [firefox]=9516 [webkit]=9517)
browsers=(chromium) # those that the script needs
browser=''          # the address of the WebDriver session

prepare() { # the script's arguments
  local name
  read_arguments "$@"
  for name in "${browsers[@]}"; do need_internet "${drivers[$name]}"; done
  start_world
  step "opens a shop on three machines"
  on 1 new_host "$system"
  unless_failing open_shop
  unless_failing grow_to_three
  on "$tablet" connect_host
  mkdir -p "/etc/netns/$network-$tablet"
  cp "/etc/netns/$network/resolv.conf" "/etc/netns/$network-$tablet"
}

on_tablet() { ip netns exec "$network-$tablet" "$@"; }

start_driver() { # browser
  local screen=()
  [ "$1" != webkit ] || screen=(xvfb-run --auto-servernum)
  background browser "$network-$tablet" env "TMPDIR=$place" "HOME=$place" "${screen[@]}" "${drivers[$1]}" "--port=${driver_ports[$1]}"
  on 1 until_true "${drivers[$1]} did not start" on_tablet curl -fsS "http://127.0.0.1:${driver_ports[$1]}/status"
}

# The browser has a new profile, like that of a first visitor.
open_browser() { # browser
  browser=http://127.0.0.1:${driver_ports[$1]}/session
  browser+=/$(webdriver '' '{"capabilities": {"alwaysMatch": {"acceptInsecureCerts": true, "moz:firefoxOptions": {"args": ["--headless"]},
    "goog:chromeOptions": {"args": ["--headless", "--no-sandbox", "--ignore-certificate-errors", "--window-size=1024,768"]}}}}' | jq -er .sessionId)
}

close_browser() { on_tablet curl -sS -X DELETE -o /dev/null "$browser"; }

webdriver() { on_tablet curl -sS --fail-with-body -H 'Content-Type: application/json' -d "$2" "$browser$1" | jq -c .value; } # path, JSON

visit() { webdriver /url "{\"url\": \"$1\"}" >/dev/null; } # address

in_page() { webdriver /execute/sync "$(jq -n --arg script "$1" '{$script, args: []}')"; } # JavaScript

page_has() { [ "$(in_page "return document.querySelector('$1') !== null")" = true ]; } # selector

await_page() { on 1 until_true "the page has no $1" page_has "$1"; } # selector

open_kitchen() { # address of a machine or of the shop
  visit "$1/kitchen#/inbox/$restaurant"
  await_page form.login
  in_page "const {elements} = document.querySelector('form.login');
    [elements.name.value, elements.password.value] = ['$owner_name', '$owner_password'];
    document.querySelector('form.login button.main').click();" >/dev/null
  await_page '#live[data-state=live]'
  # The cook notes when each order appears and what the page says, and accepts the orders.
  in_page "window.notes = {seen: {}, states: []};
    window.base = \$modules.get('shared/frontends.js').base;
    setInterval(() => {
      document.querySelectorAll('[data-order]').forEach(card => notes.seen[card.dataset.order] ??= Date.now());
      const state = document.querySelector('#live').dataset.state;
      notes.states.at(-1)?.state === state || notes.states.push({state, at: Date.now()});
    }, 100);
    setInterval(() => document.querySelector('[data-do=accept]')?.click(), 200);" >/dev/null
}
