# shellcheck shell=bash
# Cases of recover.sh: the owner gets back in, and a dismissed operator does not.
# shellcheck disable=SC2154 # hosts.sh declares the variables

cases+=(kit_downloads_are_audited revoked_kit_is_useless revocation_outlasts_a_storage_error one_command_resets_a_password)

kit_downloads_are_audited() {
  local secret
  secret=$(as_owner POST /v1/links '{"purpose": "OPERATOR"}' | jq -er .secret)
  call POST /v1/links/use "{\"secret\": \"$secret\", \"name\": \"Deputy\", \"password\": \"$owner_password\"}"
  session=$(log_in Deputy "$owner_password") as_owner POST /v1/office/backups/kit >/dev/null
  patience_seconds=15 until_true "the audit log does not show that a second operator fetched the kit" has_fetched_kit Deputy
}

has_fetched_kit() { as_owner GET /v1/record | jq -e --arg name "$1" 'any(.items[]; .by.name == $name and (tostring | test("kit"; "i")))'; } # name

revoked_kit_is_useless() {
  (umask 077 && in_repository dump latest /cluster.key >"$place/host2/root/old.key")
  [ "$(on 2 ask_for_reset_link)" = 201 ] || wrong "the key in the backups is refused before the kit is revoked, which shows nothing"
  place_order early
  typed 'grapevine serve --revoke-kit --save-kit new-kit.txt' || true
  [ "$(on 2 ask_for_reset_link)" = 401 ] || wrong "the old kit's key is not refused when it asks for the owner's reset link: $(gist)"
  grep -oE 'ssh-ed25519 [^ ]+' "$place/output" >>"$place/authorized_keys" || wrong "no new public key was printed"
  session=$(log_in "$owner_name" "$owner_password")
  place_order late
  back_up
  lose_shop
  old_kit_finds_nothing_new
  mv "$root/root/new-kit.txt" "$place/kit.txt"
  on 2 restore_here
  has_orders early late
}

revocation_outlasts_a_storage_error() {
  local first
  on 2 restore_exits_with 0 --list
  first=$(tail -n 1 "$place/output" | cut -c 1-19)
  chmod 000 "$place/sftp/shop/snapshots"
  typed 'grapevine serve --revoke-kit --save-kit new-kit.txt' || true
  grep -oE 'ssh-ed25519 [^ ]+' "$place/output" >>"$place/authorized_keys"
  session=$(log_in "$owner_name" "$owner_password")
  back_up
  problems_have '.code == "REVOCATION_UNFINISHED"' || wrong "the old kit opens its backups, and no problem is listed"
  chmod 700 "$place/sftp/shop/snapshots"
  until_true "the revocation did not finish" has_finished_revocation
  on 2 restore_exits_with 1 --dry-run
  cp "$root/root/new-kit.txt" "$place/kit.txt"
  on 2 restore_exits_with 0 --list
  said "$first" || wrong "the new kit lacks the earlier backups"
}

has_finished_revocation() { ! problems_have '.code == "REVOCATION_UNFINISHED"'; }

ask_for_reset_link() {
  status_of -H "Grapevine-Credential: $(inside grapevine credential --cluster-key /root/old.key)" -H "Idempotency-Key: $(now)" \
    -H 'Content-Type: application/json' -d "{\"purpose\": \"RESET\", \"account\": \"$owner_name\"}" "$url/v1/links"
}

# Not even if its holder finds the new folder, and the storage still accepts the old login.
old_kit_finds_nothing_new() {
  sed -i "/^Destination: /c $(grep '^Destination: ' "$root/root/new-kit.txt")" "$place/kit.txt"
  on 2 restore_exits_with 1 --dry-run
}

one_command_resets_a_password() {
  local link password='other invented words'
  exits_with 0 'grapevine serve --reset-password'
  link=$(set_up_link) || wrong "no link was printed"
  call POST /v1/links/use "{\"secret\": \"${link#*#}\", \"password\": \"$password\"}"
  session=$(log_in "$owner_name" "$password")
  as_owner GET /v1/office/problems
}
