# shellcheck shell=bash
# Cases of recover.sh: a restored server takes the place of the old one, and only then.
# shellcheck disable=SC2154 # hosts.sh declares the variables

cases+=(old_server_does_no_harm unreachable_storage_closes_no_shop answering_shop_is_not_replaced restore_voids_join_codes
  restore_drops_the_old_address)

old_server_does_no_harm() {
  local id guest lost
  order_by_card waiting@example.test
  back_up
  lost=$(place_order lost)
  pull_plug
  on 2 restore_here
  as_owner POST "/v1/orders/$id/accept" '{}'
  place_order new
  on 2 back_up
  snapshots >"$place/before"
  # It boots after the ten minutes in which it would have to accept the order.
  shift_clock 660
  count_calls "587, $stripe_port"
  boot_host
  until_true "the old server goes on running" has_stopped_or_released "$id"
  is_held "$id" || wrong "the old server has released the card hold of an order that the new one is cooking"
  [ "$(calls)" -eq 0 ] || wrong "the old server has called Stripe or the mail server"
  snapshots | cmp -s - "$place/before" || wrong "the old server has changed the backups"
  old_server_explains "$lost" "$id"
}

has_stopped_or_released() { inside systemctl is-failed grapevine || ! is_held "$1"; } # order

is_held() { # order
  outside curl -fsS -H "Authorization: Bearer $stripe_key" -H "Stripe-Version: $stripe_version" "$stripe_url/v1/payment_intents?limit=100" |
    jq -e --arg order "$1" 'any(.data[]; .metadata.grapevine_order == $order and .status == "requires_capture")'
}

old_server_explains() { # an order that only it has, one that the backup has too
  local command
  [ "$(inside systemctl show -P ExecMainStatus grapevine)" = 8 ] || wrong "the old server did not exit with 8"
  for command in serve doctor; do
    { ! typed "grapevine $command" && said replaced; } || wrong "$command does not say that the server was replaced: $(gist)"
  done
  ! is_running || wrong "the old server runs again"
  exits_with 0 'grapevine serve --lost-orders --json'
  { said "$1" && ! said "$2"; } || wrong "--lost-orders does not list just the order that came after the last backup"
}

unreachable_storage_closes_no_shop() {
  wall wall 'tcp sport 22 drop' 'tcp dport 22 drop'
  start_shop
  paid_order patient@example.test
}

answering_shop_is_not_replaced() {
  cp "$place/kit.txt" "$place/host2/root"
  on 2 typed "grapevine restore --kit kit.txt --data $data" || true
  said 'still answers' || wrong "restore does not say that the shop still answers: $(gist)"
  ! on 2 is_running || wrong "a second shop has started"
  start_shop
  back_up
  paid_order undisturbed@example.test
}

restore_voids_join_codes() {
  add_machine 1 2
  delete_record "$site" 2
  back_up
  lose_shop
  on 2 lose_shop
  on 1 restore_here
  ! on 2 typed "$(cat "$place/join")" || wrong "a used join code has worked again"
  said code || wrong "the join failed, but not because of its code: $(gist)"
}

restore_drops_the_old_address() {
  exits_with 0 "grapevine serve --advertise $subnet.1:7100"
  back_up
  lose_shop
  on 2 restore_here
  ! grep -F "$subnet.1:" "$place/host2$data/serve.json" || wrong "the restored shop advertises the address of the lost server"
  place_order after
}
