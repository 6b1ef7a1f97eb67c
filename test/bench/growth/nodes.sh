#!/usr/bin/env bash
# How the cost of an operation grows with the cluster: replicated.sh on Helenus clusters of several sizes, always with
# three replicas. All nodes share this machine, so the CPU per operation is meaningful and the throughput is not.
#
#   test/bench/growth/nodes.sh [--sizes 3,6,9] [--only write,read,counter,lwt] [--heap SIZE] [--warmup SECONDS]
#                              [--max-warmup SECONDS] [--seconds N] [--results DIR] [--first-address IP]
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../../.."
. test/bench/options.sh
. test/bench/servers.sh

sizes=3,6,9 only=write,read,counter,lwt heap=1G warmup=10 seconds=15
take_options 'sizes only heap warmup max-warmup seconds first-address' results "$@"

begin_results
for size in ${sizes//,/ }; do # each run reports all sizes so far
  HELENUS_PEER='' test/bench/replicated.sh --nodes "$size" --label "$size-nodes" --rate 0 --only "$only" --heap "$heap" \
    --warmup "$warmup" --max-warmup "$max_warmup" --seconds "$seconds" --results "$results" --first-address "$first_address"
done
