#!/usr/bin/env bash
# Runs Cassandra's nodetool on the node that cassandra-start.sh has started with the same variables.
set -euo pipefail
. "${BASH_SOURCE[0]%/*}/env.sh"

command=(org.apache.cassandra.tools.NodeTool --port "$PEER_JMX_PORT" "$@")
[ "$*" != - ] || command=("${peer_dir:?}/PeerNodetool.java" "$PEER_JMX_PORT")
peer_tool -Xmx256m -XX:TieredStopAtLevel=1 -Dcassandra.storagedir="${cass_home:?}" \
  -Dcassandra.config="file://$cass_home/conf/cassandra.yaml" "${command[@]}"
