#!/usr/bin/env bash
# Nodes on hosts unlike the build machine, each in its own user, mount and network namespaces. Linux only; needs root or
# unprivileged user namespaces, and iproute2.
#
#   test/other-hosts.sh [HOST]...
#
#   one-address  only 127.0.0.1, as on macOS: quickstart, and a secure local cluster
#   container    only IPv6, a read-only root, a user without a name or a home, and spaces in all paths
set -euo pipefail
cd "${BASH_SOURCE[0]%/*}/.."
. test/cluster/harness.sh

schema() { # replication factor
  echo "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': $1};
    CREATE TABLE k.t (k int PRIMARY KEY, v text) WITH compression = {'class': 'ZstdCompressor'};
    CONSISTENCY ALL; INSERT INTO k.t (k, v) VALUES (1, 'stored');"
}

prints() { # text, command
  local output
  output=$("${@:2}" 2>&1) || fail "'${*:2}' exited with $?: $output"
  [[ $output == *"$1"* ]] || fail "'${*:2}' did not print '$1': $output"
}

one_address() {
  ip address add 127.0.0.1/32 dev lo
  workspace
  prints ' Helenus' "$helenus" quickstart --data "$work/quick" <<<'SELECT cluster_name FROM system.local;'
  prints 'ports 9042 to 9044 of 127.0.0.1' cluster start --secure
  local shell=("$helenus" shell --cqlshrc "$work/cluster/security/cqlshrc" --request-timeout 60 127.0.0.1)
  prints '' "${shell[@]}" 9044 -e "$(schema 2)"
  cluster kill 127.0.0.1:9043
  cluster restart 127.0.0.1:9043
  prints stored "${shell[@]}" 9043 -e 'SELECT v FROM k.t'
  [ "$(cluster status | grep -c 'running.* 3 of 3')" = 3 ] || fail "$(cluster status)"
  cluster stop
}

container() {
  ip address add fd00::1/128 dev lo nodad
  ip address add fd00::2/128 dev lo nodad
  workspace
  mount --bind "$work" "$work"
  mkdir "$work/an installation"
  cp -R tools/bin conf tools/target/lib "$work/an installation"
  cp tools/target/helenus-tools-*.jar "$work/an installation/lib"
  chmod a-w "$work/an installation/lib"
  mkdir -m 500 "$work/tmp" # the host's may be a mount of its own
  cat >"$work/launcher" <<END
#!/bin/sh
HOME=/ HELENUS_JVM_OPTS="\$HELENUS_JVM_OPTS -Djava.io.tmpdir=$work/tmp" \\
  exec unshare --map-user=54321 --map-group=54321 '$work/an installation/bin/helenus' "\$@"
END
  chmod +x "$work/launcher"
  helenus=$work/launcher
  exit_hooks+=(make_writable)
  mount -o remount,bind,ro /

  export HELENUS_USERNAME=cassandra HELENUS_PASSWORD=Only-for-IPv6-27
  for n in 1 2; do
    HELENUS_SUPERUSER_PASSWORD=$HELENUS_PASSWORD HELENUS_CLUSTER_SECRET=the-secret-of-two-nodes-with-only-IPv6 \
      HELENUS_CONTAINER=true CASSANDRA_LISTEN_ADDRESS=fd00::$n CASSANDRA_RPC_ADDRESS=fd00::$n CASSANDRA_SEEDS=fd00::1 \
      MAX_HEAP_SIZE=256M start_node "node $n" --set admin_address=::1 --set "admin_port=719$n"
  done
  prints '' "$helenus" shell fd00::1 --request-timeout 60 -e "$(schema 2)"
  prints 'UN  fd00:' "$helenus" node --host ::1 --port 7191 status
  prints '' "$helenus" node --host ::1 --port 7192 flush
  stop_node 'node 1'
  prints stored "$helenus" shell fd00::2 --consistency ONE -e 'SELECT v FROM k.t'
  stop_node 'node 2'
  if grep -E 'ERROR|instead of Zstandard' "$work"/node*/logs/helenus.log; then fail 'A node logged errors'; fi
}

make_writable() {
  mount -o remount,bind,rw /
  umount --lazy "$work"
}

if [ "${1:-}" = --inside ]; then
  [ -z "$(ip -o link show up)" ] || fail '--inside is only for a new network namespace'
  ip link set lo up
  ip address delete 127.0.0.1/8 dev lo
  "${2//-/_}"
  exit
fi
"$helenus" version # builds what is missing, while there is a network
[ $# -gt 0 ] || set -- one-address container
for host; do
  [[ $host == one-address || $host == container ]] || fail "There is no host '$host'"
  unshare --map-root-user --mount --net test/other-hosts.sh --inside "$host"
  echo "$host: passed"
done
