#!/bin/sh
# Builds what a cluster and its clients run, if the sources have changed. With --check, only fails if they have.
# Other arguments are further parts to build.
set -eu
root=$(CDPATH='' cd -P -- "$(dirname "$0")/.." && pwd)

# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"

find_java
if [ "${1-}" != --check ]; then build_if_stale replica frontend client "$@"; elif is_stale replica frontend client; then exit 1; fi
