#!/usr/bin/env bash
# Exports a table of every type as Parquet. Spark, DuckDB and pandas each read it and write a partitioned copy, whose
# import must equal the table. Needs micromamba, and Java 17 or 21 for Spark.
#
#   test/parquet/readers.sh [CONDA-ENVIRONMENT]     by default .cache/parquet; installed if it is missing
set -eu
set -o pipefail
# shellcheck source=test/cluster/harness.sh
. "${BASH_SOURCE[0]%/*}/../cluster/harness.sh"

environment=$(realpath -m "${1:-$root/.cache/parquet}")
host=127.0.78.1
[ -d "$environment" ] ||
  micromamba create -y -q -p "$environment" -c conda-forge python=3.11 pyspark pandas pyarrow python-duckdb fastparquet

columns='k int PRIMARY KEY' assignments='' count=0
while IFS='|' read -r type value; do
  count=$((count + 1))
  columns+=", c$count $type"
  assignments+="${assignments:+,} c$count = $value"
done <<'TYPES'
ascii | 'a"b'
text | 'née 😀'
blob | 0x00ff
boolean | true
tinyint | -128
smallint | -32768
int | -2147483648
bigint | 9223372036854775807
varint | -123456789012345678901234567890123456789012
decimal | 1.230
float | 0.1
double | -Infinity
date | '1969-12-31'
time | '23:59:59.123456789'
timestamp | -1
uuid | uuid()
timeuuid | now()
inet | '::1'
duration | -1mo2d3ns
list<time> | ['00:00:00']
set<date> | {'2024-02-29'}
vector<float, 2> | [1.5, -2]
map<uuid, frozen<set<int>>> | {f47ac10b-58cc-4372-a567-0e02b2c3d479: {1, 2}}
map<frozen<list<int>>, text> | {[1]: 'a'}
tuple<int, text, int> | (1, null, 3)
list<frozen<point>> | [{x: 1, "Tag s": []}]
TYPES

execute() { "$root/tools/bin/cqlsh" "$host" -e "$1"; }

workspace
start_node node --address "$host"
cd "$work"
execute "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
  CREATE TYPE ks.point (x int, \"Tag s\" frozen<list<text>>);
  CREATE TABLE ks.t ($columns);
  UPDATE ks.t SET $assignments WHERE k = 1;
  INSERT INTO ks.t (k) VALUES (2)"
"$helenus" bulk export --host "$host" --table ks.t --output export.parquet >/dev/null
execute 'SELECT JSON * FROM ks.t; TRUNCATE ks.t' >expected
PATH=$environment/bin:$PATH SPARK_LOCAL_IP=$host SPARK_LOCAL_HOSTNAME=$host python "$root/test/parquet/copies.py"
for reader in spark duckdb pandas; do
  "$helenus" bulk import --host "$host" --table ks.t --input "$reader" >import.out || fail "$(cat import.out)"
  execute 'SELECT JSON * FROM ks.t; TRUNCATE ks.t' | diff expected - || fail "The copy of $reader differs"
  echo "$reader: $count types are unchanged"
done
