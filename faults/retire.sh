#!/usr/bin/env bash
# Retires machines that have lost their disk, or were only cut off. Orders with one copy may be lost.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 3 --only disk-loss,retirement "$@"
