#!/usr/bin/env bash
# Grows a cluster from three nodes to six at once, shrinks it to three and replaces a dead node, all under a QUORUM load.
# Exits with 1 if an acknowledged write or an imported row is lost, or if streaming has taken more than 1.2 times the
# least possible bytes. Uses seven consecutive addresses, and about 600 bytes of disk per row.
#
#   test/cluster/resize.sh [--rows N] [--first-address IP] [--checkout RELEASE|DIR] [--set KEY=VALUE]...
#
# N is 200000 by default. Settings and HELENUS_JVM_OPTS apply to all nodes. With --checkout, the nodes are those of
# another release, and only grow.
set -euo pipefail
rows=200000 first_address=127.0.0.1 settings=() checkout=''
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "Option $1 needs a value" >&2; exit 2; }
  case $1 in
    --rows) rows=$2 ;;
    --first-address) first_address=$2 ;;
    --checkout) checkout=$("${BASH_SOURCE[0]%/*}/release.sh" "$2") ;;
    --set) settings+=(--set "$2") ;;
    *) echo "Unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done
cd "${BASH_SOURCE[0]%/*}"
# shellcheck source=test/cluster/harness.sh
. ./harness.sh
workspace
[ -z "$checkout" ] || helenus=$checkout/tools/bin/helenus
export HOME=$work   # the commands remember a directory in the user's
await_seconds=86400 # a bootstrap takes as long as --rows makes it

launch() { # node, further options
  HELENUS_JVM_OPTS="-Xmx384m ${HELENUS_JVM_OPTS:-}" launch_node "$1" --address "$(address "$1")" \
    --seeds "$first_address" --dc dc1 "${settings[@]}" "${@:2}"
}

start() { # node, further options
  launch "$@"
  await_ready "$1"
}

stop() {
  kill_node "$1"
  rm -rf "${work:?}/$1"
}

# check COMMAND: passes a command to Resize.java and prints its output
check() {
  echo "$*" >&"${checker[1]}"
  while read -r line <&"${checker[0]}"; do
    [ "$line" != OK ] || return 0
    echo "$line"
  done
  return 1
}

for node in 0 1 2; do
  start $node
done
find_java_client "${node_pids[0]}"
coproc checker { exec "${java_client[@]}" Resize.java "$first_address" "$rows"; }
node_pids["checker"]=$!

check create "$work/rows.csv"
"$helenus" bulk import --host "$first_address" --table resize.t --input "$work/rows.csv"
rm "$work/rows.csv"
check load

for node in 3 4 5; do launch $node; done
for node in 3 4 5; do await_ready $node; done
check measure "bootstrap of three nodes"
[ -z "$checkout" ] || exit 0
# Otherwise the nodes would still have most of the ranges that they regain.
for _ in $(seq 1200); do
  compgen -G "$work/*/metadata/cleanup-pending" >/dev/null || break
  sleep 0.5
done
"$helenus" node --host "$first_address" decommission "$(address 1)" "$(address 3)" "$(address 4)"
check measure "decommission of three nodes"
for node in 1 3 4; do stop $node; done
stop 2
start 6 --set "replace_address=$(address 2)"
check measure "replacement of $(address 2)"
check verify
