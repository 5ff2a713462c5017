# shellcheck shell=sh
# Sourced by the scripts that start Java: finds the JVM, the jars and the class archives, and builds the jars. Needs root.

oldest_java=17

# Sets java and java_version. Reading the JVM's release file is faster than starting a JVM to get its version.
find_java() {
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java java_version=''
  java_file=$(command -v "$java") || no_java "no java found"
  while [ -L "$java_file" ]; do
    link=$(readlink "$java_file")
    case $link in /*) java_file=$link ;; *) java_file=${java_file%/*}/$link ;; esac
  done
  java_release=${java_file%/*}/../release
  [ ! -r "$java_release" ] || java_version=$(sed -n 's/^JAVA_VERSION="\([^"]*\)".*/\1/p' "$java_release")
  [ -n "$java_version" ] || java_version=$("$java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p')
  [ "0${java_version%%[!0-9]*}" -ge "$oldest_java" ] || no_java "$java is version ${java_version:-unknown}"
}

no_java() {
  if is_installed; then kit=JRE; else kit=JDK; fi
  echo "grapevine: $1: install a $kit $oldest_java or newer, or set JAVA_HOME" >&2
  exit 2
}

# Java decodes arguments and file names by the locale. With POSIX, or with a locale that is not installed, it knows only ASCII.
mend_locale() {
  case $(locale charmap 2>&1) in UTF-8 | ISO-* | KOI* | CP* | EUC* | GB* | BIG*) ;; *) use_utf8 ;; esac
}

# The terminal client still needs the user's locale, which says what the terminal can show.
use_utf8() {
  export GRAPEVINE_LOCALE="${GRAPEVINE_LOCALE:-${LC_ALL:-${LC_CTYPE:-${LANG:-POSIX}}}}" LC_ALL=C.UTF-8
}

jar_of() { echo_path "$root/$1/target/grapevine-$1.jar"; }

# A package has this file instead of the sources.
is_installed() { [ -e "$root/release" ]; }

# The same for every release, so that a new one finds the cluster of the old one. Empty if there is no home directory.
default_data() {
  if ! is_installed; then echo_path "$root/data"; return; fi
  case ${XDG_DATA_HOME-} in
    /*) echo_path "$XDG_DATA_HOME/grapevine" ;;
    *) echo_path "${HOME:+$HOME/.local/share/grapevine}" ;;
  esac
}

# Not the directory of the demo, which serve would refuse.
default_shop() {
  if [ "$(id -u)" = 0 ]; then echo /var/lib/grapevine; return; fi
  case ${XDG_DATA_HOME-} in
    /*) echo_path "$XDG_DATA_HOME/grapevine-shop" ;;
    *) echo_path "${HOME:+$HOME/.local/share/grapevine-shop}" ;;
  esac
}

# The class archive of one part; each version of the JVM needs its own. A package may be read-only, so its archives are with the
# data. The JVM only takes an archive if the jars still have the same path, so each release in each place has a folder of its own.
archive_of() { # part
  folder=$root/$1/target
  if is_installed; then
    checksum=$({ cat "$root/release"; echo_path "$root"; } | cksum)
    folder=${GRAPEVINE_ARCHIVES:-$(default_data)/archives}/${checksum%% *}
  fi
  echo_path "$folder/grapevine-$1-$java_version.jsa"
}

has_archive() { [ -n "$(find "$(archive_of "$1")" -newer "$(jar_of "$1")" 2>/dev/null)" ]; } # part

# Whether the jar of one of these parts is missing, or older than a source. The launcher needs no other module.
is_stale() {
  for stale in "$@"; do
    stale_jar=$(jar_of "$stale")
    [ -e "$stale_jar" ] || return 0
    [ -e "$root/pom.xml" ] || continue
    case $stale in
      launcher) newer=$(find "$root/launcher/src/main" -newer "$stale_jar") ;;
      *) newer=$(find "$root"/pom.xml "$root"/*/pom.xml "$root"/*/src/main "$root"/docs/openapi.yaml "$root"/docs/protocol.md -newer "$stale_jar") ;;
    esac
    [ -z "$newer" ] || return 0
  done
  return 1
}

# Builds those of the parts that are stale.
build_if_stale() { # parts
  for wanted in "$@"; do
    shift
    ! is_stale "$wanted" || set -- "$@" "$wanted"
  done
  [ $# -gt 0 ] || return 0
  if [ ! -e "$root/pom.xml" ]; then
    echo "grapevine: jars are missing in $root, and there are no sources to build them from; unpack the package again" >&2
    exit 1
  fi
  [ -e "${java_file%/*}/javac" ] || no_java "$java has no compiler"
  [ "$*" = launcher ] || announce_build "$@" >&2
  # It runs for seconds, so the JVM's second compiler would cost more than it saves.
  "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m -Xms512m -Xmx1g -Xmn256m \
    "$root/launcher/src/main/java/grapevine/launcher/Build.java" "$root" "$@" </dev/null >&2 || exit 1
}

announce_build() { # parts
  for built in "$root"/*/target/grapevine-*.jar; do
    if [ -e "$built" ] && [ "$built" != "$(jar_of launcher)" ]; then
      to_build=$(printf '%s, ' "$@")
      echo "Building ${to_build%, } ..."
      return
    fi
  done
  echo "Building Grapevine (the first time downloads its libraries) ..."
}

# The echo of some shells changes backslashes.
echo_path() { printf '%s\n' "$1"; }
