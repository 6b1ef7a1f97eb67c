#!/usr/bin/env bash
# Server CPU for the requests of typical applications ("shapes"), at QUORUM. The servers run side by side and take turns
# at each shape. After each round, prints every server's best results, and their ratios to those of the first server.
#
#   test/bench/shapes.sh [OPTION VALUE]...
#
#   --servers NAME,...    those to start: helenus (this checkout), baseline, cassandra; default: helenus,cassandra
#   --baseline RELEASE    a release (1.1), a commit or a built checkout
#   --profile NAME        Cassandra's (latest); it always uses Paxos v2
#   --nodes N             of each server: 1 (default) to 3, all of them replicas
#   --heap SIZE           of each node: 4G, or 1536M with several nodes
#   --shapes REGEX        matches whole names; '.*' includes the optional shapes
#   --warmup SECONDS      before each measurement (3); --cassandra-warmup overrides it for Cassandra
#   --seconds SECONDS     of each measurement (3); all times may have fractions
#   --rounds N            (2); 0 only loads the tables
#   --cache MIB           Helenus's block cache, such as 8. Runs the reads of SSTables, each on a table of about twice that
#                         size, except for scan-30-rows and ann-4000
#   --queue KIND          instead of the shapes, passes --jobs (1000000) through one partition, in steps of --batch (20).
#                         KIND is their deletion: range, slice or rows. By default on three nodes of helenus
#   --serve FILE          only starts the servers, describes them in FILE, and keeps them until it is interrupted
#   --attach FILE         also measures running servers, and by default starts none. They keep their tables between runs.
#                         FILE has a line "NAME HOST,... PID,..." for each, followed for Cassandra by "JMX_PORT,..."
#   --first-address IP    of nine; --peer DIR has Cassandra's scripts
#
# Exits with 1 if a request to Helenus fails or returns the wrong number of rows, or if a target of README.md is missed.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/java.sh
. test/bench/servers.sh

servers='' baseline=1.1 profile=latest nodes='' heap='' shapes='' warmup=3 cassandra_warmup='' seconds=3 rounds=2
cache='' queue='' jobs=1000000 batch=20 serve='' attach=''
take_options 'servers baseline profile nodes heap shapes warmup cassandra-warmup seconds rounds cache queue jobs batch first-address' \
  'serve attach peer' "$@"
if [ -n "$queue" ]; then usual_servers=helenus usual_nodes=3; else usual_servers=helenus,cassandra usual_nodes=1; fi
[ -n "$servers$attach" ] || servers=$usual_servers
nodes=${nodes:-$usual_nodes}
if [ "$nodes" = 1 ]; then heap=${heap:-4G}; else heap=${heap:-1536M}; fi
[[ $nodes == [123] ]] || { echo "--nodes is $nodes, must be 1, 2 or 3" >&2; exit 2; }
[[ $servers =~ ^((helenus|baseline|cassandra)(,|$))*$ ]] || { echo "Unknown server in $servers" >&2; exit 2; }

# The time of a compiler thread that has ended could not be left out.
fixed_compilers=-XX:-UseDynamicNumberOfCompilerThreads
descriptions=()

start_helenus() { # name, checkout, offset of its addresses
  local node host hosts='' pids=''
  for node in $(seq "$nodes"); do
    host=$(address $(($3 + node - 1)))
    helenus=$2/tools/bin/helenus HELENUS_JVM_OPTS="-Xms$heap -Xmx$heap -XX:+AlwaysPreTouch $fixed_compilers ${HELENUS_JVM_OPTS:-}" \
      start_node "$1-$node" --address "$host" --seeds "$(address "$3")" --set auto_snapshot=false \
      ${cache:+--set "block_cache_size=${cache}MiB"}
    hosts+=,$host pids+=,${node_pids[$1-$node]}
  done
  descriptions+=("$1 ${hosts#,} ${pids#,}")
}

start_cassandra() {
  local hosts port=${PEER_JMX_PORT:-7301}
  PEER_YAML_EXTRA=$'paxos_variant: v2\n'${PEER_YAML_EXTRA:-} PEER_JVM_EXTRA="$fixed_compilers ${PEER_JVM_EXTRA:-}" \
    start_server "cassandra-$profile" "$nodes"
  hosts=$(for node in $(seq "$nodes"); do address_of "$node"; done | paste -sd,)
  descriptions+=("cassandra $hosts $(IFS=,; echo "${server_pids[*]}") $(seq -s, "$port" $((port + nodes - 1)))")
}

for name in ${servers//,/ }; do
  case $name in
    cassandra) start_cassandra ;;
    helenus) start_helenus helenus "$PWD" 3 ;;
    baseline)
      checkout=$(checkout_of "$baseline")
      start_helenus baseline "$checkout" 6
      ;;
  esac
done
[ -z "$attach" ] || mapfile -t -O ${#descriptions[@]} descriptions <"$attach"

if [ -n "$serve" ]; then
  printf '%s\n' "${descriptions[@]}" | tee "$serve"
  echo "Serving until process $$ is interrupted" >&2
  while sleep 5; do :; done
  exit
fi
bench_program 512m shapes.ShapesBench --warmup "$warmup" --cassandra-warmup "${cassandra_warmup:-$warmup}" \
  --seconds "$seconds" --rounds "$rounds" --jobs "$jobs" --batch "$batch" \
  ${shapes:+--shapes "$shapes"} ${cache:+--cache "$cache"} ${queue:+--queue "$queue"} "${descriptions[@]}"
