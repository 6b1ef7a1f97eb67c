#!/usr/bin/env bash
# Latency at a fixed rate, with flushes and compactions: Apache Cassandra 5.0 with its default settings, then Helenus.
#
#   test/bench/latency.sh [--seconds N] [OPTION OF compare.sh]...
#
# This is the workload "tail" of compare.sh, for --seconds (300).
set -euo pipefail
exec "${BASH_SOURCE[0]%/*}/compare.sh" --only tail --profiles default --rounds 1 "${@/#--seconds/--tail-seconds}"
