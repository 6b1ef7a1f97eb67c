#!/usr/bin/env bash
# The cost of encryption at rest. One node without it, then one with it: prepared writes, point reads with the default
# block cache, and point reads with a block cache of 1 MiB, so that nearly every read decrypts a block.
#
#   test/bench/encryption.sh [--rows N] [--seconds N] [--warmup N] [--max-warmup N] [--rounds N] [--results DIR]
#                            [--address IP]
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/options.sh
. test/bench/servers.sh

rows=500000 seconds=10 warmup=10 rounds=1 heap=1G address=$first_address
take_options 'rows seconds warmup max-warmup rounds address' results "$@"
first_address=$address

begin_results
head -c 32 /dev/urandom >"$work/key"
for _ in $(seq "$rounds"); do
  for mode in plain encrypted; do
    settings=()
    [ "$mode" = plain ] || settings=(--set transparent_data_encryption_options.enabled=true
      --set transparent_data_encryption_options.key_file="$work/key")
    start_server helenus
    load "$mode" --rows "$rows"
    measure "$mode" write --rows "$rows"
    nodetool 1 flush
    nodetool 1 compact
    measure "$mode" read --rows "$rows"
    restart_helenus --set block_cache_size=1MiB
    measure "$mode-uncached" read --rows "$rows"
    stop_server
  done
done
report
