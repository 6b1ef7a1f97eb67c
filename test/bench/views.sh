#!/usr/bin/env bash
# What a materialized view costs the server, in CPU time of its process: writes to a table without one and with one,
# of new rows, of rows that stay where they are in the view, and of rows that move. Starts a Helenus; with --peer DIR then
# an Apache Cassandra 5.0 by the scripts in DIR (see peer/README.md), whose settings must allow views.
#
#   test/bench/views.sh [--rows N] [--heap SIZE] [--peer DIR]
#
# Ends with 1 if a request failed.
set -eu
set -o pipefail
cd "${BASH_SOURCE[0]%/*}/../.."

rows=500000 heap=2G kit=''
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
  --address 127.0.0.29 --native-port 29000 --internode-port 29001
server=${node_pids[data]}
bench_program 512m ViewBench 127.0.0.29 29000 "$server" "$rows"
stop_node data

if [ -n "$kit" ]; then
  echo "Cassandra"
  export PEER_HEAP=$heap PEER_WORK=${PEER_WORK:-${XDG_CACHE_HOME:-$HOME/.cache}/helenus-peer}
  exit_hooks+=(stop_cassandra)
  pid=$("$kit/cassandra-start.sh" --fresh | sed -n 's/.*"pid":\([0-9]*\).*/\1/p')
  bench_program 512m ViewBench "${PEER_ADDR:-127.0.0.1}" "${PEER_CQL_PORT:-9042}" "$pid" "$rows"
fi
