#!/bin/sh
# Starts, shows and stops one Grapevine cluster on this machine. The program is in launcher/; --help lists its options.
set -eu

script=$0
while [ -L "$script" ]; do
  link=$(readlink "$script")
  case $link in /*) script=$link ;; *) script=$(dirname "$script")/$link ;; esac
done
root=$(CDPATH='' cd -P -- "$(dirname "$script")" && pwd)

case ${1:-} in --version | -V) exec "$root/grapevine" --version ;; esac

# shellcheck source=scripts/java.sh
. "$root/scripts/java.sh"

find_java
mend_locale
build_if_stale launcher
command=./grapevine
! is_installed || command=${GRAPEVINE_CALLED_AS:-grapevine}
# Only this user may read the cluster's orders and key.
usual_umask=$(umask)
umask 077
exec "$java" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dgrapevine.root="$root" -Dgrapevine.pwd="$PWD" \
  -Dgrapevine.data="$(default_data)" -Dgrapevine.command="$command" -Dgrapevine.umask="$usual_umask" \
  -jar "$(jar_of launcher)" "$@"
