#!/usr/bin/env bash
# Breaks a shop of three machines with all kinds of faults at once, and checks what its customers were told.
set -eu
faults=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=faults/hosts.sh
. "$faults/hosts.sh"
kinds=kill,power-cut,pause,partition,cut-link,one-way,refused-link,lost-packets,slow-disk,full-disk,flipped-bits,clock-jump,replacement,leave,stripe

usage() {
  cat <<USAGE
Usage: sudo faults/storm.sh MINUTES [options]        for example: sudo faults/storm.sh 3

Opens a shop on three machines, and breaks them in bursts while people order and pay. docs/storm.md explains what it needs and checks.

  --seed N             chooses the faults (default: random)
  --only KIND,...      some of $kinds;
                       or disk-loss, retirement and clock-far-ahead, which run without payments
  --cycles N           one fault after another, N times, in place of MINUTES. With --one, each hits only one machine
  --archive DIR        the unpacked archive (default: the one that ./mvnw -Pdist -DskipTests package leaves in dist/target)
  --upgrade-from DIR   starts from this unpacked archive of the last release, and upgrades during the storm
  --bug NAME           puts a bug from faults/bugs into the program, which the storm must then find
  --rate N             calls per second of the customers who pay at the door (default 2)
  --history FILE       where the history is kept (default: storm-SEED.jsonl); "grapevine check history FILE" checks it again
  --keep               keeps the disks and logs too, as a run with violations does

The last line is 'N faults, N calls, 0 violations'; with --cycles, once all is read back, it is 'N cycles, M acknowledged, 0 lost, 0 duplicated'.
Exit codes: 0 no violation; 1 violations, or the shop did not open; 2 wrong arguments; 3 this machine lacks something.
USAGE
}

wrong() { echo "storm.sh: $1; see faults/storm.sh --help" >&2; exit 2; }

arguments=("$@") all=,$kinds,disk-loss,retirement,clock-far-ahead, count='' seed=$RANDOM$RANDOM style=OVERLAPPING rate=2 old='' bug='' history='' keep=false
archive=$(echo "$dist"/target/grapevine-*/)
while [ $# -gt 0 ]; do
  case $1 in
    --help | -h) usage; exit 0 ;;
    --keep) keep=true ;;
    --one) style=ONE_MACHINE ;;
    --cycles) style=${style/OVERLAPPING/SINGLE} ;;
    --seed | --only | --archive | --upgrade-from | --bug | --rate | --history | --port)
      [ -n "${2-}" ] || wrong "$1 needs a value"
      # --port is for callers of the older scripts. The namespaces have all ports to themselves.
      case $1 in --seed) seed=$2 ;; --only) kinds=$2 ;; --archive) archive=$2 ;; --upgrade-from) old=$2 ;; --bug) bug=$2 ;; --rate) rate=$2 ;; --history) history=$2 ;; esac
      shift ;;
    -*) wrong "unknown option $1" ;;
    *) count=$1 ;;
  esac
  shift
done
[[ $count =~ ^[1-9][0-9]{0,2}$ && $count -le 120 ]] || wrong "give the minutes or cycles as a number from 1 to 120; for more, use several seeds"
[[ $seed =~ ^[0-9]{1,18}$ && $rate =~ ^[1-9][0-9]{0,2}$ ]] || wrong "--seed takes a number, and --rate one from 1 to 999"
for kind in ${kinds//,/ }; do [[ $all = *,$kind,* ]] || wrong "there is no fault '$kind'"; done
for file in "$archive/bin/grapevine" ${old:+"$old/bin/grapevine"} ${bug:+"$faults/bugs/$bug.patch"}; do [ -f "$file" ] || wrong "there is no file $file"; done
need_internet cc mkfs.ext4 nsenter restic unshare xfs_io
# In a mount namespace of its own, no disk stays mounted after the storm, and all its processes use the test's DNS.
[ -n "${STORM_PLACE-}" ] || STORM_PLACE=$(mktemp -d) exec unshare --mount "$0" "${arguments[@]}"
place=$STORM_PLACE archive=$(realpath "$archive") history=${history:-storm-$seed.jsonl}
export GRAPEVINE_NETWORK=$network GRAPEVINE_ARCHIVES=$archive/../class-archives

clean_up() {
  [[ $? =~ ^(0|130)$ ]] || keep=true
  exec >&2
  for file in "$place"/host?/pid; do [ ! -e "$file" ] || pkill -KILL -s "$(<"$file")" || true; done
  stop_internet
  $keep || end
}
trap clean_up EXIT
trap 'exit 130' INT TERM HUP

# Compiles the patched sources into the jar of their module.
plant_bug() {
  local sources
  cp -a "$archive" "$place/new"
  mapfile -t sources < <(sed -n 's|^+++ b/||p' "$faults/bugs/$bug.patch")
  (cd "$faults/.." && cp --parents "${sources[@]}" "$place")
  (cd "$place" && git apply "$faults/bugs/$bug.patch" && javac -proc:none -nowarn -cp 'new/lib/jars/*' -d classes "${sources[@]}")
  jar --update --file "$place/new/lib/jars/${sources[0]%%/*}"-[0-9]*.jar -C "$place/classes" .
}

machine() { "$faults/machine.sh" "$@"; }

step "opens a shop on three machines for the seed $seed" >&2
if [ -n "$bug" ]; then plant_bug; else ln -s "$archive" "$place/new"; "$archive/lib/scripts/class-archives.sh" >&2; fi
[ -z "$old" ] || kinds+=,upgrade
cc -O2 -shared -fPIC -o "$place/faults.so" "$faults/clock_shift.c" "$faults/slow_disk.c" -ldl
mkdir -p /run/netns && mount -t tmpfs netns /run/netns
start_internet "$place/new/bin/grapevine"
echo "$dns" >"$place/dns-id"
mount --bind "/etc/netns/$network/resolv.conf" /etc/resolv.conf
for number in 1 2 3; do
  root=$place/host$number
  mkdir -p "$root/disk" "$root/etc"
  ln -s "$(realpath "${old:-$place/new}")" "$root/program"
  connect_host; reach_stand_in; shift_clock 0
done
# Only now, because "ip netns exec" would keep a copy of each earlier mount alive.
for number in 1 2 3; do machine new_disk "$number"; done
add_record "$site" 1
echo "$site" >"$place/host1/name"
# --no-expiry: the checks expect only the changes that people made.
# shellcheck disable=SC2086 # the options are words
machine start 1 "$site" $test_options --no-expiry --scrub-rows 200
url=https://$site
quietly machine run 1 serve --set-up
set_up_shop "$(set_up_link)"
connect_mail_and_stripe
quietly machine run 1 serve --backup-to "$place/backups" --save-kit "$place/kit.txt"
for number in 2 3; do machine join "$number" 1; done
echo "m1.$site" >"$place/host1/name"
step "begins the storm; the history goes to $history, the logs to $place" >&2
nsenter --net="/run/netns/$network" "$place/new/bin/grapevine" check storm "$count" --seed "$seed" --rate "$rate" --faults "$kinds" --style "$style" \
  --world "$place" --script "$faults/machine.sh" --history "$history" --owner "$owner_name" --password "$owner_password" \
  --stripe-url "$stripe_url" --stripe-key "$stripe_key"
