#!/usr/bin/env bash
# Prepared writes and point reads on a node with one event loop per core (the default), then on one with --loops of them.
# The client opens --loops connections to either node. On fewer cores than loops this measures the overhead of the
# additional loops, not scaling.
#
#   test/bench/cores.sh [--loops 16] [--rows 1m] [--duration 12s] [--warmup 30s] [--address 127.0.0.1]
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
loops=16 rows=1m duration=12s warmup=30s address=127.0.0.1
. test/bench/options.sh
take_options 'loops rows duration warmup address' '' "$@"
. test/bench/paired.sh

for count in "$(nproc)" "$loops"; do
  echo "$count event loops"
  start_node . "$address" --set native_transport_event_loops="$count"
  tools/bin/helenus bench load write read --host "$address" --server-pid "${pids[0]}" --label "$count loops" \
    --connections "$loops" --concurrency $((16 * loops)) --rows "$rows" --duration "$duration" --warmup "$warmup"
  stop_nodes
done
