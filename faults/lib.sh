# shellcheck shell=bash
# Sourced by the scripts here: starts a cluster of real processes, runs the faults of a script on it, and checks it from outside.
#
# A script sets usage, default_cycles and most_cycles, defines one_cycle (number), may replace the hooks below, and ends with
#   main "$@"
# A run keeps all its files in $work. The exit trap kills the run's processes, by id, and removes $work.

set -u
umask 077
root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
readonly root hung_seconds=900 report_seconds=10 acknowledged_a_cycle=5
host=127.0.0.1 base=19080 replica_port_offset=100 witness_port_offset=200
frontends=2 replicas=3 fan_out=2 rate=60 patience=10 convergence=600
cycles='' option_values=0 work='' keep=false checker='' script=$(basename "$0")
checker_command=(check) checker_options=() replica_options=() frontend_options=()
cluster=() fronts=() witnesses=() # names of processes
counted=acknowledged # what the checker counts in its progress file and its last line
acknowledged_at_first=20 # before the first cycle
last_line='N cycles, M acknowledged, 0 lost, 0 duplicated'
release='' # directory of the version to start processes from; empty for this one

# shellcheck source=faults/processes.sh
. "$root/faults/processes.sh"

# --- hooks that a script may replace ------------------------------------------------------------------------------

need_more() { :; }       # checks for commands and rights that the script needs
prepare() { :; }         # runs before the cluster starts
warm_up() { :; }         # runs between the start and the load that counts
clean_up() { :; }        # undoes prepare, even if prepare failed halfway
wrap() { wrapper=(); }   # name; sets wrapper, the command that runs this process
judge() { true; }        # checks and prints what the checker cannot see
# Reads an option of the script's own; gets all arguments from the option on, and sets option_values to the number of its values.
read_option() { false; }

# --- arguments ----------------------------------------------------------------------------------------------------

read_arguments() {
  while [ $# -gt 0 ]; do
    case $1 in
      --help | -h) print_usage; exit 0 ;;
      --port | --rate)
        [[ ${2-} =~ ^[1-9][0-9]{0,4}$ ]] || wrong "$1 needs a number"
        case $1 in --port) base=$2 ;; --rate) rate=$2 ;; esac
        shift ;;
      --keep) keep=true ;;
      -*)
        option_values=0
        read_option "$@" || wrong "unknown option $1"
        shift "$option_values" ;;
      *)
        [ -z "$cycles" ] || wrong "give only one count"
        cycles=$1 ;;
    esac
    shift
  done
  check_count
}

check_count() {
  cycles=${cycles:-$default_cycles}
  if ! [[ $cycles =~ ^[1-9][0-9]{0,5}$ ]] || [ "$cycles" -gt "$most_cycles" ]; then
    wrong "the count must be a number from 1 to $most_cycles, not '$cycles'"
  fi
}

print_usage() {
  printf '%s\n' "$usage" "
  --port BASE    front ends listen on BASE, BASE+1, ..., replica managers on BASE+100, ... (default $base)
  --rate N       customers' operations per second (default $rate)
  --keep         keep data, logs and history after the run

The last line is '$last_line'.
Exit codes: 0 nothing is wrong; 1 something was lost, duplicated or shown out of order, or too little happened to prove anything;
2 wrong arguments; 3 this machine lacks something that the script needs."
}

wrong() { echo "$script: $1; see faults/$script --help" >&2; exit 2; }

lacks() { echo "$script: $1" >&2; exit 3; }

fail() { echo "$script: $1" >&2; keep=true; exit 1; }

say() { echo "$script: $1" >&2; }

need_command() { # command Debian-package
  command -v "$1" >/dev/null || lacks "needs $1: apt-get install $2"
}

# --- the run ------------------------------------------------------------------------------------------------------

main() {
  local cycle before after
  read_arguments "$@"
  [ -r /proc/self/stat ] || lacks "needs Linux"
  need_command curl curl
  need_more
  # The checker is built on its first use, which must not be while the cluster runs.
  "$root/grapevine" build && "$root/grapevine" check --version >/dev/null || exit 1
  work=$(mktemp -d "${TMPDIR:-/tmp}/grapevine-faults.XXXXXX") || exit 1
  trap end_run EXIT
  trap 'exit 130' INT TERM HUP
  data=$work/cluster
  mkdir -p "$data/run" "$data/logs"
  random_hex >"$data/cluster.key"
  prepare || fail "could not prepare"
  start_cluster
  warm_up
  start_checker
  for ((cycle = 1; cycle <= cycles; cycle++)); do
    before=$(acknowledged)
    one_cycle "$cycle"
    require_checker
    after=$(acknowledged)
    say "cycle $cycle of $cycles: $cycle_text; $((after - before)) $counted meanwhile"
  done
  finish_run
}

