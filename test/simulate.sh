#!/usr/bin/env bash
# Deterministic simulation of whole clusters under faults. A run is determined by its seed. The package-infos of
# io.helenus.test.simulation and io.helenus.test.simulation.data describe what is simulated and checked.
#
# Metadata (agreement on schema and membership):
#
#   test/simulate.sh --seed N                        one scenario, with its whole trace
#   test/simulate.sh [--first-seed N] [--seeds N]    many; prints one line for every hundred
#                    [--bug WORDS]                   with the injected bug that has WORDS in its name
#
# Data path:
#
#   test/simulate.sh data --seed N                   one scenario, with its whole trace
#   test/simulate.sh data [--first-seed N] [--seeds N]
#                    [--file FILE]                   resumes after the seed saved in FILE, and saves its progress there
#                    [--kind KIND]                   only scenarios with constant crashes (crashes), topology changes
#                                                    (moves), replication changes (relocations) or many lost writes
#                                                    (differences)
#   test/simulate.sh data --bug WORDS|all            checks the seed of each injected bug with WORDS in its name, and
#                                                    searches for a new one if it is no longer valid
#
# Exits with 1 if a scenario fails or an injected bug is not found, and with 2 if the command line is wrong.
set -eu
cd "${BASH_SOURCE[0]%/*}/.."
. test/bench/java.sh
program=SimulationProgram
if [ "${1:-}" = cluster ]; then
  program=cluster.run.ClusterProgram
  shift
elif [ "${1:-}" = data ]; then
  program=data.DataProgram
  shift
fi
# The optimizing compiler would dominate the cost of a few hundred scenarios; it pays off in a long run.
compiler=-XX:TieredStopAtLevel=1
case " $* " in *" --file "*) compiler=-XX:TieredStopAtLevel=4 ;; esac
exec "$java" @conf/jvm.options -Xmx512m -XX:-UseParallelGC -XX:+UseSerialGC -XX:MaxNewSize=256m "$compiler" \
  -Djdk.trackAllThreads=false \
  -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=ERROR \
  -cp "$class_path" "io.helenus.test.simulation.$program" "$@"
