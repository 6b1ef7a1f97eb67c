#!/usr/bin/env bash
# Server CPU for the requests of typical applications ("shapes"), at QUORUM. The servers run side by side and take turns
# at each shape. After each round, prints every server's best results, and their ratios to those of the first server.
#
#   test/bench/shapes.sh [OPTION VALUE]...
#
#   --servers NAME,...    those to start: helenus (this checkout), baseline, cassandra, and cassandra-default or
#                         cassandra-latest, which name their profile; default: helenus,cassandra. The suffix -periodic or
#                         -batch sets a server's commitlog_sync
#   --baseline RELEASE    a release (1.1), a commit or a built checkout
#   --profile NAME        of the server named cassandra (latest). Cassandra always uses Paxos v2
#   --nodes N             of each server: 1 (default) to 3, all of them replicas
#   --heap SIZE           of each node: 4G, or 1536M with several nodes
#   --file FILE           adds the shapes of a YAML file; shapes/documents.yaml describes the format
#   --shapes REGEX        matches whole names; '.*' includes the optional shapes
#   --warmup SECONDS      before each measurement (3); --cassandra-warmup overrides it for Cassandra
#   --seconds SECONDS     of each measurement (3); all times may have fractions
#   --rounds N            (2); 0 only loads the tables
#   --cache MIB           Helenus's block cache, such as 8. Runs the reads of SSTables, each on a table of about twice that
#                         size, except for scan-30-rows, ann-4000 and the tables of --file
#   --queue KIND          instead of the shapes, passes --jobs (1000000) through one partition, in steps of --batch (20).
#                         KIND is their deletion: range, slice or rows. By default on three nodes of helenus
#   --record FILE         appends each round to FILE as JSON, with its latency and the device's syncs and bytes, and checks
#                         no target. The servers' data must be on the device of $TMPDIR
#   --serve FILE          only starts the servers, describes them in FILE, and keeps them until it is interrupted
#   --attach FILE         also measures running servers, and by default starts none. They keep their tables between runs.
#                         FILE has a line "NAME HOST,... PID,..." for each, followed for Cassandra by "JMX_PORT,..."
#   --first-address IP    of three for each server; --peer DIR has Cassandra's scripts
#
# Most shapes have 32 requests in flight, and read from three SSTables. Writes include their flush, but little compaction.
# With --cache, the tables are still in the page cache, and Cassandra's caches are not reduced.
#
# Exits with 1 if a request to Helenus fails or returns the wrong number of rows, or if the first server misses a target:
#
#   against Cassandra     no ratio below 2.5; without --shapes, a median of at least 9 on one node, or 8 on several
#   against the baseline  no shape costs over 1.05 times as much
#   with --queue          the last tenth of the jobs costs at most 1.5 times the first
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/java.sh
. test/bench/side-by-side.sh

servers='' baseline=1.1 profile=latest nodes='' heap='' shapes='' warmup=3 cassandra_warmup='' seconds=3 rounds=2
cache='' queue='' jobs=1000000 batch=20 serve='' attach='' record='' file=''
take_options 'servers baseline profile nodes heap shapes warmup cassandra-warmup seconds rounds cache queue jobs batch first-address' \
  'serve attach record file peer' "$@"
if [ -n "$queue" ]; then usual_servers=helenus usual_nodes=3; else usual_servers=helenus,cassandra usual_nodes=1; fi
[ -n "$servers$attach" ] || servers=$usual_servers
nodes=${nodes:-$usual_nodes}
if [ "$nodes" = 1 ]; then heap=${heap:-4G}; else heap=${heap:-1536M}; fi
[[ $nodes == [123] ]] || { echo "--nodes is $nodes, must be 1, 2 or 3" >&2; exit 2; }
[[ $servers =~ ^((helenus|baseline|cassandra(-default|-latest)?)(-periodic|-batch)?(,|$))*$ ]] ||
  { echo "Unknown server in $servers" >&2; exit 2; }

for name in ${servers//,/ }; do
  kind=$name sync='' yaml='paxos_variant: v2'
  [[ $name != *-periodic && $name != *-batch ]] || kind=${name%-*} sync=${name##*-}
  [ "$sync" != batch ] || yaml+=$'\ncommitlog_sync: batch\ncommitlog_sync_period: 0ms'
  case $kind in
    cassandra) add_cassandra "$name" "$nodes" "$profile" "$yaml" ;;
    cassandra-*) add_cassandra "$name" "$nodes" "${kind#cassandra-}" "$yaml" ;;
    *) add_helenus "$name" "$nodes" 1 ${cache:+--set "block_cache_size=${cache}MiB"} ${sync:+--set "commitlog_sync=$sync"} ;;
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
  --seconds "$seconds" --rounds "$rounds" --jobs "$jobs" --batch "$batch" --directory "$work" ${record:+--record "$record"} \
  ${file:+--file "$file"} ${shapes:+--shapes "$shapes"} ${cache:+--cache "$cache"} ${queue:+--queue "$queue"} "${descriptions[@]}"
