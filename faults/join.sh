#!/usr/bin/env bash
# Machines leave a shop under load, and new ones join it.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 3 --only leave "$@"
