#!/usr/bin/env bash
# Server CPU per operation on one node: Apache Cassandra 5.0 in each profile, then Helenus. Each server is started once
# for all workloads, on an empty directory, with the same heap. Helenus syncs each write, and Cassandra every ten seconds.
#
#   test/bench/compare.sh [--only WORKLOAD,...] [--profiles default,latest] [--rounds N] [--rows N] [--heap SIZE]
#                         [--warmup SECONDS] [--max-warmup SECONDS] [--seconds N] [--flushes N] [--partitions N]
#                         [--set SETTING=VALUE]... [--results DIR] [--peer DIR] [--first-address IP]
#   test/bench/compare.sh --report DIR
#
# The workloads (write,read) run in the given order after a load of --rows (2 million), and every row is verified at the
# end. They are those of tools/manual/operate/load-testing.md, with 128 requests in flight; latest20 must follow timeseries. There are two more:
#
#   uncached  Helenus's point reads after a restart with a block cache of a third of the table. It is compared with
#             Cassandra's "read", which goes through the page cache anyway, and always runs last.
#   lone      a write and then a read with one request in flight. It should follow those two, which warm the server up.
#
# A warm-up lasts from --warmup (20) to --max-warmup (90), until the JIT compiler is idle; --seconds (30) are measured.
# Server CPU is user and system time, with flushes, compactions and garbage collection, but without the JIT compiler's
# threads. A result is "not warm" if those took over a tenth of the CPU time.
# Helenus must finish --flushes (2) while its writes are measured, so memtable_space is 256 MiB unless --set changes it.
# --profiles '' measures Helenus alone. Results are appended to DIR, and the tables show the medians of all that it holds.
# Exits with 1 if a request to Helenus failed, a value was wrong, or there were too few flushes.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/servers.sh

only=write,read profiles=default,latest rounds=3 rows=2000000 partitions=1000 flushes=2 report=''
declare -A overrides=([memtable_space]=256MiB)
options=()
while [ $# -gt 0 ]; do
  if [ "$1" = --set ] && [ $# -ge 2 ]; then overrides[${2%%=*}]=${2#*=}; else options+=("${@:1:2}"); fi
  shift 2 || shift
done
take_options 'only profiles rounds rows heap warmup max-warmup seconds flushes partitions first-address' \
  'results peer report' "${options[@]}"
if [ -n "$report" ]; then
  results=$report
  report
  exit
fi
for workload in ${only//,/ }; do
  case $workload in
    write | read | mixed | scan | timeseries | latest20 | lwt | counter | uncached | lone) ;;
    *) echo "Unknown workload $workload" >&2; exit 2 ;;
  esac
done
for name in "${!overrides[@]}"; do settings+=(--set "$name=${overrides[$name]}"); done
connection=(--consistency LOCAL_ONE)

measure_writes() {
  local watcher
  if [ "$server" != helenus ]; then
    measure "$server" write --rows "$rows"
    return
  fi
  python3 test/bench/compare.py watch "$work/data/1" "$work/flushes" &
  watcher=$!
  measure helenus write --rows "$rows"
  kill "$watcher" || true
  wait "$watcher" || true
  python3 test/bench/compare.py flushes "$work/flushes" "$results/helenus.jsonl" "$flushes" || failed=1
}

measure_lone() {
  local workload
  for workload in write read; do
    warmup=5 max_warmup=$((max_warmup / 4)) measure "$server" "$workload" --rows "$rows" --concurrency 1
  done
}

run() { # server
  local workload
  start_server "$1"
  load "$server" --rows "$rows"
  for workload in ${only//,/ }; do
    settle
    case $workload in
      write) measure_writes ;;
      read | mixed | counter) measure "$server" "$workload" --rows "$rows" ;;
      lone) measure_lone ;;
      timeseries | latest20) measure "$server" "$workload" --partitions "$partitions" ;;
      uncached) ;;
      *) measure "$server" "$workload" ;;
    esac
  done
  bench "$server" verify --rows "$rows" || failed=1
  if [[ $server == helenus && ,$only, == *,uncached,* ]]; then
    restart_helenus --set "block_cache_size=$((rows * 40 / 1048576 + 1))MiB" # a stored row has 120 bytes
    settle
    measure helenus-uncached read --rows "$rows"
  fi
  stop_server
}

begin_results
for _ in $(seq "$rounds"); do
  for profile in ${profiles//,/ }; do run "cassandra-$profile"; done
  run helenus
done
report
