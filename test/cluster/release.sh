#!/usr/bin/env bash
# Prints the directory of a built checkout of an earlier release. The first call builds it from git history into the
# user's cache, which all clones share.
#
#   test/cluster/release.sh COMMIT
set -euo pipefail
[ $# = 1 ] || { echo "Usage: test/cluster/release.sh COMMIT" >&2; exit 2; }
cd "${BASH_SOURCE[0]%/*}/../.."
commit=$(git rev-parse --quiet --verify "$1^{commit}") ||
  { echo "Commit $1 is not in this clone; fetch the full history" >&2; exit 1; }
checkout=${XDG_CACHE_HOME:-$HOME/.cache}/helenus/release-$commit

mkdir -p "${checkout%/*}"
exec 9>"$checkout.lock"
flock 9
if [ ! -e "$checkout/tools/target/built" ]; then
  echo "Building release $1 in $checkout; this is done once" >&2
  rm -rf "$checkout"
  mkdir "$checkout"
  git archive "$commit" | tar -x -C "$checkout"
  (cd "$checkout" && mvn -q -Dmaven.test.skip -Dcompiler.checks=-proc:none -Dspotless.check.skip -P '!train' \
    -pl tools -am package) </dev/null >&2
  touch "$checkout/tools/target/built"
fi
echo "$checkout"
