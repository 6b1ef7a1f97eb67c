#!/usr/bin/env bash
# What it costs to sync every write before it is acknowledged: server CPU, the device's syncs and bytes, and latency.
# Runs shapes.sh once for each part, and then prints the tables of durability.py. Takes about half an hour on two cores.
#
#   test/bench/durability.sh [OPTION VALUE]...
#
#   --parts NAME,...      default: all of
#                           one        CPU on one node
#                           three      CPU on three nodes at QUORUM
#                           latency    latency and hot partitions on one node
#                           slow-sync  the same, with every sync delayed to --sync-micros (2000) by slow-sync.c
#   --servers NAME,...    as in shapes.sh, for every part. By default helenus; for CPU also cassandra and
#                         cassandra-batch; and on one node also helenus-periodic and baseline
#   --shapes REGEX        only those of a part's shapes whose whole name matches; a part without any is skipped
#   --baseline RELEASE    a release (1.3), a commit or a built checkout
#   --results DIR         keeps each part's rounds, and replaces those of the parts that run (default: target/durability)
#   --rounds N, --warmup SECONDS, --cassandra-warmup SECONDS    by default what each part needs to warm its servers
#   --seconds SECONDS (1), --profile NAME (latest), --first-address IP, --peer DIR    as in shapes.sh
#
# Nothing else may write to the disk meanwhile. The data of all servers is in $PEER_WORK, or else in the user's cache.
# Exits with 1 if a request to Helenus fails, or if a measured shape misses its target in durability.py.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh

parts=one,three,latency,slow-sync servers='' shapes='.*' baseline=1.3 results=$PWD/target/durability sync_micros=2000
rounds='' seconds=1 warmup='' cassandra_warmup='' profile=latest first_address='' peer=''
take_options 'parts servers shapes baseline sync-micros rounds seconds warmup cassandra-warmup profile first-address' \
  'results peer' "$@"
[[ $parts =~ ^((one|three|latency|slow-sync)(,|$))+$ ]] || { echo "Unknown part in $parts" >&2; exit 2; }
export TMPDIR=${PEER_WORK:-${XDG_CACHE_HOME:-$HOME/.cache}}
mkdir -p "$results" "$TMPDIR"

failed=0
measure() { # part, default servers, shapes, default rounds and warm-ups, options of shapes.sh
  local selected usual
  read -ra usual <<<"$4"
  selected=$(tr ' ' '\n' <<<"$3" | grep -xE -- "$shapes" | paste -sd'|') || return 0
  echo "== $1, from $(date +%T)"
  rm -f "$results/$1.jsonl"
  (cd "$start" && "$OLDPWD/test/bench/shapes.sh" --servers "${servers:-$2}" --shapes "$selected" --record "$results/$1.jsonl" \
    --baseline "$baseline" --profile "$profile" --rounds "${rounds:-${usual[0]}}" --seconds "$seconds" --warmup "${warmup:-${usual[1]}}" \
    --cassandra-warmup "${cassandra_warmup:-${usual[2]}}" ${first_address:+--first-address "$first_address"} ${peer:+--peer "$peer"} "${@:5}") ||
    failed=1
}

compared=helenus,cassandra,cassandra-batch
waiting='lone-write steady-write steady-write-compacting counter-1 counter-1000 view-1 view-1000'
for part in ${parts//,/ }; do
  case $part in
    one) measure one "$compared,helenus-periodic,baseline" 'write-128 write paced-write blob100k-write lwt read' '5 0.3 1' --heap 2G ;;
    three) measure three "$compared" 'write-128 write batch-logged-3 counter lwt read' '6 1.5 6' --nodes 3 --heap 1G ;;
    latency) measure latency helenus "$waiting" '10 1 1' --heap 2G ;;
    slow-sync)
      cc -shared -fPIC -O2 -DSYNC_NANOS=$((sync_micros * 1000))L -o "$results/slow-sync.so" test/bench/slow-sync.c
      # The load generator's probe of the device is delayed too, so it reports the sync that the servers get.
      LD_PRELOAD=$results/slow-sync.so measure slow-sync helenus "$waiting" '10 1 1' --heap 2G
      ;;
  esac
done
test/bench/durability.py "$results" || failed=1
exit "$failed"
