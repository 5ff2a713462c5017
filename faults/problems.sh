#!/usr/bin/env bash
# Causes each problem of a shop for real, and checks that it appears, sends one alert, and clears. See --help.
set -eu -o pipefail

here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=faults/hosts.sh
. "$here/hosts.sh"
# shellcheck source=faults/storage.sh
. "$here/storage.sh"

readonly parts=(destinations machines delays) appear_seconds_max=60 listener_port=8099
asked=1 # the host whose doctor is asked
# The operator of these scripts has only a password, and leaves the backups at a former destination.
faults='[.problems[] | select(.code != "NO_SECOND_FACTOR" and .code != "OLD_BACKUPS_REMAIN")]'
failures=0 damaged='' due=''

usage() {
  cat <<HELP
Usage: faults/problems.sh PART [PACKAGE.deb [SYSTEM.tar]]

Causes the problems of a shop, and checks that each appears in 'grapevine doctor' within $appear_seconds_max s, and clears when it is mended.

  destinations   One machine takes orders while the destination of its backups is full, gone, slow, locked, damaged or refuses
                 the login. Each time, the kit must still restore afterwards. About 15 minutes.
  machines       Three machines are upgraded, which must send no alert. Then several things go wrong at once, and each must send one
                 alert when it begins and one when it ends. About 25 minutes.
  delays         Two machines run different releases for an hour. Meanwhile their backups fail, are slow and are damaged, and no
                 drill passes for days. Each serious problem must send one alert and one ending. About 70 minutes, mostly idle.

Exit codes: 0 all as expected; 1 not; 2 wrong arguments; 3 this machine lacks something that the script needs.
HELP
}

main() {
  [[ " ${parts[*]} --help -h " = *" ${1-none} "* ]] || { usage >&2; exit 2; }
  read_arguments "${1/#[a-z]*/1}" "${@:2}"
  need_storage cc
  start_world
  step "opens a shop"
  on 1 new_host "$system"
  start_storage
  unless_failing open_shop
  "try_$1"
  echo "$failures wrong"
  [ "$failures" -eq 0 ]
}

check() { # what is checked, wanted, found
  [ "$2" = "$3" ] || { echo "WRONG: $1: wanted $2, but found $3"; failures=$((failures + 1)); }
}

listed() { { on "$asked" inside grapevine doctor --json || true; } | jq -e --arg code "$1" '.problems[] | select(.code == $code)'; } # code

is_clear() { ! listed "$1"; } # code

within() { # seconds, what is wrong if it never becomes true, command
  local deadline=$((SECONDS + $1))
  until "${@:3}" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "$2" >&2; on "$asked" inside sh -c 'grapevine doctor; journalctl --no-pager -n 30 -u grapevine' >&2; exit 1; }
    sleep 2
  done
}

appears() { # code, when it was caused or became a problem
  local seconds
  within 900 "$1 did not appear" listed "$1"
  seconds=$(($(listed "$1" | jq -s '.[0].since | fromdate') - $2))
  echo "$1 after $seconds s: $(listed "$1" | jq -sr '.[0] | "\(.message) \(.advice)"')"
  check "$1 within a minute" 1 $((seconds <= appear_seconds_max))
}

clears() { within 400 "$1 did not clear" is_clear "$1"; } # code

# --- destinations --------------------------------------------------------------------------------------------------

drill_and_wait() { drill; within 200 "the drill did not end" backups_have '.progress.drilling | not'; }

kit_works() {
  cp "$place/kit.txt" "$root/root"
  inside grapevine restore --kit /root/kit.txt --dry-run >"$place/output"
}

# A backup is asked for, where the shop would wait up to five minutes for its next one.
trouble() { # heading, code, function that causes it, function that mends it, what else is checked: kit (the default) or alerts
  local began checked=${5:-kit}
  step "$1"
  "$3"
  began=$(date +%s)
  drill
  appears "$2" "$began"
  [ "$checked" != alerts ] || told_once New "$2"
  "$4"
  drill_and_wait
  clears "$2"
  if [ "$checked" = alerts ]; then told_once This "$2"; else on 1 kit_works; fi
}

fill_sftp() { cat /dev/zero >"$place/sftp/filler" 2>/dev/null || true; }
empty_sftp() { rm "$place/sftp/filler"; }
stop_sftp() { stop_service sftp; }
hide_folder() { mv "$place/sftp/shop" "$place/sftp/hidden"; }
show_folder() { mv "$place/sftp/hidden" "$place/sftp/shop"; }
change_s3_secret() { start_s3 another; }
restore_s3_secret() { start_s3 "$s3_secret"; }

