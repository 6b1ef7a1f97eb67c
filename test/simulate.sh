#!/usr/bin/env bash
# Deterministic simulation of whole clusters under faults. A run is determined by its seed. test/SIMULATION.md and the
# package-info of io.helenus.test.simulation describe what is simulated and checked.
#
# Metadata (agreement on schema and membership):
#
#   test/simulate.sh --seed N                        one scenario, with its whole trace
#   test/simulate.sh [--first-seed N] [--seeds N]    many; prints one line for every hundred
#                    [--bug WORDS]                   with the injected bug that has WORDS in its name
#
# Production nodes with clients and operators:
#
#   test/simulate.sh cluster --help                  lists the options
#
# One operation, repeated with a fault at each of its disk operations and messages:
#
#   test/simulate.sh sweep --help                    lists the options
#
# Exits with 1 if a scenario fails or an injected bug is not found, and with 2 if the command line is wrong.
set -eu
cd "${BASH_SOURCE[0]%/*}/.."
. test/bench/java.sh
program=SimulationProgram
if [ "${1:-}" = cluster ]; then
  program=cluster.run.ClusterProgram
  shift
elif [ "${1:-}" = sweep ]; then
  program=cluster.sweep.SweepProgram
  shift
fi
exec "$java" @conf/jvm.options -Xmx512m -XX:-UseParallelGC -XX:+UseSerialGC -XX:MaxNewSize=256m -XX:TieredStopAtLevel=1 \
  -Dhelenus.root="$PWD" -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=ERROR \
  -cp "$class_path" "io.helenus.test.simulation.$program" "$@"
