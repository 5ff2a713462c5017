# shellcheck shell=bash
# Part of try-serve.sh: upgrades from the last release, the way back, and the restart after updates.
# shellcheck disable=SC2154 # try-serve.sh and its other parts declare the variables

try_upgrade() {
  local host
  step "opens a shop of the last release on three machines"
  for host in 1 2 3; do on "$host" new_quiet_host; done
  # The last release sends only test keys to a stand-in.
  restart_stand_in sk_test_invented
  first_stripe_key=sk_test_invented package=$released_package on 1 goes_live
  on 1 backs_up_to_folder
  for host in 2 3; do package=$released_package add_machine 1 "$host"; done
  start_flow patient_customer
  upgrades_all
  goes_back
  on 3 survives_broken_packages
  goes_forward
  stop_flow
  restart_stand_in "$stripe_key"
  as_owner PUT /v1/office/stripe "{\"key\": \"$stripe_key\"}" >/dev/null
  paid_order last@example.test
  for host in 1 2 3; do
    url=https://m$host.$site
    echo "m$host: $(count_flow | tee "$place/output")"
    said ' 0 lost, 0 doubled'
  done
  for host in 1 2 3; do on "$host" pull_plug; done
  on 4 upgrades_without_the_package
}

restart_stand_in() { # the key that it accepts
  start_stand_in "$1"
  until_true "the stand-in did not start" outside curl -s "$stripe_url"
}

# A test key keeps guests out from the first day of the upgrade.
guests_cannot_pay_online() {
  call POST /v1/orders "$(order_json 'with a test key' ONLINE)" >"$place/output" 2>&1 || true
  said PAYMENT_METHOD_REFUSED
}

# Making class archives for every package on every host would take most of the time.
new_quiet_host() {
  new_host "$system"
  inside systemctl mask --quiet grapevine-archives.service
}

# Only this machine has the folder, so the others show what happens when the storage fails.
backs_up_to_folder() {
  inside install -d -o grapevine /srv/backups
  typed 'grapevine serve --backup-to /srv/backups --save-kit kit.txt'
  until_true "the first drill did not pass" backups_have .progress.restoredAt
}

has_marked_backups() { # how many
  local password
  password=$(sed -n 's/^Backup password: //p' "$root/root/kit.txt")
  is "$1" "$(inside env "RESTIC_PASSWORD=$password" restic --no-lock --no-cache -r /srv/backups snapshots --json --tag before-upgrade | jq length)"
  is '' "$(inside find /srv/backups /var/lib/grapevine ! -user grapevine ! -name upgrade)"
}

runs() { # directory of the program
  is "$1/serve/target/grapevine-serve.jar" "$(inside cat "/proc/$(inside systemctl show -P MainPID grapevine)/cmdline" | grep -z '\.jar$' | tr -d '\0')"
}

upgrades_all() {
  local host
  step "upgrades one machine after another while customers order"
  for host in 1 2 3; do
    on "$host" install_package "$package"
    on "$host" typed 'grapevine serve'
    said 'can still be undone, until'
    [ "$host" = 1 ] || said 'A copy of the database is in'
    on "$host" runs /usr/lib/grapevine
  done
  on 1 has_marked_backups 1
  guests_cannot_pay_online
  on 1 typed 'grapevine doctor' || true
  said 'can still be undone, until'
  said 'Security updates are not installed automatically'
  has_level "$floor"
}

goes_back() {
  local host
  step "goes back on all machines"
  for host in 1 2 3; do
    on "$host" typed 'grapevine serve --go-back'
    on "$host" runs /usr/lib/grapevine.previous
  done
  paid_order back@example.test
  on 2 stays_with_previous_after_reboot
}

stays_with_previous_after_reboot() {
  pull_plug
  boot_host
  url=https://m$number.$site until_true "m$number did not come back" call GET /readyz
  runs /usr/lib/grapevine.previous
}

