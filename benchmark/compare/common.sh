# shellcheck shell=bash
# Sourced by compare.sh and failover.sh: their messages, and what they do before and after they measure.

readonly script=${0##*/}

wrong() { echo "$script: $1; see benchmark/$script --help" >&2; exit 2; }

fail() { echo "$script: $1" >&2; exit 1; }

say() { echo "$script: $1" >&2; }

need_number() { # what value least most
  if ! [[ $2 =~ ^(0|[1-9][0-9]{0,5})$ ]] || [ "$2" -lt "$3" ] || [ "$2" -gt "$4" ]; then
    wrong "$1 must be a number from $3 to $4, not '$2'"
  fi
}

begin() { # programs that the script needs beside those of its systems
  [ -r /proc/self/stat ] || fail "needs Linux: it finds processes and their processor time in /proc"
  trap end EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  install_programs "$@"
  build "$root"
  [ -z "$earlier" ] || build "$earlier"
  "$root/grapevine" bench --version >/dev/null || exit
  refuse_busy_ports
  make_directory
}

# The class archive of serve is made only once serve has been built.
build() { # clone
  ! $serve || "$1/grapevine" serve --help >/dev/null || exit
  "$1/grapevine" build || exit
}

make_directory() {
  local parent=${TMPDIR:-/var/tmp}
  work=$(mktemp -d "$parent/grapevine-compare.XXXXXX") || fail "cannot write to $parent; set TMPDIR to another directory"
  # The user postgres must be able to reach its own directory below this one.
  chmod 711 "$work"
  case $(stat -f -c %T "$work") in
    tmpfs | ramfs) fail "$parent is memory, not a disk; set TMPDIR to a directory on one" ;;
  esac
  mkdir "$work/logs"
  runs=$work/runs
}

machine_note() {
  echo "# $(date -u '+%Y-%m-%d %H:%M UTC'), $(nproc) x $(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -n 1)," \
    "Linux $(uname -r), load before $(cut -d' ' -f1-3 /proc/loadavg)"
}

baseline_note() {
  echo "# The other systems' HTTP service does less than Grapevine: it checks no prices, opening hours or repeated requests, and" \
    "tells no kitchen."
}

commit() { git -C "$root" describe --always --dirty 2>/dev/null || echo unknown; }

peer_versions() {
  if compares redis; then redis-server --version | sed 's/.* v=\([^ ]*\).*/, Redis \1/' | tr -d '\n'; fi
  if [ -n "$postgresql_bin" ]; then
    "$postgresql_bin/postgres" --version | sed 's/.*(PostgreSQL) \([^ ]*\).*/, PostgreSQL \1/' | tr -d '\n'
  fi
  if compares patroni; then echo ", Patroni $(patroni --version | cut -d' ' -f2), etcd $(etcd --version | sed -n '1s/.* //p')"; fi
}

report() { # the class that prints it
  local code=0
  "${java[@]}" "grapevine.benchmark.compare.$1" "$runs" ${json:+--json "$json"} || code=$?
  exit "$code"
}

# shellcheck disable=SC2317 # the exit trap calls this function
end() {
  local code=$?
  trap '' INT TERM HUP
  stop_systems
  allow_services
  if $keep && [ -n "$work" ]; then
    say "data, logs and runs are in $work"
  elif [ -n "$work" ]; then
    rm -rf -- "$work"
  fi
  exit "$code"
}
