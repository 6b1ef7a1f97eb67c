#!/usr/bin/env bash
# What a materialized view and an index query cost on three nodes at replication factor 2, in CPU time of the three
# server processes together: COPY into a table without a view and with one, then a full scan and an index query of a
# table with one row. Each measurement runs twice; the first round warms up the JIT. The compiler threads are not
# counted, because in a run this short they take more CPU than the requests.
#
#   test/bench/cluster-views.sh [--rows N] [--queries N] [--network 127.0.29] [--helenus LAUNCHER]
set -eu
set -o pipefail
cd "${BASH_SOURCE[0]%/*}/../.."
. test/cluster/harness.sh

rows=500000 queries=5000 network=127.0.29
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "Option $1 needs a value" >&2; exit 2; }
  case $1 in
    --rows) rows=$2 ;;
    --queries) queries=$2 ;;
    --network) network=$2 ;;
    --helenus) helenus=$2 ;;
    *) echo "Unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done

workspace

for node in 1 2 3; do
  start_node "$node" --address "$network.$node" --seeds "$network.1" --set "admin_address=$network.$node"
done

cql() { "$helenus" shell "$network.1" "$@" >"$work/shell.out" 2>&1 || { tail "$work/shell.out" >&2; exit 1; }; }
ticks() {
  for server in "${node_pids[@]}"; do cat "/proc/$server/stat" "/proc/$server"/task/*/stat 2>/dev/null || true; echo; done |
    awk 'NF == 0 { seen = 0; next } !seen++ { sum += $14 + $15; next } /CompilerThre/ { sum -= $15 + $16 } END { print sum }'
}
measure() { # label, operations, arguments of the shell
  local label=$1 operations=$2 before
  shift 2
  before=$(ticks)
  cql "$@"
  awk -v label="$label" -v ticks=$(($(ticks) - before)) -v hertz="$(getconf CLK_TCK)" -v operations="$operations" \
    'BEGIN { printf "%-28s %8.1f µs\n", label, ticks * 1e6 / hertz / operations }'
}

cql -e "
  CREATE KEYSPACE bench WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};
  CREATE TABLE bench.plain (k int PRIMARY KEY, v int, x text);
  CREATE TABLE bench.viewed (k int PRIMARY KEY, v int, x text);
  CREATE MATERIALIZED VIEW bench.by_v AS SELECT * FROM bench.viewed
    WHERE v IS NOT NULL AND k IS NOT NULL PRIMARY KEY (v, k);
  CREATE TABLE bench.one (k int PRIMARY KEY, v int);
  CREATE INDEX ON bench.one (v);
  INSERT INTO bench.one (k, v) VALUES (1, 1);"

repeat() { awk -v count="$queries" -v line="$1" 'BEGIN { while (count-- > 0) print line }'; }
repeat 'SELECT * FROM bench.one;' >"$work/scan.cql"
repeat 'SELECT * FROM bench.one WHERE v = 1;' >"$work/index.cql"
for round in 1 2; do
  awk -v first=$((round * rows)) -v rows="$rows" \
    'BEGIN { for (k = first; k < first + rows; k++) printf "%d,%d,%080d\n", k, k % 1000, k }' >"$work/rows.csv"
  measure "$round: COPY without a view" "$rows" -e "COPY bench.plain (k, v, x) FROM '$work/rows.csv'"
  measure "$round: COPY with one view" "$rows" -e "COPY bench.viewed (k, v, x) FROM '$work/rows.csv'"
done
for round in 1 2; do
  measure "$round: full scan" "$queries" -f "$work/scan.cql"
  measure "$round: index query" "$queries" -f "$work/index.cql"
done
