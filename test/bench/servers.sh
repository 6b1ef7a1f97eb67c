# shellcheck shell=bash
# Sourced by the scripts that run "helenus bench", with the root of the project as the current directory. It starts and
# stops one server or cluster at a time: "helenus", or "cassandra-PROFILE" by the scripts in $peer (see peer/README.md).
#
# A script may set these variables after sourcing it, and calls begin_results before the first server.

peer=${HELENUS_PEER:-$PWD/test/bench/peer}
first_address=${BENCH_ADDRESS:-127.0.0.21}
heap=4G
warmup=20 max_warmup=90 seconds=30
results=''    # the directory of the result files
settings=()   # options of "helenus server"
connection=() # options of "helenus bench"

. test/cluster/harness.sh
workspace
await_seconds=86400 # a bootstrap takes as long as the data makes it
server='' server_nodes=0 server_pids=() failed=0
exit_hooks+=(stop_server)

begin_results() {
  results=${results:-$(mktemp -d)}
  mkdir -p "$results"
}

address_of() { # node, from 1
  address $(($1 - 1))
}

on_cassandra() { # node, script, arguments
  PEER_PROFILE=${server#cassandra-} PEER_NODE=bench-$(address_of "$1") PEER_ADDR=$(address_of "$1") \
    PEER_SEED=$first_address PEER_HEAP=$heap PEER_CQL_PORT=9042 PEER_JMX_PORT=$((${PEER_JMX_PORT:-7301} + $1 - 1)) \
    PEER_SKIP_GOSSIP_WAIT=0 PEER_JVM_EXTRA="-Dcassandra.ring_delay_ms=5000 ${PEER_JVM_EXTRA:-}" "$peer/$2" "${@:3}"
}

# Starts a Helenus node on the data that it has, and waits until it is ready. Like Cassandra, it pre-touches its heap.
start_helenus_node() { # node, more options
  mkdir -p "$work/data"
  HELENUS_JVM_OPTS="-Xms$heap -Xmx$heap -XX:+AlwaysPreTouch ${HELENUS_JVM_OPTS:-}" start_node "data/$1" \
    --address "$(address_of "$1")" --seeds "$first_address" "${settings[@]}" "${@:2}"
  server_pids+=("${node_pids["data/$1"]}")
}

# Adds an empty node to the cluster.
add_node() {
  local started
  server_nodes=$((server_nodes + 1))
  if [ "$server" = helenus ]; then
    start_helenus_node "$server_nodes"
  else
    started=$(on_cassandra "$server_nodes" cassandra-start.sh --fresh)
    server_pids+=("$(sed -n 's/.*"pid":\([0-9]*\).*/\1/p' <<<"$started")")
  fi
}

start_server() { # name, nodes
  server=$1
  echo "== $1, starting ${2:-1} node(s) at $(date +%T)" >&2
  for _ in $(seq "${2:-1}"); do add_node; done
}

# Restarts a single Helenus node, which keeps its data.
restart_helenus() { # more options
  stop_node data/1
  server_pids=()
  start_helenus_node 1 "$@"
}

# The data is not needed again, so the nodes are killed rather than drained.
stop_server() {
  local node pid
  if [ ${#server_pids[@]} -gt 0 ]; then
    kill -9 "${server_pids[@]}" 2>/dev/null || true
    wait "${server_pids[@]}" 2>/dev/null || true
    # Cassandra is no child of this shell, and keeps its ports until its memory is freed.
    for pid in "${server_pids[@]}"; do timeout 30 tail --pid "$pid" -f /dev/null || true; done
  fi
  if [[ $server == cassandra-* ]]; then
    for node in $(seq "$server_nodes"); do on_cassandra "$node" cassandra-stop.sh || true; done
  fi
  server='' server_nodes=0 server_pids=() node_pids=()
  rm -rf "$work/data"
}

nodetool() { # node, arguments
  if [ "$server" = helenus ]; then
    tools/bin/nodetool --host "$(address_of "$1")" "${@:2}"
  else
    on_cassandra "$1" nodetool.sh "${@:2}"
  fi
}

# The user and system time of all nodes.
server_cpu_millis() {
  local pid
  for pid in "${server_pids[@]}"; do sed 's/.*) //' "/proc/$pid/stat"; done |
    awk -v hertz="$(getconf CLK_TCK)" '{ticks += $12 + $13} END {printf "%d\n", ticks * 1000 / hertz}'
}

# Waits until the nodes use under a tenth of a core each, so that flushes and compactions have ended.
settle() {
  local before
  for _ in $(seq 600); do
    before=$(server_cpu_millis)
    sleep 1
    [ $(($(server_cpu_millis) - before)) -ge $((100 * server_nodes)) ] || return 0
  done
  echo "$server is still busy after ten minutes" >&2
  return 1
}

# Runs "helenus bench" on the server, and appends its result to $results/NAME.jsonl.
bench() { # name, workload, options
  HELENUS_JVM_OPTS=-XX:+AlwaysPreTouch tools/bin/helenus bench "${@:2}" --host "$first_address" --protocol 4 "${connection[@]}" \
    --server-pid "$(IFS=,; echo "${server_pids[*]}")" --label "$1" --output "$results/$1.jsonl"
}

# One timed workload. A failure does not end the script. It fails it, unless Cassandra has a result with some errors.
measure() { # name, workload, options
  local before
  before=$(grep -sc '' "$results/$1.jsonl") || before=0
  if ! bench "$@" --warmup "$warmup" --max-warmup "$((max_warmup > warmup ? max_warmup : warmup))" --duration "$seconds"; then
    [ "$server" != helenus ] && [ "$(grep -sc '' "$results/$1.jsonl")" -gt "$before" ] || failed=1
  fi
}

# Fills bench.kv. A cold Cassandra may let some writes time out, so it gets a second attempt.
load() { # name, options
  bench "$1" load "${@:2}" || { [ "$server" != helenus ] && bench "$1" load "${@:2}"; }
}

# Prints the tables and writes the HTML reports. Fails if a measurement of Helenus has failed.
report() {
  local file
  echo
  python3 test/bench/compare.py report "$results" || failed=1
  for file in "$results"/cassandra-*.jsonl; do
    if [ -s "$file" ] && [ -s "$results/helenus.jsonl" ]; then
      tools/bin/helenus bench report "$file" "$results/helenus.jsonl" --html "${file%.jsonl}.html"
    fi
  done
  echo "Results: $results"
  return "$failed"
}
