#!/usr/bin/env bash
# What does a change feed add to a write? The same nodes take the same prepared writes in turns: to a table without a
# feed, and to one with it. Prints the servers' CPU time per write, up to the end of the flushes and compactions and
# without the JIT compiler, for every round and for all. Fails if the feed more than doubles it.
#
#   test/bench/change-feed-writes.sh [--nodes N] [--writes N] [--rounds N] [--warmups N] [--heap SIZE] [--images true]
#
# Every node is a replica, and the writes are at LOCAL_QUORUM. With --images true the feed has a preimage and a postimage,
# for which there is no limit.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/servers.sh

nodes=1 writes=2000000 rounds=3 warmups=1 heap=512M images=false
. test/bench/options.sh
take_options 'nodes writes rounds warmups heap images' '' "$@"

declare -A options=(
  [plain]="cdc = false"
  [feed]="cdc = {'enabled': true, 'preimage': $images, 'postimage': $images}"
) millis=() total=([plain]=0 [feed]=0)

export HELENUS_JVM_OPTS="-XX:-UseDynamicNumberOfCompilerThreads ${HELENUS_JVM_OPTS:-}" # so that none ends

cpu_millis() {
  local pid compiling
  compiling=$(for pid in "${server_pids[@]}"; do grep -sh CompilerThre "/proc/$pid"/task/*/stat || true; done |
    sed 's/.*) //' | awk -v hertz="$(getconf CLK_TCK)" '{ticks += $12 + $13} END {printf "%d\n", ticks * 1000 / hertz}')
  echo $(($(server_cpu_millis) - compiling))
}

write_to_each() {
  local keyspace before node
  for keyspace in plain feed; do
    before=$(cpu_millis)
    bench "$keyspace" write --keyspace "$keyspace" --replication "$nodes" --table-options "${options[$keyspace]}" \
      --requests "$writes" --warmup 0s >"$work/bench.out" 2>&1 || { cat "$work/bench.out" >&2; exit 1; }
    for node in $(seq "$nodes"); do nodetool "$node" flush "$keyspace"; done
    settle
    millis[$keyspace]=$(($(cpu_millis) - before))
  done
}

print_cost() { # label, writes, milliseconds without the feed, and with it
  awk -v label="$1" -v writes="$2" -v plain="$3" -v feed="$4" \
    'BEGIN {printf "%s: %.2f µs per write without the feed, %.2f µs with it (ratio %.2f)\n",
            label, plain * 1000 / writes, feed * 1000 / writes, feed / plain}'
}

results=$work/results
begin_results
start_server helenus "$nodes"
for _ in $(seq "$warmups"); do
  write_to_each
done
for round in $(seq "$rounds"); do
  write_to_each
  print_cost "round $round" "$writes" "${millis[plain]}" "${millis[feed]}"
  total=([plain]=$((total[plain] + millis[plain])) [feed]=$((total[feed] + millis[feed])))
done
print_cost all $((writes * rounds)) "${total[plain]}" "${total[feed]}"
$images || [ "${total[feed]}" -le $((2 * total[plain])) ]
