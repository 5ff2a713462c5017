#!/usr/bin/env bash
# Pauses machines under load, and lets them continue.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 20 --only pause "$@"
