# shellcheck shell=bash
# Cases of recover.sh: which backup a restore takes, and what becomes of the others.
# shellcheck disable=SC2154 # hosts.sh declares the variables

cases+=(earlier_day_keeps_later_backups restore_goes_to_any_moment copy_gives_back_a_ruined_menu future_date_does_not_win
  newer_release_stops_the_restore fallback_waits_for_the_operator restore_outlasts_cut_downloads bucket_address_is_explained)

readonly proxy_port=8334

earlier_day_keeps_later_backups() {
  local yesterday lost
  yesterday=$(at '27 hours ago')
  place_order early
  back_up_at "$yesterday"
  place_order late
  back_up_at "$(at '3 hours ago')"
  snapshots >"$place/before"
  lose_shop
  on 2 restore_here "--at ${yesterday% *}"
  has_orders early
  # Old backups expire after the first drill, and before the next.
  until_true "the restored shop passed no drill" backups_have .progress.restoredAt
  back_up
  lost=$(snapshots | comm -13 - "$place/before" | wc -l)
  [ "$lost" -eq 0 ] || wrong "the restored shop has deleted $lost of the backups that it found"
}

restore_goes_to_any_moment() {
  local first second
  first=$(at '180 minutes ago') second=$(at '165 minutes ago')
  place_order early
  back_up_at "$first"
  place_order late
  back_up_at "$second"
  lose_shop
  on 2 restore_exits_with 0 --list
  [ "$(grep -oE '^[0-9-]{10} [0-9:]{8}' "$place/output" | paste -sd,)" = "$second,$first" ] ||
    wrong "--list does not show both backups, of $second and $first: $(paste -sd' ' "$place/output")"
  on 2 restore_here "--at '$(at '170 minutes ago' | cut -d: -f1,2)'"
  has_orders early
}

copy_gives_back_a_ruined_menu() {
  local id guest menu=/v1/restaurants/$restaurant/menu
  order_by_card copy@example.test
  back_up_at "$(at '180 minutes ago')"
  as_owner PUT "$menu/items/$dish" '{"pricePence": 1}'
  back_up
  snapshots >"$place/before"
  on 2 restore_exits_with 0 "--copy --data copy --at '$(at '170 minutes ago')'"
  on 2 export_from_copy "$menu/export" "$id" >"$place/menu.csv"
  [ "$(on 2 calls)" -eq 0 ] || wrong "the copy has called the storage, the mail server, Stripe or the authority"
  snapshots | cmp -s - "$place/before" || wrong "the copy has changed the backups"
  as_owner POST "$menu/import" '' -H 'Content-Type: application/octet-stream' --data-binary "@$place/menu.csv"
  as_owner GET "$menu/items/$dish" | jq -e '.pricePence == 1250' || wrong "the dish does not have its price again"
  back_up
}

# The copy's clock is past the time at which its open order expires, so a shop would release the card hold.
export_from_copy() { # path, the open order
  local url session caller=(ip netns exec "$network-$number")
  count_calls "22, 587, 14000, $stripe_port"
  shift_clock 660
  inside systemd-run --quiet --collect --unit copy -p StandardOutput=truncate:/root/copy.out -E LD_PRELOAD=/usr/lib/clock_shift.so \
    -E CLOCK_SHIFT=/etc/clock-shift grapevine serve --data /root/copy
  until_true "the copy printed no address" grep 'is ready at' "$root/root/copy.out"
  url=$(sed -n 's/.* is ready at //p' "$root/root/copy.out")
  session=$(log_in "$owner_name" "$owner_password")
  until_true "the copy's order did not expire" has_expired "$2"
  as_owner GET "$1"
  inside systemctl stop copy
}

future_date_does_not_win() {
  place_order early
  back_up_at "$(at '1 year')"
  place_order late
  back_up
  lose_shop
  on 2 restore_here
  has_orders early late
}

# A database's header has the version of its schema at byte 60.
raise_schema() { printf '\0\0\0\177' | dd of=backup/shop/snapshot.db bs=1 seek=60 conv=notrunc status=none; }

newer_release_stops_the_restore() {
  back_up_at "$(at '27 hours ago')"
  place_order late
  back_up_at "$(at '2 hours ago')" raise_schema
  lose_shop
  on 2 restore_exits_with 1
  said 'newer release' || wrong "the message does not ask for a newer release: $(gist)"
  ! compgen -G "$place/host2$data/rm*" || wrong "something was restored"
}

fallback_waits_for_the_operator() {
  local pack
  place_order early
  back_up
  touch "$place/before"
  place_order late
  back_up
  lose_shop
  # Only the newest backup needs this file.
  pack=$(find "$place/sftp/shop/data" -type f -newer "$place/before" -printf '%s %p\n' | sort -n | tail -n 1)
  dd if=/dev/zero of="${pack#* }" bs="${pack%% *}" count=1 conv=notrunc status=none
  on 2 restore_exits_with 3
  on 2 point_name_here
  ! on 2 typed 'grapevine serve' || wrong "the shop started without --take-over"
  ! is_open || wrong "the shop is open without --take-over"
  on 2 exits_with 0 'grapevine serve --take-over'
  has_orders early
}

restore_outlasts_cut_downloads() {
  local count
  back_up_to s3 cut
  for count in 1 2 3; do
    place_order "order$count"
    back_up
  done
  : >"$place/downloads"
  replace_service proxy socat "TCP-LISTEN:$proxy_port,bind=$services_address,fork,reuseaddr" \
    "EXEC:$here/recover/cut-downloads.sh $services_address $s3_port $place/downloads"
  sed -i "s|https://storage.test:$s3_port|http://storage.test:$proxy_port|" "$place/kit.txt"
  on 2 restore_exits_with 0 --dry-run
  ! said WARNING || wrong "a false warning: $(gist)"
  [ "$(wc -l <"$place/downloads")" -ge 15 ] || wrong "fewer than five downloads were cut, which shows nothing"
}

# Providers show https://BUCKET.SERVER, which restic cannot use. The shop must convert it, or name the form that works.
bucket_address_is_explained() {
  local address keys="AWS_ACCESS_KEY_ID=$s3_key_id AWS_SECRET_ACCESS_KEY=$s3_secret"
  back_up_to s3 bucket # makes the bucket
  add_record backups.storage.test "${services_address##*.}"
  for address in "https://backups.storage.test:$s3_port"{,/backups}; do
    if typed "$keys grapevine serve --backup-to $address"; then
      back_up
    else
      said "SERVER/BUCKET|//storage.test:$s3_port/backups" || wrong "$address is refused without the form that works: $(gist)"
    fi
  done
}
