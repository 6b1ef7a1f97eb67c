#!/usr/bin/env bash
# Runs relief.py with these options, after compiling its load generator. Try --help.
set -euo pipefail
start=$PWD
cd "${BASH_SOURCE[0]%/*}/../.."
. test/bench/java.sh
script=$PWD/test/bench/relief.py classes=$PWD/test/target/test-classes
cd "$start"
exec python3 "$script" --java "$java" --class-path "$classes" "$@"
