#!/usr/bin/env bash
# CPU of all nodes for a full repair of three equal replicas, and for the bootstrap of a fourth node: Helenus, then
# Apache Cassandra in its profile "latest". PEER is a directory like peer/, the default. Linux only.
#
#   test/bench/repair-bootstrap.sh [PEER [ROWS [NETWORK]]]
#
# The join of the third node, while the cluster is empty, is subtracted from the bootstrap, so that starting a JVM
# does not count. Compactions that a bootstrap causes after it has ended are left out on both sides.
set -euo pipefail
given=${1:+$(cd "$1" && pwd)} rows=${2:-1000000} network=${3:-}
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/servers.sh
peer=${given:-$peer} heap=2G results=$work/results
[ -z "$network" ] || first_address=$network.1

run() { # server
  local node before join repair
  start_server "$1" 2
  before=$(server_cpu_millis)
  add_node
  join=$(($(server_cpu_millis) - before))
  load "$1" --replication 3 --consistency ALL --rows "$rows" >&2
  for node in 1 2 3; do
    nodetool "$node" flush
  done
  before=$(server_cpu_millis)
  nodetool 1 repair -full bench >"$work/repair.log"
  repair=$(($(server_cpu_millis) - before))
  before=$(server_cpu_millis)
  add_node
  echo "$1: full repair $repair ms, bootstrap $(($(server_cpu_millis) - before - join)) ms beyond the $join ms of an empty join"
  nodetool 4 status bench
  stop_server
}

begin_results
run helenus
run cassandra-latest
