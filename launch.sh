#!/usr/bin/env bash
# Starts, shows and stops one Grapevine cluster on this machine. All that it knows about the cluster is in the data directory.
# It signals a process only if process id, start time and boot id are the recorded ones, so a reused id is never hit.
set -u
usual_umask=$(umask)
umask 077

root=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
readonly root host=127.0.0.1 stop_seconds=30
readonly most_frontends=9 most_replicas=99 most_clients=99 replica_port_offset=100

mode=foreground json=false fresh=false
data='' base='' fan_out='' frontends='' replicas='' clients='' live='' demo='' chaos='' wanted_clients=''
added=() retired=() # numbers of replica managers that joined later, and of those that were retired
frontend_gaps=()    # numbers below the highest front end's that no front end has
retiring=''         # name of the process that --retire removes
release=''          # directory of the release whose processes are started; empty for this one
started=()          # names of the processes that this run started, and so may stop

# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"
# What users type, for messages. A package has one command for everything.
launcher=./launch.sh grapevine=./grapevine launcher_name=launch.sh
if is_installed; then grapevine=${GRAPEVINE_CALLED_AS:-grapevine} launcher="$grapevine up" launcher_name='grapevine up'; fi
readonly launcher grapevine launcher_name
# shellcheck source=scripts/build.sh
. "$root/scripts/build.sh"
# shellcheck source=scripts/processes.sh
. "$root/scripts/processes.sh"
# shellcheck source=scripts/access.sh
. "$root/scripts/access.sh"
# shellcheck source=scripts/archives.sh
. "$root/scripts/archives.sh"
# shellcheck source=scripts/readiness.sh
. "$root/scripts/readiness.sh"
# shellcheck source=scripts/status.sh
. "$root/scripts/status.sh"
# shellcheck source=scripts/members.sh
. "$root/scripts/members.sh"
# shellcheck source=scripts/frontends.sh
. "$root/scripts/frontends.sh"
# shellcheck source=scripts/upgrade.sh
. "$root/scripts/upgrade.sh"
# shellcheck source=scripts/clients.sh
. "$root/scripts/clients.sh"

main() {
  read_arguments "$@"
  [ -n "$data" ] || data=$(default_data) || fail "there is no home directory for the data; choose a directory with --data"
  use_archives
  if [ "$data" = "$PWD/data" ] || { is_installed && [ "$data" = "$(default_data)" ]; }; then data_option=''; else printf -v data_option ' --data %q' "$data"; fi
  case $mode in
    status) need_cluster; load_shape; if $json; then print_status_json; else print_status; fi ;;
    stop) need_cluster; load_shape; stop_all ;;
    add-replica) need_cluster; load_shape; add_replica ;;
    add-frontend) need_cluster; load_shape; add_frontend ;;
    retire) need_cluster; load_shape; case $retiring in fe*) remove_frontend "$retiring" ;; *) retire_replica "$retiring" ;; esac ;;
    upgrade) need_cluster; load_shape; upgrade ;;
    *) start ;;
  esac
}

# --- arguments ---------------------------------------------------------------------------------------------------