# Prints the checker's report. Its last line comes last, after the number of cycles.
finish_run() {
  local code=0 last
  say "the load has ended; reading everything back"
  echo rest >"$work/control"
  start_together "${cluster[@]}"
  start_together "${witnesses[@]}"
  echo read >"$work/control"
  wait "$checker" || code=$?
  checker=''
  last=$(tail -n 1 "$work/report")
  head -n -1 "$work/report"
  judge || code=1
  [[ $last == *" $counted, "* ]] || { tail -n 5 "$work/checker.log" >&2; fail "the checker did not finish"; }
  [ "$code" -eq 0 ] || { keep=true; code=1; }
  echo "$cycles cycles, $last"
  exit "$code"
}

end_run() {
  local code=$?
  trap '' INT TERM HUP
  [ -z "$checker" ] || { kill -KILL "$checker" && wait "$checker"; } 2>/dev/null
  for name in $(spawned_names); do end_now "$name"; done
  clean_up
  if $keep; then say "data, logs and history are in $work"; else rm -rf "$work"; fi
  exit "$code"
}

# With the witnesses.
spawned_names() { for f in "$data"/run/*.pid; do [ ! -e "$f" ] || basename "$f" .pid; done; }

# --- processes ----------------------------------------------------------------------------------------------------

addresses() { while read -r name; do echo "$name=$host:$(port_of "$name")"; done | paste -sd ,; } # names on standard input -> NAME=HOST:PORT,...

url_of() { echo "http://$host:$(port_of "$1")"; }

port_of() {
  case $1 in
    rm*) echo $((base + replica_port_offset + ${1#rm} - 1)) ;;
    fe*) echo $((base + ${1#fe} - 1)) ;;
    witness*) echo $((base + witness_port_offset + ${1#witness} - 1)) ;;
  esac
}

spawn() { # name, then the arguments of ./grapevine
  local name=$1 pid wrapper=()
  shift
  wrap "$name"
  set -m
  nohup ${wrapper[@]+"${wrapper[@]}"} "${release:-$root}/grapevine" "$@" </dev/null >>"$data/logs/$name.log" 2>&1 &
  pid=$!
  set +m
  disown "$pid" 2>/dev/null
  echo "$pid $(identity "$pid")" >"$data/run/$name.pid"
}

# Starts a process as launch.sh does. A witness is a front end that reaches only one replica manager, so that each is read by itself.
start_one() {
  local own=rm${1#witness} common=(--name "$1" --listen "$host:$(port_of "$1")" --cluster-key "$data/cluster.key")
  # The checkers order from the demo, unless a script asks for another catalogue. Old releases begin as the demo anyway.
  if [[ $1 == rm* && -z ${release:-} && ! -e $data/$1/replica.db && " ${replica_options[*]-} " != *" --catalogue "* ]]; then common+=(--catalogue demo); fi
  case $1 in
    # --no-expiry: the checker expects only changes that its customers made.
    rm*) spawn "$1" replica "${common[@]}" --no-expiry --data "$data/$1" --peers "$(replica_names | grep -vx "$1" | addresses)" "${replica_options[@]}" ;;
    fe*) spawn "$1" frontend "${common[@]}" --url "$(url_of "$1")" --fan-out "$fan_out" --replicas "$(replica_names | addresses)" "${frontend_options[@]}" ;;
    # For the others it gets an address where nobody listens, which counts for more than those that it learns from the cluster.
    witness*) spawn "$1" frontend "${common[@]}" --url "$(url_of "$1")" --fan-out 1 \
      --replicas "$(addresses <<<"$own"),$(replica_names | grep -vx "$own" | sed 's/$/=127.0.0.1:9/' | paste -sd ,)" ;;
  esac
}

start_together() { # names; leaves out those that run
  local name
  for name in "$@"; do is_running "$name" || start_one "$name"; done
  for name in "$@"; do await_ready "$name"; done
}

start_cluster() {
  local name
  mapfile -t cluster < <(names)
  mapfile -t fronts < <(frontend_names)
  mapfile -t witnesses < <(seq -f 'witness%g' 1 "$replicas")
  for name in "${cluster[@]}"; do
    # Another process on this port would answer in place of ours.
    ! answers "$(url_of "$name")/" || fail "port $(port_of "$name") is taken: choose others with --port"
  done
  start_together "${cluster[@]}"
  # Before the load, every front end must know every replica manager.
  await "all replica managers are equal after the start" is_equal
}

end_now() { # name; kills it with SIGKILL and waits until it is gone
  local pid
  pid=$(pid_of "$1") || return 0
  kill -KILL "$pid" 2>/dev/null
  while is_running "$1"; do sleep 0.01; done
}

kill_together() { # names
  local name
  for name in "$@"; do kill -KILL "$(pid_of "$name")"; done
  for name in "$@"; do end_now "$name"; done
}

freeze() { # name; returns when none of its threads runs any more, not even in the kernel
  local pid stat
  pid=$(pid_of "$1") || return 0
  kill -STOP "$pid" 2>/dev/null
  while :; do
    stat=$(cat "/proc/$pid"/task/*/stat 2>/dev/null | sed 's/.*) //' | cut -c1 | sort -u | tr -d '\n')
    case $stat in T | Z | '') return ;; esac
    sleep 0.005
  done
}

