#!/usr/bin/env bash
# Runs the tests of test/spring, an application with Spring Boot and Spring Data Cassandra, on a node of its own.
#
#   test/spring.sh [HOST:PORT]     on another server, a Cassandra for instance, where it makes keyspaces
set -eu
set -o pipefail
cd "${BASH_SOURCE[0]%/*}/.."

. test/cluster/harness.sh
workspace

address=${1:-}
if [ -z "$address" ]; then
  start_node server --native-port 0 --internode-port 0 --set admin_port=0
  address=$(cql_address server)
fi

SPRING_CASSANDRA_CONTACTPOINTS=$address mvn -f test/spring test >"$work/out" 2>&1 || {
  cat "$work/out"
  exit 1
}
sed -n 's/^\[INFO] \(Tests run:.*Time.*\)/\1/p' "$work/out"
