#!/usr/bin/env bash
# Runs benchmarks by name, one after the other. Nothing else should use the machine meanwhile.
#
#   test/bench/all.sh list
#   test/bench/all.sh [--results DIR] [--peer DIR] all|published|details|TABLE... [-- OPTION...]
#
# "list" prints each table's expected minutes on two cores, and its command. "published" selects the tables behind
# the project's README and the overview in this folder, "details" those behind the other figures of this folder's pages,
# and "all" every table. Options after -- are added to each command.
#
# A table appends its output to DIR/TABLE.log, and keeps result files and HTML reports in DIR/TABLE/TIME. DIR/runs.tsv
# records the commit, duration and exit code of each run. A table that has passed is skipped, so the same command resumes
# an interrupted run; use a new DIR (default: target/bench) to measure again. A table that fails, or takes five times
# its expected duration, does not stop the others; the exit code is then 1.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh

# Name, minutes and command. PEER and RESULTS stand for directories.
tables='
single              15  compare.sh --rounds 1 --rows 1000000 --only write,read,lone,lwt,uncached --warmup 15 --max-warmup 70 --seconds 10 --flushes 1 --peer PEER --results RESULTS
shapes              40  shapes.sh --servers helenus,cassandra-latest,cassandra-default --file test/bench/shapes/applications.yaml --rounds 5 --warmup 0.3 --cassandra-warmup 0.5 --seconds 1 --peer PEER
shapes-three        45  shapes.sh --servers helenus,cassandra-latest --nodes 3 --file test/bench/shapes/applications.yaml --rounds 5 --warmup 0.3 --cassandra-warmup 0.8 --seconds 1 --peer PEER
shapes-uncached      3  shapes.sh --cache 8 --shapes read|old-data-read --rounds 4 --seconds 2 --peer PEER
shapes-uncached-all 13  shapes.sh --cache 8 --peer PEER
durability          28  durability.sh --peer PEER --results RESULTS
traffic              8  traffic.sh --servers helenus,cassandra-none,cassandra-all --in-flight 32 --rounds 6 --warmup 2.5 --seconds 2 --peer PEER
traffic-cpu          4  traffic.sh --servers helenus,helenus-one-rack,baseline-one-rack --in-flight 32 --rounds 5 --warmup 2 --seconds 2.5
queue                4  shapes.sh --queue range
tail                 3  tail.py --rows 500000 --heap 4g --rate 4000 --runs 1 --seconds 100 --warmup 15
tail-4gb             4  tail.py --runs 1 --seconds 100 --warmup 20
tail-large          30  tail.py --servers helenus baseline cassandra
limited-disk        23  tail.py --iops 3000 --rate 3000 --runs 1 --seconds 1200
large               15  compare.sh --rounds 1 --only read,scan,timeseries,latest20 --rows 6000000 --heap 1G --profiles default --warmup 10 --seconds 20 --peer PEER --results RESULTS
large-table         35  large-table.sh --peer PEER --results RESULTS
disk-reads           5  disk-reads.sh --limit 400 --seconds 8
tls                  8  tls.sh --warmup 10 --seconds 15 --peer PEER --results RESULTS
replicated          15  replicated.sh --only write,read --rate 0 --warmup 15 --max-warmup 130 --seconds 10 --peer PEER --results RESULTS
contention          10  contention.py --servers helenus,baseline,cassandra
global-writes        2  ../dynamodb/global_tables.py --benchmark
round-trips          5  round_trips.py --cassandra --repetitions 5
first-minute         3  first-minute.sh --results RESULTS
growth-features      6  growth/features.py
growth-rows         20  growth/rows.sh --results RESULTS
neighbours           4  neighbours.sh
authentication      15  authentication.sh --rounds 3
dynamodb             5  dynamodb.py
dynamodb-three       5  dynamodb.py --nodes 3
dynamodb-retries     2  dynamodb.py --retries --seconds 50
dynamodb-backups     3  ../dynamodb/backups.py --items 100000 --times-only
vectors             10  vectors.sh --vectors 50000 --peer PEER
feed-reads           2  change-feed-reads.py
feed-reads-three     4  change-feed-reads.py --nodes 3 --replicas 2 --rows 500000
feed-reads-nine      2  change-feed-reads.py --nodes 9 --replicas 3 --rows 9000 --rounds 6 --polls 200
compaction           6  compaction.sh --rounds 1 --rows 1000000 --peer PEER
compression          6  compression.py --peer PEER
density              5  density.sh --loads large,small,wide,ttl --shares 85 --volume 256 --rate 4 --turnover 1
density-long        40  density.sh --loads large,small,wide,ttl,append,latency,upgrade --peer PEER
density-sparse       2  density.sh --loads large --shares 30,50 --volume 256 --rate 6 --turnover 2
density-latency      3  density.sh --loads latency --rate 4 --turnover 0.3
density-append       2  density.sh --loads append,upgrade --rate 4
density-replicas     4  density.sh --loads replicas --volume 256 --shares 85 --rate 0.5 --turnover 0.3
density-large       20  density.sh --loads large --shares 85 --volume 16384 --file-system ext4 --default-sizes --turnover 0.4 --rate 0
density-tiered      10  density.sh --servers cassandra-default --loads large --shares 12,16,25 --rate 8 --peer PEER
density-unified      6  density.sh --servers cassandra-latest --loads large --shares 33,40,50 --rate 8 --turnover 1.5 --peer PEER
density-leveled      6  density.sh --servers cassandra-leveled --loads large --shares 70,78,85 --rate 8 --turnover 1 --peer PEER
streaming           20  streaming.sh --servers helenus,cassandra
streaming-mixed     15  streaming.sh --servers baseline,mixed
relief              13  relief.sh --servers helenus,cassandra
dense-growth         4  dense-resize.sh --volume 512 --append 16 --grow-only
closed-windows       4  closed-windows.sh --peer PEER
closed-windows-cpu   2  closed_windows.py cpu
old-data             4  old-data.sh
old-data-bytes       4  old-data.sh --cassandra --rounds 0 --peer PEER
bulk-replicas        6  bulk-replicas.py
repair-bootstrap    14  repair-bootstrap.sh PEER
repair               8  repair.py
repair-paced         5  repair.py --rows 1000000 --seconds 72 --throughput 4MiB/s
pacing               4  pacing.py --rows 8000000 --seconds 30
join-latency         5  join_latency.py
join-latency-nice    5  join_latency.py --nice
tables              15  tables.py
floor                1  floor.sh
start                1  ../../.ci/measure-start 3
parser               2  jmh.sh Pars
ten-million          3  ten-million.sh
sql                  5  sql.py
bulk-import          4  bulk-twenty-million.sh
cassandra-sstables   5  cassandra-sstables.sh --rows 5000000 --replicas 2,1 --peer PEER
bulk-writer          2  bulk.sh --peer PEER
replay               4  replay.sh --rounds 1
alone               12  alone.sh --wide 0 --protocol 0
'

