# shellcheck shell=bash
# Sourced by the scripts that run Cassandra. README.md describes the variables.

peer_dir=$(cd "${BASH_SOURCE[0]%/*}" && pwd)
: "${PEER_PROFILE:=default}" "${PEER_HEAP:=4G}" "${PEER_SKIP_GOSSIP_WAIT:=-1}"
: "${PEER_ADDR:=127.0.0.1}" "${PEER_SEED:=$PEER_ADDR}"
: "${PEER_CQL_PORT:=9042}" "${PEER_STORAGE_PORT:=7000}" "${PEER_JMX_PORT:=7199}"
: "${PEER_WORK:=${XDG_CACHE_HOME:-$HOME/.cache}/helenus-peer${PEER_VERSION:+-$PEER_VERSION}}"
cass_lib=$PEER_WORK/lib
cass_home=$PEER_WORK/node-$PEER_PROFILE${PEER_NODE:+-$PEER_NODE}

find_peer_java() {
  local home
  for home in "${JAVA_HOME:-}" /usr/lib/jvm/* /usr/java/* /opt/*jdk* "$HOME"/.sdkman/candidates/java/*; do
    if grep -qs '^JAVA_VERSION="17[".-]' "$home/release"; then
      echo "$home/bin/java"
      return
    fi
  done
  echo "Cassandra 5.0 needs a JDK 17; install one, or set PEER_JAVA to its java." >&2
  return 1
}
PEER_JAVA=${PEER_JAVA:-$(find_peer_java)}

# Prints the process id of the node, and fails if it is not running. The id in the file may have been reused.
peer_pid() {
  local pid
  pid=$(cat "$cass_home/pid" 2>/dev/null) &&
    grep -qszxF -- "-Dcassandra.storagedir=$cass_home" "/proc/$pid/cmdline" && echo "$pid"
}

# Runs one of Cassandra's tools.
peer_tool() { # JVM options, class or source file, arguments
  local modules
  mapfile -t modules < <(grep '^--add' "$peer_dir/cassandra/jvm17.options")
  "$PEER_JAVA" "${modules[@]}" -Dlogback.configurationFile="$peer_dir/cassandra/logback.xml" \
    -Dcassandra.logdir="$PEER_WORK" -cp "$cass_lib/*" "$@"
}

[ -d "$cass_lib" ] || "$peer_dir/cassandra-fetch.sh" "$cass_lib"
