#!/usr/bin/env bash
# Server CPU per prepared write and point read over TLS: Helenus, then Apache Cassandra 5.0 with the same certificate.
# Both use BoringSSL. Exits with 1 if a request to Helenus fails, or it needs more than a fifth of Cassandra's time.
#
#   test/bench/tls.sh [--rows N] [--warmup N] [--max-warmup N] [--seconds N] [--heap SIZE] [--results DIR] [--peer DIR]
#                     [--address IP]
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/servers.sh

rows=500000 heap=2G address=$first_address
take_options 'rows warmup max-warmup seconds heap address' 'results peer' "$@"
first_address=$address

begin_results
tools/bin/helenus security init --dir "$work" --hosts "$address" >/dev/null
openssl pkcs12 -export -inkey "$work/$address.key" -in "$work/$address.pem" -passout pass:public -out "$work/node.p12"

# TLS is optional, because a peer's start script may probe with a plain connection. The load always uses it.
export SSL_CERTFILE=$work/ca.pem PEER_YAML_EXTRA="client_encryption_options:
  enabled: true
  optional: true
  keystore: $work/node.p12
  keystore_password: public
  store_type: PKCS12"
echo "$PEER_YAML_EXTRA" >"$work/helenus.yaml"
settings=(--config "$work/helenus.yaml" --set client_encryption_options.optional=false)
connection=(--ssl --consistency LOCAL_ONE)

for name in helenus cassandra-default; do
  start_server "$name"
  load "$name" --rows "$rows"
  measure "$name" write --rows "$rows"
  settle
  measure "$name" read --rows "$rows"
  stop_server
done
python3 test/bench/compare.py ratios "$results" 5 || failed=1
report
