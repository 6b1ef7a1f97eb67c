#!/usr/bin/env bash
# Service levels on a local cluster of three nodes, with passwords and replication factor 2 (see FairnessBench).
#
#   test/bench/fairness.sh [--seconds N] [--trials NAME[,NAME]...] [--first-address IP] [--work DIR]
#
#   reads, local, writes  two roles saturate the cluster with reads at QUORUM, reads at ONE, or writes; with 800 and
#                         200 shares their ratio must be between 3 and 5
#   latency               a light client's p99 alone, and beside a full scan and a one-key flood by another role; beside
#                         a batch level it must be at most three times as high
#   quota                 a flood through all nodes must be held within 10 % of its quota
#
# Each measurement takes --seconds (6); all trials take under three minutes. Exits with 1 if a target is missed.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."

seconds=6 trials=reads,local,writes,quota,latency first_address=127.0.0.1 work=${TMPDIR:-/tmp}
. test/bench/options.sh
take_options 'seconds trials first-address' 'work' "$@"
. test/bench/java.sh

. test/cluster/harness.sh
workspace "$work"

export HELENUS_SUPERUSER_PASSWORD=super-$RANDOM$RANDOM
cluster start --nodes dc1:3 --first-address "$first_address" \
  --set authenticator=PasswordAuthenticator >&2
nodes=$(address 0),$(address 1),$(address 2)
bench_program 128m FairnessBench "$nodes" "$seconds" "load,$trials"
