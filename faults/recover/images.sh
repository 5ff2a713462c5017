# shellcheck shell=bash
# Cases of recover.sh: a hosting company puts back an image of the disk, or starts it beside the shop.
# shellcheck disable=SC2154 # hosts.sh declares the variables

cases+=(rolled_back_disk_is_not_the_shop clone_is_noticed_and_wins_no_restore machine_that_was_off_catches_up rolled_back_machine_leaves_the_shop_open
  rolled_back_machines_all_stop)

take_image() {
  inside systemctl stop grapevine
  rm -rf "$place/image$number"
  cp -a "$root$data" "$place/image$number"
  inside systemctl start grapevine
  until_true "m$number did not start again" inside grapevine serve --status
}

put_back_image() { # the host whose image it is
  lose_shop
  cp -a "$place/image$1/." "$root$data"
  inside chown -R grapevine: "$data"
}

has_stopped_behind() { [ "$(inside systemctl show -P ExecMainStatus grapevine)" = 8 ] && inside grep -q BEHIND "$data/standing.json"; }

rolled_back_disk_is_not_the_shop() {
  local id guest missing
  order_by_card waiting@example.test
  take_image
  missing=$(place_order missing)
  back_up
  put_back_image 1
  snapshots >"$place/before"
  count_calls "$stripe_port"
  # The image's open order has expired by now, so a shop would release its card hold.
  shift_clock 660
  inside systemctl start grapevine
  until_true "the rolled-back shop goes on running" has_stopped_behind
  [ "$(calls)" -eq 0 ] || wrong "it has called Stripe"
  snapshots | cmp -s - "$place/before" || wrong "it has changed the backups"
  mail_to "$owner_email" | grep 'has stopped' || wrong "the operator has got no alert"
  inside journalctl -u grapevine | grep 'lacks these orders' || wrong "its log names no order"
  exits_with 1 'grapevine doctor'
  { said 'restore --kit' && said --take-over; } || wrong "the doctor does not offer both ways on: $(gist)"
  exits_with 0 'grapevine serve --lost-orders --json'
  { said "$missing" && ! said "$id"; } || wrong "--lost-orders does not list just the order that it lacks"
  lose_shop
  on 1 restore_here
  has_orders missing 'paid by waiting@example.test'
}

clone_is_noticed_and_wins_no_restore() {
  place_order early
  back_up
  take_image
  on 2 put_back_image 1
  on 2 exits_with 0 'grapevine serve'
  on 2 shift_clock 310 # until its next backup is due
  on 2 until_true "the clone made no backup" has_backed_up
  back_up
  problems_have '.code == "SERVER_CLONED"' || wrong "the shop has not noticed its clone"
  place_order late
  back_up
  # A jump of the clock makes it check at once, instead of within five minutes.
  on 2 shift_clock 350
  on 2 until_true "the clone goes on running" has_stopped_behind
  is_open || wrong "the shop has stopped in place of its clone"
  lose_shop
  on 1 restore_here
  has_orders early late
}

has_backed_up() { inside journalctl -u grapevine --since "$(inside systemctl show -P ExecMainStartTimestamp grapevine)" | grep 'backed up'; }

# Both machines have an image from before this order, which is in a backup.
order_after_images() {
  add_machine 1 2
  on 2 take_image
  take_image
  place_order after
  back_up
}

machine_that_was_off_catches_up() {
  add_machine 1 2
  inside systemctl stop grapevine
  url=https://m2.$site place_order missed
  url=https://m2.$site back_up
  start_shop
  url=https://m1.$site back_up
  url=https://m1.$site has_orders missed
}

# R16: it would number its next updates like those that the other machine has from it, so it cannot catch up.
rolled_back_machine_leaves_the_shop_open() {
  order_after_images
  put_back_image 1
  inside systemctl start grapevine
  until_true "m1 goes on with its old disk" inside systemctl is-failed grapevine
  url=https://m2.$site place_order later
  url=https://m2.$site back_up
  url=https://m2.$site has_orders after later
}

rolled_back_machines_all_stop() {
  local host
  order_after_images
  for host in 1 2; do on "$host" put_back_image "$host"; done
  for host in 1 2; do on "$host" inside systemctl start grapevine; done
  for host in 1 2; do on "$host" until_true "m$host goes on without the order" has_stopped_behind; done
}
