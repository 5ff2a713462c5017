#!/usr/bin/env bash
# Moves the clocks of single machines by hours, forward and back.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 20 --only clock-jump,clock-far-ahead "$@"
