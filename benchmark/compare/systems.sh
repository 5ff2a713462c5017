# shellcheck shell=bash
# Sourced by compare.sh and failover.sh: starts the systems, finds their processes and stops them.

# Offsets from BASE. Grapevine's front end listens on BASE itself.
readonly replica_offset=100 before_offset=400 redis_offset=201 redis_tier_offset=210 postgresql_offset=301 postgresql_tier_offset=310
readonly start_seconds=120
declare -A children # for each system, the ids of its processes that are children of this one

# The HTTP service runs in the same kind of JVM as a front end, with more memory than it needs.
# shellcheck disable=SC2207 # one flag or none
readonly java=("${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx512m -XX:+UseSerialGC -Xshare:auto $(huge_pages_flag)
  -cp "$root/benchmark/target/grapevine-benchmark.jar")

url_of() { # system
  case $1 in
    grapevine) echo "http://$host:$base" ;;
    before) echo "http://$host:$((base + before_offset))" ;;
    redis) echo "http://$host:$((base + redis_tier_offset))" ;;
    postgresql | patroni) echo "http://$host:$((base + postgresql_tier_offset))" ;;
  esac
}

ports_of() { # system
  case $1 in
    grapevine) ports_of_cluster "$base" ;;
    before) ports_of_cluster $((base + before_offset)) ;;
    redis) seq $((base + redis_offset)) $((base + redis_offset + 2)); echo $((base + redis_tier_offset)) ;;
    postgresql) seq $((base + postgresql_offset)) $((base + postgresql_offset + 2)); echo $((base + postgresql_tier_offset)) ;;
    patroni) ports_of_patroni ;;
  esac
}

ports_of_cluster() { # first port
  if $serve; then seq "$1" $(($1 + 2)); else echo "$1"; fi
  seq $(($1 + replica_offset)) $(($1 + replica_offset + 2))
}

refuse_busy_ports() {
  local system port
  for system in "${systems[@]}"; do
    for port in $(ports_of "$system"); do
      ! is_listening "$port" || fail "port $port is taken by another program: choose others with --port"
    done
  done
}

is_listening() { (exec 3<>"/dev/tcp/$host/$1") 2>/dev/null; }

start_systems() {
  local system
  for system in "${systems[@]}"; do
    say "starting $system"
    "start_$system"
  done
}

# Runs a command as a child of this process. Ctrl-C in the terminal does not reach it; stop_systems ends it.
spawn() { # system log command ...
  local system=$1 log=$work/logs/$2.log
  shift 2
  set -m
  "$@" </dev/null >"$log" 2>&1 &
  set +m
  children[$system]+=" $!"
}

await() { # name, log, command that succeeds when it has started
  local what=$1 log=$work/logs/$2.log deadline=$((SECONDS + start_seconds))
  shift 2
  until "$@"; do
    if [ "$SECONDS" -ge "$deadline" ]; then
      say "$what does not start; the last lines of its log:"
      tail -n 5 "$log" >&2
      exit 1
    fi
    sleep 0.1
  done
}

start_tier() { # system, redis|postgresql, port, the store's addresses
  spawn "$1" "tier-$3" "${java[@]}" grapevine.benchmark.tier.BaselineMain "$2" --port "$3" --store "$4" --copies "$copies"
  await "the HTTP service on top of $2" "tier-$3" is_listening "$3"
}

# --- Grapevine ---------------------------------------------------------------------------------------------------

start_grapevine() { start_clone grapevine "$root" "$base"; }

start_before() { start_clone before "$earlier" $((base + before_offset)); }

start_clone() { if $serve; then start_machines "$@"; else start_cluster "$@"; fi; } # system checkout port

start_machines() { # system checkout port
  local number name join=() compilers=()
  # Serve chooses its compilers by itself and has no option for them, in older releases too.
  ! $first_compiler || compilers=(env "JDK_JAVA_OPTIONS=${JDK_JAVA_OPTIONS-} -XX:TieredStopAtLevel=1")
  for ((number = 1; number <= copies; number++)); do
    name=$1-m$number
    [ "$number" = 1 ] || join=(--join "$("$2/grapevine" cluster add-machine --json --data "$work/$1-m1" | jq -r .code)")
    spawn "$1" "$name" ${compilers[@]+"${compilers[@]}"} "$2/grapevine" serve --data "$work/$name" --port $(($3 + number - 1)) \
      ${join[@]+"${join[@]}"}
    await "machine $number" "$name" grep -qs '^  orders ' "$work/logs/$name.log"
  done
  open_restaurant "$1" "$2"
}

