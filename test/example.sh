#!/usr/bin/env bash
# Builds test/example, a project of somebody else, against what `mvn install` makes of a git clone of this
# repository, and runs it. Shows on the way that embedding needs no JVM flags and that tests tidy up. Then does the
# same with test/example-java17, which needs a JDK 17 or 21. Last, runs the examples of the previous release,
# compiled against that release.
#
#   test/example.sh [--compiled] [--packages DIR] [GIT-URL]     by default what is committed here
#
# With --compiled the clone takes this checkout's classes instead of compiling again. With --packages it also makes
# the packages, into DIR.
#
# The local Maven repository only lends what others have published: Helenus is installed into a temporary one.
set -eu
set -o pipefail
cd "${BASH_SOURCE[0]%/*}/.."

compiled='' packages=''
if [ "${1:-}" = --compiled ]; then
  compiled=yes
  shift
fi
if [ "${1:-}" = --packages ]; then
  packages=$2
  shift 2
fi
url=${1:-file://$PWD}
lent=${MAVEN_REPOSITORY:-$HOME/.m2/repository}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
  echo "FAILED: $1" >&2
  exit 1
}

run() { # name, command: shows its output only if it fails
  local name=$1 begun=$SECONDS
  shift
  "$@" >"$work/out" 2>&1 || { cat "$work/out"; fail "$name"; }
  echo "$name: $((SECONDS - begun)) s"
}

# Everything but io.helenus is a link. What is downloaded meanwhile is kept, therefore.
repository=$work/repository
mkdir -p "$lent/io" "$repository/io" "$work/tmp"
for entry in "$lent"/* "$lent"/io/*; do
  name=${entry#"$lent"/}
  case $name in
    io | io/helenus | '*' | 'io/*') ;;
    *) ln -s "$entry" "$repository/$name" ;;
  esac
done

run "excerpts in the manual" test/manual/excerpts.py
run "git clone" git clone -q --depth 1 "$url" "$work/helenus"
skip=()
if [ -n "$compiled" ] && [ -d test/junit/target/classes ] && [ -d tools/kafka/target/classes ]; then
  cp -R --parents ./*/target/classes {engine/*,test/junit,tools/kafka}/target/classes "$work/helenus"
  skip=(-Dmaven.main.skip=true)
fi
run "mvn install" mvn -f "$work/helenus" -Dmaven.repo.local="$repository" -Dmaven.test.skip=true "${skip[@]}" \
  ${packages:+-Pdist} install
if [ -n "$packages" ]; then
  cp -p "$work"/helenus/tools/target/dist/* "$packages"
fi
for artifact in cql-parser model query engine test; do
  for kind in .jar -sources.jar -javadoc.jar; do
    compgen -G "$repository/io/helenus/helenus-$artifact/*/*$kind" >/dev/null ||
      fail "helenus-$artifact was installed without $kind"
  done
done

cp -R "$work"/helenus/test/{example,example-java17} "$work"
rm -rf "$work/helenus"
run "tests of the example" env MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" \
  mvn -f "$work/example" -Dmaven.repo.local="$repository" -DargLine="-Djava.io.tmpdir=$work/tmp" package
grep -h '^Tests run:.*Time' "$work"/example/target/surefire-reports/*.txt
run "tests of the example on Java 17" env MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" \
  mvn -B -f "$work/example-java17" -Dmaven.repo.local="$repository" \
  -DargLine="-Djava.io.tmpdir=$work/tmp -XX:TieredStopAtLevel=1" test
grep -h '^Tests run:.*Time' "$work"/example-java17/target/surefire-reports/*.txt
if compgen -G "$work/tmp/helenus-test-*" >/dev/null; then
  fail "the tests left the directory of a node behind"
fi
MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" test/manual/released_examples.py --repository "$repository" 2.0
