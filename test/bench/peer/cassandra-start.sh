#!/usr/bin/env bash
# Starts a Cassandra node in the background, waits until it accepts clients, and prints {"pid":N}.
#
#   cassandra-start.sh [--fresh]
set -euo pipefail
. "${BASH_SOURCE[0]%/*}/env.sh"
: "${peer_dir:?}" "${cass_lib:?}" "${cass_home:?}"
profile=$peer_dir/cassandra/$PEER_PROFILE.yaml
timeout_seconds=600

fail() {
  echo "Cassandra did not start: $1" >&2
  exit 1
}

[ -e "$profile" ] || fail "PEER_PROFILE is $PEER_PROFILE, must be default, latest, auth or accord"
! pid=$(peer_pid) || fail "process $pid is already running in $cass_home"
case $* in
  --fresh) rm -rf "$cass_home" ;;
  '') ;;
  *) echo "Usage: $0 [--fresh]" >&2; exit 2 ;;
esac
mkdir -p "$cass_home"/{conf,logs}
log=$cass_home/logs/system.log
: >"$log"

{
  cat "$peer_dir/cassandra/default.yaml"
  [ "$PEER_PROFILE" = default ] || cat "$profile"
  cat <<YAML
listen_address: $PEER_ADDR
rpc_address: $PEER_ADDR
native_transport_port: $PEER_CQL_PORT
storage_port: $PEER_STORAGE_PORT
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{seeds: "$PEER_SEED:$PEER_STORAGE_PORT"}]
${PEER_YAML_EXTRA:-}
YAML
} >"$cass_home/conf/cassandra.yaml"

read -r -d '' -a extra <<<"${PEER_JVM_EXTRA:-}" || true
agent=("$cass_lib"/jamm-*.jar)
(
  cd "$cass_home"
  exec "$PEER_JAVA" "@$peer_dir/cassandra/jvm17.options" "-Xms$PEER_HEAP" "-Xmx$PEER_HEAP" "-javaagent:${agent[0]}" \
    -Dcassandra.storagedir="$cass_home" -Dcassandra.config="file://$cass_home/conf/cassandra.yaml" \
    -Dcassandra.logdir="$cass_home/logs" -Dlogback.configurationFile="$peer_dir/cassandra/logback.xml" \
    -Dcassandra.jmx.local.port="$PEER_JMX_PORT" -Dcassandra.skip_wait_for_gossip_to_settle="$PEER_SKIP_GOSSIP_WAIT" \
    "${extra[@]}" -cp "$cass_lib/*" org.apache.cassandra.service.CassandraDaemon
) >"$cass_home/logs/stdout.log" 2>&1 </dev/null &
pid=$!
echo "$pid" >"$cass_home/pid"

# The default superuser is created some seconds after the start.
is_ready() {
  grep -q 'Startup complete' "$log" && {
    [ "$PEER_PROFILE" != auth ] || "$peer_dir/../../../tools/bin/cqlsh" "$PEER_ADDR" "$PEER_CQL_PORT" \
      -u cassandra -p cassandra -e 'SELECT key FROM system.local' >/dev/null 2>&1
  }
}

until is_ready; do
  if ! kill -0 "$pid" 2>/dev/null; then
    tail -n 15 "$log" "$cass_home/logs/stdout.log" >&2
    fail "its process has exited"
  elif [ "$SECONDS" -gt "$timeout_seconds" ]; then
    kill -9 "$pid"
    fail "it was not ready after $timeout_seconds s; see $log"
  fi
  sleep 0.3
done
echo "{\"pid\":$pid}"
