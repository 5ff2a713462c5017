#!/bin/sh
# Makes the class archives that let a replica manager, a front end, a client and serve start faster, unless they are there.
set -eu
root=$(CDPATH='' cd -P -- "$(dirname "$0")/.." && pwd)

# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"

find_java
set -- "$(archive_of replica)" "$(archive_of frontend)" "$(archive_of client)"
# A checkout builds serve only when it is used. Its archive is trained on an order that is paid at the stand-in for Stripe.
if [ -e "$(jar_of serve)" ] && [ -e "$(jar_of standin)" ]; then
  has_archive serve || set -- "$@" "$(archive_of serve)"
fi
if [ $# -eq 3 ] && has_archive replica && has_archive frontend && has_archive client; then exit 0; fi
exec "$java" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$(jar_of launcher)" grapevine.launcher.ClassArchives \
  "$root" "$@" </dev/null
