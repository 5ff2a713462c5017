#!/usr/bin/env bash
# Measures how many orders a second a cluster takes from placement to delivery, while its users watch their event streams.
# The program is grapevine.benchmark.evening; --help lists its options.
set -eu

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
readonly root

# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"

find_java
"$root/grapevine" build
build_if_stale benchmark
# Unlike ./grapevine bench, with the JVM's second compiler: only that one searches the events' text many bytes at a time.
exec "$java" -Xmx1g -Xmn96m -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError -Xshare:auto -Dgrapevine.project="$root" \
  -cp "$(jar_of benchmark)" grapevine.benchmark.evening.EveningMain "$@"
