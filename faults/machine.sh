#!/usr/bin/env bash
# shellcheck disable=SC2317 # the arguments name the function
# Runs one function on a machine of storm.sh: FUNCTION [MACHINE [PEER [AMOUNT]]]. Each FaultKind has a begin_ and an end_ here.
set -eu
# shellcheck source=faults/hosts.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/hosts.sh"
place=$STORM_PLACE number=${2-} peer=${3-} amount=${4-} patience_seconds=240
root=$place/host$number dns=$(<"$place/dns-id")
export JDK_JAVA_OPTIONS="-Djavax.net.ssl.trustStore=$place/trusted.p12 -Djavax.net.ssl.trustStorePassword=changeit -Dgrapevine.test.raftLogEntries=100"

inside() { nsenter --net="/run/netns/$network-$number" "$@"; }

run() { inside timeout 60 "$root/program/bin/grapevine" "$@" --data "$root/disk/shop"; }

is_running() { [[ -e $root/pid && $(ps -o stat= -p "$(<"$root/pid")") = [^Z]* ]]; }

label() { cut -d. -f1 "$root/name"; } # such as m2

# The reason for its last stop, and the end of its log.
last_words() { tac "$root/log" 2>/dev/null | sed '/^NOTE: Picked up/q' | grep -m 1 'stops (exit code' || true; grep -sv '^\s' "$root/log" | tail -n 3; }

# Starts the machine again if it ends before it answers, except after the exit codes for which systemd would not.
start() { # arguments of serve
  local deadline=$((SECONDS + patience_seconds))
  until is_running && ask /readyz >/dev/null && { [ "${1-}" != --join ] || has_joined; }; do
    if [ "$SECONDS" -ge "$deadline" ] || { ! is_running && last_words | grep -qE 'exit code (2|3|10)\)'; }; then echo "it does not come back: $(last_words)"; exit 1; fi
    is_running || spawn "$@"
    sleep 1
  done
}

ask() { inside curl -fsk --max-time 3 --resolve "$(<"$root/name"):443:127.0.0.1" "${@:2}" "https://$(<"$root/name")$1"; } # path, options of curl

has_joined() { grep -q "r$(label)\.[0-9a-f]* is ACTIVE" "$place"/host?/log; }

# With OMP_NUM_THREADS, nproc counts one core, so the machine gets the flags of a small server.
spawn() {
  # If damage may have hit its own newest records, it cannot know what it has sent. The operator would replace it.
  if [ -e "$root/undamaged.db" ] && last_words | grep -q "may hold this member's own records"; then cp "$root/undamaged.db" "$root"/disk/shop/rm*/replica.db; fi
  LD_PRELOAD=$place/faults.so CLOCK_SHIFT=$root/etc/clock-shift SLOW_DISK=$root/slow OMP_NUM_THREADS=1 \
    nsenter --net="/run/netns/$network-$number" setsid "$root/program/bin/grapevine" serve "$@" --data "$root/disk/shop" </dev/null >>"$root/log" 2>&1 &
  echo $! >"$root/pid"
}

signal() { ! is_running || kill "-$1" "$(<"$root/pid")"; } # name of the signal

stop() { signal "$1"; while is_running; do sleep 0.2; done; pkill -KILL -s "$(<"$root/pid")" || true; } # the same

revive() { is_running || { last_words; start; }; }

new_disk() { rm -f "$root/disk.img"; truncate -s 256M "$root/disk.img"; mkfs.ext4 -q -m 0 "$root/disk.img"; mount -o loop "$root/disk.img" "$root/disk"; }

unmount() { until_true "its disk stays busy" umount "$root/disk"; until_true "its disk stays attached" eval "! losetup -j '$root/disk.img' | grep ."; }

# Two faults of one machine must not work on its disk at the same moment.
lock_disk() { exec 9>"$root/lock"; flock 9; }

# The machine that has voted for itself in the newest term. Now and then that is a candidate that has lost.
leader() { for host in 1 2 3; do on "$host" own_vote; done | sort -n | awk '{ last = $2 } END { print last ? last : 1 }'; }

