#!/usr/bin/env bash
# Search for the nearest vectors: what it takes to write and to index them, how long a query takes, and how many of the
# ten nearest it finds. Starts a Helenus; with --peer DIR then an Apache Cassandra 5.0, by the scripts in DIR (see
# peer/README.md). The vectors have 128 dimensions and lie around 1 000 centres, spread along 16 directions, with a
# little noise.
#
#   test/bench/vectors.sh [--vectors N] [--heap SIZE] [--peer DIR]
#
# Ends with 1 if a request failed.
set -eu
set -o pipefail
cd "${BASH_SOURCE[0]%/*}/../.."

vectors=200000 heap=2G kit=''
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "Option $1 needs a value" >&2; exit 2; }
  case $1 in
    --vectors) vectors=$2 ;;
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

echo "Helenus, load $(cut -d' ' -f1 /proc/loadavg)"
HELENUS_JVM_OPTS="-Xms$heap -Xmx$heap ${HELENUS_JVM_OPTS:-}" start_node data \
  --address 127.0.0.28 --native-port 28000 --internode-port 28001
server=${node_pids[data]}
cat >"$work/index" <<END
#!/bin/sh
node='tools/bin/helenus node --host 127.0.0.28'
\$node flush vector_bench t && \$node compact vector_bench t && \$node rebuild_index vector_bench t t_v_idx
END
chmod +x "$work/index"
bench_program 1g VectorBench 127.0.0.28 28000 "$server" "$vectors" "$work/index"
du -sh "$work/data" | cut -f1
stop_node data

if [ -n "$kit" ]; then
  echo "Cassandra, load $(cut -d' ' -f1 /proc/loadavg)"
  export PEER_HEAP=$heap PEER_WORK=${PEER_WORK:-${XDG_CACHE_HOME:-$HOME/.cache}/helenus-peer}
  exit_hooks+=(stop_cassandra)
  pid=$("$kit/cassandra-start.sh" --fresh | sed -n 's/.*"pid":\([0-9]*\).*/\1/p')
  cat >"$work/index" <<END
#!/bin/sh
"$kit/nodetool.sh" flush vector_bench t && "$kit/nodetool.sh" compact vector_bench t
END
  bench_program 1g VectorBench "${PEER_ADDR:-127.0.0.1}" "${PEER_CQL_PORT:-9042}" "$pid" "$vectors" "$work/index"
fi
