# shellcheck shell=bash
# Sourced by compare.sh and failover.sh: installs the other programs that they need.

readonly policy=/usr/sbin/policy-rc.d
policy_is_mine=false postgresql_bin=''

install_programs() { # further programs, whose packages have the same names
  local program missing=() needs_postgresql=false
  for program in "$@"; do command -v "$program" >/dev/null || missing+=("$program"); done
  if compares postgresql || compares patroni; then needs_postgresql=true; fi
  if $serve && ! command -v jq >/dev/null; then missing+=(jq); fi
  if compares redis && ! command -v redis-server >/dev/null; then missing+=(redis-server); fi
  if $needs_postgresql && ! find_postgresql; then missing+=("$(postgresql_package)"); fi
  if compares patroni && ! command -v patroni >/dev/null; then missing+=(patroni python3-etcd); fi
  if compares patroni && ! command -v etcd >/dev/null; then missing+=(etcd-server); fi
  [ ${#missing[@]} -eq 0 ] || install_packages "${missing[@]}"
  if $needs_postgresql; then
    find_postgresql || fail "PostgreSQL's initdb is neither in /usr/lib/postgresql nor in the PATH: install its server"
  fi
}

compares() { [[ " ${systems[*]} " = *" $1 "* ]]; }

install_packages() {
  if [ "$EUID" -ne 0 ] || ! command -v apt-get >/dev/null; then
    fail "needs $*: install them (Debian: apt-get install $*), or run this as root on Debian, which does it"
  fi
  say "installing $*"
  forbid_services
  if ! { apt-get -q update && apt-get -q install -y --no-install-recommends "$@"; } >"/dev/stderr"; then
    fail "apt-get could not install $*"
  fi
  allow_services
}

# Debian starts services when it installs them, unless this file forbids it. A file that is already there stays as it is.
forbid_services() {
  [ ! -e "$policy" ] || return 0
  policy_is_mine=true
  printf '%s\n' '#!/bin/sh' 'exit 101' >"$policy"
  chmod +x "$policy"
}

allow_services() {
  ! $policy_is_mine || rm -f "$policy"
  policy_is_mine=false
}

# Finds the newest version of Debian's PostgreSQL, whose programs are not in the PATH; otherwise the one in the PATH.
find_postgresql() {
  local initdb
  initdb=$(find /usr/lib/postgresql -path '*/bin/initdb' 2>/dev/null | sort -V | tail -n 1)
  [ -n "$initdb" ] || initdb=$(command -v initdb) || return 1
  postgresql_bin=$(dirname "$initdb")
}

postgresql_package() {
  if apt-cache show postgresql-15 >/dev/null 2>&1; then echo postgresql-15; else echo postgresql; fi
}
