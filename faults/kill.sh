#!/usr/bin/env bash
# Kills machines under load, and starts them again.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 20 --only kill "$@"
