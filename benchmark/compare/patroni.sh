# shellcheck shell=bash
# Sourced by failover.sh: three machines that each run PostgreSQL, Patroni and etcd.

# Offsets from BASE of the first machine's ports. The other two machines have the next ports.
readonly patroni_offset=321 etcd_offset=331 etcd_peer_offset=341 survivor_tier_offset=311
patroni_processes=() # for each machine that lives, the ids of its etcd and its Patroni

ports_of_patroni() {
  local offset
  for offset in $postgresql_offset $patroni_offset $etcd_offset $etcd_peer_offset; do seq $((base + offset)) $((base + offset + 2)); done
  echo $((base + postgresql_tier_offset)) $((base + survivor_tier_offset))
}

address() { echo "$host:$((base + $1 + $2 - 1))"; } # offset machine

addresses() { echo "$(address "$1" 1),$(address "$1" 2),$(address "$1" 3)"; } # offset

start_patroni() {
  local machine members='' user=()
  # PostgreSQL refuses to run as root. Unlike runuser, setpriv puts no further process between this script and Patroni.
  [ "$EUID" -ne 0 ] || user=(setpriv --reuid postgres --regid postgres --init-groups --reset-env)
  mkdir "$work/patroni"
  [ "$EUID" -ne 0 ] || chown postgres "$work/patroni"
  for machine in 1 2 3; do members+=${members:+,}m$machine=http://$(address "$etcd_peer_offset" "$machine"); done
  # The user postgres may have no access to the current directory.
  pushd "$work/patroni" >/dev/null || exit
  for machine in 1 2 3; do
    spawn patroni "etcd-$machine" etcd --name "m$machine" --data-dir "etcd-$machine" --initial-cluster "$members" \
      --{listen,advertise}-client-urls="http://$(address "$etcd_offset" "$machine")" \
      --{listen,initial-advertise}-peer-urls="http://$(address "$etcd_peer_offset" "$machine")"
    patroni_processes[machine]=$!
  done
  await etcd etcd-1 curl -fs -m 5 -o /dev/null "http://$(address "$etcd_offset" 1)/health"
  for machine in 1 2 3; do
    patroni_settings "$machine" >"$machine.yml"
    chmod 644 "$machine.yml"
    spawn patroni "patroni-$machine" ${user[@]+"${user[@]}"} "$(command -v patroni)" "$machine.yml"
    patroni_processes[machine]+=" $!"
  done
  popd >/dev/null || exit
  await Patroni patroni-1 has_all_roles
  start_tier patroni postgresql $((base + postgresql_tier_offset)) "$(addresses "$postgresql_offset")"
}

# The settings under "dcs" are those of Patroni's example postgres0.yml and of Debian's template, and the two of the manual's page
# "Replication modes" that put every write on two machines.
patroni_settings() { # machine
  cat <<YAML
scope: orders
name: m$1
restapi:
  listen: $(address "$patroni_offset" "$1")
  connect_address: $(address "$patroni_offset" "$1")
etcd3:
  hosts: $(addresses "$etcd_offset")
bootstrap:
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    maximum_lag_on_failover: 1048576
    synchronous_mode: true
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      use_slots: true
  initdb:
    - encoding: UTF8
    - data-checksums
postgresql:
  listen: $(address "$postgresql_offset" "$1")
  connect_address: $(address "$postgresql_offset" "$1")
  bin_dir: $postgresql_bin
  data_dir: $work/patroni/$1
  pgpass: $work/patroni/$1.pgpass
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator, password: unused}
  pg_hba:
    - host all all $host/32 trust
    - host replication all $host/32 trust
  basebackup:
    checkpoint: fast
  parameters:
    unix_socket_directories: ''
    # A killed server would leave its files in /dev/shm behind.
    dynamic_shared_memory_type: mmap
# A watchdog would restart this computer when Patroni is killed.
watchdog:
  mode: 'off'
YAML
}

has_all_roles() {
  local roles='[.members[] | select(.state == "running" or .state == "streaming") | .role] | sort | join(" ")'
  [ "$(curl -fs -m 5 "http://$(address "$patroni_offset" 1)/cluster" | jq -r "$roles")" = 'leader replica sync_standby' ]
}

# Prints the number of the primary's machine. If there is no primary, any machine that lives will do.
primary_machine() {
  local machine
  for machine in "${!patroni_processes[@]}"; do
    ! curl -fs -m 5 -o /dev/null "http://$(address "$patroni_offset" "$machine")/primary" || break
  done
  echo "$machine"
}

kill_patroni_machine() { # machine
  local pid pids=() file=$work/patroni/$1/postmaster.pid memory=''
  for pid in ${patroni_processes[$1]}; do ! is_child "$pid" || pids+=("$pid"); done
  # PostgreSQL's first process leaves Patroni's process tree.
  if [ -e "$file" ]; then
    pids+=("$(head -n 1 "$file")")
    memory=$(awk 'NR == 7 { print $2 }' "$file")
  fi
  kill_trees ${pids[@]+"${pids[@]}"}
  unset "patroni_processes[$1]"
  # A killed server does not free its shared memory.
  [ -z "$memory" ] || ipcrm -m "$memory"
}

# Without a majority of etcd, Patroni would take long to stop. The HTTP service would first wait for a primary for each order in its queue.
stop_patroni() {
  local machine pid
  for machine in ${patroni_processes[@]+"${!patroni_processes[@]}"}; do kill_patroni_machine "$machine"; done
  for pid in ${children[patroni]-}; do ! is_child "$pid" || kill_trees "$pid"; done
}

# The last server is a standby, which the first HTTP service does not use. Sets the variable survivor to the URL of one that does.
serve_patronis_survivor() {
  start_tier patroni postgresql $((base + survivor_tier_offset)) "$(address "$postgresql_offset" "${!patroni_processes[*]}")"
  survivor=http://$host:$((base + survivor_tier_offset))
}
