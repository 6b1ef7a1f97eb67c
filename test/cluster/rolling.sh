# shellcheck shell=bash
# Sourced by the scripts that restart nodes one at a time under the load of UpgradeLoad.java. They set new, the root
# of this checkout, and first, the first node's address.

: "${new:?}" "${first:?}"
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

use_nodes() { # count
  local i
  "$new/tools/bin/helenus" version # builds what is missing
  export HOME=$work                # the commands remember a directory in the user's
  export HELENUS_BUILDING=1        # no launcher builds from here on
  export HELENUS_JVM_OPTS='-Xms16m -Xmx256m -XX:TieredStopAtLevel=1' HELENUS_LOGS=''
  nodes=()
  for ((i = 0; i < $1; i++)); do
    nodes+=("${first%.*}.$((${first##*.} + i))")
  done
}

# The timeouts leave room for a cold JVM on a busy machine; each step prints its slowest request.
launch() { # node number, checkout, further options
  local address=${nodes[$1]}
  : >"$work/$1.out"
  "$2/tools/bin/helenus" server --data "$work/$1" --address "$address" --seeds "${nodes[0]},${nodes[1]}" \
    --dc dc1 --rack rack1 --set endpoint_snitch=GossipingPropertyFileSnitch --set "admin_address=$address" \
    --set write_request_timeout=10s --set counter_write_request_timeout=10s --set read_request_timeout=10s \
    --set cas_contention_timeout=9s "${@:3}" </dev/null >>"$work/$1.out" 2>&1 &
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

restart() { # node number, what is true of it afterwards, checkout, further options
  step "avoid ${nodes[$1]} is about to stop"
  stop "$1"
  step "down ${nodes[$1]} is stopped"
  launch "$1" "${@:3}"
  await_output "$1" 'Helenus is ready'
  step "up ${nodes[$1]} $2"
}

# Starts the load on the first three nodes.
# shellcheck disable=SC2120 # the options are optional
start_load() { # JVM options
  rm -f "$work/steps" "$work/replies"
  mkfifo "$work/steps" "$work/replies"
  "$(readlink -f "/proc/${pids[0]}/exe")" -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
    -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=ERROR \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -cp "$new/tools/target/lib/*" "$@" \
    "$new/test/cluster/UpgradeLoad.java" "${nodes[@]:0:3}" <"$work/steps" >"$work/replies" &
  load_pid=$!
  exec {to_load}>"$work/steps" {from_load}<"$work/replies"
}
