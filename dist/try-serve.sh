#!/usr/bin/env bash
# Follows docs/operations/going-live.md on new Debian systems, in an internet of their own. See --help.
set -eu -o pipefail

here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=dist/systems.sh
. "$here/systems.sh"
# shellcheck source=dist/internet.sh
. "$here/internet.sh"
# shellcheck source=dist/shop.sh
. "$here/shop.sh"
# shellcheck source=dist/machines.sh
. "$here/machines.sh"
# shellcheck source=dist/upgrades.sh
. "$here/upgrades.sh"

readonly released=721e36c # the last one without serve
readonly level=13 floor=12 # the feature levels of this release and of the last one
released_package='' system='' archive='' old='' due=''

usage() {
  cat <<HELP
Usage: dist/try-serve.sh shop|moves|updates dist/target/grapevine_VERSION_all.deb [SYSTEM.tar]
       dist/try-serve.sh upgrade RELEASED.deb dist/target/grapevine_VERSION_all.deb [SYSTEM.tar]

  shop     goes live, grows to three machines, upgrades them, loses one and replaces it, with mistakes and outages on the way
  moves    moves shops of release $released to serve: from launch.sh, from grapevine up, and from the package on one host and on three
  upgrade  upgrades three machines from the package of the last release while customers order, goes back, meets broken packages, and finishes
  updates  updates Java and the package under a shop, which restarts by itself once it is closed

SYSTEM.tar keeps the Debian system between runs. With JAVA_25=DIR, the third machine runs on that Java.
OLD_CHECKOUT=DIR names a checkout of $released in which ./grapevine build and ./mvnw package -Pdist have run; otherwise one is made.
HELP
}

main() {
  if [ "${1-}" = upgrade ] && [ -f "${2-}" ]; then
    released_package=$(readlink -f "$2")
    set -- upgrade "${@:3}"
  fi
  case ${1-} in --help | -h) usage; exit 0 ;; shop | moves | updates | "${released_package:+upgrade}") [ -f "${2-}" ] ;; *) false ;; esac || { usage >&2; exit 2; }
  need_internet mmdebstrap systemd-nspawn
  package=$(readlink -f "$2")
  archive=$(echo "${package%/*}"/grapevine-*.tar.gz)
  place=$(mktemp -d)
  system=${3:-$place/system.tar}
  trap 'if [ -n "$flow" ]; then kill "$flow"; fi; stop_internet; end' EXIT
  make_system "$system"
  start_internet "${archive%.tar.gz}/bin/grapevine"
  "try_$1"
  [ ! -s "$place/warnings" ] || { echo "It works, but the logs have warnings." >&2; exit 1; }
  echo "All of it works: $(basename "$package")"
}

# --- typing --------------------------------------------------------------------------------------------------------

said() { grep -qE -- "$1" "$place/output" || { echo "the output lacks '$1'" >&2; exit 1; }; }

refused() { # command, what it must say
  if typed "$1"; then echo "the command did not fail" >&2; exit 1; fi
  said "$2"
}

status_has() { { inside grapevine serve --status --json || true; } | jq -en "input | $1"; } # filter of jq; no answer is false

# Retries after a refused order come a minute or five apart, which is longer than until_true waits.
await_status() { # filter of jq
  local deadline=$((SECONDS + 420))
  until status_has "$1" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "host$number never had $1" >&2; inside journalctl --no-pager -n 40 >&2; exit 1; }
    sleep 5
  done
}

# Warnings fail the run at its end. The hosts share this machine's cores, so other work on it can cause some.
count_warnings() {
  inside journalctl --quiet --unit grapevine --output cat | { grep -E 'WARN|ERROR|^[[:space:]]+at ' || true; } | tee "$place/output"
  cat "$place/output" >>"$place/warnings"
  echo "host$number: $(wc -l <"$place/output") warnings in the log, on $(inside java --version | sed -n 1p)"
}

# --- one shop ------------------------------------------------------------------------------------------------------

try_shop() {
  local host
  for host in 1 2 3 4; do on "$host" new_host "$system"; done
  [ -z "${JAVA_25-}" ] || on 3 use_java "$JAVA_25"
  on 1 goes_live
  on 1 reboots
  start_flow patient_customer
  grows
  on 4 makes_mistakes
  upgrades_one_by_one
  loses_the_first_machine
  on 3 outlasts_the_authority
  stop_flow
  for host in 2 3 4; do
    url=https://m$host.$site
    echo "m$host: $(count_flow | tee "$place/output")"
    said ' 0 lost, 0 doubled'
  done
}

use_java() { # its directory
  cp -a "$(readlink -f "$1")" "$root/opt/java"
  ln -sf /etc/ssl/certs/java/cacerts "$root/opt/java/lib/security/cacerts"
  ln -sf /opt/java/bin/java "$root/etc/alternatives/java"
}

