#!/usr/bin/env bash
# Runs the client programs of the last release against a new cluster, because users do not upgrade clients together with the servers.
usage='Usage: faults/old-programs.sh [--port BASE]        default 19080

Starts a new cluster with ./launch.sh, and uses it with the terminal client of the last release, and with the sample program
of its grapevine-api. The first run builds that release.

Exit codes: 0 all work; 1 one does not; 2 wrong arguments; 3 this machine lacks something that the script needs.'
most_cycles=0 cycle_text='' # it causes no faults, and has its own main

# shellcheck source=faults/lib.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
# shellcheck source=faults/releases.sh
. "$root/faults/releases.sh"
# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"

readonly old=$root/target/release-$last_release restaurant=dh1-3le-burger dish=classic-beef-burger
client=$old/grapevine commands=0
export GRAPEVINE_PASSWORD='a password of nobody'

main() {
  read_arguments "$@"
  need_release "$last_release"
  build_release "$last_release" || exit 1
  work=$(mktemp -d "${TMPDIR:-/tmp}/grapevine-old-programs.XXXXXX") || exit 1
  data=$work/cluster
  trap end EXIT
  trap 'exit 130' INT TERM HUP
  # With one replica manager, everybody sees the others' changes at once. So no command needs a second try.
  "$root/launch.sh" --detach --data "$data" --port "$base" --fan-out 1 1 1 0 >"$work/out" 2>&1 || failed "the cluster did not start"
  export GRAPEVINE_FRONT_ENDS=http://$host:$base
  key=(--cluster-key "$data/cluster.key") replica=(--url "http://$host:$((base + replica_port_offset))")
  await "the new cluster has agreed on its feature level" has_level $((last_level + 1))
  accounts
  deliver_an_order
  talk
  operate
  run_a_restaurant
  invite
  share_a_session_file
  echo "$commands commands work"
  use_the_library
  echo "The programs of $last_release work with a new cluster."
}

read_arguments() {
  case "$*" in
    '') ;;
    --help | -h) echo "$usage"; exit 0 ;;
    *) if [[ $* =~ ^--port\ ([1-9][0-9]{0,4})$ ]]; then base=${BASH_REMATCH[1]}; else wrong "the only option is --port with a number"; fi ;;
  esac
}

accounts() {
  as boss boss account create boss --role operator "${key[@]}"
  as boss boss login boss
  as boss vine account create vine --role restaurant
  as boss vine account own $restaurant vine "${key[@]}"
  as boss vine account list 'vine*' --json "${key[@]}"
  as vine vine login vine
  echo "$GRAPEVINE_PASSWORD" >"$work/password"
  as boss rider account create rider --role courier --password-file "$work/password"
  as rider rider login rider --password-file "$work/password"
  as ann ann account create ann
  as ann ann login ann
  as ann ann whoami
}

deliver_an_order() {
  local basket=("$restaurant" --postcode 'DH1 3LE' --item "$dish:3" --voucher WELCOME)
  as boss WELCOME voucher WELCOME --discount-pence 300 --limit 5
  as boss 10 stock $restaurant $dish 10 "${key[@]}"
  as ann 'DH1 3LE' postcode DH13LE
  as ann $restaurant restaurants --postcode 'DH1 3LE' --sort fee
  as ann $dish menu $restaurant
  as ann '"totalPence"' quote "${basket[@]}" --json
  place "${basket[@]}" --name 'Ada King' --line1 '1 North Road' --phone '0191 496 0000' --key lunch
  as ann "$order" place "${basket[@]}" --name 'Ada King' --line1 '1 North Road' --phone '0191 496 0000' --key lunch --json
  as vine "$order" inbox $restaurant --json
  as vine ACCEPTED accept "$order" --ready-in 25m --json
  as vine PREPARING prepare "$order" --json
  as vine READY ready "$order" --json
  as rider "$order" deliveries --json
  as rider "$order" claim "$order" --json
  as rider OUT_FOR_DELIVERY pick-up "$order" --json
  as rider COMPLETED deliver "$order" --json
  as ann 'Classic' show "$order"
  as ann "$order" orders --json
}

