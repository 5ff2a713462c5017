#!/usr/bin/env bash
# Cuts the network in several ways, and restores it.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 15 --only partition,cut-link,one-way,refused-link,lost-packets "$@"
