#!/usr/bin/env bash
# A node on a restrictive host: its temporary directory is mounted noexec, and it runs out of file descriptors for a
# while. Linux only; needs root or unprivileged user namespaces, and a built checkout.
#
#   test/host-limits.sh
set -eu
cd "${BASH_SOURCE[0]%/*}/.."

if [ "${1:-}" != --inside ]; then
  exec unshare --map-root-user --mount test/host-limits.sh --inside
fi

. test/cluster/harness.sh
workspace
mkdir "$work/tmp"
mount -t tmpfs -o noexec tmpfs "$work/tmp"
unmount() { umount "$work/tmp"; }
exit_hooks+=(unmount)

await() { # what, command
  local what=$1 deadline=$((SECONDS + 60))
  shift
  until "$@"; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "Timed out waiting for $what"; exit 1; }
    sleep 0.1
  done
}

start() { # transport
  # The native transports are unpacked too, and Netty has a setting of its own for where.
  HELENUS_JVM_OPTS="-Djava.io.tmpdir=$work/tmp -Duser.home=$work/tmp -Dio.netty.native.workdir=$work" \
    start_node data --native-port 0 --internode-port 0 --set "native_transport_io=$1"
  read -r _ port <"$work/data/address"
  read -r _ admin <"$work/data/admin-address"
}

cql() { tools/bin/cqlsh 127.0.0.1 "$port" -e "$1"; }
flush() { timeout 60 tools/bin/nodetool --port "$admin" flush; }
logged() { grep -q "$1" "$work/data/logs/helenus.log"; }
value=$(printf 'compressible%.0s' {1..200})
rows=0

for transport in auto nio; do
  start "$transport"
  rows=$((rows + 1))
  cql "CREATE KEYSPACE IF NOT EXISTS k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
    CREATE TABLE IF NOT EXISTS k.t (k int PRIMARY KEY, v text) WITH compression = {'class': 'ZstdCompressor'};
    INSERT INTO k.t (k, v) VALUES ($rows, '$value')"

  # An administration connection is opened before the shortage, and asks for a flush during it.
  : >"$work/data/logs/helenus.log"
  exec 3<>"/dev/tcp/127.0.0.1/$admin"
  tools/bin/nodetool --port "$admin" info >/dev/null # accepted after it
  soft=$(prlimit --pid "${node_pids[data]}" --nofile --output SOFT --noheadings --raw)
  prlimit --pid "${node_pids[data]}" --nofile=3:
  exec 4<>"/dev/tcp/127.0.0.1/$port" 5<>"/dev/tcp/127.0.0.1/$admin"
  printf 'POST /v1/flush HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}' >&3
  await "the flush to fail" logged 'flushing failed'
  prlimit --pid "${node_pids[data]}" --nofile="$soft:"
  exec 3<&- 4<&- 5<&-

  flush
  cql "SELECT count(*) FROM k.t WHERE v = '$value' ALLOW FILTERING" | grep -qx " *$rows"
  if logged 'instead of Zstandard'; then
    echo "The Zstandard library was not loaded from the data directory"
    exit 1
  fi
  stop_node data
  echo "$transport: the node flushed a Zstd table and served clients after a shortage of file descriptors"
done