own_vote() { grep -sl "^votedFor=r$(label)\." "$root"/disk/shop/rm*/forced/*/current/raft-meta | xargs -r sed -n "s/^term=\(.*\)/\1 $number/p"; }

lacks_member() { [ "$(ask /v1/cluster | jq --arg name "$1" 'all(.replicaManagers[]; .name != $name)')" = true ]; } # its name

# Adds this machine to the shop through the machine $peer, and does what the command tells the operator. After $amount seconds, the
# first try is killed.
join() { # options of add-machine
  local name address code
  # The other faults may cut off a try after it has removed the old machine.
  add() { on "$peer" run cluster add-machine "$@" >"$root/steps" 2>&1 || { [ $# != 0 ] && on "$peer" lacks_member "r$2" && on "$peer" run cluster add-machine >"$root/steps" 2>&1; }; }
  until_true "add-machine fails" add "$@"
  while read -r name _ address; do
    case $address in "$subnet".*) add_record "$name" "${address##*.}" ;; *) add_record "$name" "$number"; echo "$name" >"$root/name" ;; esac
  done < <(grep -E "^ +m[0-9]+\.$site  A " "$root/steps")
  code=$(sed -n 's/.*grapevine serve --join //p' "$root/steps")
  [ "${amount:-0}" = 0 ] || { spawn --join "$code"; sleep "$amount"; stop KILL; }
  start --join "$code"
  add_record "$site" "$number"
}

open_wall() { inside nft delete table inet "$1"; }

stripe() { nsenter --net="/run/netns/$network" curl -fsS -H "Authorization: Bearer $stripe_key" ${2+-d "$2"} "$stripe_url/control/$1"; } # control, form

begin_kill() { stop KILL; }
end_kill() { start; }
begin_pause() { signal STOP; }
end_pause() { signal CONT; }
begin_partition() { cut_off partition; }
end_partition() { open_wall partition; }
begin_cut_link() { wall cut "ip saddr $subnet.$peer drop" "ip daddr $subnet.$peer drop"; }
end_cut_link() { open_wall cut; }
begin_one_way() { wall deaf "ip saddr $subnet.$peer drop"; }
end_one_way() { open_wall deaf; }
begin_refused_link() { wall refused "ip saddr $subnet.$peer ip protocol tcp reject with tcp reset"; }
end_refused_link() { open_wall refused; }
begin_lost_packets() { wall loss "numgen random mod 100 < $amount drop" "numgen random mod 100 < $amount drop"; }
end_lost_packets() { open_wall loss; }
begin_slow_disk() { echo "$amount" >"$root/slow"; }
end_slow_disk() { rm "$root/slow"; }
begin_full_disk() { lock_disk; fallocate -l $(($(stat -f -c '%a * %S' "$root/disk") - 1048576)) "$root/disk/filler" || true; cat /dev/zero >>"$root/disk/filler" || true; }
end_full_disk() { lock_disk; rm -f "$root/disk/filler"; sync "$root/disk"; }
begin_clock_jump() { shift_clock "$amount"; }
end_clock_jump() { shift_clock 0; }
begin_clock_far_ahead() { begin_clock_jump; }
end_clock_far_ahead() { end_clock_jump; }
begin_stripe() {
  for plan in refund:stall open:lose-answer capture:lose-answer cancel:error-after; do stripe next "call=${plan%:*}&mishap=${plan#*:}"; done
  # The other faults may hold the next refund up.
  for _ in {1..30}; do [[ $(stripe status) = *'"stalled":0'* ]] || break; sleep 2; done
}
end_stripe() { stripe heal ''; }

# The process stands still first: ext4 may report a sync as done that is under way when it shuts down. A real power cut never does.
begin_power_cut() {
  signal STOP
  wall power drop drop
  while ps -L -o stat= -p "$(<"$root/pid")" | grep -qv '^[TZ]'; do sleep 0.01; done
  lock_disk
  xfs_io -x -c shutdown "$root/disk"
  stop KILL
  unmount
  mount -o loop "$root/disk.img" "$root/disk"
}
end_power_cut() { open_wall power; start; }

# A clean stop moves the write-ahead log into the database. There, the notes of orders are easy to find.
begin_flipped_bits() {
  local file offset
  stop TERM
  file=$(echo "$root"/disk/shop/rm*/replica.db)
  cp "$file" "$root/undamaged.db"
  grep -abo 'r[0-9a-f]*-h[0-9]*-s[0-9]*-[0-9]*' "$file" | cut -d: -f1 | shuf -n 3 | while read -r offset; do
    printf s | dd of="$file" bs=1 seek="$offset" conv=notrunc status=none
  done
}
end_flipped_bits() { start; rm "$root/undamaged.db"; }

# An order that was confirmed with one copy would be lost with its disk, as the API says. So the others get all of them first.
begin_replacement() {
  wall closed 'tcp dport 443 drop' 'tcp sport 443 drop'
  until_true "it does not say which records it has" eval "own_records '==' | grep '[0-9]' >'$root/made'"
  until_true "its records do not reach the others" is_copied "$(<"$root/made")"
  begin_disk_loss
  open_wall closed
}
end_replacement() { join --replace "$(label)"; }
begin_disk_loss() { stop KILL; erase_machine; }
end_disk_loss() { end_replacement; }

# The machine takes orders while it is cut off, and is retired. It stops when it hears that, and then returns with those orders.
begin_retirement() { begin_partition; }
end_retirement() {
  until_true "it cannot be retired" on "$peer" run cluster retire "$(label)"
  end_partition
  until_true "it does not stop" eval '! is_running'
  start
  until_true "it does not hand in its orders" eval "! ls -d $root/disk/shop/rm*/retired-*"
}

# How many of its own records it has (==), or both of the others have (!=).
own_records() { ask /v1/cluster -H "Grapevine-Credential: $(run credential)" | jq -e --arg own "r$(label)" "[.replicaManagers[] | select(.name $1 \$own) | .replicaTimestamp[\$own] // 0] | min"; }

is_copied() { [ "$(own_records '!=')" -ge "$1" ]; } # how many of its records

erase_machine() { delete_record "$site" "$number"; delete_record "$(<"$root/name")" "$number"; unmount; new_disk; }

begin_leave() { until_true "it cannot leave" on "$peer" run cluster leave "$(label)"; stop TERM; erase_machine; }
end_leave() { join; }

begin_upgrade() { stop TERM; ln -sfn "$place/new" "$root/program"; }
end_upgrade() { start; [ "$number" != 3 ] || until_true "the upgrade does not finish" run serve --finish-upgrade; }

counts() {
  echo "$(nsenter --net="/run/netns/$network" curl -fsS 'http://127.0.0.1:8025/api/v1/messages?limit=1' | jq .total) emails"
  echo "$(find "$place/backups/snapshots" -type f | wc -l) backups kept"
  echo "$(cat "$place"/host?/log | grep -c 'purged erased data') purges"
  echo "$(cat "$place"/host?/log | grep -c 'was repaired from the snapshot') snapshots installed"
  echo "$(cat "$place"/host?/log | grep -c 'is damaged') damaged rows noticed"
}

case $1 in start) start "${@:3}" ;; run) run "${@:3}" ;; *) "$1" ;; esac
