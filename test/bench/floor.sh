#!/usr/bin/env bash
# The hardware's lower bounds for a request: the CPU time of a cache miss, of the system calls on a loopback socket, and
# of a read from the page cache.
#
#   test/bench/floor.sh
set -euo pipefail
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/java.sh

JDK_JAVA_OPTIONS=-XX:+UseTransparentHugePages bench_program 1g HardwareFloor
