# shellcheck shell=bash
# Sourced by lib.sh: the names and ids of a cluster's processes. The pid files are those of launch.sh, which can take over.

replica_names() { seq -f 'rm%g' 1 "$replicas"; }

frontend_names() { seq -f 'fe%g' 1 "$frontends"; }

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
