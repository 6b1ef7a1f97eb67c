# shellcheck shell=bash
# Sourced instead of servers.sh by the scripts that run several servers at once, and let them take turns. Each server takes
# the next three addresses, and appends "NAME HOST,... PID,... [JMX_PORT,...]" to $descriptions.

. test/bench/servers.sh

descriptions=()

# The time of a compiler thread that has ended could not be left out.
fixed_compilers=-XX:-UseDynamicNumberOfCompilerThreads

take_addresses() {
  [ ${#descriptions[@]} = 0 ] || first_address=$(address 3)
}

# On few cores, request threads starve the JIT compiler, and a server stays cold for many minutes. Raising the compiler's
# priority needs root; other users need more rounds.
prefer_compilers() { # process ids
  local pid task
  for pid; do
    for task in /proc/"$pid"/task/*; do
      ! grep -qs CompilerThre "$task/comm" || renice -n -15 -p "${task##*/}" &>/dev/null || true
    done
  done
}

describe() { # name, JMX ports or nothing, process ids
  local hosts node
  hosts=$(for node in $(seq $(($# - 2))); do address_of "$node"; done | paste -sd,)
  descriptions+=("$1 $hosts $(IFS=,; echo "${*:3}")${2:+ $2}")
  prefer_compilers "${@:3}"
}

# A server whose name begins with "baseline" runs the release in $baseline.
add_helenus() { # name, nodes, racks, options of "helenus server"
  local checkout=$PWD node pids=()
  [[ $1 != baseline* ]] || checkout=$(checkout_of "${baseline:?}")
  take_addresses
  for node in $(seq "$2"); do
    helenus=$checkout/tools/bin/helenus HELENUS_JVM_OPTS="-Xms$heap -Xmx$heap -XX:+AlwaysPreTouch $fixed_compilers ${HELENUS_JVM_OPTS:-}" \
      start_node "$1-$node" --address "$(address_of "$node")" --seeds "$first_address" --rack "rack$(((node - 1) % $3 + 1))" \
      --set auto_snapshot=false "${@:4}"
    pids+=("${node_pids[$1-$node]}")
  done
  describe "$1" '' "${pids[@]}"
}

# The exit hook of servers.sh kills all of server_pids.
add_cassandra() { # name, nodes, profile, lines for cassandra.yaml
  local port=$((${PEER_JMX_PORT:-7301} + ${#server_pids[@]}))
  take_addresses
  server_nodes=0
  PEER_JMX_PORT=$port PEER_YAML_EXTRA=$4$'\n'${PEER_YAML_EXTRA:-} PEER_JVM_EXTRA="$fixed_compilers ${PEER_JVM_EXTRA:-}" \
    start_server "cassandra-$3" "$2"
  describe "$1" "$(seq -s, "$port" $((port + $2 - 1)))" "${server_pids[@]: -$2}"
}
