#!/usr/bin/env bash
# Loads ten million rows of Cassandra's SSTables (a bigint, an int and a blob of 100 bytes) into three nodes, and compares
# the CPU time of the tool and the nodes with what a warmed-up Cassandra spends on a full scan of the same files.
#
#   test/bench/cassandra-sstables.sh --peer DIR [--rows N] [--replicas 3,2,1] [--work DIR] [--network 127.0.25]
#
# DIR has the scripts that start Cassandra (see peer/README.md). The rows are loaded once for
# each replication factor, then scanned and compared by checksum. The first load warms up the nodes, as a partial scan does
# for Cassandra. Needs 8 GB of disk and some minutes.
#
# Exits with 1 if the rows differ, a load with one replica, as the scan has, costs more than half of the scan, or the tool's
# resident set exceeds its default heap of 256 MiB by more than 160 MiB.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."

peer=${HELENUS_PEER:-} rows=10000000 replicas=3,2,1 work=${TMPDIR:-/tmp} network=127.0.25
. test/bench/options.sh
take_options 'rows replicas network' 'peer work' "$@"
[ -e "$peer/bulk.sh" ] || { echo "--peer DIR names the kit that starts a Cassandra" >&2; exit 2; }
. test/bench/java.sh

. test/cluster/harness.sh
workspace "$work"
export PEER_HEAP=${PEER_HEAP:-2G} PEER_SKIP_GOSSIP_WAIT=0 PEER_ADDR=$network.4 PEER_NODE=${PEER_NODE:-sstables}
export PEER_JMX_PORT=${PEER_JMX_PORT:-7399} PEER_YAML_EXTRA='storage_compatibility_mode: NONE' # bulk.sh writes version oa
. "$peer/env.sh"
files=$PEER_WORK/bulk/sstables-$$
remove_cassandra() {
  "$peer/cassandra-stop.sh" >/dev/null 2>&1 || true
  rm -rf "$files" "${cass_home:?}"
}
exit_hooks+=(remove_cassandra)

create() { # host, replicas
  tools/bin/cqlsh "$1" --request-timeout 60 -e "DROP KEYSPACE IF EXISTS bench;
    CREATE KEYSPACE bench WITH replication = {'class': 'SimpleStrategy', 'replication_factor': $2};
    CREATE TABLE bench.kv (pk bigint, ck int, v blob, PRIMARY KEY (pk, ck))"
}

# The user and system time of all nodes, in hundredths of a second.
node_ticks() {
  for pid in $nodes; do sed 's/.*) //' "/proc/$pid/stat"; done | awk '{sum += $12 + $13} END {print sum}'
}

"$peer/bulk.sh" sorted "$rows" "${files##*/}" | tail -1
"$peer/cassandra-start.sh" --fresh >/dev/null
create "$PEER_ADDR" 1
mkdir "$files/import"
cp -al "$files/bench" "$files/import" # the import moves the files
"$peer/nodetool.sh" import --quick bench kv "$files/import/bench/kv" >/dev/null
cassandra=$(cat "${cass_home:?}/pid")
bench_program 256m TableScan "$PEER_ADDR" "$cassandra" $((rows / 5)) >/dev/null
read -r scanned checksum scan_cpu < <(bench_program 256m TableScan "$PEER_ADDR" "$cassandra" "$rows")
"$peer/cassandra-stop.sh"
echo "{\"phase\":\"cassandra scan\",\"rows\":$scanned,\"cpu_s\":$scan_cpu}"
[ "$scanned" = "$rows" ] || fail "Cassandra returned $scanned rows"

nodes=$(cluster start --nodes datacenter1:3 --first-address "$network.1" \
  --set auto_snapshot=false | sed -n 's/.* is up, pid //p')
for factor in ${replicas//,/ }; do
  create "$network.1" "$factor"
  before=$(node_ticks)
  python3 test/bench/measured.py "$rows" tools/bin/helenus bulk load --source "$files/bench/kv" --host "$network.1" \
    --work "$work/converted" >"$work/out" 2>"$work/cost" || { cat "$work/out" "$work/cost"; fail "the load"; }
  python3 - "$work/cost" "$factor" $(($(node_ticks) - before)) "$scan_cpu" <<'END' || over=yes
import json, sys
tool = json.loads(open(sys.argv[1]).readlines()[-1])
tool_cpu, nodes_cpu = tool["cpu_us_per_row"] * tool["rows"] / 1e6, int(sys.argv[3]) / 100
share = (tool_cpu + nodes_cpu) / float(sys.argv[4])
print(json.dumps({"phase": "load", "replicas": int(sys.argv[2]), "seconds": tool["seconds"], "tool_cpu_s": round(tool_cpu, 1),
                  "nodes_cpu_s": nodes_cpu, "share_of_scan": round(share, 2), "tool_peak_resident_mib": tool["peak_resident_mib"]}))
sys.exit(share > 0.5 and sys.argv[2] == "1" or tool["peak_resident_mib"] > 256 + 160)
END
  read -r loaded loaded_checksum _ < <(bench_program 256m TableScan "$network.2" "${nodes%%$'\n'*}" $((rows + 1)))
  [ "$loaded $loaded_checksum" = "$rows $checksum" ] || fail "Helenus returned $loaded rows with another checksum"
done
[ -z "${over:-}" ] || fail "a load is over a limit"
echo PASSED
