#!/usr/bin/env bash
# Runs the jcstress tests of the memtable, its pins and the block cache's slabs. They find most on an idle arm64 machine,
# because x86 reorders little. An outcome that a test does not list fails it.
#
#   test/jcstress.sh [JCSTRESS-OPTION]...     by default: -m quick
set -euo pipefail
cd "${BASH_SOURCE[0]%/*}/.."
. test/bench/java.sh
target=$PWD/test/target/jcstress
for artifact in org.openjdk.jcstress:jcstress-core:0.16 net.sf.jopt-simple:jopt-simple:4.6 net.java.dev.jna:jna:5.8.0; do
  name=${artifact#*:}
  [ -e "$target/lib/${name/:/-}.jar" ] || mvn -q -N dependency:copy "-Dartifact=$artifact" "-DoutputDirectory=$target/lib"
done
class_path="$target/classes:$target/lib/*:$PWD/tools/target/lib/*"
rm -rf "$target/classes"
"${java}c" -proc:full -cp "$class_path" -d "$target/classes" test/jcstress/*.java
[ $# -gt 0 ] || set -- -m quick
cd "$target" # for the report
# The states are large, so fewer than usual are alive at once.
exec "$java" --enable-native-access=ALL-UNNAMED -cp "$class_path" org.openjdk.jcstress.Main -strideSize 16 -strideCount 16 \
  -jvmArgsPrepend -XX:+UseCompactObjectHeaders "$@"
