#!/usr/bin/env bash
# Migrates three nodes with passwords to three Helenus nodes with passwords and TLS, kills the copy once, verifies it, plants
# ten differences, and migrates back with a node down. migrate.py has the checks. Needs python3-cassandra.
#
#   test/cluster/migrate.sh [--peer DIR] [--first-address IP]
#
# The source is Helenus or, with --peer, Cassandra 5.0: DIR is the kit that test/peer.sh uses. The source's nodes have three
# addresses from IP on (default: 127.0.0.31), and the target's the next three.
set -euo pipefail
peer='' first_address=127.0.0.31
while [ $# -gt 0 ]; do
  case $1:$# in
    *:1) echo "Usage: $0 [--peer DIR] [--first-address IP]" >&2; exit 2 ;;
    --peer:*) peer=$(cd "$2" && pwd -P) ;;
    --first-address:*) first_address=$2 ;;
    *) echo "Unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done
cd "${BASH_SOURCE[0]%/*}"
# shellcheck source=test/cluster/harness.sh
. ./harness.sh
workspace
# Short-lived JVMs do not repay the optimizing compiler.
export HELENUS_JVM_OPTS="${HELENUS_JVM_OPTS:-} -XX:TieredStopAtLevel=1"

cassandra() { # offset, script, arguments
  PEER_PROFILE=auth PEER_NODE=migrate$1 PEER_ADDR=$(address "$1") PEER_SEED=$first_address PEER_HEAP=${PEER_HEAP:-768M} \
    PEER_JMX_PORT=$((${PEER_JMX_PORT:-7399} + 100 * $1)) PEER_SKIP_GOSSIP_WAIT=0 \
    PEER_YAML_EXTRA=$'dynamic_data_masking_enabled: true\nauto_snapshot: false' \
    PEER_JVM_EXTRA='-XX:TieredStopAtLevel=1 -Dcassandra.ring_delay_ms=5000 -Dcassandra.superuser_setup_delay_ms=0' \
    "$peer/$2" "${@:3}"
}

stop_cassandra() {
  local node
  for node in ${peer:+2 1 0}; do
    cassandra "$node" cassandra-stop.sh 2>/dev/null || true
  done
}
exit_hooks+=(stop_cassandra)

features=(--set user_defined_functions_enabled=true --set dynamic_data_masking_enabled=true)
if [ -n "$peer" ]; then
  source_password=cassandra rows=1000
  for node in 0 1 2; do
    cassandra "$node" cassandra-start.sh --fresh >/dev/null
  done
else
  source_password=source-$RANDOM$RANDOM rows=200
  HELENUS_SUPERUSER_PASSWORD=$source_password cluster_data=$work/source cluster start --nodes datacenter1:3 \
    --first-address "$first_address" --set authenticator=PasswordAuthenticator --set authorizer=CassandraAuthorizer \
    "${features[@]}" >/dev/null
fi
cluster_data=$work/target cluster start --secure --nodes dc1:3 --first-address "$(address 3)" "${features[@]}" >/dev/null

SOURCE_PASSWORD=$source_password /usr/bin/python3 migrate.py "$helenus" "$first_address" "$(address 3)" "$work" "$rows"
