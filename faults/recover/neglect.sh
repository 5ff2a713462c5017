# shellcheck shell=bash
# Cases of recover.sh: a shop that nobody looks after stays well, or says what is wrong.
# shellcheck disable=SC2154 # hosts.sh declares the variables

# The last two change the packages of the host 1 for good.
cases+=(unseen_orders_are_a_problem unknown_ping_is_a_problem full_disk_is_not_ready old_name_keeps_working
  lapsed_domain_is_a_problem next_machine_renews_the_certificate java_update_stops_no_backup broken_upgrade_keeps_the_shop_open)

readonly monitor_port=8099 java=openjdk-17-jre-headless

# The restaurant was made through the API, so nobody has chosen whether it pauses.
unseen_orders_are_a_problem() {
  local id
  id=$(place_order unseen)
  shift_clock 660
  until_true "the order did not expire" has_expired "$id"
  patience_seconds=30 until_true "orders expire unseen, and no problem names the restaurant" problems_have '.message | contains("Harbour Chipper")'
}

# This is how Healthchecks answers a ping for a check that it does not know.
unknown_ping_is_a_problem() {
  printf 'HTTP/1.1 200 OK\r\nContent-Length: 14\r\nConnection: close\r\n\r\nOK (not found)' >"$place/answer"
  replace_service monitor socat "TCP-LISTEN:$monitor_port,bind=$services_address,fork,reuseaddr" "SYSTEM:head -n 1 >$place/ping; cat $place/answer"
  as_owner PUT /v1/address-exceptions "{\"addresses\": [\"storage.test:$monitor_port\"]}"
  as_owner PUT /v1/office/ping "{\"url\": \"http://storage.test:$monitor_port/ping\"}"
  until_true "no ping came" test -s "$place/ping"
  patience_seconds=20 until_true "the ping was answered with 'OK (not found)', and no problem is listed" problems_have '.code == "PING_FAILED"'
}

is_not_open() { ! is_open; }

full_disk_is_not_ready() {
  use_small_disk
  start_shop
  inside sh -c "cat /dev/zero >$data/filler" 2>/dev/null || true
  until_true "a full disk refuses no order" refuses_orders
  # A machine without peers measures its status only every five seconds.
  patience_seconds=15 until_true "/readyz answers 200 while orders are refused" is_not_open
  inside rm "$data/filler"
  until_true "/readyz fails although the disk has room again" is_open
  place_order after
}

refuses_orders() {
  [ "$(status_of -H "Idempotency-Key: $(now)" -H 'Content-Type: application/json' -d "$(order_json full)" "$url/v1/orders")" = 507 ]
}

old_name_keeps_working() {
  local name
  add_record new.example.test 1
  exits_with 0 'grapevine serve new.example.test'
  for name in new.example.test "$site"; do
    outside curl -fsSL -o /dev/null --cacert "$place/trusted.pem" "https://$name/v1/restaurants/$restaurant" 2>"$place/output" ||
      wrong "a link to https://$name fails: $(head -n 1 "$place/output")"
  done
}

# The host 2 has no shop, like a registrar's parking.
lapsed_domain_is_a_problem() {
  on 2 point_name_here
  patience_seconds=330 until_true "the name leads elsewhere, and the operator has got no alert" has_alert 'Customers cannot reach'
  exits_with 1 'grapevine doctor'
  said "points to $subnet.2" || wrong "the doctor does not say where the name leads: $(gist)"
}

has_alert() { mail_to "$owner_email" | grep "$1"; } # part of the subject

# The clocks jump over the pauses between the attempts.
next_machine_renews_the_certificate() {
  local host minutes overdue=$(($(date +%s) - 10 * 86400))
  add_machine 1 2
  wall wall "ip saddr $authority_address drop" "ip daddr $authority_address drop"
  for host in 1 2; do
    on "$host" age_certificates "$overdue" "$site"
    on "$host" inside systemctl restart grapevine
  done
  for host in 1 2; do url=https://m$host.$site until_true "m$host did not open" is_open; done
  for minutes in 3 70 140; do
    if (patience_seconds=10 until_true '' is_renewed 2) 2>/dev/null; then break; fi
    for host in 1 2; do on "$host" shift_clock $((minutes * 60)); done
  done
  patience_seconds=60 until_true "m1 has not reached the authority for two hours, and m2 has not renewed the certificate" is_renewed 2
  until_true "m1 did not get the renewed certificate" is_renewed 1
}

is_renewed() { outside openssl s_client -connect "$subnet.$1:443" -servername "$site" </dev/null | openssl x509 -noout -checkend $((60 * 86400)); } # host

java_update_stops_no_backup() {
  local versions
  mapfile -t versions < <(apt-cache madison "$java" | awk '{ print $3 }' | sort -uV)
  [ ${#versions[@]} -gt 1 ] || wrong "this cannot be tried, because apt does not offer two versions of $java"
  install_java "${versions[0]}"
  start_shop
  install_java "${versions[-1]}"
  place_order after
  back_up
}

install_java() { # version
  (cd "$root/root" && rm -f "$java"_*.deb && quietly apt-get download "$java=$1")
  exits_with 0 "apt-get install -y --allow-downgrades ./${java}_*.deb"
}

broken_upgrade_keeps_the_shop_open() {
  place_order early
  newer_package "$place/broken.deb" break_jar
  install_package "$place/broken.deb"
  exits_with 1 'grapevine serve'
  ! said '^\s+at [a-z]+\.' || wrong "serve printed a stack trace: $(gist)"
  place_order late
  pull_plug
  boot_host
  until_true "the shop did not open after a reboot" is_open
  has_orders early late
  back_up
}
