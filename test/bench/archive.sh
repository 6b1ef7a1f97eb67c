#!/usr/bin/env bash
# What does the archive cost per write? Two nodes run side by side, one with a backup_location, and take the same
# prepared writes at the same time, so that both meet the same conditions. Prints each node's whole CPU time per
# write, for every round and for all.
#
#   test/bench/archive.sh [--writes N] [--rounds N] [--warmups N] [--location URL] [--network 127.0.46.]
#
# The default location is a temporary directory. For S3, start test/s3/server.py and export its credentials.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."

writes=1000000 rounds=4 warmups=2 location='' network=127.0.46.
. test/bench/options.sh
take_options 'writes rounds warmups location network' '' "$@"

. test/cluster/harness.sh
workspace
declare -A hosts=([off]=${network}21 [on]=${network}22)

serve() { # mode, more options
  HELENUS_JVM_OPTS="-Xms512m -Xmx512m" start_node "$1" --address "${hosts[$1]}" "${@:2}"
}

ticks() { # mode
  awk '{print $14 + $15}' "/proc/${node_pids[$1]}/stat"
}

write_to_both() {
  local mode pid clients=()
  for mode in off on; do
    tools/bin/helenus bench write --host "${hosts[$mode]}" --requests "$writes" --warmup 0s >"$work/$mode.bench" 2>&1 &
    clients+=($!)
  done
  for pid in "${clients[@]}"; do
    wait "$pid" || { cat "$work"/*.bench >&2; exit 1; }
  done
}

report() { # label, writes, ticks before without the archive, and with it
  awk -v label="$1" -v writes="$2" -v off=$(($(ticks off) - $3)) -v on=$(($(ticks on) - $4)) -v hz="$(getconf CLK_TCK)" \
    'BEGIN {printf "%s: %.2f µs per write without the archive, %.2f µs with it (%+.1f %%)\n",
            label, off / hz / writes * 1e6, on / hz / writes * 1e6, (on / off - 1) * 100}'
}

serve off
serve on --set backup_location="${location:-file://$work/store}"
for _ in $(seq "$warmups"); do
  write_to_both
done
first=("$(ticks off)" "$(ticks on)")
for round in $(seq "$rounds"); do
  before=("$(ticks off)" "$(ticks on)")
  write_to_both
  report "round $round" "$writes" "${before[@]}"
done
report all $((writes * rounds)) "${first[@]}"
tools/bin/helenus node -h "${hosts[on]}" metrics helenus_archive
