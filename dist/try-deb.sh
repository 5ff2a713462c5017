#!/usr/bin/env bash
# Tries the Debian package as an operator will: boots a new Debian system in a directory, without network, and installs, uses,
# upgrades and removes the package there. Needs root, mmdebstrap and systemd-container.
set -eu

readonly port=8080 # of the new system, which has a network of its own

# shellcheck source=dist/systems.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/systems.sh"

main() {
  if [ ! -f "${1-}" ]; then echo "Usage: dist/try-deb.sh dist/target/grapevine_VERSION_all.deb [SYSTEM.tar]" >&2; exit 2; fi
  package=$(readlink -f "$1")
  place=$(mktemp -d)
  root=$place/root
  trap end EXIT
  make_system "${2:-$place/system.tar}"
  unpack_system "${2:-$place/system.tar}"
  cp "$package" "$root/srv/grapevine.deb"
  step "boots"
  boot --private-network
  installs
  runs
  upgrades
  restarts_by_exit_code
  removes
  echo "The package works: $(basename "$package")"
}

installs() {
  step "installs, and starts nothing"
  quietly inside apt-get install --yes --quiet /srv/grapevine.deb
  inside grapevine --version
  is "600 grapevine" "$(inside stat -c '%a %U' /etc/grapevine/cluster.key)"
  is "" "$(processes)"
  ls "$root/etc/needrestart/conf.d/grapevine.conf"
  inside systemd-analyze verify grapevine.service grapevine-replica@rm1.service grapevine-frontend@fe1.service grapevine-archives.service
}

runs() {
  step "runs a replica manager and a front end"
  sed -i 's/^OPTIONS="/&--catalogue demo /' "$root/etc/grapevine/rm1.conf"
  inside systemctl enable --quiet --now grapevine-replica@rm1 grapevine-frontend@fe1
  await_front_end
  order
  inside journalctl --quiet --unit 'grapevine-*' --grep ' ready at ' --output cat
  inside systemd-analyze security grapevine-replica@rm1.service | tail -n 1
  # Waits until the archives are made.
  inside systemctl start grapevine-archives
  inside sh -c 'ls /var/cache/grapevine/*/*.jsa'
}

upgrades() {
  local before
  step "upgrades, while the processes go on until they are restarted"
  before=$(processes)
  is 2 "$(wc -l <<<"$before")"
  echo "# changed by the operator" >>"$root/etc/grapevine/rm1.conf"
  newer_package "$root/srv/newer.deb"
  quietly inside apt-get install --yes --quiet /srv/newer.deb
  grep -F 'These still run the old release' "$place/output"
  is "$before" "$(processes)"
  order
  inside systemctl restart grapevine-replica@rm1
  await_front_end
  order
  inside systemctl restart grapevine-frontend@fe1
  await_front_end
  is 3 "$(orders)"
  is "# changed by the operator" "$(tail -n 1 "$root/etc/grapevine/rm1.conf")"
}

restarts_by_exit_code() {
  step "is started again after kill -9 and with a full heap, but not with wrong options"
  inside systemctl kill --kill-who=main --signal=KILL grapevine-replica@rm1
  until_true "rm1 was not started again" inside sh -c 'systemctl show -P NRestarts grapevine-replica@rm1 | grep -v "^0" && systemctl is-active grapevine-replica@rm1'
  await_front_end
  printf '%s\n' 'OPTIONS="--listen 127.0.0.1:7101"' 'GRAPEVINE_JAVA_OPTS="-Xmx8m -XX:+ExitOnOutOfMemoryError"' >"$root/etc/grapevine/full.conf"
  inside systemctl start grapevine-replica@full
  until_true "a replica manager with a full heap was not started again" inside sh -c 'systemctl show -P NRestarts grapevine-replica@full | grep -v "^0"'
  inside systemctl stop grapevine-replica@full
  echo 'OPTIONS="--wrong"' >"$root/etc/grapevine/wrong.conf"
  inside systemctl start grapevine-replica@wrong
  until_true "wrong options were not noticed" inside systemctl is-failed grapevine-replica@wrong
  is 2 "$(inside systemctl show -P ExecMainStatus grapevine-replica@wrong)"
  is 0 "$(inside systemctl show -P NRestarts grapevine-replica@wrong)"
  is 0 "$(inside systemctl show -P StartLimitIntervalUSec grapevine-replica@rm1)"
  is 0 "$(inside systemctl show -P StartLimitIntervalUSec grapevine-frontend@fe1)"
}

removes() {
  step "is removed without its data, and finds them when it is installed again"
  quietly inside apt-get remove --yes --quiet grapevine
  is "" "$(processes)"
  [ ! -e "$root/usr/lib/grapevine" ]
  quietly inside apt-get install --yes --quiet /srv/newer.deb
  inside systemctl start grapevine-replica@rm1 grapevine-frontend@fe1
  await_front_end
  is 3 "$(orders)"
  quietly inside apt-get purge --yes --quiet grapevine
  grep -F 'To delete both permanently' "$place/output"
  ls "$root/var/lib/grapevine/rm1/replica.db" "$root/etc/grapevine/cluster.key"
}

# --- helpers -----------------------------------------------------------------------------------------------------------

await_front_end() { until_true "the front end is not ready" inside curl -fsS "http://127.0.0.1:$port/readyz"; }

order() { quietly inside grapevine place dh1-3le-burger --collection --item classic-beef-burger --name Ada --phone '0191 496 0000'; }

orders() { inside grapevine orders | grep -c 'Stack Yard'; }

# Each JVM, as /proc/PID/exe. A minimal system has no pgrep. Other processes may end while find looks at them.
processes() { inside find /proc -maxdepth 2 -name exe -lname '*/java' 2>/dev/null | sort || true; }

main "$@"