goes_live() {
  local began=$SECONDS
  step "goes live"
  add_record "$site" 1
  install_package "$package"
  typed "grapevine serve $site $test_options"
  said "terms"
  url=https://$site
  set_up_shop "$(set_up_link)"
  open_restaurant
  connect_mail_and_stripe
  paid_order first@example.test
  echo "From the package to a paid order: 2 commands, $((SECONDS - began)) s"
  [ $((SECONDS - began)) -lt 300 ]
  is "307 $url/kitchen" "$(outside curl -s -o /dev/null -w '%{http_code} %{redirect_url}' "http://$site/kitchen")"
  is grapevine "$(inside stat -c %U "/proc/$(inside systemctl show -P MainPID grapevine)")"
}

reboots() {
  local began=$SECONDS
  step "loses its power, and is back by itself"
  pull_plug
  boot_host
  until_true "the shop did not come back" call GET /readyz
  echo "back after $((SECONDS - began)) s"
  paid_order second@example.test
}

grows() {
  local host
  step "grows to three machines while customers order"
  add_machine 1 2
  on 2 said 'Payments need three'
  add_machine 2 3
  on 3 said '3 machines hold the orders'
  on 1 await_status '.certificates | length == 2 and all(.validUntil)'
  on 1 typed 'grapevine cluster'
  for host in 1 2 3; do on "$host" count_warnings; done
}

makes_mistakes() {
  local expiring expiry other=other.example.test
  step "makes mistakes on a fourth host"
  expiring=$(on 1 inside grapevine cluster add-machine --minutes 1 --json | jq -r .command)
  expiry=$((SECONDS + 61))
  install_package "$package"
  refused "$(cat "$place/join")" 'has been used'
  refused "grapevine serve $site $test_options" 'another Grapevine shop answers'
  refused "grapevine serve $other $test_options" 'has no DNS record'
  add_record "$other" 250
  refused "grapevine serve $other $test_options" "points to $services_address, where nothing answers"
  background mistakes "$network-$number" socat TCP-LISTEN:443,fork,reuseaddr /dev/null
  refused "grapevine serve $other $test_options" 'Port 443 is in use'
  kill $!
  add_record "$refused_name" "$number"
  refused "grapevine serve $refused_name $test_options" 'refused the order'
  inside sh -c 'systemctl stop grapevine && rm -r /var/lib/grapevine'
  sleep $((expiry > SECONDS ? expiry - SECONDS : 0))
  refused "$expiring" 'has expired'
}

upgrades_one_by_one() {
  local host
  step "upgrades one machine after another"
  newer_package "$place/newer.deb"
  due=$(($(date +%s) + 330))
  for host in 1 2 3; do
    on "$host" age_certificates "$due" "$site" "m$host.$site"
    on "$host" install_package "$place/newer.deb"
    on "$host" typed 'grapevine serve'
    on "$host" said '3 machines hold the orders'
  done
  paid_order third@example.test
}

renewed() { echo "(.certificates[$1].validUntil | fromdate) > now + 80 * 86400"; } # 0 for the shared name, 1 for the machine's

loses_the_first_machine() {
  local host
  step "loses the machine that orders the certificate, just before all renewals are due"
  [ "$(date +%s)" -lt "$due" ] || { echo "this machine is too slow: the renewals began early" >&2; exit 1; }
  on 1 pull_plug
  for host in 2 3; do on "$host" await_status "$(renewed 1)"; done
  on 3 await_status "$(renewed 0) or (.certificates[0].problem // \"\" | contains(\"$subnet.1,\"))"
  on 3 refused 'grapevine serve --status' 'm1 does not answer'
  step "replaces it"
  on 2 refused 'grapevine cluster add-machine' 'add --replace m1'
  delete_record "$site" 1
  delete_record "m1.$site" 1
  add_machine 2 4 '--replace m1'
  on 4 said '3 machines hold the orders'
  for host in 2 3 4; do on "$host" await_status "$(renewed 0)"; done
  echo "All machines have the renewed certificate."
  paid_order fourth@example.test
  step "keeps the replaced machine out when it boots again"
  on 1 boot_host
  on 1 until_true "m1 did not stop" on 1 inside systemctl is-failed grapevine
  on 1 is 8 "$(on 1 inside systemctl show -P ExecMainStatus grapevine)"
  on 1 refused 'grapevine serve' 'was removed from the shop'
  on 1 pull_plug
}

outlasts_the_authority() {
  step "has to renew while the authority is down, and then cannot be reached by it"
  authority down
  age_certificates "$(($(date +%s) - 1))" "m3.$site"
  inside systemctl restart grapevine
  await_status '.certificates[1].problem // "" | contains("does not answer")'
  refused 'grapevine serve --status' 'authority acme.test does not answer'
  url=https://m3.$site place_order 'without an authority' >/dev/null
  block_port 80
  authority up
  await_status '.certificates[1].problem // "" | contains("could not check")'
  refused 'grapevine serve --status' 'must reach port 80'
  block_port none
  await_status "$(renewed 1)"
  typed 'grapevine serve --status'
}

# --- moves ---------------------------------------------------------------------------------------------------------

