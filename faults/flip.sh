#!/usr/bin/env bash
# Damages the databases of machines, which must repair them.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 6 --only flipped-bits "$@"
