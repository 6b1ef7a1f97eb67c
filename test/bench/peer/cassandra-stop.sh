#!/usr/bin/env bash
# Stops the node that cassandra-start.sh has started with the same variables, and kills it if it takes over a minute.
set -euo pipefail
. "${BASH_SOURCE[0]%/*}/env.sh"

pid=$(peer_pid) || exit 0
kill "$pid"
while peer_pid >/dev/null; do
  [ "$SECONDS" -lt 60 ] || kill -9 "$pid" || true
  sleep 0.2
done