results=$PWD/target/bench peer=${HELENUS_PEER:-$PWD/test/bench/peer} options=() chosen=()
while [[ ${1:-} == --?* ]]; do
  options+=("${@:1:2}")
  shift 2 || shift
done
take_options '' 'results peer' "${options[@]}"

names() { awk 'NF {print $1}' <<<"$tables"; }
while [ $# -gt 0 ] && [ "$1" != -- ]; do
  case $1 in
    list) sed '/^$/d' <<<"$tables"; exit ;;
    published) chosen+=(start shapes shapes-three durability traffic tail closed-windows old-data-bytes) ;;
    details)
      chosen+=(density density-{sparse,latency,append,replicas} streaming relief dense-growth join-latency{,-nice})
      chosen+=(authentication dynamodb{,-three,-retries,-backups} shapes-uncached tail-4gb old-data)
      chosen+=(density-{tiered,unified,leveled,large})
      ;;
    all) mapfile -t -O ${#chosen[@]} chosen < <(names) ;;
    *)
      grep -qxF -- "$1" <(names) || { echo "Unknown table $1; try '$0 list'" >&2; exit 2; }
      chosen+=("$1")
      ;;
  esac
  shift
done
[ ${#chosen[@]} -gt 0 ] || { echo "Usage: $0 [--results DIR] [--peer DIR] list|all|published|details|TABLE... [-- OPTION...]" >&2; exit 2; }
extra=("${@:2}")

run() { # name
  local minutes word words command=() begin=$SECONDS code=0 time
  time=$(date -u +%Y%m%dT%H%M%SZ)
  read -r _ minutes words < <(grep "^$1 " <<<"$tables")
  for word in $words; do
    case $word in
      PEER) command+=("$peer") ;;
      RESULTS) command+=("$results/$1/$time") ;;
      *) command+=("$word") ;;
    esac
  done
  {
    echo "#### $1, about $minutes min, from $time: ${command[*]} ${extra[*]}"
    timeout --foreground "$((5 * minutes))m" "test/bench/${command[0]}" "${command[@]:1}" "${extra[@]}" </dev/null 2>&1
  } | tee -a "$results/$1.log" || code=$?
  printf '%s\t%s\t%s\t%s\t%s\n' "$1" "$time" "$commit" $((SECONDS - begin)) "$code" >>"$results/runs.tsv"
  return "$code"
}

mkdir -p "$results"
[ -e "$results/runs.tsv" ] || printf 'table\tstart\tcommit\tseconds\texit code\n' >"$results/runs.tsv"
commit=$(git describe --always --dirty 2>/dev/null || echo unknown)
failed=0
for name in "${chosen[@]}"; do
  if grep -q "^$name"$'\t.*\t0$' "$results/runs.tsv"; then
    echo "#### $name has passed already; see $results/$name.log"
  else
    run "$name" || failed=1
  fi
done
echo
awk -F '\t' '{printf "%-20s %-17s %-15s %7s %9s\n", $1, $2, $3, $4, $5}' "$results/runs.tsv"
exit "$failed"