read_arguments() {
  local numbers=()
  while [ $# -gt 0 ]; do
    case $1 in --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;; esac
    case $1 in
      --help | -h) print_help; exit 0 ;;
      --detach) set_mode detach "$1" ;;
      --status) set_mode status "$1" ;;
      --stop) set_mode stop "$1" ;;
      --add-replica | --add-frontend) set_mode "${1#--}" "$1" ;;
      --upgrade) set_mode upgrade "$1" ;;
      --json) json=true ;;
      --fresh) fresh=true ;;
      --live) live=1 ;;
      --offline) live=0 ;;
      --demo) demo=1 ;;
      --no-demo) demo=0 ;;
      --chaos) chaos=1 ;;
      --no-chaos) chaos=0 ;;
      --playground) chaos=2 ;;
      --data | --port | --fan-out | --retire | --clients | --release | --tls-certificate | --tls-key | --trusted-proxy)
        case ${2-} in '' | --*) wrong "$1 needs a value" ;; esac
        case $1 in
          --data) data=$2 ;;
          --port) base=$2; need_number "--port" "$2" 1024 $((65535 - replica_port_offset - most_replicas)) ;;
          --fan-out) fan_out=$2; need_number "--fan-out" "$2" 1 9 ;;
          --clients) wanted_clients=$2; need_number "--clients" "$2" 0 $most_clients ;;
          --release) release=$2 ;;
          --retire) set_mode retire "$1"; retiring=$2 ;;
          *) read_access_option "$1" "$2" ;;
        esac
        shift ;;
      -*) wrong "unknown option $1" ;;
      *) numbers+=("$1") ;;
    esac
    shift
  done
  [ ${#numbers[@]} -le 3 ] || wrong "at most three numbers: front ends, replica managers, clients"
  frontends=${numbers[0]-} replicas=${numbers[1]-} clients=${numbers[2]-}
  [ -z "$frontends" ] || need_number "the number of front ends" "$frontends" 1 $most_frontends
  [ -z "$replicas" ] || need_number "the number of replica managers" "$replicas" 1 $most_replicas
  [ -z "$wanted_clients" ] || [ -z "$clients" ] || wrong "give the number of clients once, as the third number or with --clients"
  clients=${clients:-$wanted_clients}
  [ -z "$clients" ] || need_number "the number of clients" "$clients" 0 $most_clients
  check_combination ${#numbers[@]}
}

check_combination() {
  if $json && [ "$mode" != status ]; then wrong "--json needs --status"; fi
  if [ -n "$release" ] && [ "$mode" != upgrade ]; then wrong "--release needs --upgrade"; fi
  case $mode in
    status | stop | add-replica | add-frontend | retire | upgrade)
      if $fresh || [ -n "$base$fan_out$live$demo$chaos$wanted_clients$tls_certificate$tls_key$trusted_proxy" ] || [ "$1" -gt 0 ]; then wrong "--$mode can only be combined with --data"; fi ;;
  esac
}

set_mode() {
  [ "$mode" = foreground ] || [ "$mode" = "$1" ] || wrong "$2 cannot be combined with --$mode"
  mode=$1
}

need_number() { # what value least most
  if ! [[ $2 =~ ^(0|[1-9][0-9]{0,5})$ ]] || [ "$2" -lt "$3" ] || [ "$2" -gt "$4" ]; then
    wrong "$1 must be a number from $3 to $4, not '$2'"
  fi
}

wrong() { echo "$launcher_name: $1; see $launcher --help" >&2; exit 2; }

fail() { echo "$launcher_name: $1" >&2; exit 1; }

print_help() {
  local default='data beside launch.sh' builds='Builds Grapevine if needed, starts'
  # The variables may change; whoever reads this help sees the directory that counts now.
  if is_installed; then default=$(default_data || echo none) builds=Starts; fi
  cat <<HELP
Usage: $launcher [options] [FRONT_ENDS [REPLICA_MANAGERS [CLIENTS]]]        default 1 3 1

$builds a cluster on this machine, waits until it is ready and opens the first client
in this terminal. Leaving the client stops the cluster. With 0 clients the cluster runs until Ctrl-C.

  --detach       start in the background and return; only starts missing processes, so it also restarts killed ones
  --status       show name, kind, process id, status and URL of each process; --json for scripts
  --stop         stop every process of the cluster; the data stays
  --add-replica  start one more replica manager, which joins the running cluster
  --add-frontend start one more front end, which customers can use at once
  --retire NAME  remove a replica manager or front end for good; a running one first hands its data or calls over
  --upgrade      replace the processes of a running cluster with this release, one at a time, while customers order
  --release DIR  with --upgrade: use the release in DIR instead, for example the old one to go back
  --fresh        first delete everything in the data directory: orders, key and logs
  --data DIR     directory for the cluster's data, key and logs (default: $default)
  --port BASE    front ends listen at BASE, BASE+1, ..., replica managers at BASE+100, ... (default 8080)
  --live         use real postcodes and restaurants from postcodes.io, OpenStreetMap and the FSA; kept until --offline
  --offline      use only the built-in postcodes and restaurants, and real ones fetched earlier (default)
  --no-demo      for real business: no invented restaurants, menus and vouchers; kept until --demo
  --chaos        let operators break replica managers on the page /cluster; kept until --no-chaos; not for production
  --playground   let everybody do that, without a client in this terminal; killed replica managers start again,
                 except with --detach
  --tls-certificate FILE, --tls-key FILE
                 use https, with this certificate and its private key in PEM; kept until --tls-certificate none
  --trusted-proxy ADDRESS[/BITS],...
                 proxies that tell clients' addresses in X-Forwarded-For or Forwarded; kept until --trusted-proxy none
  --clients N    same as the third number; with tmux, the clients open side by side in this terminal
  --fan-out N    number of replica managers that a front end asks for each call (default 2); N-1 may fail at once

Examples:
  $launcher                              one front end, three replica managers, a client here
  $launcher --clients 3                  three clients side by side, with tmux
  $launcher --detach 2 5 0               two front ends and five replica managers, in the background
  $launcher --detach --data /tmp/d --port 18080 1 3 0
  $launcher --status --data /tmp/d
  $launcher --add-replica --data /tmp/d
  $launcher --retire rm2 --data /tmp/d      or fe2, a front end
  $launcher --upgrade --data /tmp/d      run this in the directory of the new release
  $launcher --stop --data /tmp/d
HELP
}

# --- the data directory ------------------------------------------------------------------------------------------

is_cluster() { [ -f "$data/cluster.conf" ] && [ "$(setting format)" = 1 ]; }

need_cluster() { is_cluster || fail "$data is not a Grapevine data directory; choose one with --data"; }

setting() { sed -n "s/^$1=\([0-9][0-9]*\)\$/\1/p" "$data/cluster.conf" | tail -n 1; }

numbers() { sed -n "s/^$1=\([0-9 ]*\)\$/\1/p" "$data/cluster.conf" | tail -n 1; }

# Options that are not on the command line come from the last start with this directory, else from the defaults.
load_shape() {
  local stored_frontends='' stored_fan_out='' stored_count=''
  stored_base='' stored_replicas=''
  if is_cluster; then
    stored_base=$(setting port) stored_frontends=$(setting frontends)
    stored_replicas=$(setting replicas) stored_fan_out=$(setting fan_out)
    live=${live:-$(setting live)}
    demo=${demo:-$(setting demo)}
    chaos=${chaos:-$(setting chaos)}
    read -r -a added <<<"$(numbers added)"
    read -r -a retired <<<"$(numbers retired)"
    read -r -a frontend_gaps <<<"$(numbers frontend_gaps)"
    # The number of front ends that the cluster has today means the same ones; another means fe1 and so on without gaps.
    stored_count=$((stored_frontends - ${#frontend_gaps[@]}))
    if [ "${frontends:-$stored_count}" = "$stored_count" ]; then frontends=$stored_frontends; else frontend_gaps=(); fi
    # The number of replica managers that the cluster has today also means the stored shape.
    [ "$replicas" != "$(replicas=$stored_replicas; replica_names | wc -l)" ] || replicas=$stored_replicas
  fi
  stored_shape="$stored_base $stored_count $stored_replicas $stored_fan_out"
  base=${base:-${stored_base:-8080}}
  frontends=${frontends:-${stored_frontends:-1}}
  replicas=${replicas:-${stored_replicas:-3}}
  fan_out=${fan_out:-${stored_fan_out:-2}}
  if [ "${chaos:-0}" = 2 ]; then clients=${clients:-0}; fi
  clients=${clients:-1}
  live=${live:-0}
  demo=${demo:-1}
  chaos=${chaos:-0}
  load_access
}

prepare_data() {
  mkdir -p "$data/run" "$data/logs" 2>/dev/null || fail "cannot write to $data; choose another directory with --data"
  write_shape || exit
  if [ ! -s "$data/cluster.key" ]; then
    # The word in front rules plain text out between the processes of a new cluster.
    echo "encrypted-$(head -c 32 /dev/urandom | od -An -v -tx1 | tr -d ' \n')" | write_whole "$data/cluster.key" || exit
  fi
}

write_shape() {
  printf '%s\n' "# Written by launch.sh." format=1 "port=$base" "frontends=$frontends" "replicas=$replicas" \
    "fan_out=$fan_out" "live=$live" "demo=$demo" "chaos=$chaos" "added=${added[*]-}" "retired=${retired[*]-}" \
    "frontend_gaps=${frontend_gaps[*]-}" "$(access_settings)" | write_whole "$data/cluster.conf"
}

# The first replica managers (founders) get each other's names at the start. The members themselves agree on later changes.
refuse_other_founders() {
  [ -z "${stored_replicas-}" ] || [ "$replicas" = "$stored_replicas" ] || [ ! -e "$data/rm1/replica.db" ] ||
    fail "the cluster in $data was created with $stored_replicas replica managers; use --add-replica or --retire to change that, or --fresh to delete it and start again"
  [ -z "$stored_base" ] || [ "$base" = "$stored_base" ] || [ ${#added[@]} -eq 0 ] ||
    fail "replica managers have joined the cluster in $data on ports based on $stored_base, so it cannot move: use --port $stored_base"
}

# Writes a new file and renames it, so that an interrupted write never leaves half a file.
write_whole() {
  if ! { cat >"$1.new" && sync "$1.new" && mv "$1.new" "$1"; }; then fail "cannot write $1: is the disk full?"; fi
}

refuse_foreign_directory() {
  [ ! -e "$data" ] || [ -d "$data" ] || fail "$data is not a directory"
  if ! is_cluster && [ -n "$(ls -A "$data" 2>/dev/null)" ]; then
    fail "$data is neither empty nor a Grapevine data directory; choose another with --data"
  fi
}

wipe() {
  is_cluster || return 0
  rm -rf -- "$data"/rm[1-9] "$data"/rm[1-9][0-9] "$data/run" "$data/logs" "$data/archives" \
    "$data/cluster.key" "$data/cluster.key.new" "$data/cluster.conf.new" "$data/cluster.conf"
}

# --- start -------------------------------------------------------------------------------------------------------

start() {
  local name all missing=() running=()
  [ -r /proc/self/stat ] || fail "this needs Linux: it identifies its processes through /proc"
  command -v curl >/dev/null || fail "curl is missing: install it"
  refuse_foreign_directory
  if is_cluster && [ -n "$(for name in $(known_names); do pid_of "$name"; done)" ]; then
    ! $fresh || fail "the cluster in $data is running; stop it first: $launcher --stop$data_option"
    running=(yes)
  fi
  if $fresh; then wipe; fi
  load_shape
  if [ ${#running[@]} -gt 0 ]; then
    [ "$stored_shape" = "$base $(frontend_names | wc -l) $replicas $fan_out" ] ||
      fail "the cluster in $data runs with other numbers (port, front ends, replica managers, fan-out: $stored_shape); stop it first: $launcher --stop$data_option"
  fi
  refuse_other_founders
  for name in $(names); do is_running "$name" || missing+=("$name"); done
  [ ${#missing[@]} -gt 0 ] ||
    fail "the cluster in $data already runs at $(frontend_urls); to stop it: $launcher --stop$data_option"
  # The jars of a running process must not change, so nothing is built while part of the cluster runs.
  if ! is_installed && [ -z "$(processes_of "$root")" ]; then (umask "$usual_umask" && exec "$root/grapevine" build) || exit; fi
  prepare_data
  data=$(cd "$data" && pwd)
  lock_data
  refuse_busy_ports "${missing[@]}"
  trap 'stop_started; exit 130' INT TERM HUP
  spawn_all "${missing[@]}"
  mapfile -t all < <(names)
  wait_until_ready "${all[@]}" || give_up
  announce
  make_archives
  case $mode in
    detach) exit 0 ;;
    foreground) serve_this_terminal ;;
  esac
}

# Prevents two launchers from starting the same processes. The lock is released when this process ends.
lock_data() {
  if command -v flock >/dev/null; then
    exec 9>"$data/run/lock"
    flock -n 9 || fail "another $launcher_name is starting the cluster in $data"
  fi
}

refuse_busy_ports() {
  local name port
  for name in "$@"; do
    port=$(port_of "$name")
    if is_listening "$port"; then
      local reason="port $port, needed by $name, is used by another program; choose other ports with --port"
      echo "$reason" >>"$data/logs/$name.log"
      fail "$reason (log: $data/logs/$name.log)"
    fi
  done
}

is_listening() { (exec 3<>"/dev/tcp/$host/$1") 2>/dev/null; }

spawn_all() {
  local name
  echo "Starting $* ..." >&2
  for name in "$@"; do
    case $name in
      rm*) spawn_replica "$name" ;;
      fe*) spawn_frontend "$name" ;;
    esac
  done
}

frontend_urls() { # comma-separated, for the client's --front-end
  local name list=''
  for name in $(frontend_names); do list+=${list:+,}$(url_of "$name"); done
  echo "$list"
}

announce() {
  local i command first
  first=$(frontend_names | head -n 1)
  command="$grapevine order --front-end $(frontend_urls)"
  echo "Grapevine is ready: listening at $(frontend_urls), replica managers: $(replica_names | wc -l), data and logs in $data"
  echo "  browse  $(public_url_of "$first")/ to order; /kitchen for restaurants, /courier for couriers, /cluster to watch the cluster"
  echo "  try     curl '$(url_of "$first")/v1/restaurants?postcode=DH1%203LE'"
  echo "  status  $launcher --status$data_option"
  warn_about_few_replicas
  if [ "$mode" = detach ]; then
    echo "  order   $command"
    echo "  stop    $launcher --stop$data_option"
    return
  fi
  can_split || for ((i = 2; i <= clients; i++)); do echo "  to open client $i in another terminal:  $(client_command "$i")"; done
  if [ "$clients" -eq 0 ]; then echo "  stop    Ctrl-C"; else echo "  Leaving the client stops the cluster; start it with --detach to keep it running."; fi
}

serve_this_terminal() {
  local code=0
  if [ "$clients" -gt 0 ]; then
    # The client handles Ctrl-C; the cluster stops when the client has ended.
    trap ':' INT
    run_clients || code=$?
  else
    watch_processes
  fi
  echo "Stopping ${started[*]} ..." >&2
  stop_started
  exit "$code"
}

watch_processes() {
  local name reported=' '
  local ending=false
  trap 'ending=true' INT TERM HUP
  while ! $ending; do
    for name in "${started[@]}"; do
      if $ending || is_running "$name"; then
        reported=${reported/ $name / }
      elif [ "$chaos" = 2 ]; then
        # Long enough to see that the others go on without it.
        for _ in {1..20}; do $ending || sleep 0.5; done
        $ending || respawn "$name"
      elif [[ $reported != *" $name "* ]]; then
        echo "$name has stopped (log: $data/logs/$name.log); to restart it: $launcher --detach$data_option" >&2
        reported+="$name "
      fi
    done
    sleep 0.5
  done
}

main "$@"
