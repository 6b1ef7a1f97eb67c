#!/usr/bin/env bash
# CPU of all nodes per operation, with three replicas at LOCAL_QUORUM: with 64 requests in flight, then at a fixed rate.
# With --peer DIR (see peer/README.md), the same on Apache Cassandra 5.0 with its default settings.
#
#   test/bench/replicated.sh [--nodes N] [--only write,read,counter,lwt] [--rows N] [--rate N] [--heap SIZE]
#                            [--warmup SECONDS] [--max-warmup SECONDS] [--seconds N]
#                            [--label TEXT] [--results DIR] [--peer DIR] [--first-address IP]
#
# --rate 0 leaves the fixed rate out. --label (helenus) names Helenus's results. compare.sh describes the other options.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/servers.sh

nodes=3 only=write,read,counter,lwt rows=20000 rate=1000 heap=1G seconds=20 label=helenus peer=${HELENUS_PEER:-}
take_options 'nodes only rows rate heap warmup max-warmup seconds label first-address' 'results peer' "$@"
connection=(--consistency LOCAL_QUORUM --replication 3)

run() { # server, name
  local workload keys
  start_server "$1" "$nodes"
  load "$2" --rows "$rows" --concurrency 64
  for workload in ${only//,/ }; do
    keys=(--rows "$rows")
    [ "$workload" != lwt ] || keys=()
    measure "$2" "$workload" "${keys[@]}" --concurrency 64
    [ "$rate" = 0 ] || warmup=2 max_warmup=$warmup_at_rate measure "$2" "$workload" "${keys[@]}" --rate "$rate" --concurrency 512
  done
  stop_server
}

warmup_at_rate=$((max_warmup / 3 + 2)) # the closed loop has warmed the server
begin_results
run helenus "$label"
[ -z "$peer" ] || run cassandra-default cassandra-default
report
