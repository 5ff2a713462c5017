#!/bin/sh
# The part of "grapevine serve --install" that deals with systemd. It runs as root.
#   service.sh check DIR     fails if the service could not use this data directory or this Java
#   service.sh copy DIR      without the package, copies this program for the service, and keeps the one that it runs
#   service.sh mark DIR      makes the backup before an upgrade, as the service's user
#   service.sh restart DIR   installs the service, gives it the directory, and starts it or starts it again
set -eu
umask 022
root=$(CDPATH='' cd -P -- "$(dirname "$0")/.." && pwd)
data=$2 usual_data=/var/lib/grapevine packaged=/usr/lib/grapevine copy=/opt/grapevine units=/etc/systemd/system

# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"
# shellcheck source=scripts/upgrade.sh
. "$root/scripts/upgrade.sh"

program=/usr/bin/grapevine
[ "$root" = "$packaged" ] || program=$copy/grapevine

check() {
  case $data/ in
    /home/* | /root/* | /run/* | /tmp/* | /var/tmp/*)
      fail "The service cannot use $data, because it sees no home or temporary directories. Replace --data with --from, which moves the data to $usual_data." ;;
    *[!A-Za-z0-9/._-]*) fail "The service needs a --data directory whose path has only letters, digits, '.', '_' and '-'." ;;
  esac
  # The service's user will own all that is in it.
  if [ "$data" != "$usual_data" ] && [ ! -e "$data/cluster.key" ] && [ -n "$(find "$data" -mindepth 1 -maxdepth 1 ! -name serve.lock ! -name 'rm[0-9]*' ! -name moving 2>/dev/null)" ]; then
    fail "$data holds other files. Give the shop a directory of its own with --data."
  fi
  case $java_file in
    /home/* | /root/*) fail "The service cannot use $java_file, because it sees no home directories. Install Java for all users: apt-get install default-jre-headless" ;;
  esac
}

restart() {
  id grapevine >/dev/null 2>&1 || useradd --system --user-group --home-dir "$usual_data" --shell /usr/sbin/nologin grapevine
  chown -R grapevine:grapevine "$data"
  mkdir -p "${service_settings%/*}"
  printf '%s\n' "# Written by grapevine serve --install." "[Service]" >"$service_settings"
  printf '%s\n' "ExecStart=" "ExecStart=$program serve --data $data" "ReadWritePaths=$data" "${JAVA_HOME:+Environment=\"JAVA_HOME=$JAVA_HOME\"}" >>"$service_settings"
  systemctl daemon-reload
  systemctl enable --quiet grapevine
  systemctl restart grapevine
}

# A checkout or an unpacked archive may be in a home directory, or be deleted later. A running process keeps its open files.
copy_program() {
  [ "$root" != "$packaged" ] || return 0
  rm -rf "$copy.new"
  mkdir -p "$copy.new/serve/target"
  cp -R "$root/grapevine" "$root/scripts" "$copy.new"
  cp -RL "$(jar_of serve)" "$root/serve/target/lib" "$copy.new/serve/target"
  chmod -R a+rX "$copy.new"
  sync -f "$copy.new"
  if [ -d "$copy" ] && [ -e "$data/serve.json" ] && ! diff -r "$copy" "$copy.new" >/dev/null; then keep_previous; fi
  rm -rf "$copy"
  mv "$copy.new" "$copy"
  mkdir -p "$units/grapevine.service.d"
  install -m 0644 "$root/dist/systemd/grapevine.service" "$units"
  install -m 0644 "$root/dist/systemd/common.conf" "$units/grapevine.service.d"
  systemctl daemon-reload
}

# As the package's preinst does. While an earlier upgrade is pending, the kept release is the one that runs.
keep_previous() {
  if [ ! -d "$copy.previous" ] || [ ! -e "$copy/scripts/upgrade.sh" ] || ! is_upgrade_pending "$data"; then
    rm -rf "$copy.previous"
    cp -al "$copy" "$copy.previous"
    sync -f "$copy.previous"
  fi
  note_upgrade "$data" waiting
}

# It runs beside the shop and the command, so it stays small.
mark() {
  cd "$data"
  HOME=$usual_data GRAPEVINE_JAVA_OPTS='-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1' \
    setpriv --reuid grapevine --regid grapevine --init-groups "$program" serve --mark-backup --data "$data"
}

fail() { echo "$1" >&2; exit 1; }

find_java
case $1 in
  check) check ;;
  copy) copy_program ;;
  mark) mark ;;
  restart) restart ;;
esac
