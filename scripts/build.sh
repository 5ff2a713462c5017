#!/bin/sh
# Builds what a cluster and its clients run, if the sources have changed. With --check, only fails if they have.
# Other arguments are further parts to build.
set -eu
root=$(CDPATH='' cd -P -- "$(dirname "$0")/.." && pwd)

# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"

find_java
if [ "${1-}" = --check ]; then
  if is_stale replica frontend client; then exit 1; fi
  exit 0
fi
# Whenever the other parts are built, build the playground's stand-in for Stripe too. That adds only a few files,
# whereas a build of its own would compile all the modules that it depends on a second time.
if [ $# -eq 0 ] && [ -e "$root/standin/pom.xml" ] && is_stale replica frontend client; then set -- standin; fi
build_if_stale replica frontend client "$@"
