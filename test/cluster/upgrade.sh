#!/usr/bin/env bash
# Upgrades three nodes of the last release to this checkout, one at a time, under load at QUORUM (UpgradeLoad.java).
# The first node is also rolled back once. Exits with 1 if a request fails, a write is lost, the feature level
# rises too early or not at all, or the old release can still enter the upgraded cluster.
#
#   test/cluster/upgrade.sh [--old DIRECTORY] [--first-address IP]
#
# DIRECTORY is a built checkout of the old release. Without it, the release is built from git history into .cache.
set -euo pipefail
released=1a5a83fc
old='' first=127.0.0.1
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "Option $1 needs a value" >&2; exit 2; }
  case $1 in
    --old) old=$(cd "$2" && pwd -P) ;;
    --first-address) first=$2 ;;
    *) echo "Unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done
cd "${BASH_SOURCE[0]%/*}"
new=$(cd ../.. && pwd -P)
work=$(mktemp -d)
pids=()
load_pid=

cleanup() {
  local status=$? log
  if [ "$status" != 0 ]; then
    for log in "$work"/*/logs/helenus.log; do
      [ ! -e "$log" ] || { echo "--- $log"; tail -n 20 "$log"; } >&2
    done
  fi
  {
    kill -KILL "${pids[@]}" ${load_pid:+"$load_pid"} || true
    wait
  } 2>/dev/null
  rm -rf "$work"
}
trap cleanup EXIT

fail() {
  echo "$1" >&2
  exit 1
}

if [ -z "$old" ]; then
  old=$new/.cache/release-$released
  if [ ! -e "$old/tools/target/built" ]; then
    git -C "$new" cat-file -e "$released^{commit}" 2>/dev/null ||
      fail "Commit $released is not in this clone: fetch the full history, or give --old"
    echo "Building release $released in $old; this is done once"
    rm -rf "$old"
    mkdir -p "$old"
    git -C "$new" archive "$released" | tar -x -C "$old"
    (cd "$old" && mvn -q -Dmaven.test.skip -Dcompiler.checks=-proc:none -Dspotless.check.skip -P '!train' \
      -pl tools -am package) </dev/null
    touch "$old/tools/target/built"
  fi
fi
"$new/tools/bin/helenus" version # builds what is missing
export HOME=$work                # the commands remember a directory in the user's
export HELENUS_BUILDING=1        # no launcher builds from here on
export HELENUS_JVM_OPTS='-Xms16m -Xmx256m' HELENUS_LOGS=''

nodes=()
for i in 0 1 2 3; do # the last one never joins
  nodes+=("${first%.*}.$((${first##*.} + i))")
done

# The timeouts leave room for a cold JVM on a busy machine; each step prints its slowest request.
launch() { # node number, checkout
  local address=${nodes[$1]}
  : >"$work/$1.out"
  "$2/tools/bin/helenus" server --data "$work/$1" --address "$address" --seeds "${nodes[0]},${nodes[1]}" \
    --dc dc1 --rack rack1 --set endpoint_snitch=GossipingPropertyFileSnitch --set "admin_address=$address" \
    --set write_request_timeout=10s --set counter_write_request_timeout=10s --set read_request_timeout=10s \
    --set cas_contention_timeout=9s </dev/null >>"$work/$1.out" 2>&1 &
  pids[$1]=$!
}

await_output() { # node number, text, further files to search
  local deadline=$((SECONDS + 120)) alive=yes
  until grep -qsF "$2" "$work/$1.out" "${@:3}"; do
    [ -n "$alive" ] || fail "Node ${nodes[$1]} exited without \"$2\": $(tail -n 5 "$work/$1.out")"
    [ "$SECONDS" -lt "$deadline" ] || fail "Node ${nodes[$1]} did not print \"$2\" within 120 s"
    kill -0 "${pids[$1]}" 2>/dev/null || alive=
    sleep 0.1
  done
}

stop() {
  kill "${pids[$1]}"
  wait "${pids[$1]}" || fail "Node ${nodes[$1]} exited with $? after SIGTERM"
  unset "pids[$1]"
}

# Waits until the load has passed a step: see UpgradeLoad.java.
step() {
  local reply
  echo "$1" >&"$to_load"
  read -r -t 180 reply <&"$from_load" || fail "The load failed at: $1"
  printf '%3d s  %s\n' "$SECONDS" "$reply"
}

restart() { # node number, checkout, its name
  step "avoid ${nodes[$1]} is about to stop"
  stop "$1"
  step "down ${nodes[$1]} is stopped"
  launch "$1" "$2"
  await_output "$1" 'Helenus is ready'
  step "up ${nodes[$1]} runs the $3 release"
}

describe() {
  "$new/tools/bin/nodetool" -h "${nodes[$1]}" describecluster
}

for i in 0 1 2; do
  launch "$i" "$old"
done
for i in 0 1 2; do
  await_output "$i" 'Helenus is ready'
done

mkfifo "$work/steps" "$work/replies"
"$(readlink -f "/proc/${pids[0]}/exe")" -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
  -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=ERROR \
  --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -cp "$new/tools/target/lib/*" \
  UpgradeLoad.java "${nodes[@]:0:3}" <"$work/steps" >"$work/replies" &
load_pid=$!
exec {to_load}>"$work/steps" {from_load}<"$work/replies"
step 'up all nodes run the old release'

restart 0 "$new" new
restart 0 "$old" old
restart 0 "$new" new
restart 1 "$new" new
shown=$(describe 0)
grep -qx 'Feature level: 1' <<<"$shown" || fail "The feature level rose before the last upgrade: $shown"

restart 2 "$new" new
for i in 0 1 2; do
  await_output "$i" 'feature level rose from 1' "$work/$i/logs/helenus.log"
done
shown=$(describe 2)
grep -E 'supports feature level|^Feature level' <<<"$shown"
if grep -q 'unknown (supports' <<<"$shown" || grep -qx 'Feature level: 1' <<<"$shown"; then
  fail 'describecluster does not show the upgrade'
fi
step 'up the feature level has risen'
step 'end all acknowledged writes were found'

# The old release can neither join nor open an upgraded directory.
launch 3 "$old"
await_output 3 'is too old for this cluster' "$work/3/logs/helenus.log"
stop 2
launch 2 "$old"
await_output 2 'is of a newer version'
echo 'The old release is refused'
