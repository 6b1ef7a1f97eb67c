# shellcheck shell=bash
# Sourced by the scripts beside it, with the root of the project as the current folder. Sets java, the one that the
# launcher chooses, and class_path, the programs of io.helenus.test.bench; compiles what has changed.

# shellcheck disable=SC2016 # for the inner shell
java=$("$BASH" -c '. tools/bin/helenus; find_java; echo "$java_home/bin/java"') || exit 1
tools/src/build/recompile.sh "${java%/bin/java}" || exit 1
class_path=test/target/test-classes:test/kit/target/classes:tools/target/classes
# A class is looked for in one jar after another: ours come first, and what they need to write files.
for jar in tools/target/lib/{helenus-*,antlr4-*,lz4-*,zstd-*,jspecify-*,caffeine-*}.jar; do
  class_path=$class_path:$jar
done
class_path="$class_path:tools/target/lib/*"

# Runs a program of io.helenus.test.bench; the driver keeps silent but for what it throws.
bench_program() { # heap, class, arguments
  local heap=$1 program=$2
  shift 2
  "$java" @conf/jvm.options -Xms"$heap" -Xmx"$heap" \
    -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=ERROR \
    -cp "$class_path" "io.helenus.test.bench.$program" "$@"
}
