#!/usr/bin/env bash
# Bytes between three nodes, and their CPU, for three requests at QUORUM. The clusters run side by side and take turns.
# The bytes are the TCP payload of all connections to storage_port, as "ss" reports it, minus that of an idle cluster.
#
#   test/bench/traffic.sh [OPTION VALUE]...
#
#   --servers NAME,...    helenus (this checkout, the default) and baseline have three racks; helenus-one-rack and
#                         baseline-one-rack have one; cassandra-none and cassandra-all name their internode_compression
#   --baseline RELEASE    a release (1.1), a commit or a built checkout
#   --in-flight N,...     (32,1)
#   --requests REGEX      matches whole names: write-point, write-json, read-100
#   --warmup SECONDS      before each measurement (3)
#   --seconds SECONDS     of each measurement (3)
#   --rounds N            (1); the tables have the mean bytes and the least CPU. Comparing CPU takes three or more
#   --heap SIZE           of each node (1G)
#   --attach FILE         also measures the running clusters that "shapes.sh --serve FILE" describes
#   --first-address IP    of three for each cluster; --peer DIR has Cassandra's scripts
#
# Exits with 1 if a request fails, or if helenus sends more bytes than its target or than a Cassandra.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/java.sh
. test/bench/servers.sh

servers=helenus baseline=1.1 in_flight=32,1 requests='.*' warmup=3 seconds=3 rounds=1 heap=1G attach=''
take_options 'servers baseline in-flight requests warmup seconds rounds heap first-address' 'attach peer' "$@"
[[ $servers =~ ^(((helenus|baseline)(-one-rack)?|cassandra-(none|all))(,|$))+$ ]] || { echo "Unknown server in $servers" >&2; exit 2; }

# The time of a compiler thread that has ended could not be left out.
fixed_compilers=-XX:-UseDynamicNumberOfCompilerThreads
descriptions=()

start_helenus() { # name, checkout
  local node rack pids=''
  for node in 1 2 3; do
    if [[ $1 == *-one-rack ]]; then rack=rack1; else rack=rack$node; fi
    helenus=$2/tools/bin/helenus HELENUS_JVM_OPTS="-Xms$heap -Xmx$heap -XX:+AlwaysPreTouch $fixed_compilers ${HELENUS_JVM_OPTS:-}" \
      start_node "$1-$node" --address "$(address_of "$node")" --seeds "$first_address" --rack "$rack" --set auto_snapshot=false
    pids+=,${node_pids[$1-$node]}
  done
  descriptions+=("$1 $hosts ${pids#,}")
}

# The exit hook kills all of server_pids.
start_cassandra() { # name
  local port=$((${PEER_JMX_PORT:-7301} + ${#server_pids[@]}))
  server_nodes=0
  PEER_JMX_PORT=$port PEER_YAML_EXTRA="internode_compression: ${1#cassandra-}"$'\n'${PEER_YAML_EXTRA:-} \
    PEER_JVM_EXTRA="$fixed_compilers ${PEER_JVM_EXTRA:-}" start_server cassandra-default 3
  descriptions+=("$1 $hosts $(IFS=,; echo "${server_pids[*]: -3}") $(seq -s, "$port" $((port + 2)))")
}

for name in ${servers//,/ }; do
  [ ${#descriptions[@]} = 0 ] || first_address=$(address 3)
  hosts=$(address 0),$(address 1),$(address 2)
  case $name in
    cassandra-*) start_cassandra "$name" ;;
    helenus*) start_helenus "$name" "$PWD" ;;
    baseline*)
      checkout=$(checkout_of "$baseline")
      start_helenus "$name" "$checkout"
      ;;
  esac
done
[ -z "$attach" ] || mapfile -t -O ${#descriptions[@]} descriptions <"$attach"
bench_program 512m shapes.TrafficBench --in-flight "$in_flight" --requests "$requests" --warmup "$warmup" \
  --seconds "$seconds" --rounds "$rounds" "${descriptions[@]}"
