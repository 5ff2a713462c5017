# shellcheck shell=bash
# Sourced by lib.sh: the names and ids of a cluster's processes. The pid files are those of launch.sh, which can take over.

# The founders and those that joined later, without the retired ones.
replica_names() {
  local n
  for n in $(seq 1 "$replicas") ${added[@]+"${added[@]}"}; do
    [[ " ${retired[*]-} " == *" $n "* ]] || echo "rm$n"
  done
}

is_founder() { [ "${1#rm}" -le "$replicas" ]; }

frontend_names() {
  local n
  for n in $(seq 1 "$frontends"); do echo "fe$n"; done
}

names() { replica_names; frontend_names; }

# Start time (clock ticks since boot) and boot id of a running process; fails for a dead process and for a zombie.
identity() {
  local stat boot fields
  { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  read -r boot </proc/sys/kernel/random/boot_id || return 1
  read -r -a fields <<<"${stat##*) }"
  case ${fields[0]} in Z | X) return 1 ;; esac
  echo "${fields[19]} $boot"
}

# Prints the id of the named process if it runs and is the one that was started here.
pid_of() {
  local pid rest
  { read -r pid rest <"$data/run/$1.pid"; } 2>/dev/null || return 1
  [[ $pid =~ ^[1-9][0-9]*$ ]] && [ "$(identity "$pid")" = "$rest" ] && echo "$pid"
}

is_running() { pid_of "$1" >/dev/null; }
