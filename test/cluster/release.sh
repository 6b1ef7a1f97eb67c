#!/usr/bin/env bash
# Prints the directory of a built checkout of an earlier release. The first call builds it from git history into the
# user's cache, which all clones share.
#
#   test/cluster/release.sh RELEASE
#
# RELEASE is a number such as 0.3, a commit, or the directory of a checkout, which is used as it is.
set -euo pipefail
[ $# = 1 ] || { echo "Usage: test/cluster/release.sh RELEASE" >&2; exit 2; }
if [ -x "$1/tools/bin/helenus" ]; then
  realpath "$1"
  exit
fi
case $1 in
  0.1) revision=7462c9e ;;
  0.2) revision=1a5a83fc ;;
  0.3) revision=780edd56 ;;
  1.0) revision=14c0540a ;;
  1.1) revision=54ac41bde ;;
  1.2) revision=11ece51ba ;;
  1.3) revision=ec173564c ;;
  2.0) revision=1fc0debfb ;;
  [1-9]*.*.*) revision=v$1 ;;
  [1-9]*.*) revision=v$1.0 ;;
  *) revision=$1 ;;
esac
cd "${BASH_SOURCE[0]%/*}/../.."
commit=$(git rev-parse --quiet --verify "$revision^{commit}") ||
  { echo "'$1' is not a checkout, or a release or commit of this clone; fetch the full history and the tags" >&2; exit 1; }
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
HELENUS_BUILDING='' "$checkout/tools/bin/helenus" version </dev/null >&2 # makes the start-up caches once
echo "$checkout"
