#!/usr/bin/env bash
# What indexes cost the server, in CPU time of its process: writes to a table without one, with one and with three,
# and queries of columns with ten, ten thousand and as many values as rows, after a flush; then their size on disk.
# Starts a Helenus, and compares what queries find with scans; with --peer DIR then an Apache Cassandra 5.0 with
# storage-attached indexes, by the scripts in DIR (see peer/README.md).
#
#   test/bench/indexes.sh [--rows N] [--heap SIZE] [--peer DIR]
#
# Ends with 1 if a request failed.
set -eu
set -o pipefail
cd "${BASH_SOURCE[0]%/*}/../.."

rows=1000000 heap=2G kit='' address=${BENCH_ADDRESS:-127.0.0.28}
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "Option $1 needs a value" >&2; exit 2; }
  case $1 in
    --rows) rows=$2 ;;
    --heap) heap=$2 ;;
    --peer) kit=$2 ;;
    *) echo "Unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done
. test/bench/java.sh

. test/cluster/harness.sh
workspace
stop_cassandra() { "$kit/cassandra-stop.sh" >/dev/null 2>&1; }

echo "Helenus"
HELENUS_JVM_OPTS="-Xms$heap -Xmx$heap ${HELENUS_JVM_OPTS:-}" start_node data \
  --address "$address" --native-port 28000 --internode-port 28001
server=${node_pids[data]}

# Prints what the indexes of all tables take, and the tables themselves.
sizes() { # directory, pattern of index files
  find "$1" -type f -path '*index_bench*' -printf '%s %f\n' | awk -v index_file="$2" '
    $2 ~ index_file { indexes += $1; next }
    { tables += $1 }
    END { printf "%-48s %8.1f MiB\n%-48s %8.1f MiB\n", "indexes", indexes / 2^20, "tables", tables / 2^20 }'
}

bench_program 512m IndexBench "$address" 28000 "$server" "$rows" write
tools/bin/helenus node --host "$address" flush
bench_program 512m IndexBench "$address" 28000 "$server" "$rows" query
bench_program 512m IndexBench "$address" 28000 "$server" "$rows" check
sizes "$work/data" 'index-'
stop_node data

if [ -n "$kit" ]; then
  echo "Cassandra"
  export PEER_HEAP=$heap PEER_NODE=${PEER_NODE:-indexes}
  . "$kit/env.sh"
  exit_hooks+=(stop_cassandra)
  pid=$("$kit/cassandra-start.sh" --fresh | sed -n 's/.*"pid":\([0-9]*\).*/\1/p')
  bench_program 512m IndexBench "$PEER_ADDR" "$PEER_CQL_PORT" "$pid" "$rows" write
  "$kit/nodetool.sh" flush
  bench_program 512m IndexBench "$PEER_ADDR" "$PEER_CQL_PORT" "$pid" "$rows" query
  sizes "${cass_home:?}/data" 'SAI'
fi