# A second call flips it back.
flip_bit() {
  local byte
  damaged=${damaged:-$(find "$place/sftp/shop/data" -type f -printf '%s %p\n' | sort -n | tail -n 1 | cut -d' ' -f2-)}
  byte=$(od -An -tu1 -j 40 -N 1 "$damaged")
  printf '%b' "\\0$(printf %o $((byte ^ 1)))" | dd of="$damaged" bs=1 seek=40 conv=notrunc status=none
}

# Leaves the lock of a backup, by killing it as soon as that is there.
kill_a_backup() {
  drill
  until [ -n "$(ls "$place/sftp/shop/locks")" ]; do sleep 0.02; done
  on 1 inside sh -c 'systemctl kill --signal KILL grapevine'
  within 90 "the shop did not come back" call GET /v1/settings
}

# Kills another machine's restic while it has the exclusive lock, and waits for a new password.
lock_from_elsewhere() {
  remove_locks
  mkfifo "$place/silence"
  # shellcheck disable=SC2016 # for the inner shell
  RESTIC_PASSWORD=$(sed -n 's/^Backup password: //p' "$place/kit.txt") unshare --uts \
    sh -c 'hostname elsewhere; exec restic --no-cache -r "$0" key passwd' "$place/sftp/shop" <>"$place/silence" >/dev/null 2>&1 &
  within 30 "restic took no lock" compgen -G "$place/sftp/shop/locks/$(printf '[0-9a-f]%.0s' {1..64})"
  kill -KILL $!
  wait $! 2>/dev/null || true
}