# A real shop has no demo, so this makes a restaurant with the dishes of order.json.
open_restaurant() { # system checkout
  local url link session='' restaurant dish login='"name": "Owner", "password": "invented words for a benchmark"'
  url=$(url_of "$1")
  link=$("$2/grapevine" serve --set-up --data "$work/$1-m1")
  as_operator POST /v1/links/use "{\"secret\": \"${link#*#}\", $login}" >/dev/null
  session=$(as_operator POST /v1/sessions "{$login}" | jq -er .session) || exit
  restaurant=$(as_operator POST /v1/restaurants '{"name": "Burgers", "postcode": "DH1 3LE"}' | jq -er '.id // .restaurantId') || exit
  as_operator PUT "/v1/restaurants/$restaurant/hours" '{"hours": {"mon-sun": "00:00-00:00"}}' >/dev/null
  as_operator PUT "/v1/restaurants/$restaurant/outage-policy" '{"pauseWithoutKitchen": false}' >/dev/null
  # Nobody pays for these orders. An older checkout has no limits to remove.
  if grep -q setUnpaidLimits "$2/docs/openapi.yaml"; then
    as_operator PUT "/v1/restaurants/$restaurant/unpaid-limits" '{"perCustomer": null, "perNumber": null, "perAddress": null, "doorTotalPence": null}' >/dev/null
  fi
  for dish in 'Classic beef burger' 'Skin-on chips' 'Vanilla milkshake'; do
    as_operator POST "/v1/restaurants/$restaurant/menu/items" "{\"category\": \"Menu\", \"name\": \"$dish\", \"pricePence\": 650}"
  done >"$work/dishes"
  jq -c --arg id "$restaurant" --slurpfile dishes "$work/dishes" \
    '.restaurantId = $id | reduce range(3) as $i (.; .lines[$i].itemId = $dishes[$i].id)' "$here/order.json" >"$work/order-$1.json"
}

as_operator() { # method path JSON
  curl -sS --fail-with-body --retry 5 -X "$1" ${session:+-H "Authorization: Bearer $session"} -H "Idempotency-Key: $(cat /proc/sys/kernel/random/uuid)" \
    -H 'Content-Type: application/json' -d "$3" -o "$work/answer" "$url$2" || fail "$1 $2 was refused: $(cat "$work/answer")"
  cat "$work/answer"
}

order_of() { if [ -e "$work/order-$1.json" ]; then echo "$work/order-$1.json"; else echo "$here/order.json"; fi; } # system

# On a busy machine the start may take longer than launch.sh allows, so this tries again.
start_cluster() { # system checkout port
  local try log=$work/logs/launch-$1.log jit=full
  # Left to itself, launch.sh would give a demo only the first compiler on most machines.
  ! $first_compiler || jit=quick
  for try in 1 2 3; do
    GRAPEVINE_JIT=$jit "$2/launch.sh" --detach --data "$work/$1" --port "$3" 1 3 0 >"$log" 2>&1 && return
  done
  fail "the Grapevine in $2 did not start in $try tries: $(tail -n 5 "$log")"
}

# --- Redis -------------------------------------------------------------------------------------------------------

start_redis() {
  local primary=$((base + redis_offset)) port follow
  for ((port = primary; port < primary + copies; port++)); do
    follow=()
    [ "$port" = "$primary" ] || follow=(--replicaof "$host $primary")
    mkdir -p "$work/redis/$port"
    spawn redis "redis-$port" redis-server --bind "$host" --port "$port" --dir "$work/redis/$port" --daemonize no \
      --save '' --appendonly yes --appendfsync always --auto-aof-rewrite-percentage 0 --repl-diskless-sync-delay 0 \
      ${follow[@]+"${follow[@]}"}
    await "Redis" "redis-$port" is_listening "$port"
  done
  [ "$copies" = 1 ] || await "Redis' replication" "redis-$primary" has_both_replicas "$primary"
  start_tier redis redis $((base + redis_tier_offset)) "$host:$primary"
}

has_both_replicas() { # port
  [ "$(redis-cli -h "$host" -p "$1" info replication | grep -c 'state=online')" = 2 ]
}

# --- PostgreSQL --------------------------------------------------------------------------------------------------

