# shellcheck shell=bash
# Sourced with a script's arguments. Starts the script again in a network namespace of its own, in which nodes can listen
# beyond loopback, from first_address on. Earlier releases must be built first, because the namespace reaches no other host.

if [ -z "${HELENUS_IN_NAMESPACE:-}" ]; then
  "${BASH_SOURCE[0]%/*}/../../tools/bin/helenus" version >&2 # builds what is missing
  export HELENUS_IN_NAMESPACE=yes PATH=$PATH:/usr/sbin:/sbin
  exec unshare --map-root-user --net "$0" "$@"
fi
first_address=10.23.0.1
ip link set lo up
for host in 1 2 3 4; do
  ip address add "${first_address%.*}.$host/24" dev lo
done
