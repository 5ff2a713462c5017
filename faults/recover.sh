#!/usr/bin/env bash
# Takes a shop through its bad nights, and checks that no way out makes things worse. See --help.
set -eu -o pipefail

here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
cases=() # each file of cases adds its own, which run in this order
# shellcheck source=faults/hosts.sh
. "$here/hosts.sh"
# shellcheck source=faults/storage.sh
. "$here/storage.sh"
# shellcheck source=faults/recover/steps.sh
. "$here/recover/steps.sh"
# shellcheck source=faults/recover/backups.sh
. "$here/recover/backups.sh"
# shellcheck source=faults/recover/servers.sh
. "$here/recover/servers.sh"
# shellcheck source=faults/recover/images.sh
. "$here/recover/images.sh"
# shellcheck source=faults/recover/access.sh
. "$here/recover/access.sh"
# shellcheck source=faults/recover/neglect.sh
. "$here/recover/neglect.sh"

export TZ=Europe/Dublin # the shop's
logs='' wrong_cases=0 patience_seconds=180

usage() {
  cat <<HELP
Usage: faults/recover.sh all|CASE[,CASE...] [PACKAGE.deb [SYSTEM.tar]]

Restores, upgrades and neglects a shop, and judges by what its owner and customers would see. Each case begins with the same shop, and
prints one line. The logs of wrong cases are kept. The cases are:

$(printf '  %s\n' "${cases[@]}")

Exit codes: 0 all cases are right; 1 not; 2 wrong arguments; 3 this machine lacks something that the script needs.
HELP
}

main() {
  local chosen=() name
  for name in "${cases[@]}"; do
    if [[ ${1-} = all || ,${1-}, = *,$name,* ]]; then chosen+=("$name"); fi
  done
  [[ ${1-} =~ ^(all|--help|-h)$ || ${#chosen[@]} = "$(tr , '\n' <<<"${1-}" | wc -l)" ]] || { usage >&2; exit 2; }
  read_arguments "${1/#[a-z]*/1}" "${@:2}"
  need_storage cc restic
  login_codes+='|SESSION_INVALID' # most cases restore the shop, which ends every login
  start_world
  step "opens a shop"
  unless_failing prepare_hosts
  logs=$(mktemp -d)
  for name in "${chosen[@]}"; do try "$name"; done
  rmdir "$logs" 2>/dev/null || echo "The logs of the wrong cases are in $logs."
  echo "${#chosen[@]} cases, $wrong_cases wrong"
  [ "$wrong_cases" -eq 0 ]
}

# The host 1 has the shop, and the host 2 only the package. A copy of the shop and its backups stays in $place/first.
prepare_hosts() {
  on 1 new_host "$system"
  on 2 new_host "$system"
  start_storage
  open_shop
  on 1 back_up_to sftp shop
  # The second host seldom starts a shop, so its class archives would cost more time than they save.
  ln -s /dev/null "$place/host2/etc/systemd/system/grapevine-archives.service"
  on 2 install_package "$package"
  on 1 prepare_clock
  on 2 prepare_clock
  on 1 inside systemctl stop grapevine
  mkdir "$place/first"
  cp -a "$place/host1$data" "$place"/{sftp/shop,kit.txt,records,authorized_keys} "$place/first"
}

# The case runs in a subshell, which ends at its first failure. The first line on its standard error is the reason.
try() { # case
  local began=$SECONDS log=$logs/$1.log code host
  set +e
  (
    set -eE
    trap '[ "$BASH_SUBSHELL" -gt 1 ] || echo "${FUNCNAME[0]} failed at: $BASH_COMMAND" >&2' ERR
    begin_again
    on 1 "$1"
  ) >"$log" 2>"$place/reason"
  code=$?
  set -e
  if [ "$code" -eq 0 ]; then
    echo "right  $1 ($((SECONDS - began)) s)"
    rm "$log"
    return
  fi
  echo "WRONG  $1 ($((SECONDS - began)) s): $(head -n 1 "$place/reason")"
  wrong_cases=$((wrong_cases + 1))
  cat "$place/reason" >>"$log"
  for host in 1 2; do on "$host" inside journalctl --no-pager -u grapevine --since "-$((SECONDS - began))s" >>"$log" 2>&1 || true; done
}

begin_again() {
  on 1 clear_host
  on 2 clear_host
  rm -rf "$place"/sftp/*
  cp -a "$place/first/shop" "$place/sftp"
  cp "$place"/first/{kit.txt,records,authorized_keys} "$place"
  kill -HUP "$dns"
  cp -a "$place/first/grapevine/." "$place/host1$data"
  on 1 start_shop
}

clear_host() {
  block_port none
  [ -e "$root.pid" ] || boot_host
  lose_shop
  shift_clock 0
}

main "$@"
