#!/usr/bin/env bash
# CPU of three nodes for an uncontended LWT, and for uncontended transactions over 2, 10 and 100 partitions, at RF 3.
# With --peer DIR (see peer/README.md), also the LWT of Apache Cassandra 5.0 with its default settings.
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
connection=(--consistency LOCAL_QUORUM --replication 3)

begin_results
start_server helenus 3
measure helenus lwt --concurrency 64
for size in ${sizes//,/ }; do
  # About 128 partitions are in flight at every size.
  measure helenus transaction --transaction-size "$size" --concurrency $(((128 + size - 1) / size))
done
stop_server
if [ -n "$peer" ]; then
  start_server cassandra-default 3
  measure cassandra-default lwt --concurrency 64
  stop_server
fi
report
