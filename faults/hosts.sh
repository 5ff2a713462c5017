# shellcheck shell=bash
# A shop on machines in network namespaces, for the scripts that need the Debian package. They define usage.

dist=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../dist
# shellcheck source=dist/systems.sh
. "$dist/systems.sh"
# shellcheck source=dist/internet.sh
. "$dist/internet.sh"
# shellcheck source=dist/shop.sh
. "$dist/shop.sh"
# shellcheck source=dist/machines.sh
. "$dist/machines.sh"

# shellcheck disable=SC2034 # for the scripts that source this
readonly owner_email=owner@example.test data=/var/lib/grapevine stripe_version=2025-12-15.clover

now() { date +%s%3N; }

read_arguments() { # the script's arguments: count, package, tar file of the system
  case ${1-} in --help | -h) usage; exit 0 ;; esac
  package=$(readlink -f "${2:-$(echo "$dist"/target/grapevine_*_all.deb)}" || true)
  [[ ${1-} =~ ^[1-9][0-9]{0,3}$ && -f $package ]] || { usage >&2; exit 2; }
  system=${3-}
  need_internet mmdebstrap systemd-nspawn
}

start_world() {
  local archive
  archive=$(echo "${package%/*}"/grapevine-*.tar.gz)
  place=$(mktemp -d)
  : >"$place/hidden"
  system=${system:-$place/system.tar}
  trap 'exec >&2; cat "$place/hidden"; if [ -n "$flow" ]; then kill "$flow"; fi; stop_internet; end' EXIT
  make_system "$system"
  start_internet "${archive%.tar.gz}/bin/grapevine"
}

open_shop() { # on the host 1, which has booted
  add_record "$site" 1
  on 1 install_package "$package"
  on 1 typed "grapevine serve $site $test_options"
  url=https://$site
  set_up_shop "$(set_up_link)"
  open_restaurant
  connect_mail_and_stripe
  as_owner PUT /v1/email "{\"email\": \"$owner_email\"}"
}

grow_to_three() {
  local host
  for host in 2 3; do
    on "$host" new_host "$system"
    add_machine $((host - 1)) "$host"
  done
  await_machines
}

# Runs a function whose output matters only if it fails.
unless_failing() {
  "$@" >"$place/hidden"
  : >"$place/hidden"
}

await_machines() {
  local host
  for host in 1 2 3; do on "$host" until_true "m$host is not ready" is_ready "$host"; done
}

is_ready() { outside curl -fsS --cacert "$place/trusted.pem" --max-time 2 "https://m$1.$site/v1/cluster" | jq -e '[.replicaManagers[].status] == ["ACTIVE", "ACTIVE", "ACTIVE"]'; }

wall() { # name of the table, rule of nft for arriving packets, rule for leaving ones
  nsenter --net="/run/netns/$network-$number" nft "add table inet $1
    add chain inet $1 in { type filter hook input priority 0; }; add rule inet $1 in iif eth0 $2
    add chain inet $1 out { type filter hook output priority 0; }; add rule inet $1 out oif eth0 ${3:-accept}"
}

# What a pulled plug looks like from the internet: nothing refuses a connection, and nothing answers.
dropping() { wall wall drop drop; }

readonly machines="$subnet.1-$subnet.3"
cut_off() { wall "${1:-wall}" "ip saddr $machines drop" "ip daddr $machines drop"; } # name of the table

# From the service's next start on, shift_clock works.
prepare_clock() {
  cc -O2 -shared -fPIC -o "$root/usr/lib/clock_shift.so" "$dist/../faults/clock_shift.c" -ldl
  shift_clock 0
  mkdir -p "$root/etc/systemd/system/grapevine.service.d"
  printf '%s\n' '[Service]' 'Environment=LD_PRELOAD=/usr/lib/clock_shift.so CLOCK_SHIFT=/etc/clock-shift' >"$root/etc/systemd/system/grapevine.service.d/clock.conf"
  inside systemctl daemon-reload
}

shift_clock() { perl -e 'print pack("q", shift)' -- "$1" | dd of="$root/etc/clock-shift" conv=notrunc status=none; chmod 644 "$root/etc/clock-shift"; } # seconds

use_small_disk() {
  inside sh -c "systemctl stop grapevine; cp -a $data /root/data; mount -t tmpfs -o size=1500m data $data; cp -a /root/data/. $data"
}