talk() {
  as ann 'Still warm' review "$order" 5 'Still warm' --json
  as ann 'Still warm' reviews $restaurant
  as ann 'No sauce' message send --order "$order" 'No sauce' --json
  as vine 'No sauce' message list --order "$order"
  as ann 'Hello all' notice post 'Hello all' --json
  as ann 'Hello all' notice list
  place $restaurant --collection --item $dish:3
  as ann CANCELLED cancel "$order" --json
}

operate() {
  as boss rm1 cluster
  ask "$("$root/grapevine" credential "${key[@]}")" credential "${key[@]}"
  ask rm1 cluster members "${replica[@]}" "${key[@]}"
  ask rm1 cluster drain rm1 "${replica[@]}" "${key[@]}"
  ask rm1 cluster resume rm1 "${replica[@]}" "${key[@]}"
  ask 'Backed up' backup "$work/backup.db" "${key[@]}"
  "$root/grapevine" restore "$work/backup.db" --data "$work/restored" "${key[@]}" >"$work/out" 2>&1 ||
    failed "the backup that $last_release made cannot be restored"
}

run_a_restaurant() {
  printf '%s\n' Category,Name,Price 'Pies,Leek pie,4.50' >"$work/menu.csv"
  as vine 'Leek pie' dish import $restaurant "$work/menu.csv" --dry-run
  as vine '"added"' dish import $restaurant "$work/menu.csv" --json
  as vine 'Leek pie' dish list $restaurant
  as vine '' dish export $restaurant "$work/exported.csv"
  grep -q 'Leek pie' "$work/exported.csv" || failed "the export of $last_release lacks the new dish"
  as vine '"restaurantId"' hours $restaurant mon-sun=00:00-00:00 --json
  as vine '"restaurantId"' pause $restaurant --for 45m --json
  as vine '"restaurantId"' resume $restaurant --json
  as ann '"restaurantId"' slots $restaurant --postcode 'DH1 3LE' --json
  as vine vine login vine # an export needs a recent password, for which that release's client cannot ask
  as vine '' takings $restaurant --orders "$work/orders.csv"
  grep -q COMPLETED "$work/orders.csv" || failed "the takings of $last_release lack the delivered order"
  as ann $restaurant favourite add $restaurant --json
}

invite() {
  ask '' cluster invite fe-invited "${key[@]}"
  ask fe-invited cluster accept "$(head -n 1 "$work/stdout")" "${replica[@]}" --to "$work/invited.key"
}

# The new client goes on with the old one's file, and the old one after it.
share_a_session_file() {
  client=$root/grapevine as ann "$order" orders --json
  as ann ann whoami
  as ann '' logout
}

use_the_library() {
  local libraries="$old/client/target/grapevine-client.jar"
  find_java
  "$java" -cp "$libraries" "$old/api/sample/src/main/java/sample/OrderLunch.java" "$GRAPEVINE_FRONT_ENDS" >"$work/out" 2>&1 ||
    failed "the sample program of $last_release failed"
  echo "the program on grapevine-api says: $(tail -n 1 "$work/out")"
}

place() { # arguments; sets order
  as ann PLACED place "$@" --json
  order=$(grep -o '"o-[a-z0-9]*"' "$work/stdout" | head -n 1 | tr -d '"')
}

as() { ask "${@:2}" --session "$work/$1.json"; } # person, then as for ask

ask() { # text that the output must have, command
  commands=$((commands + 1))
  "$client" "${@:2}" >"$work/stdout" 2>"$work/stderr" </dev/null
  local code=$?
  cat "$work/stdout" "$work/stderr" >"$work/out"
  [ $code -eq 0 ] || failed "'${*:2}' ended with $code"
  [[ $(<"$work/out") == *"$1"* ]] || failed "'${*:2}' did not print '$1'"
}

failed() { tail -n 20 "$work/out" >&2; fail "$1"; }

end() {
  [ ! -e "$data/cluster.conf" ] || "$root/launch.sh" --stop --data "$data" >/dev/null
  if $keep; then say "the cluster's data and logs are in $work"; else rm -rf "$work"; fi
}

main "$@"
