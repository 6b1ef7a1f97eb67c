#!/usr/bin/env bash
# Throughput, latency and collection pauses of one node whose table is twice its block cache.
#
#   test/bench/large-table.sh [--profiles latest] [--baseline RELEASE|DIR] [--collectors Serial,Parallel,Z] [--rows N]
#                             [--heap SIZE] [--warmup SECONDS] [--seconds N] [--rate-seconds N] [--rate N]
#                             [--results DIR] [--peer DIR] [--first-address IP]
#
# Each server gets --rows (4 million) of 1,000 bytes and a --heap (8g), and settles. It then serves 90 % reads with 128
# requests in flight for --seconds (300). The servers are Cassandra in each of --profiles, a --baseline checkout with the
# parallel collector, this checkout with each of --collectors, and this checkout as shipped. Pauses include the load.
#
# Cassandra runs for only --rate-seconds (120). It and the last server then run as long at --rate, by default 60 % of the
# first profile's throughput.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/servers.sh
profiles=latest baseline='' collectors='' rows=4000000 heap=8g warmup=30 max_warmup=0 seconds=300 rate_seconds=120 rate=''
take_options 'profiles collectors rows heap warmup seconds rate-seconds rate first-address baseline' 'results peer' "$@"
[ -z "$baseline" ] || baseline=$(checkout_of "$baseline")
connection=(--consistency LOCAL_ONE --rows "$rows" --value-size 1000)
settings=(--set compaction_throughput=0MiB/s)

mixed() { # name, options
  measure "$1" mixed --read-percent 90 "${@:2}"
}

run_cassandra() { # profile
  start_server "cassandra-$1"
  nodetool 1 setcompactionthroughput 0
  load "$server"
  settle
  max_warmup=120 seconds=$rate_seconds mixed "$server"
  rate=${rate:-$(($(python3 test/bench/compare.py last "$results/$server.jsonl" ops_per_s) * 60 / 100))}
  seconds=$rate_seconds mixed "$server" --rate "$rate"
  stop_server
}

run_helenus() { # name, checkout, JVM options
  server=helenus server_nodes=1
  mkdir -p "$work/data"
  "$2/tools/bin/helenus" version >&2
  HELENUS_JVM_OPTS="-Xmx$heap -Xlog:gc,gc+phases:$results/$1.gc:uptime:filecount=0 $3" helenus=$2/tools/bin/helenus \
    start_node data/1 --address "$first_address" "${settings[@]}"
  server_pids=("${node_pids["data/1"]}")
  local begun=$SECONDS
  load "$1"
  settle
  mixed "$1"
  awk -v name="$1" -v seconds=$((SECONDS - begun)) '
    /Pause.*ms$/ { sum += $NF; if ($NF + 0 > longest) longest = $NF + 0 }
    /^VmHWM/ { printf "%s: %.2f %% in pauses, the longest %.1f ms; peak resident %d MiB\n", name, sum / seconds / 10, longest, $2 / 1024 }
  ' "$results/$1.gc" "/proc/${server_pids[0]}/status" | tee -a "$results/pauses.txt"
  if [ "$1" = helenus ] && [ -n "$rate" ]; then
    seconds=$rate_seconds mixed "$1" --rate "$rate"
  fi
  stop_server
}

begin_results
for profile in ${profiles//,/ }; do run_cassandra "$profile"; done
[ -z "$baseline" ] || run_helenus baseline "$baseline" -XX:+UseParallelGC
for collector in ${collectors//,/ }; do run_helenus "helenus-$collector" . "-XX:+Use${collector}GC"; done
run_helenus helenus . ''
cat "$results/pauses.txt"
echo "Results: $results"
exit "$failed"
