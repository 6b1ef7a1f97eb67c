#!/usr/bin/env bash
# Floods one partition of three nodes, with 128 requests in flight at replication factor 2 and QUORUM. Prints the CPU of
# all servers per read with and without shared executions, and what a per-partition rate limit admits. It runs for eleven
# times the given seconds.
#
#   test/bench/hot-partitions.sh [--seconds SECONDS] [--network 127.0.0]
set -euo pipefail
cd "${BASH_SOURCE[0]%/*}/../.."
seconds=10 network=127.0.0
. test/bench/options.sh
take_options 'seconds network' '' "$@"
. test/bench/java.sh

. test/cluster/harness.sh
workspace
cluster start --nodes dc1:3 --first-address "$network.1" >/dev/null
pids=$(cluster_pids | paste -sd,)
bench_program 512m HotPartitionBench "$network.1" "$pids" "$seconds"
