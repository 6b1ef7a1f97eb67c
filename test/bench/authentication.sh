#!/usr/bin/env bash
# What authentication, permissions and TLS add to the CPU of prepared writes and point reads. In each comparison, open nodes
# run side by side with secured ones, on which the client is a role that inherits its permissions from another, and is
# limited to a data centre and a CIDR group:
#
#   login    one node, without TLS
#   tls      one node, with TLS to the client
#   cluster  three nodes, RF 3 and QUORUM, with TLS to the client and between the nodes, from cluster_secret
#
# Slices of 2,000 requests, 128 in flight, alternate between the two. Prints the median CPU of the event loops and the commit
# log per request, and the median ratio of neighbouring slices. Each round starts new nodes, because two JVMs never compile
# quite the same code.
#
#   test/bench/authentication.sh [--only login,tls,cluster] [--rounds N] [--slices N] [--network 127.0.0]
set -euo pipefail
cd "${BASH_SOURCE[0]%/*}/../.."
only=login,tls,cluster rounds=1 slices=250 network=127.0.0
. test/bench/options.sh
take_options 'only rounds slices network' '' "$@"
. test/bench/java.sh
. test/cluster/harness.sh
workspace

random() { od -An -N"$1" -tx1 /dev/urandom | tr -d ' \n'; }
password=$(random 12)

# Starts the nodes NAME0, NAME1... and sets pids.
start_nodes() { # name, count, last byte of the first address, options
  local i
  pids=
  for ((i = 0; i < $2; i++)); do
    start_node "$1$i" --address "$network.$(($3 + i))" --set "seeds=$network.$3" "${@:4}"
    pids+=${pids:+,}${node_pids[$1$i]}
  done
}

as_superuser() { HOME=$work HELENUS_USERNAME=cassandra HELENUS_PASSWORD=$password "$@" >&2; }

compare() { # name
  local count=1 settings=(--set authenticator=PasswordAuthenticator) authority=() open_pids
  case $1 in
    login) ;;
    tls | cluster)
      [ "$1" = tls ] || count=3
      settings+=(--set "cluster_secret=$(random 32)" --set client_encryption_options.enabled=true
        --set client_encryption_options.optional=true)
      authority=("$work/secured0/ca.pem")
      ;;
    *) fail "--only takes login, tls and cluster, not $1" ;;
  esac
  local schema="CREATE KEYSPACE bench WITH replication = {'class': 'SimpleStrategy', 'replication_factor': $count};
    CREATE TABLE bench.kv (k int PRIMARY KEY, v blob);"

  start_nodes open "$count" 1
  open_pids=$pids
  HELENUS_SUPERUSER_PASSWORD=$password start_nodes secured "$count" 4 "${settings[@]}"
  HOME=$work tools/bin/cqlsh "$network.1" -e "$schema" >&2
  as_superuser tools/bin/nodetool -h "$network.4" updatecidrgroup local 127.0.0.0/8
  as_superuser tools/bin/cqlsh "$network.4" -e "$schema
    CREATE ROLE users; GRANT SELECT ON KEYSPACE bench TO users; GRANT MODIFY ON KEYSPACE bench TO users;
    CREATE ROLE app WITH LOGIN = true AND PASSWORD = '$password'
      AND ACCESS TO DATACENTERS {'datacenter1'} AND ACCESS FROM CIDRS {'local'};
    GRANT users TO app"
  bench_program 512m PairedCost "$network.1" "$open_pids" "$network.4" "$pids" "$slices" "$password" "${authority[@]}" |
    sed "s/^{/{\"comparison\":\"$1\",/"
  discard_nodes "${!node_pids[@]}"
}

for _ in $(seq "$rounds"); do
  for name in ${only//,/ }; do
    compare "$name"
  done
done
