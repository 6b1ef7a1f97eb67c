#!/usr/bin/env bash
# How the cost of an operation grows with the table. One Helenus node with default settings is loaded over CQL to each
# size in turn. When its compactions have ended, uniform point reads, a scan and overwrites are measured. Every row is
# verified at the end. 100 million rows take 12 GB of disk, and twice that during a compaction.
#
#   test/bench/growth/rows.sh [--sizes 1000000,10000000,100000000] [--heap SIZE] [--warmup SECONDS]
#                             [--max-warmup SECONDS] [--seconds N] [--results DIR] [--first-address IP]
#
# "load" is the cost of the rows added for that size, with the compactions that ran meanwhile; the first is not warm.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../../.."
. test/bench/options.sh
. test/bench/servers.sh

sizes=1000000,10000000,100000000 warmup=10 max_warmup=40 seconds=20
take_options 'sizes heap warmup max-warmup seconds first-address' results "$@"

begin_results
start_server helenus
rows=0
for size in ${sizes//,/ }; do
  load "$size-rows" --first-row "$rows" --rows $((size - rows))
  rows=$size
  settle
  measure "$rows-rows" read --rows "$rows"
  measure "$rows-rows" scan
  measure "$rows-rows" write --rows "$rows"
done
bench "$rows-rows" verify --rows "$rows" || failed=1
stop_server
report
