#!/usr/bin/env bash
# Compiles what has changed, and runs tests of any module, also those that are tagged ci.
#
#   test/run.sh CLASS[#METHOD]... [-DNAME=VALUE]...   CLASS is a simple or a qualified name
#   test/run.sh --compile                             only compiles
#   test/run.sh --check [COMMIT]                      formats the Java files that differ from COMMIT (by default the
#                                                     upstream branch), and runs Error Prone and NullAway on them
#
# Exits with 1 if the compiler or a test fails, and with 2 if the command line is wrong.
set -euo pipefail
cd "${BASH_SOURCE[0]%/*}/.."
case ${1:---help} in
  --compile | --check) ;;
  --* | -h)
    sed -n '2,/^set/s/^# \{0,1\}//p' test/run.sh >&2
    exit 2
    ;;
esac
. test/bench/java.sh
short_lived=(-XX:-UseParallelGC -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=128m -Xmx1g)

check() { # commit
  local checkers=test/kit/target/checkers.txt access changed flags scope files
  changed=$({ git diff --name-only --diff-filter=d --merge-base "$1"; git ls-files -o --exclude-standard; } |
    grep -E '^([a-z-]*|test/kit)/src/(main|test)/java/.*\.java$') || return 0
  [ "$checkers" -nt pom.xml ] || JAVA_HOME=${java%/bin/java} mvn -q -pl test/kit -Pcheckers dependency:build-classpath \
    -Dmdep.outputFile=target/checkers.txt -Dmdep.regenerateFile
  read -ra access <<<"$(grep '^--add' .mvn/jvm.config | tr '\n' ' ')"
  xargs "$java" "${short_lived[@]}" "${access[@]}" -cp "$(cat "$checkers")" com.google.googlejavaformat.java.Main \
    --aosp --replace --skip-sorting-imports --skip-reflowing-long-strings --skip-javadoc-formatting <<<"$changed"
  flags=$(sed -n 's|.*<error-prone.flags>\(.*\)<.*|\1|p' pom.xml)
  for scope in main:ERROR test:OFF; do
    files=$(grep "/src/${scope%:*}/" <<<"$changed") || continue
    xargs "${java}c" "${short_lived[@]/#/-J}" "${access[@]/#/-J}" -XDcompilePolicy=simple --should-stop=ifError=FLOW \
      -Werror -parameters -proc:none -d test/kit/target/checked -processorpath "$(cat "$checkers")" \
      -cp "$(cat ./*/target/run-classpath.txt | tr : '\n' | awk '!seen[$0]++' | tr '\n' :)" \
      "$flags -Xep:NullAway:${scope#*:} -XepOpt:NullAway:AnnotatedPackages=io.helenus" <<<"$files" || exit 1
  done
}

case $1 in
  --compile) exit ;;
  --check)
    check "${2:-$(git rev-parse --quiet --verify '@{upstream}' || echo HEAD)}"
    exit
    ;;
esac

options=("-Dhelenus.root=$PWD" -Djqwik.database=target/jqwik.database -Dio.netty.leakDetection.level=paranoid
  -Dio.netty.leakDetection.acquireAndReleaseOnly=true)
selected= # lines of a module and a selector
for argument; do
  if [[ $argument == -* ]]; then
    options+=("$argument")
    continue
  fi
  class=${argument%%#*}
  files=$(find ./*/src/test/java test/*/src/test/java -path "*/${class//.//}.java" -path '*/java/io/helenus/*')
  [ -n "$files" ] || { echo "There is no test class '$class'" >&2; exit 2; }
  for file in $files; do
    name=${file#*/src/test/java/}
    name=${name%.java}
    selected+="${file%%/src/*} ${name//\//.}${argument#"$class"}"$'\n'
  done
done
[ -n "$selected" ] || { echo "Name a test class; see test/run.sh --help" >&2; exit 2; }

export AWS_EC2_METADATA_DISABLED=true
root=$PWD status=0
for module in $(cut -d ' ' -f 1 <<<"$selected" | sort -u); do
  read -ra selectors <<<"$(awk -v module="$module" '$1 == module { printf "%s ", $2 }' <<<"$selected")"
  case $module in # as in the module's pom
    ./engine) property=-Dio.netty.customResourceLeakDetector=io.helenus.engine.server.transport.NotedLeaks ;;
    ./tools) property=-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider ;;
    *) property= ;;
  esac
  (cd "$module" && exec "$java" "@$root/conf/jvm.options" "${short_lived[@]}" -ea ${property:+"$property"} "${options[@]}" \
    -cp "$(cat target/run-classpath.txt)" io.helenus.testing.TestRunner "${selectors[@]}") || status=1
done
exit "$status"
