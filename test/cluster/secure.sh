#!/usr/bin/env bash
# Runs the steps of "Closing a running cluster" in tools/manual/operate/secure.md, under load at QUORUM (UpgradeLoad.java).
# The three nodes begin open, in a network namespace. Exits with 1 if a request fails, a write is lost, or
# the cluster is not closed afterwards.
set -euo pipefail
# shellcheck source=test/cluster/namespace.sh
. "${BASH_SOURCE[0]%/*}/namespace.sh"
cd "${BASH_SOURCE[0]%/*}"
# shellcheck source=test/cluster/rolling.sh
. ./rolling.sh
use_nodes 4 # the last one is never admitted
cd "$work"
PATH=$root/tools/bin:$PATH

# What the manual's commands use.
export CQLSH_HOST=${nodes[0]} KEYSPACE=up APP_PASSWORD=App-$((RANDOM % 10000))-Secret-27 PASSWORD=Super-Secret-$RANDOM

launch_open() { # node number
  launch "$1" "$root" --set allow_unauthenticated_access=true
}

rolling_restart() { # options
  local i
  for i in 0 1 2; do
    restart "$i" 'has restarted' "$root" "$@"
  done
  status=$(nodetool -h "${nodes[1]}" -u cassandra status)
  if [[ $* = *allow_unauthenticated_access* ]]; then
    grep -q "^Nodes with allow_unauthenticated_access.*: ${nodes[0]}, ${nodes[1]}, ${nodes[2]}$" <<<"$status" ||
      fail "The status does not name the open nodes: $status"
  elif grep -q allow_unauthenticated_access <<<"$status"; then
    fail "The status names open nodes: $status"
  fi
}

refused() { # what is tried, text of the refusal, command
  local output
  if output=$("${@:3}" 2>&1 </dev/null); then
    fail "$1 was admitted: $output"
  fi
  grep -qF "$2" <<<"$output" || fail "$1 failed without \"$2\": $output"
}

files_of_node() { find "$work/2" -printf '%p %s %m %T@\n' | sort; }

start_is_refused() { # text of the refusal
  local before
  before=$(files_of_node)
  launch_node 2 --address "${nodes[2]}" --seeds "${nodes[2]}" --dc dc1
  await_output 2 "$1"
  ! wait "${node_pids[2]}" || fail 'A node that refuses to start has exited with 0'
  [ "$before" = "$(files_of_node)" ] || fail 'A node that refuses to start has changed its directory'
}

for i in 0 1 2; do
  launch_open "$i"
done
for i in 0 1 2; do
  await_ready "$i"
done
stop_node 2
start_is_refused HELENUS_SUPERUSER_PASSWORD
HELENUS_SUPERUSER_PASSWORD=$PASSWORD start_is_refused HELENUS_CLUSTER_SECRET
launch_open 2
await_ready 2

driver=-Ddatastax-java-driver.advanced.auth-provider
start_load -Drounds=10 -Dpause.millis=40 \
  "$driver.class=PlainTextAuthProvider" "$driver.username=app" "$driver.password=$APP_PASSWORD"
step 'up the cluster is open'

sed -n '/^<!-- ci:secure -->$/,/^<!-- ci:end -->$/p' "$root/tools/manual/operate/secure.md" | grep -v '^<!--\|^```' >manual.sh
# shellcheck source=/dev/null
. ./manual.sh
step 'end all acknowledged writes were found'

refused 'A client without credentials' 'Connection error' env -u HELENUS_PASSWORD cqlsh -e 'DESCRIBE KEYSPACES'
refused 'A wrong password' 'incorrect' cqlsh -u app -p wrong -e 'DESCRIBE KEYSPACES'
refused 'A statement without permission' 'Unauthorized' cqlsh -u app -p "$APP_PASSWORD" -e 'CREATE ROLE intruder'
SSL_CERTFILE=$work/2/ca.pem cqlsh --ssl -u app -p "$APP_PASSWORD" -e 'SELECT v FROM up.lwt' >/dev/null
unset HELENUS_SUPERUSER_PASSWORD HELENUS_CLUSTER_SECRET
launch_open 3
await_output 3 'it requires TLS' "$work/3/logs/helenus.log"
echo "The cluster is closed, after $SECONDS s"
