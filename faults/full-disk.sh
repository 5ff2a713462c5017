#!/usr/bin/env bash
# Fills the disks of machines, and then frees the space again.
exec "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/storm.sh" --cycles 6 --only full-disk "$@"
