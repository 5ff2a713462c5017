# shellcheck shell=bash
# A shop on three machines in network namespaces, and a tablet with a real browser. For unseen.sh and unplug.sh, which define usage.

dist=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../dist
# shellcheck source=dist/systems.sh
. "$dist/systems.sh"
# shellcheck source=dist/internet.sh
. "$dist/internet.sh"
# shellcheck source=dist/shop.sh
. "$dist/shop.sh"
# shellcheck source=dist/machines.sh
. "$dist/machines.sh"

readonly tablet=9 owner_email=owner@example.test
declare -rA drivers=([chromium]=chromedriver [firefox]=geckodriver [webkit]=WebKitWebDriver) driver_ports=([chromium]=9515 [firefox]=9516 [webkit]=9517)
browsers=(chromium) # those that the script needs
browser=''          # the address of the WebDriver session

now() { date +%s%3N; }

prepare() { # the script's arguments: count, package, tar file of the system
  local archive name
  case ${1-} in --help | -h) usage; exit 0 ;; esac
  package=$(readlink -f "${2:-$(echo "$dist"/target/grapevine_*_all.deb)}" || true)
  [[ ${1-} =~ ^[1-9][0-9]{0,3}$ && -f $package ]] || { usage >&2; exit 2; }
  need_internet
  for name in "${browsers[@]}"; do
    command -v "${drivers[$name]}" >/dev/null || { echo "${drivers[$name]} is missing; docs/testing.md lists what this needs." >&2; exit 3; }
  done
  archive=$(echo "${package%/*}"/grapevine-*.tar.gz)
  place=$(mktemp -d)
  trap 'if [ -n "$flow" ]; then kill "$flow"; fi; stop_internet; end' EXIT
  make_system "${3:-$place/system.tar}"
  start_internet "${archive%.tar.gz}/bin/grapevine"
  step "opens a shop on three machines"
  open_shop "${3:-$place/system.tar}" >"$place/opening" || { cat "$place/opening"; exit 1; }
  on "$tablet" connect_host
  mkdir -p "/etc/netns/$network-$tablet"
  cp "/etc/netns/$network/resolv.conf" "/etc/netns/$network-$tablet"
}

open_shop() { # tar file of the system
  local host
  for host in 1 2 3; do on "$host" new_host "$1"; done
  add_record "$site" 1
  on 1 install_package "$package"
  on 1 typed "grapevine serve $site $test_options"
  url=https://$site
  set_up_shop "$(set_up_link)"
  open_restaurant
  connect_mail_and_stripe
  as_owner PUT /v1/email "{\"email\": \"$owner_email\"}"
  add_machine 1 2
  add_machine 2 3
  await_machines
}

await_machines() {
  local host
  for host in 1 2 3; do on "$host" until_true "m$host is not ready" is_ready "$host"; done
}

is_ready() { outside curl -fsS --cacert "$place/trusted.pem" --max-time 2 "https://m$1.$site/v1/cluster" | jq -e '[.replicaManagers[].status] == ["ACTIVE", "ACTIVE", "ACTIVE"]'; }

drop() { # condition of nft for arriving packets, and for leaving ones
  ip netns exec "$network-$number" nft "add table inet wall
    add chain inet wall in { type filter hook input priority 0; }; add rule inet wall in iif eth0 $1 drop
    add chain inet wall out { type filter hook output priority 0; }; add rule inet wall out oif eth0 $2 drop"
}

# What a pulled plug looks like from the internet: nothing refuses a connection, and nothing answers.
dropping() { drop '' ''; }

# --- the tablet ----------------------------------------------------------------------------------------------------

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
    import('/assets/shared/frontends.js').then(({base}) => window.base = base);
    setInterval(() => {
      document.querySelectorAll('[data-order]').forEach(card => notes.seen[card.dataset.order] ??= Date.now());
      const state = document.querySelector('#live').dataset.state;
      notes.states.at(-1)?.state === state || notes.states.push({state, at: Date.now()});
    }, 100);
    setInterval(() => document.querySelector('[data-do=accept]')?.click(), 200);" >/dev/null
}
