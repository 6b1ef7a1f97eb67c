#!/usr/bin/env bash
# The image's docker-entrypoint.sh and its "cassandra". Starts a node for the commands that would start Cassandra:
# none, only options, or "cassandra" with options. Runs any other command unchanged.
set -eu
if [ "${0##*/}" != cassandra ]; then
  case ${1:--} in
    cassandra) shift ;;
    -*) ;;
    *) exec "$@" ;;
  esac
fi
command=(helenus server)
for argument; do
  case $argument in
    -f | -R | -fR | -Rf) ;; # a node always stays in the foreground, and may run as root
    -v) exec helenus version ;;
    *) command+=("$argument") ;;
  esac
done
exec "${command[@]}"
