#!/usr/bin/env bash
# Upgrades three nodes of the previous release to this checkout, one at a time, under load at QUORUM (UpgradeLoad.java).
# Exits with 1 if a request fails, a write is lost, a history of contended LWTs or transactions is not linearizable, the
# feature level rises too early or not at all, or the old release can still enter a cluster whose level has risen.
#
# The level is held: all nodes upgrade, write what StoredFormats.java lists, and roll back. The old release must return
# all rows, from each replica and from the archive. Then the nodes upgrade again, and are finalized.
#
#   test/cluster/upgrade.sh [--old DIRECTORY] [--first-address IP] [--access open|secured]
#
# DIRECTORY is a built checkout of that release; without one, release.sh builds it. A secured cluster has the passwords,
# permissions and TLS of the old release's "security init", and runs beyond loopback, in a network namespace.
set -euo pipefail
arguments=("$@") released=2.0 level=10 old='' first_address=127.0.0.1 access=open
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "Option $1 needs a value" >&2; exit 2; }
  case $1 in
    --old) old=$(cd "$2" && pwd -P) ;;
    --first-address) first_address=$2 ;;
    --access) access=$2 ;;
    *) echo "Unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done
[[ $access = open || $access = secured ]] || { echo "--access is open or secured, not $access" >&2; exit 2; }
[ -n "$old" ] || old=$("${BASH_SOURCE[0]%/*}/release.sh" "$released")
if [ "$access" = secured ]; then
  # shellcheck source=test/cluster/namespace.sh
  . "${BASH_SOURCE[0]%/*}/namespace.sh" "${arguments[@]}"
fi
cd "${BASH_SOURCE[0]%/*}"
# shellcheck source=test/cluster/rolling.sh
. ./rolling.sh

settings=(--set "backup_location=file://$work/store" --set archive_upload_interval=1s --set dynamodb_port=8000)
hold=(--set "hold_feature_level=$level")
load_options=() tool_options=()
use_nodes 4 # the last one never joins

secure_as_the_old_release() {
  local password=Super-Secret-27-$RANDOM driver=-Ddatastax-java-driver.advanced cqlshrc=$work/cqlshrc
  security=$work/security
  "$old/tools/bin/helenus" security init --dir "$security" --hosts "$(IFS=, && echo "${nodes[*]}")" >/dev/null
  export HELENUS_SUPERUSER_PASSWORD=$password
  tool_options=(--cqlshrc "$cqlshrc")
  (umask 077 && sed "/^username/a password = $password" "$security/cqlshrc" >"$cqlshrc")
  keytool -importcert -noprompt -file "$security/ca.pem" -keystore "$work/trust.p12" -storepass "$password"
  load_options=("-Dcqlshrc=$cqlshrc" "$driver.auth-provider."{class=PlainTextAuthProvider,username=cassandra,"password=$password"}
    "$driver.ssl-engine-factory."{class=DefaultSslEngineFactory,"truststore-path=$work/trust.p12","truststore-password=$password"})
}

restart_as() { # node number, checkout, its name, further options
  restart "$1" "runs the $3 release" "$2" "${settings[@]}" "${@:4}"
}

nodetool() { # node number, command
  "$root/tools/bin/nodetool" "${tool_options[@]}" -h "${nodes[$1]}" "${@:2}"
}

# Like restart_as, without waiting for the load's progress and DDL.
switch_to() { # node number, checkout, further options
  step "avoid ${nodes[$1]}" >/dev/null
  stop_node "$1"
  step "missed ${nodes[$1]}" >/dev/null
  launch "$1" "$2" "${settings[@]}" "${@:3}"
  await_ready "$1"
  local name=new
  [ "$2" != "$old" ] || name=old
  step "back ${nodes[$1]} runs the $name release"
}

# The new release is killed, so that the old one has to replay its commit log.
roll_back_single_node() {
  local options=(--address "${nodes[3]}") cqlsh=("$root/tools/bin/cqlsh" "${nodes[3]}" --request-timeout 60 -e)
  helenus=$old/tools/bin/helenus start_node single "${options[@]}"
  stop_node single
  start_node single "${options[@]}" "${hold[@]}"
  "${cqlsh[@]}" "CREATE KEYSPACE ks;
    CREATE TABLE ks.t (k text PRIMARY KEY, v int); INSERT INTO ks.t (k, v) VALUES ('held', 1); ALTER TABLE ks.t DROP v;
    CREATE MATERIALIZED VIEW ks.keys AS SELECT k FROM ks.t WHERE k IS NOT NULL PRIMARY KEY (k)"
  kill_node single
  helenus=$old/tools/bin/helenus start_node single "${options[@]}"
  [[ $("${cqlsh[@]}" 'SELECT k FROM ks.t') = *held* ]] || fail 'A single node has lost a row in its rollback'
  stop_node single
  echo 'A single node has rolled back'
}

hold_and_roll_back() {
  restart_as 0 "$root" new "${hold[@]}"
  switch_to 1 "$root" "${hold[@]}"
  switch_to 2 "$root" "${hold[@]}"
  step 'up all nodes run the new release'
  step 'store the new release has flushed and compacted'
  shown=$(nodetool 2 upgradestatus)
  grep -q "held at feature level $level" <<<"$shown" || fail "The upgrade is not held: $shown"
  switch_to 2 "$old"
  switch_to 1 "$old"
  switch_to 0 "$old"
  step 'up all nodes run the old release again'
  step 'stored the old release has read what the new one stored'
}

if [ "$access" = secured ]; then
  secure_as_the_old_release
else
  roll_back_single_node
fi

for i in 0 1 2; do
  launch "$i" "$old" "${settings[@]}"
done
for i in 0 1 2; do
  await_ready "$i"
done

start_load "${load_options[@]}"
step 'up all nodes run the old release'

hold_and_roll_back
switch_to 0 "$root" "${hold[@]}"
restart_as 1 "$root" new
shown=$(nodetool 0 describecluster)
grep -qx "Feature level: $level" <<<"$shown" || fail "The feature level rose before the last upgrade: $shown"
new_level=$(sed -n 's/.*supports feature level \([0-9]*\)).*/\1/p' <<<"$shown" | sort -n | tail -n 1)
[ "$new_level" -ge "$level" ] || fail "The upgraded nodes do not show their feature level: $shown"

switch_to 2 "$root"
step 'rising the upgrade is finalized next' >/dev/null
nodetool 0 finalizeupgrade
for i in 0 1 2; do
  [ "$new_level" = "$level" ] || await_output "$i" "feature level rose from $level" "$work/$i/logs/helenus.log"
done
step 'risen contended requests must succeed' >/dev/null
shown=$(nodetool 2 describecluster)
grep -E 'supports feature level|^Feature level' <<<"$shown"
if grep -qP "supports feature level (?!$new_level\\))" <<<"$shown" || ! grep -qx "Feature level: $new_level" <<<"$shown"; then
  fail 'describecluster does not show the upgrade'
fi
step "up the feature level is $new_level"
step 'end all acknowledged writes were found'
step 'restore the archive of both releases has all acknowledged writes'

[ "$new_level" != "$level" ] || exit 0

# The old release can neither join nor open an upgraded directory.
launch 3 "$old"
await_output 3 'is too old for this cluster' "$work/3/logs/helenus.log"
stop_node 2
launch 2 "$old"
await_output 2 'is of a newer version'
echo 'The old release is refused'