start_postgresql() {
  local primary=$((base + postgresql_offset)) data=$work/postgresql
  mkdir "$data"
  [ "$EUID" -ne 0 ] || chown postgres "$data"
  # The user postgres may have no access to the current directory.
  cd "$data" || exit
  as_postgres "$postgresql_bin/initdb" -D "$data/1" -A trust -U postgres >"$work/logs/initdb.log" 2>&1 ||
    fail "initdb failed: $(tail -n 1 "$work/logs/initdb.log")"
  as_postgres tee -a "$data/1/postgresql.conf" >/dev/null <<CONF
listen_addresses = '$host'
port = $primary
unix_socket_directories = '$data'
max_connections = 100
shared_buffers = 512MB
max_wal_size = 4GB
wal_level = replica
max_wal_senders = 8
hot_standby = on
synchronous_commit = on
CONF
  start_server 1
  [ "$copies" = 1 ] || start_standbys "$primary" "$data"
  cd "$root" || exit
  start_tier postgresql postgresql $((base + postgresql_tier_offset)) "$host:$primary"
}

start_standbys() { # the primary's port, the directory of all servers
  local primary=$1 data=$2 standby
  for standby in 2 3; do
    as_postgres "$postgresql_bin/pg_basebackup" -h "$host" -p "$primary" -U postgres -D "$data/$standby" -R -c fast ||
      fail "PostgreSQL's standby $standby could not be made"
    as_postgres tee -a "$data/$standby/postgresql.auto.conf" >/dev/null <<CONF
port = $((primary + standby - 1))
primary_conninfo = 'host=$host port=$primary user=postgres application_name=standby$standby'
CONF
    start_server "$standby"
  done
  sql -c "alter system set synchronous_standby_names = 'ANY 1 (standby2, standby3)'" -c 'select pg_reload_conf()' \
    >/dev/null || fail "PostgreSQL's standbys could not be made synchronous"
  await "PostgreSQL's replication" postgresql-1 has_both_standbys
}

# PostgreSQL refuses to run as root.
as_postgres() { if [ "$EUID" -eq 0 ]; then runuser -u postgres -- "$@"; else "$@"; fi; }

start_server() { # 1, 2 or 3
  as_postgres "$postgresql_bin/pg_ctl" -D "$work/postgresql/$1" -w -l "$work/postgresql/$1.log" start \
    >"$work/logs/postgresql-$1.log" 2>&1 || fail "PostgreSQL $1 does not start: $(tail -n 1 "$work/postgresql/$1.log")"
}

sql() { "$postgresql_bin/psql" -q -A -t -h "$host" -p $((base + postgresql_offset)) -U postgres "$@"; }

has_both_standbys() { [ "$(sql -c "select count(*) from pg_stat_replication where sync_state = 'quorum'")" = 2 ]; }

# --- processes ---------------------------------------------------------------------------------------------------

# Prints the first process of each process tree of a system. Its descendants count with it.
roots_of() { # system
  local file
  echo "${children[$1]-}"
  case $1 in
    grapevine | before) for file in "$work/$1"/run/*.pid; do [ ! -e "$file" ] || cut -d' ' -f1 "$file"; done ;;
    postgresql) for file in "$work"/postgresql/[123]/postmaster.pid; do head -n 1 "$file"; done ;;
  esac
}

# Stops only what this run started: its own children by id, Grapevine and PostgreSQL through their own data directories.
stop_systems() {
  local system pid standby
  [ -n "$work" ] || return 0
  [ ! -e "$work/patroni" ] || stop_patroni
  for system in ${children[@]+"${!children[@]}"}; do
    for pid in ${children[$system]}; do ! is_child "$pid" || kill -TERM "$pid"; done
  done
  [ ! -e "$work/grapevine/cluster.conf" ] || "$root/launch.sh" --stop --data "$work/grapevine" >/dev/null
  [ ! -e "$work/before/run" ] || "$earlier/launch.sh" --stop --data "$work/before" >/dev/null
  for standby in 3 2 1; do
    [ ! -e "$work/postgresql/$standby/postmaster.pid" ] ||
      as_postgres "$postgresql_bin/pg_ctl" -D "$work/postgresql/$standby" -m immediate -w stop >/dev/null
  done
  wait
}

is_child() { [ "$(sed 's/.*) . //; s/ .*//' "/proc/$1/stat" 2>/dev/null)" = "$$" ]; }
