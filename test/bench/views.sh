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

work=$(mktemp -d)
server='' peer_running=''
cleanup() {
  if [ -n "$server" ] && kill "$server" 2>/dev/null; then wait "$server" 2>/dev/null || true; fi
  if [ -n "$peer_running" ]; then "$kit/cassandra-stop.sh" >/dev/null 2>&1 || true; fi
  rm -rf "$work"
}
trap cleanup EXIT

echo "Helenus"
HELENUS_JVM_OPTS="-Xms$heap -Xmx$heap ${HELENUS_JVM_OPTS:-}" tools/bin/helenus server --data "$work/data" \
  --address 127.0.0.29 --native-port 29000 --internode-port 29001 >"$work/helenus.out" 2>&1 &
server=$!
until grep -q '^Helenus is ready' "$work/helenus.out"; do
  kill -0 "$server" 2>/dev/null || { cat "$work/helenus.out" >&2; exit 1; }
  sleep 0.1
done
bench_program 512m ViewBench 127.0.0.29 29000 "$server" "$rows"
kill "$server"
wait "$server" || true
server=''

if [ -n "$kit" ]; then
  echo "Cassandra"
  export PEER_HEAP=$heap PEER_WORK=${PEER_WORK:-${XDG_CACHE_HOME:-$HOME/.cache}/helenus-peer}
  peer_running=yes
  pid=$("$kit/cassandra-start.sh" --fresh | sed -n 's/.*"pid":\([0-9]*\).*/\1/p')
  bench_program 512m ViewBench "${PEER_ADDR:-127.0.0.1}" "${PEER_CQL_PORT:-9042}" "$pid" "$rows"
fi
