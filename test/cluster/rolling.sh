# shellcheck shell=bash
# Sourced by the scripts that restart nodes one at a time under the load of UpgradeLoad.java. They set
# first_address, and may set security to a directory of "helenus security init".

# shellcheck source=test/cluster/harness.sh
. "${BASH_SOURCE[0]%/*}/harness.sh"
workspace

use_nodes() { # count
  local i
  export HOME=$work         # the commands remember a directory in the user's
  export HELENUS_BUILDING=1 # no launcher builds from here on
  export HELENUS_JVM_OPTS='-Xms16m -Xmx256m -XX:TieredStopAtLevel=1' HELENUS_LOGS=''
  nodes=()
  for ((i = 0; i < $1; i++)); do
    nodes+=("$(address "$i")")
  done
}

# The timeouts leave room for a cold JVM on a busy machine; each step prints its slowest request.
launch() { # node number, checkout, further options
  local address=${nodes[$1]} config=()
  [ -z "${security:-}" ] || config=(--config "$security/$address.yaml")
  helenus=$2/tools/bin/helenus launch_node "$1" "${config[@]}" --address "$address" --seeds "${nodes[0]},${nodes[1]}" \
    --dc dc1 --rack rack1 --set endpoint_snitch=GossipingPropertyFileSnitch --set "admin_address=$address" \
    --set write_request_timeout=10s --set counter_write_request_timeout=10s --set read_request_timeout=10s \
    --set cas_contention_timeout=9s "${@:3}"
}

# Waits until the load has passed a step: see UpgradeLoad.java.
step() {
  local reply
  echo "$1" >&"$to_load"
  read -r -t 180 reply <&"$from_load" || fail "The load failed at: $1"
  printf '%3d s  %s\n' "$SECONDS" "$reply"
}

restart() { # node number, what is true of it afterwards, checkout, further options
  step "avoid ${nodes[$1]} is about to stop"
  stop_node "$1"
  step "down ${nodes[$1]} is stopped"
  launch "$1" "${@:3}"
  await_ready "$1"
  step "up ${nodes[$1]} $2"
}

# Starts the load on the first three nodes.
start_load() { # JVM options
  rm -f "$work/steps" "$work/replies"
  mkfifo "$work/steps" "$work/replies"
  find_java_client "${node_pids[0]}"
  "${java_client[@]}" "$@" "$root/test/cluster/UpgradeLoad.java" "${nodes[@]:0:3}" <"$work/steps" >"$work/replies" &
  node_pids["load"]=$!
  exec {to_load}>"$work/steps" {from_load}<"$work/replies"
}