survives_broken_packages() {
  local damage
  for damage in break_start break_jar; do
    step "gets a broken package: $damage"
    rm -rf "$place/newer"
    newer_package "$place/broken.deb" "$damage"
    install_package "$place/broken.deb"
    if [ "$damage" = break_jar ]; then stays_with_previous_after_reboot; fi
    refused 'grapevine serve' 'previous release.*has lost nothing'
    is '' "$(grep -E '^\s+at ' "$place/output")"
    runs /usr/lib/grapevine.previous
    typed 'grapevine serve --status'
  done
  cp "$package" "$root/root/grapevine.deb"
  typed 'apt-get install -y --allow-downgrades ./grapevine.deb'
}

# The command serve works, but the shop does not start.
break_start() {
  mkdir -p "$place/damaged/grapevine/replica"
  echo damaged >"$place/damaged/grapevine/replica/ReplicaWiring.class"
  jar --update --file usr/lib/grapevine/jars/replica-[0-9]*.jar -C "$place/damaged" grapevine/replica/ReplicaWiring.class
}

goes_forward() {
  local host
  step "goes forward again, and finishes the upgrade"
  for host in 1 2; do on "$host" typed 'grapevine serve'; done
  on 2 refused 'grapevine serve --finish-upgrade' 'not every machine'
  on 3 typed 'grapevine serve'
  has_level "$floor"
  on 2 typed 'grapevine serve --finish-upgrade'
  on 1 until_true "the feature level did not rise" has_level "$level"
  on 3 refused 'grapevine serve --go-back' 'restore --kit kit.txt --list'
  [ ! -e "$place/host3/var/lib/grapevine/before-upgrade.db" ]
  on 1 has_marked_backups 2
}

# The files of a package are those of the archive.
upgrades_without_the_package() {
  step "upgrades a service that was installed from the archive, and goes back"
  new_quiet_host
  dpkg-deb --extract "$released_package" "$root/root/old"
  dpkg-deb --extract "$package" "$root/root/new"
  typed 'old/usr/bin/grapevine serve --install'
  typed 'new/usr/bin/grapevine serve --install'
  said 'A copy of the database is in'
  runs /opt/grapevine
  typed 'new/usr/bin/grapevine serve --install'
  typed 'new/usr/bin/grapevine serve --go-back'
  runs /opt/grapevine.previous
  inside diff -r /root/old/usr/lib/grapevine/scripts /opt/grapevine.previous/scripts
}

try_updates() { on 1 restarts_by_itself; }

restarts_by_itself() {
  local process order drilled command
  new_quiet_host
  goes_live
  backs_up_to_folder
  step "makes a backup after Java was updated"
  # The helper of a newer Java refuses an older process.
  inside sh -c 'cd /usr/lib/jvm/default-java/lib && cp modules new && mv new modules && mv jspawnhelper helper && cp /bin/false jspawnhelper'
  drilled=$(as_owner POST /v1/office/backups/drill '{}' | jq .progress.restoredAt)
  until_true "no drill has passed since" backups_have ".progress.restoredAt != $drilled"
  inside sh -c 'cd /usr/lib/jvm/default-java/lib && mv helper jspawnhelper'
  typed 'grapevine serve --status'
  said 'Java was updated'
  step "gets a new package, and switches to it when the restaurant has closed"
  process=$(inside systemctl show -P MainPID grapevine)
  newer_package "$place/newer.deb"
  install_package "$place/newer.deb"
  order=$(place_order late)
  as_owner POST "/v1/orders/$order/accept" '{}' >/dev/null
  as_owner PUT "/v1/restaurants/$restaurant/hours" "{\"hours\": {\"$(LC_ALL=C date -d '3 days' +%a | tr '[:upper:]' '[:lower:]')\": \"12:00-13:00\"}}" >/dev/null
  sleep 345 # it lets a change settle for five minutes
  is "$process" "$(inside systemctl show -P MainPID grapevine)"
  has_marked_backups 0
  for command in prepare ready collect; do as_owner POST "/v1/orders/$order/$command" '{}' >/dev/null; done
  patience_seconds=240 until_true "the shop did not switch" grep -q ^started "$root/var/lib/grapevine/upgrade"
  runs /usr/lib/grapevine
  has_marked_backups 1
  count_warnings
}