is_ready() { # name; a replica manager must listen, a front end must be able to serve
  case $1 in
    rm*) look -o /dev/null "$(url_of "$1")/" ;;
    *) answers "$(url_of "$1")/readyz" >/dev/null ;;
  esac
}

look() { curl -s --noproxy '*' --max-time 2 "$@"; }

answers() { look -fS "$1" 2>/dev/null; }

# A slow machine must not change the result, so the only time limit is a long one that ends what hangs.
await() { # description, then a command that succeeds once it is true; the command may end the script
  local what=$1 since=$SECONDS reported=$SECONDS
  shift
  until "$@"; do
    [ $((SECONDS - since)) -lt "$hung_seconds" ] || fail "gave up after $hung_seconds s: $what"
    if [ $((SECONDS - reported)) -ge "$report_seconds" ]; then
      reported=$SECONDS
      say "waiting for $((SECONDS - since)) s: $what"
    fi
    sleep 0.05
  done
}

await_ready() { await "$1 is ready" is_ready_or_ended "$1"; }

is_ready_or_ended() {
  is_running "$1" || fail_with_log "$1" "$1 ended while starting"
  is_ready "$1"
}

fail_with_log() { # name, reason
  tail -n 5 "$data/logs/$1.log" >&2
  fail "$2"
}

# A real shop shows the details only to an operator. Working out the credential starts a JVM, so the demo does without.
cluster_view() {
  local url view
  url=$(url_of fe1)/v1/cluster
  view=$(answers "$url") || return
  if [[ $view == *'"converged"'* ]]; then
    echo "$view"
  else
    look -fS -H "Grapevine-Credential: $("$root/grapevine" credential --cluster-key "$data/cluster.key")" "$url" 2>/dev/null
  fi
}

is_equal() { [[ $(cluster_view) == *'"converged":true'* ]]; }

# --- the checker --------------------------------------------------------------------------------------------------

urls() { for name in "$@"; do url_of "$name"; done | paste -sd ,; } # names -> comma-separated

start_checker() {
  echo load >"$work/control"
  # A simple command, so that its process id is the JVM's.
  "$root/grapevine" "${checker_command[@]}" --front-ends "$(urls "${fronts[@]}")" \
    --read-back "$(urls "${fronts[@]}" "${witnesses[@]}")" --rate "$rate" --patience "$patience" \
    --convergence "$convergence" --control "$work/control" --progress "$work/progress" --history "$work/history.jsonl" \
    --at-least $((acknowledged_a_cycle * cycles)) ${checker_options[@]+"${checker_options[@]}"} \
    >"$work/report" 2>"$work/checker.log" &
  checker=$!
  await_acknowledged "$acknowledged_at_first"
}

acknowledged() { cat "$work/progress" 2>/dev/null || echo 0; }

require_checker() {
  kill -0 "$checker" 2>/dev/null || { tail -n 5 "$work/checker.log" >&2; fail "the checker ended early"; }
}

await_acknowledged() { # how many more than now
  await "$1 more are $counted" have_acknowledged $(($(acknowledged) + $1))
}

have_acknowledged() { # how many in total
  require_checker
  [ "$(acknowledged)" -ge "$1" ]
}

# --- chance -------------------------------------------------------------------------------------------------------

random_hex() { head -c 32 /dev/urandom | od -An -v -tx1 | tr -d ' \n'; }

wait_a_while() { # at least, at most, in milliseconds
  local millis=$(($1 + RANDOM % ($2 - $1 + 1)))
  sleep "$((millis / 1000)).$(printf '%03d' $((millis % 1000)))"
}
