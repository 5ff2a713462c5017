#!/usr/bin/env bash
# Sells from a menu file in Chromium, with and without a connection, and prints how fast the counter is. Use an idle machine.
set -eu
menu=$(readlink -f "${1:?Usage: scripts/counter-speed.sh MENU-FILE}")
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
times="$PWD/browser/target/counter-speed.txt"
./mvnw --quiet verify -Pbrowser -pl browser -am -Dtest=CounterSpeedTest -Dsurefire.failIfNoSpecifiedTests=false \
  -Dgrapevine.menu="$menu" -Dgrapevine.times="$times"
cat "$times"
