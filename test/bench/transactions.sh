#!/usr/bin/env bash
# CPU of three nodes for an uncontended LWT, and for uncontended transactions over 2, 10 and 100 partitions, at RF 3.
# Then the throughput of 16 clients on five keys. With --peer DIR (see peer/README.md), also of Apache Cassandra 6.
#
#   test/bench/transactions.sh [--sizes 2,10,100] [--heap SIZE] [--warmup SECONDS] [--max-warmup SECONDS] [--seconds N]
#                              [--results DIR] [--peer DIR] [--first-address IP]
#
# compare.sh describes the options.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/servers.sh

sizes=2,10,100 heap=1G warmup=5 max_warmup=60 seconds=8 peer=${HELENUS_PEER:-}
take_options 'sizes heap warmup max-warmup seconds first-address' 'results peer' "$@"
connection=(--consistency QUORUM --replication 3)

export PEER_VERSION=${PEER_VERSION:-6.0-alpha2}

begin_results
for name in helenus ${peer:+cassandra-accord}; do
  start_server "$name" 3
  measure "$name" lwt --concurrency 64
  for size in ${sizes//,/ }; do
    # About 128 partitions are in flight at every size.
    measure "$name" transaction --transaction-size "$size" --concurrency $(((128 + size - 1) / size))
  done
  measure "$name" contended --concurrency 16
  stop_server
done
report