try_moves() {
  old=${OLD_CHECKOUT:-$place/old}
  if [ -z "${OLD_CHECKOUT-}" ]; then
    step "builds $released"
    git clone -q --no-checkout "$here/.." "$old"
    (cd "$old" && git checkout -q "$released" && ./grapevine build && quietly ./mvnw --batch-mode package -Pdist)
  fi
  on 1 moves_from_launcher
  on 2 moves_from_archive
  on 3 moves_from_services
  moves_three_hosts
}

# What the owner sees, without what changes by itself.
shop_contents() {
  all_orders | jq -S 'del(.settled, .durability, .degraded)'
  as_owner GET "/v1/restaurants/$restaurant/menu" | jq -S .
  as_owner GET /v1/settings | jq -S '{business, serviceFee, openToCouriers, demo, region}'
}

# Fills the old release's shop on this host.
fill_old_shop() { # its cluster key, its command grapevine
  local count
  url=http://127.0.0.1:8080 caller=(ip netns exec "$network-$number")
  until_true "the old release is not ready" call GET /v1/settings
  set_up_shop "$(call POST /v1/links '{"purpose": "SET_UP"}' -H "Grapevine-Credential: $(inside "$2" credential --cluster-key "$1")" | jq -r .path)"
  create_restaurant # that release has no outage policy
  for count in {1..20}; do as_owner POST "/v1/orders/$(place_order "old $count")/accept" '{}' >/dev/null; done
  shop_contents >"$place/before"
  caller=(outside)
}

# The owner's session is still the old release's.
has_old_shop() { # host name
  url=https://$1
  shop_contents | diff "$place/before" -
  place_order new >/dev/null
  echo "$1 has the old menu, settings, login and $(grep -c '"note": "old' "$place/before") orders unchanged, and takes new ones."
}

moves_from_launcher() {
  step "moves from launch.sh, with three replica managers"
  new_host "$system"
  mkdir "$root/root/grapevine"
  (cd "$old" && tar -c launch.sh grapevine scripts {launcher,replica,frontend,client}/target/{lib,grapevine-*.jar}) | tar -x -C "$root/root/grapevine"
  quietly inside /root/grapevine/launch.sh --no-demo --detach --data /root/my-business
  fill_old_shop /root/my-business/cluster.key /root/grapevine/grapevine
  add_record one.example.test "$number"
  install_package "$package"
  typed "grapevine serve one.example.test --from my-business $test_options"
  has_old_shop one.example.test
  count_warnings
}

moves_from_archive() {
  step "moves from grapevine up, and installs the service without the Debian package"
  new_host "$system"
  mkdir "$root"/root/{old,new}
  tar -xzf "$old"/dist/target/grapevine-*.tar.gz --strip-components=1 -C "$root/root/old"
  tar -xzf "$archive" --strip-components=1 -C "$root/root/new"
  quietly inside /root/old/bin/grapevine up --no-demo --detach
  fill_old_shop /root/.local/share/grapevine/cluster.key /root/old/bin/grapevine
  add_record two.example.test "$number"
  typed "new/bin/grapevine serve two.example.test --install --from .local/share/grapevine $test_options"
  pull_plug
  boot_host
  has_old_shop two.example.test
  count_warnings
}

install_old_package() { quietly install_package "$(echo "$old"/dist/target/grapevine_*_all.deb)"; }

moves_from_services() {
  step "moves from the package's two services"
  new_host "$system"
  install_old_package
  sed -i 's/^OPTIONS="/&--catalogue none /' "$root/etc/grapevine/rm1.conf"
  inside systemctl enable --quiet --now grapevine-replica@rm1 grapevine-frontend@fe1
  fill_old_shop /etc/grapevine/cluster.key grapevine
  add_record three.example.test "$number"
  install_package "$package"
  typed "grapevine serve three.example.test $test_options"
  is disabled "$(inside systemctl is-enabled grapevine-replica@rm1 || true)"
  has_old_shop three.example.test
  count_warnings
}

# The first host waits until the second has moved, because the data needs a majority to rise to the floor.
moves_three_hosts() {
  local host name=four.example.test
  step "moves the three hosts of grapevine-hosts, one after another"
  for host in 1 2 3; do on "$host" pull_plug; done
  for host in 11 12 13; do on "$host" new_host "$system"; done
  on 11 install_old_package
  sed -i 's/--peers /--catalogue none &/' "$place/host11/usr/sbin/grapevine-hosts"
  on 11 quietly on 11 inside grapevine-hosts "$subnet".{11,12,13}
  for host in 12 13; do
    cp -r "$place/host11/etc/grapevine" "$place/host$host/etc"
    on "$host" install_old_package
  done
  on 11 fill_old_shop /etc/grapevine/cluster.key grapevine
  for host in 11 12 13; do
    add_record "$name" "$host"
    add_record "m$((host - 10)).$name" "$host"
    on "$host" install_package "$package"
    on "$host" typed "grapevine serve $name $test_options"
  done
  on 13 said '3 machines hold the orders'
  has_old_shop "$name"
  has_level "$floor"
}

has_level() { call GET /v1/cluster | jq -e ".level == $1"; }

main "$@"
