# shellcheck shell=bash
# Sourced by compare.sh and failover.sh: creates customers before the load, and looks for their orders after it.

readonly guests=64

# Each Grapevine creates its customers. The other systems get the same names and tokens, but orders of their own.
create_customers() { # system, orders of each customer
  local known=(--known "$work/customers-grapevine")
  case $1 in grapevine | before) known=() ;; esac
  say "placing $(($2 * guests)) orders at $1"
  "${java[@]}" grapevine.benchmark.compare.CreateTestCustomersMain --url "$(url_of "$1")" --body "$(order_of "$1")" \
    --copies "$copies" --guests "$guests" --orders "$2" --output "$work/customers-$1" ${known[@]+"${known[@]}"} ||
    fail "$1 did not take the orders; --keep keeps its logs"
}

find_missing() { # system url
  say "reading $(wc -l <"$work/confirmed-$1") confirmed orders back from $1"
  "${java[@]}" grapevine.benchmark.compare.FindMissingOrdersMain --url "$2" "$work/confirmed-$1" >"$work/missing-$1" ||
    fail "$1 did not say whether it has the confirmed orders; --keep keeps its logs"
}
