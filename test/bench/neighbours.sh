#!/usr/bin/env bash
# What one client may do to the others: a node with default settings, on which half writes and half point
# reads of 100-byte values go on at a fixed rate, first alone, then beside clients that ask for too much
# (see GreedyClients).
#
#   test/bench/neighbours.sh [--seconds N] [--rows N] [--rate N] [--trials NAME[,NAME]...] [--work DIR]
#
# Each trial takes --seconds (20); the large table has --rows (5 million). Latencies at --rate (500) count
# from the moment when an operation was due. Prints a table of them in milliseconds, with what the node
# holds of its heap after a collection. Ends with 1 if an operation of the others failed, one in a hundred
# took longer than 50 ms, or the node ended before it was told to, or did not end then.
set -eu
set -o pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."

seconds=20 rows=5000000 rate=500 trials=unpaged,in,product,slow,count work=${TMPDIR:-/tmp}
. test/bench/options.sh
take_options 'seconds rows rate trials' 'work' "$@"
. test/bench/java.sh

. test/cluster/harness.sh
workspace "$work"
address=${BENCH_ADDRESS:-127.0.0.26} port=9042 small=100000

start_node data --address "$address" --native-port "$port"
server=${node_pids[data]}

others() { # seconds
  tools/bin/helenus bench mixed --host "$address:$port" --rows "$small" --rate "$rate" --warmup 2 --duration "$1" --quiet --json
}

heap() { # MiB that are in use after a collection
  "${java%java}jcmd" "$server" GC.class_histogram | awk '/^Total/ {printf "%d", $3 / 1048576}'
}

field() { python3 test/bench/compare.py last "$work/others" operations "$1" "$2"; }

failed=
line() { # trial, whether the others were served
  printf '%-8s | %8s | %8s | %8s | %8s | %4s\n' "$1" "$(field read p99)" "$(field read max)" \
    "$(field write p99)" "$(field write max)" "$(heap)"
  awk -v r="$(field read p99)" -v w="$(field write p99)" 'BEGIN {exit !(r < 50 && w < 50)}' ||
    failed="$failed $1"
}

tools/bin/helenus bench load --host "$address:$port" --rows "$small" >&2
tools/bin/cqlsh "$address" "$port" -e "CREATE TABLE bench.big (id int PRIMARY KEY, v text);
  CREATE TABLE bench.empty (p int, c int, v int, PRIMARY KEY (p, c))"
awk -v n="$rows" 'BEGIN {print "id,v"; for (i = 0; i < n; i++) printf "%d,value %d\n", i, i}' |
  tools/bin/helenus bulk import --host "$address" --table bench.big --format csv --input - >&2
others 10 >/dev/null # warms both up

echo "beside   | read p99 | read max | write p99| write max| heap"
echo "---------|---------:|---------:|---------:|---------:|----:"
others "$seconds" >"$work/others" || failed="$failed alone"
line nobody
for trial in ${trials//,/ }; do
  bench_program 256m GreedyClients "$address" "$port" "$trial" "$((seconds + 7))" >"$work/$trial" 2>&1 &
  greedy=$!
  sleep 2
  others "$seconds" >"$work/others" || failed="$failed $trial"
  wait "$greedy" || { cat "$work/$trial" >&2; failed="$failed $trial"; }
  cat "$work/$trial" >&2
  line "$trial"
done
stop_node data
[ -z "$failed" ] || { echo "FAILED:$failed" >&2; exit 1; }
echo PASSED
