#!/usr/bin/env bash
# Upgrades a cluster of the previous release in the middle of a join, under load at QUORUM (UpgradeLoad.java). Three nodes
# have a keyspace whose automatic replication factor wants five. A fourth joins in steps: the first runs on the previous
# release, the next with nodes of both, and the rest at the new feature level. Exits with 1 if a request fails, a write is
# lost, a replica lacks a row, or the factor does not reach four.
#
#   test/cluster/upgrade_join.sh [--old DIRECTORY] [--first-address IP]
#
# DIRECTORY is a built checkout of that release; without one, release.sh builds it.
set -euo pipefail
released=2.0 level=10 old='' first_address=127.0.214.1
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "Option $1 needs a value" >&2; exit 2; }
  case $1 in
    --old) old=$(cd "$2" && pwd -P) ;;
    --first-address) first_address=$2 ;;
    *) echo "Unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done
[ -n "$old" ] || old=$("${BASH_SOURCE[0]%/*}/release.sh" "$released")
cd "${BASH_SOURCE[0]%/*}"
# shellcheck source=test/cluster/rolling.sh
. ./rolling.sh

settings=(--set handover_steps=6 --set auto_repair_enabled=false)
rows=(--rows 2k --value-size 100 --replication 2)
use_nodes 4

# A start of nodetool may take a whole step.
admin() { # path, options of curl
  curl --silent --show-error --fail-with-body --noproxy '*' --max-time 60 "${@:2}" "http://${nodes[0]}:7199/v1/$1"
}

post() { # path
  admin "$1" --json '{}' >/dev/null
}

handed_over_percent() {
  admin operations/handovers | sed -n 's/.*"handed_over_percent": *\([0-9]*\).*/\1/p'
}

await() { # what, command
  local deadline=$((SECONDS + 300))
  until "${@:2}"; do
    [ "$SECONDS" -lt "$deadline" ] || fail "Not within 300 s: $1"
    sleep 0.2
  done
}

has_passed() { # percent
  local now
  now=$(handed_over_percent)
  [ "${now:-0}" -gt "$1" ]
}

pause_after() { # percent
  await "more than $1 % are handed over" has_passed "$1"
  post operations/pause
}

is_idle() {
  admin status | tr -d ' \n' | grep -qF '"operations":[]'
}

has_four_replicas() {
  [ "$("$root/tools/bin/nodetool" -h "${nodes[0]}" getendpoints up plain 1 | wc -l)" = 4 ] && is_idle
}

upgrade() { # node number
  restart "$1" 'runs the new release' "$root" "${settings[@]}"
}

for i in 0 1 2; do
  launch "$i" "$old" "${settings[@]}"
done
for i in 0 1 2; do
  await_ready "$i"
done
await 'the first nodes have joined' is_idle
"$helenus" bench load --host "${nodes[0]}" --consistency ALL "${rows[@]}" >/dev/null
start_load -Drounds=10 -Dpause.millis=100 -Dauto.factor=5
step 'up three nodes run the old release'

launch 3 "$old" "${settings[@]}"
pause_after 0
await_ready 3
step "up the old release has handed over $(handed_over_percent) %"

upgrade 0
upgrade 3
percent=$(handed_over_percent)
post operations/resume
pause_after "$percent"
step "up both releases have handed over $(handed_over_percent) %"

upgrade 1
upgrade 2
await_output 0 "feature level rose from $level" "$work/0/logs/helenus.log"
step "up the feature level has risen at $(handed_over_percent) %"
post operations/resume
await 'the join ends, and the factor rises' has_four_replicas
step 'up all four nodes are replicas'
step 'end all acknowledged writes were found'
for node in "${nodes[@]}"; do
  "$helenus" bench verify --host "$node" --consistency ONE "${rows[@]}" >/dev/null
done
echo 'The table with two replicas is complete'
