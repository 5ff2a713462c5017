# shellcheck shell=bash
# Sourced after lib.sh: builds released commits from the history of this checkout, each in target/release-COMMIT.

declare -Ar levels=([5558f39]=1 [cb231e3]=5 [6a7846f]=6 [721e36c]=7 [8ec74d6]=8 [7908a53]=9 [86e714e]=10 [695c12f]=11) # the released commits, with the feature level of each

need_release() { # commit
  need_command git git
  git -C "$root" cat-file -e "$1^{commit}" 2>/dev/null ||
    lacks "needs the released version $1, which the history of this checkout lacks: git fetch --unshallow"
}

# A checkout that was interrupted is made again.
build_release() { # commit
  local place=$root/target/release-$1
  if [ ! -d "$place" ]; then
    rm -rf "$place.new"
    mkdir -p "$root/target"
    git clone -q --shared --no-checkout "$root" "$place.new" && git -C "$place.new" checkout -q "$1" && mv "$place.new" "$place" || return
  fi
  say "the released version is in $place"
  (umask 022 && exec "$place/grapevine" build)
}

has_level() { # feature level that the cluster has agreed on, at least
  local cluster
  cluster=$(answers "$(url_of fe1)/v1/cluster" | tr -d ' \n' | sed 's/"frontEnds":.*//; s/"replicaManagers":.*//')
  [[ $cluster =~ \"level\":([0-9]+) ]] && ((BASH_REMATCH[1] >= $1))
}
