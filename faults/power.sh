#!/usr/bin/env bash
# Cuts the power, so that everything not yet synced is lost. With --bug no-sync, orders must be lost.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 10 --only power-cut "$@"
