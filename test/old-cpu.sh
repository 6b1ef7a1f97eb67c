#!/usr/bin/env bash
# Runs a node and the shell of the tarball that includes Java on an emulated x86 CPU without AVX. The package's start-up
# caches and native libraries must not depend on the CPU that built them. Needs qemu-user-static.
#
#   test/old-cpu.sh DIR     DIR holds the results of "mvn -Pdist package"
set -euo pipefail
[ $# = 1 ] || { echo 'Usage: test/old-cpu.sh DIR' >&2; exit 2; }
# shellcheck source=test/cluster/harness.sh
. "${BASH_SOURCE[0]%/*}/cluster/harness.sh"
tarballs=("$1"/helenus-*-linux-x64.tar.gz)
[ -f "${tarballs[0]}" ] || fail "$1 has no helenus-VERSION-linux-x64.tar.gz"
qemu=$(command -v qemu-x86_64-static || command -v qemu-x86_64) || fail 'Install qemu-user-static'
helenus=true workspace # the checkout need not be built

mkdir -p "$work/package" "$work/emulated/bin"
tar -xzf "${tarballs[0]}" -C "$work/package" --strip-components 1
cp "$work/package/runtime/release" "$work/emulated" # so the launcher keeps the packaged caches
cat >"$work/emulated/bin/java" <<END
#!/bin/sh
case "\$*" in
  *-XX:AOTCache=*) exec '$qemu' -cpu Westmere '$work/package/runtime/bin/java' "\$@" ;;
esac
echo 'The launcher did not select a start-up cache' >&2
exit 1
END
chmod +x "$work/emulated/bin/java"
helenus=$work/package/bin/helenus await_seconds=900
export HELENUS_JAVA_HOME=$work/emulated HELENUS_BUILDING=1
# With AOTMode=on, a JVM that cannot use the cache fails.
export HELENUS_JVM_OPTS='-XX:AOTMode=on -Xmx512m -XX:TieredStopAtLevel=1'
ulimit -c 0
cd "$work" # for the report of a crash

start_node data --native-port 0 --internode-port 0 --set={,read_,range_,write_}request_timeout=120s
read -r _ port <data/address
cql() { "$helenus" shell 127.0.0.1 "$port" --connect-timeout 120 --request-timeout 120 -e "$1"; }
natively() { HELENUS_JAVA_HOME='' HELENUS_JVM_OPTS='' "$@"; }

value=$(printf 'compressible%.0s' {1..200})
statements="CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};"
for codec in LZ4 Zstd; do
  statements+="CREATE TABLE k.$codec (k int PRIMARY KEY, v text) WITH compression = {'class': '${codec}Compressor'};
    INSERT INTO k.$codec (k, v) VALUES (1, '$value');"
done
natively cql "$statements"
read -r _ admin <data/admin-address
natively "$helenus" node --port "$admin" flush
rows=$(cql 'SELECT v FROM k.lz4; SELECT v FROM k.zstd')
[ "$(grep -c "$value" <<<"$rows")" = 2 ] || fail "The flushed rows were not read back: $rows"
stop_node data
echo 'On a Westmere CPU, the packaged node and shell started from their caches and read LZ4 and Zstd SSTables'