remove_locks() { rm -f "$place/sftp/shop/locks"/*; }

slow_down() { # bytes a second, bytes at once
  ip netns exec "$network" nft "add table inet slow; add chain inet slow in { type filter hook input priority 0; };
    add rule inet slow in tcp dport 22 limit rate over $1 bytes/second burst $2 bytes drop"
}

speed_up() { ip netns exec "$network" nft delete table inet slow; }

try_destinations() {
  local began
  unless_failing on 1 back_up_to s3 shop
  start_flow patient_customer
  trouble "the S3 server refuses the login" BACKUP_FAILED change_s3_secret restore_s3_secret
  stop_service s3
  unless_failing on 1 back_up_to sftp shop
  trouble "the destination is full" BACKUP_FAILED fill_sftp empty_sftp
  trouble "its server is gone" BACKUP_FAILED stop_sftp start_sftp
  trouble "its folder is gone" BACKUP_FAILED hide_folder show_folder
  trouble "a bit is flipped" DRILL_FAILED flip_bit flip_bit
  step "a killed backup leaves its lock"
  kill_a_backup
  drill_and_wait
  check "problems after a killed backup" '[]' "$(on 1 inside grapevine doctor --json | jq -c "$faults")"
  trouble "another machine has left an exclusive lock" BACKUP_FAILED lock_from_elsewhere remove_locks
  step "the destination is slow"
  slow_down 300 1500
  drill
  # A backup counts as failed when it has taken two minutes longer than its size explains.
  began=$(($(date +%s) + 120 + $(du -sb "$place/host1$data/backup/shop" | cut -f1) / 51200))
  appears BACKUP_FAILED "$began"
  speed_up
  drill_and_wait
  clears BACKUP_FAILED
  stop_flow
  count_flow | tee "$place/counted"
  check "orders" "0 lost, 0 doubled" "$(cut -d' ' -f3- "$place/counted")"
}

# --- machines ------------------------------------------------------------------------------------------------------

# It stands for a push service and a monitoring service, and notes the first line of each request.
start_listener() {
  local public
  cat >"$place/listener" <<LISTENER
#!/bin/sh
head -n 1 >>"$place/requests"
printf 'HTTP/1.1 201 Created\r\nContent-Length: 0\r\nConnection: close\r\n\r\n'
LISTENER
  chmod +x "$place/listener"
  : >"$place/requests"
  replace_service listener socat "TCP-LISTEN:$listener_port,bind=$services_address,fork,reuseaddr" "EXEC:$place/listener"
  as_owner PUT /v1/address-exceptions "{\"addresses\": [\"storage.test:$listener_port\"]}" >/dev/null
  public=$(openssl ecparam -genkey -name prime256v1 | openssl ec -pubout -outform DER 2>/dev/null | tail -c 65 | basenc --base64url -w0 | tr -d =)
  as_owner POST /v1/push-subscriptions \
    "{\"purpose\": \"CUSTOMER\", \"endpoint\": \"http://storage.test:$listener_port/push\", \"p256dh\": \"$public\", \"auth\": \"AAAAAAAAAAAAAAAAAAAAAA\"}" >/dev/null
  as_owner PUT /v1/office/ping "{\"url\": \"http://storage.test:$listener_port/ping\"}" >/dev/null
}

requests() { grep -c " /$1 " "$place/requests" || true; } # push or ping

has_more() { [ "$(requests "$1")" -gt "$2" ]; } # push or ping, how many there were

# The first line of each paragraph in the operator's emails.
alerts() {
  local id
  for id in $(outside curl -fsS "http://127.0.0.1:8025/api/v1/search?limit=1000&query=subject:problem" | jq -r '.messages[].ID'); do
    outside curl -fsS "http://127.0.0.1:8025/api/v1/message/$id" | jq -r .Text
  done | grep -E '^(New|Still there|This has ended)' || true
}

is_told() { [ "$(alerts | grep -c "^$1.*($2)")" -gt 0 ]; } # New or This, code

told_once() { # New or This, codes
  local code
  for code in "${@:2}"; do within 400 "no alert says '$1' about $code" is_told "$1" "$code"; done
  for code in "${@:2}"; do check "alerts '$1' about $code" 1 "$(alerts | grep -c "^$1.*($code)")"; done
}

forget_alerts() { outside curl -fsS -o /dev/null -X DELETE http://127.0.0.1:8025/api/v1/messages; }

healthy_evening() {
  local host pings
  step "takes orders while one machine after another is upgraded"
  newer_package "$place/newer.deb"
  forget_alerts
  pings=$(requests ping)
  start_flow patient_customer
  for host in 1 2 3; do
    unless_failing on "$host" install_package "$place/newer.deb"
    # The renewal of one certificate becomes due a few minutes from now.
    [ "$host" != 2 ] || on 2 age_certificates "$due" "m2.$site"
    [ "$host" != 3 ] || { on 3 prepare_clock; on 3 use_small_disk; }
    unless_failing on "$host" typed 'grapevine serve'
  done
  sleep 90 # longer than a problem needs to send an alert
  stop_flow
  echo "$(count_flow); $(alerts | wc -l) alerts, $(($(requests ping) - pings)) pings"
  check "alerts of a healthy evening" '' "$(alerts)"
  check "pings of a healthy evening" 1 $(($(requests ping) > pings))
}

many_at_once() {
  local began pings code codes=(MACHINE_DOWN STRIPE_FAILING ERASURE_STUCK DISK_ALMOST_FULL CLOCK_WRONG CERTIFICATE_NOT_RENEWED RESTAURANT_PAUSED)
  step "loses m1, and six more things go wrong"
  call POST /v1/accounts "{\"name\": \"Leaver\", \"password\": \"$owner_password\", \"role\": \"CUSTOMER\"}" >/dev/null
  asked=2 url=https://m3.$site began=$(date +%s)
  on 1 pull_plug
  on 3 inside fallocate -l 900M "$data/filler"
  # An erasure waits for m1. It is asked for while m3's clock shows yesterday, so that nobody has to wait a day.
  on 3 shift_clock -90000
  as_owner POST /v1/erasures '{"account": "Leaver"}' >/dev/null
  on 3 shift_clock 180
  url=https://m2.$site
  start_stand_in sk_live_standin_another
  within 60 "the stand-in did not start" outside curl -s "$stripe_url"
  call POST /v1/orders "$(order_json refused ONLINE)" >/dev/null
  as_owner PUT "/v1/restaurants/$restaurant/outage-policy" '{"pauseWithoutKitchen": true}' >/dev/null
  for code in "${codes[@]:0:3}"; do appears "$code" "$began"; done
  # m3 notes the start of these by its own clock.
  for code in "${codes[@]:3:2}"; do appears "$code" $((began + 180)); done
  appears RESTAURANT_PAUSED $((began + 120))
  appears CERTIFICATE_NOT_RENEWED "$due"
  within 400 "m2 did not take over the backups" backups_have "(.progress.lastBackupAt | sub(\"\\\\.[0-9]+\"; \"\") | fromdate) > $began"
  pings=$(requests ping)
  told_once New "${codes[@]}"
  check "pings while a problem is serious" "$pings" "$(requests ping)"
  on 3 inside rm "$data/filler"
  on 3 shift_clock 0
  start_stand_in "$stripe_key"
  authority up
  as_owner PUT "/v1/restaurants/$restaurant/outage-policy" '{"pauseWithoutKitchen": false}' >/dev/null
  on 1 boot_host
  for code in "${codes[@]}"; do clears "$code"; done
  told_once This "${codes[@]}"
}

without_majority() {
  local began
  step "m2 is cut off from the other two"
  forget_alerts
  began=$(date +%s)
  on 2 cut_off
  appears MACHINE_CUT_OFF "$began"
  told_once New MACHINE_CUT_OFF MACHINE_DOWN
  on 2 block_port none
  clears MACHINE_CUT_OFF
  told_once This MACHINE_CUT_OFF MACHINE_DOWN
}

without_mail() {
  local began pushes
  step "the mail server refuses the password"
  start_mail another
  within 30 "the mail server did not start" forget_alerts
  pushes=$(requests push) began=$(date +%s)
  as_owner POST /v1/mails/test "{\"email\": \"$owner_email\"}" >/dev/null
  appears MAIL_FAILING "$began"
  within 200 "no notification came" has_more push "$pushes"
  start_mail "$mail_password"
  clears MAIL_FAILING
  told_once This MAIL_FAILING
  check "notifications about the mail" 2 $(($(requests push) - pushes))
}

try_machines() {
  start_listener
  listed NO_BACKUP | jq -r '"NO_BACKUP: \(.message) \(.advice)"'
  stop_service s3
  told_once New NO_BACKUP
  unless_failing on 1 back_up_to sftp shop
  unless_failing grow_to_three
  told_once This NO_BACKUP
  authority down
  due=$(($(date +%s) + 330))
  healthy_evening
  many_at_once
  without_majority
  without_mail
  within 100 "the pings did not resume" has_more ping "$(requests ping)"
}

# --- delays --------------------------------------------------------------------------------------------------------

is_healthy() { on "$asked" inside grapevine doctor --json | jq -e "$faults == []"; }

# Each look at the problems starts a JVM, so none is made while a problem cannot be there yet.
wait_until() { until [ "$(date +%s)" -ge "$1" ]; do sleep 5; done; } # time

# A backup may take as long as its size explains, so a large one on a slow line gets old before it fails.
slow_large_backup() {
  local saved
  step "40 MB of new photos go over a line of 20 kB a second"
  drill_and_wait
  saved=$(backups_have '.progress.savedAt | sub("\\.[0-9]+"; "") | fromdate')
  on 1 inside runuser -u grapevine -- sh -c "mkdir -p $data/rm1/photos; head -c 40000000 /dev/urandom >$data/rm1/photos/filler"
  slow_down 20000 100000
  drill
  wait_until $((saved + 600))
  appears BACKUP_OLD $((saved + 600))
  told_once New BACKUP_OLD
  speed_up
  clears BACKUP_OLD
  told_once This BACKUP_OLD
}

# The clocks jump, so that nobody has to wait ten days.
ten_days_without_drill() {
  local host began ahead=$((10 * 86400))
  step "the destination is gone for ten days"
  stop_sftp
  began=$(date +%s)
  for host in 1 2; do on "$host" shift_clock "$ahead"; done
  appears DRILL_OLD $((began + ahead))
  start_sftp
  clears DRILL_OLD
  for host in 1 2; do on "$host" shift_clock 0; done
  within 400 "the problems of the wrong clocks did not clear" is_healthy
}

try_delays() {
  stop_service s3
  unless_failing on 1 back_up_to sftp shop
  newer_package "$place/newer.deb"
  on 1 prepare_clock
  unless_failing on 1 typed 'grapevine serve'
  unless_failing on 2 new_host "$system"
  unless_failing add_machine 1 2
  step "only m2 is upgraded"
  on 2 prepare_clock
  unless_failing on 2 install_package "$place/newer.deb"
  unless_failing on 2 typed 'grapevine serve'
  due=$(($(date +%s) + 3600)) url=https://m1.$site
  forget_alerts
  trouble "the destination's server is gone" BACKUP_FAILED stop_sftp start_sftp alerts
  trouble "a bit is flipped" DRILL_FAILED flip_bit flip_bit alerts
  slow_large_backup
  ten_days_without_drill
  step "waits for the hour to end"
  wait_until "$due"
  appears UPGRADE_STUCK "$due"
  told_once New UPGRADE_STUCK
  unless_failing on 1 install_package "$place/newer.deb"
  unless_failing on 1 typed 'grapevine serve'
  clears UPGRADE_STUCK
  told_once This UPGRADE_STUCK
}

main "$@"
