#!/usr/bin/env bash
# Asks a Helenus, started for it, and an Apache Cassandra 6 that runs the same random statements: SELECT,
# UPDATE and DELETE with WHERE clauses of all kinds, on random tables. Prints those that the two, or a plain
# model of the rows, answer differently. The package-info of io.helenus.test.where has more.
#
#   test/where.sh --peer HOST:PORT [--first-seed N] [--seeds N] [--words yes]
#   test/where.sh --peer HOST:PORT --if yes [--first-seed N] [--seeds N] [--words yes]
#   test/where.sh --peer HOST:PORT --record test/src/test/resources/where/verdicts.txt
#
# A seed is a table and a thousand statements; --words yes adds the errors that say something else for the same
# statement. With --if they are 500 conditional writes and batches instead. --record writes what Cassandra refuses of the statements of WhereClauseTest. The keyspace
# random_where of the Cassandra is replaced. Ends with 1 if there are differences.
set -eu
cd "${BASH_SOURCE[0]%/*}/.."
. test/bench/java.sh

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"$java" @conf/jvm.options -Xmx768m -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider \
  -Dslf4j.internal.verbosity=ERROR -cp "$class_path" io.helenus.test.where.WhereProgram --data "$work" "$@"
