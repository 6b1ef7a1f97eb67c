#!/usr/bin/env bash
# Writes and reads at QUORUM on three nodes, while one is killed and returns, and another stands still for a while.
# Prints what clients noticed, then compares the replicas row by row. Ends with 1 if anything is lost or differs.
#
#   test/cluster/load.sh [--seconds N] [--first-address IP]
#
# N (3) is how long each state lasts.
set -euo pipefail
cd "${BASH_SOURCE[0]%/*}/../.."
seconds=3 first_address=127.0.0.1
. test/bench/options.sh
take_options 'seconds first-address' '' "$@"
. test/cluster/harness.sh
workspace

cluster start --nodes dc1:3 --first-address "$first_address"
find_java_client "$(cluster_pids | sed -n 1p)"
nodes=("$(address 0)" "$(address 1)" "$(address 2)")
# The commands find the cluster's directory under HOME.
HOME=$work "${java_client[@]}" test/cluster/Load.java "$seconds" "${nodes[@]}" <<COMMANDS
$helenus cluster kill ${nodes[1]}
$helenus cluster restart ${nodes[1]}
$helenus cluster pause ${nodes[2]}
$helenus cluster resume ${nodes[2]}
COMMANDS
