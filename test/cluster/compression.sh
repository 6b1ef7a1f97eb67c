#!/usr/bin/env bash
# Checks a table with ZstdDictionaryCompressor on encrypted nodes: bulk import, two bootstraps, compaction, cold storage,
# and backup and restore. Exits with 1 if the rows change. Uses three consecutive addresses.
#
#   test/cluster/compression.sh [FIRST_ADDRESS]
set -euo pipefail
first_address=${1:-127.0.0.1}
cd "${BASH_SOURCE[0]%/*}"
# shellcheck source=test/cluster/harness.sh
. ./harness.sh
workspace
export HOME=$work # the commands remember a directory in the user's

start() { # node
  HELENUS_JVM_OPTS="-Xmx384m ${HELENUS_JVM_OPTS:-}" start_node "$1" --address "$(address "$1")" --seeds "$first_address" \
    --set "backup_location=file://$work/store" --set transparent_data_encryption_options.enabled=true \
    --set "transparent_data_encryption_options.key_file=$work/key"
}

cql() { "${helenus%/*}/cqlsh" "$first_address" -e "$1"; }
on() { "$helenus" node --host "$(address "$1")" "${@:2}"; }

# With one replica, no other copy can hide a loss.
check() { # stage
  cql "COPY k.t (k, c, v) TO '$work/read.csv'" >/dev/null
  tr -d '\r' <"$work/read.csv" | sort | cmp - <(tail -n +2 "$work/rows.csv" | sort) || fail "The rows differ after $1"
  echo "The rows are intact after $1"
}

# Large enough to be streamed in several chunks.
awk 'BEGIN {
  print "k,c,v"
  for (i = 0; i < 10000; i++) {
    printf "%d,%d,", i / 10, i
    for (j = 0; j < 30; j++) printf "parcel %d has left warehouse %d.", rand() * 1e7, j
    print ""
  }
}' >"$work/rows.csv"
mkdir "$work/store"
"$helenus" encryption keygen "$work/key"
start 0
cql "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
  CREATE TABLE k.t (k int, c int, v text, PRIMARY KEY (k, c)) WITH compression = {'class': 'ZstdDictionaryCompressor',
    'chunk_length_in_kb': 4, 'training_max_dictionary_size': '8KiB'};
  DESCRIBE TABLE k.t" | grep "ZstdDictionaryCompressor.*'8KiB'"
"$helenus" bulk import --host "$first_address" --table k.t --input "$work/rows.csv"
start 1
start 2
on 2 verify k
on 1 compact k
check 'bootstrap and compaction'

"$helenus" backup create --host "$first_address" --name whole
# Read as nanoseconds, all timestamps are decades old.
cql "ALTER TABLE k.t WITH cold_storage = {'after': '1s'}
  AND compaction = {'class': 'TimeWindowCompactionStrategy', 'timestamp_resolution': 'NANOSECONDS'}"
on 1 movecold | grep '0 hot, [1-9][0-9]* cold'
check 'the move to cold storage'

cql 'DROP KEYSPACE k'
"$helenus" backup restore --host "$first_address" --from "file://$work/store" --name whole
check 'the restore'
