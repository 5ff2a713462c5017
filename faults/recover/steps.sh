# shellcheck shell=bash
# The steps that the cases of recover.sh share. A case runs on the host 1, unless it says otherwise.
# shellcheck disable=SC2154 # hosts.sh declares the variables

# --- judging -------------------------------------------------------------------------------------------------------

wrong() { echo "$1" >&2; exit 1; } # reason

exits_with() { # exit code, command to type
  local code=0
  typed "$2" || code=$?
  [ "$code" = "$1" ] || wrong "'$2' exited with $code, not $1: $(gist)"
}

gist() { { grep -m 1 -E '^(grapevine|WARNING|Unknown|Error|Exception)' "$place/output" || tail -n 1 "$place/output"; } | cut -c 1-200; }

said() { grep -qiE -- "$1" "$place/output"; } # pattern

# The orders are known by their notes.
has_orders() { # notes, in alphabetical order
  local found
  found=$(all_orders | jq -sr 'map(.note) | sort | join(" ")')
  [ "$found" = "$*" ] || wrong "the shop has the orders '$found', not '$*'"
}

status_of() { outside curl -s -o /dev/null -w '%{http_code}' --cacert "$place/trusted.pem" --max-time 20 "$@" || true; } # arguments of curl

is_open() { [ "$(status_of "$url/readyz")" = 200 ]; }

has_expired() { as_owner GET "/v1/orders/$1" | jq -e '.status == "EXPIRED"'; } # order

is_running() { inside systemctl is-active --quiet grapevine; }

problems_have() { as_owner GET /v1/office/problems | jq -e "any(.problems[]; $1)"; } # condition of jq

# From now on, calls prints how many connections this host has opened to these ports.
count_calls() { # ports, with commas
  ip netns exec "$network-$number" nft "add table inet calls; add chain inet calls out { type filter hook output priority 0; };
    add rule inet calls out oif eth0 tcp dport { $1 } tcp flags syn / syn,ack counter"
}

calls() { ip netns exec "$network-$number" nft list table inet calls | sed -nE 's/.* packets ([0-9]+) .*/\1/p'; }

# --- servers -------------------------------------------------------------------------------------------------------

start_shop() {
  inside systemctl restart grapevine
  until_true "the shop did not open" is_open
}

# The shop ends without warning, and its data is gone.
lose_shop() {
  inside sh -c "systemctl kill --signal KILL grapevine; systemctl stop grapevine copy; systemctl reset-failed grapevine; umount $data
    find $data -mindepth 1 -delete; rm -rf /root/copy" 2>/dev/null
}

restore_exits_with() { # exit code, more options
  cp "$place/kit.txt" "$root/root"
  exits_with "$1" "grapevine restore --kit kit.txt ${2---data $data}"
}

point_name_here() {
  delete_record "$site" '[12]'
  add_record "$site" "$number"
}

restore_here() { # more options
  restore_exits_with 0 "--data $data${1:+ $1}"
  point_name_here
  until_true "the restored shop did not open" is_open
}

# --- backups -------------------------------------------------------------------------------------------------------

# Presses "Test a restore", which also makes a backup.
back_up() {
  local before
  before=$(backups_have '.progress.restoredAt // "never"')
  drill
  until_true "the drill did not end" backups_have '.progress.drilling | not'
  backups_have ".progress.restoredAt // \"never\" | . != $before" ||
    wrong "the drill failed: $(as_owner GET /v1/office/problems | jq -r '[.problems[].message] | join(" ")')"
}

in_repository() { # arguments of restic
  RESTIC_PASSWORD=$(sed -n 's/^Backup password: //p' "$place/kit.txt") restic --quiet --no-cache --no-lock -r "$place/sftp/shop" "$@"
}

snapshots() { in_repository snapshots --json | jq -r '.[].id' | sort; }

at() { date -d "$1" '+%F %T'; } # a time such as "3 hours ago"

# Makes a backup, and replaces it with one of another date. The other backups of the last hour go too, as if they had never been made.
back_up_at() { # time, command that changes the backup's files
  local recent files
  back_up
  recent=$(in_repository snapshots --json | jq --arg from "$(at '1 hour ago')" --arg to "$(at '1 hour')" \
    'map(select(.time | sub("T"; " ") | . > $from and . < $to)) | sort_by(.time)')
  files=$(mktemp -d -p "$place")
  in_repository restore "$(jq -r '.[-1].id' <<<"$recent")" --target "$files"
  (cd "$files" && "${2:-true}" && in_repository backup --time "$1" --host m1 --tag "$(jq -r '.[-1].tags // [] | join(",")' <<<"$recent")" -- *)
  jq -r '.[].id' <<<"$recent" | (cd "$place/sftp/shop/snapshots" && xargs rm)
}
