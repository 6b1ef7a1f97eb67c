#!/usr/bin/env bash
# Server CPU per request in the first minute after a restart, compared with the steady state that follows.
#
#   test/bench/first-minute.sh [--workload mixed|read|write] [--rows N] [--seconds N] [--heap SIZE]
#                              [--results DIR] [--first-address IP]
#
# Loads --rows (1 million), restarts the node, and runs the workload (mixed) of "helenus bench" with 128 requests in flight
# and no warm-up. The first 60 seconds are compared with the next --seconds (45). CPU is the user and system time of the
# whole server process, from the first request on: it includes JIT compilation and refilling the block cache.
# Exits with 1 if a request failed or a value was wrong.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/servers.sh

workload=mixed rows=1000000 seconds=45 heap=2G
take_options 'workload rows seconds heap first-address' results "$@"

begin_results
start_server helenus
load helenus --rows "$rows"
# shellcheck disable=SC2119 # no further options
restart_helenus
bench helenus "$workload" --rows "$rows" --warmup 0 --duration $((60 + seconds))

python3 - "$results/helenus.jsonl" <<'END'
import json
import sys

with open(sys.argv[1]) as results:
    seconds = json.loads(results.readlines()[-1])["intervals"]


def report(name, window):
    requests = sum(second["ops_per_s"] for second in window)
    micros = sum(second["ops_per_s"] * second["server_cpu_us_per_op"] for second in window)
    print(f"| {name} | {requests / len(window):,.0f} | {micros / requests:.2f} |")
    return micros / requests


print("\n| after the restart | requests per second | server CPU per request, µs |\n|---|---:|---:|")
report("first 10 s", seconds[:10])
ratio = report("first minute", seconds[:60]) / report("steady state", seconds[60:])
print(f"\nA request costs {ratio:.2f} times as much in the first minute as in the steady state.")
END
echo "Results: $results"
