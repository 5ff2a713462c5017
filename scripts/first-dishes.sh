#!/usr/bin/env bash
# Opens a shop with 130 dishes and photos in Chromium on a slow network, and prints how soon it shows and works. Use an idle machine.
set -eu
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
times="$PWD/browser/target/first-dishes.txt"
./mvnw --quiet verify -Pbrowser -pl browser -am -Dtest=FirstDishesTest -Dsurefire.failIfNoSpecifiedTests=false \
  -Dgrapevine.times="$times"
cat "$times"
