#!/usr/bin/env bash
# Writes SSTables of bench.kv with Cassandra's CQLSSTableWriter to $PEER_WORK/bulk/NAME, and prints their cost.
#
#   bulk.sh sorted|unsorted ROWS NAME
set -euo pipefail
[ $# -eq 3 ] || { echo "Usage: $0 sorted|unsorted ROWS NAME" >&2; exit 2; }
. "${BASH_SOURCE[0]%/*}/env.sh"

table=$PEER_WORK/bulk/$3/bench/kv
rm -rf "$table"
mkdir -p "$table"
peer_tool -Xms3g -Xmx3g "${peer_dir:?}/PeerBulkWriter.java" "$1" "$2" "$table"
