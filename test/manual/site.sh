#!/usr/bin/env bash
# Builds the manual's site. Fails on any warning of MkDocs, on a page that the navigation or the index omits, and on a
# script, style or image from another host. Installs MkDocs from conda-forge, unless $MKDOCS names the program.
#
#   test/manual/site.sh [DIR]     by default tools/target/site; an earlier site in DIR is replaced
set -euo pipefail
tools=$(realpath "${BASH_SOURCE[0]%/*}/../../tools")
site=$(realpath -m "${1:-$tools/target/site}")
cd "$tools/manual"

fail() {
  echo "FAILED: $1" >&2
  exit 1
}

if [ -z "${MKDOCS:-}" ]; then
  version=1.6.1 # Debian 12's lacks scripts of the theme
  prefix=${XDG_CACHE_HOME:-$HOME/.cache}/helenus/mkdocs-$version
  MKDOCS=$prefix/bin/mkdocs
  if [ ! -x "$MKDOCS" ]; then
    command -v micromamba >/dev/null || fail "install micromamba, or set MKDOCS to an MkDocs $version"
    micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "mkdocs=$version"
  fi
fi
# MkDocs empties the directory.
[ -e "$site/search/search_index.json" ] || ! compgen -G "$site/*" >/dev/null || fail "$site is neither empty nor a site"

shopt -s globstar
for page in **/*.md; do
  [ "$page" = index.md ] || grep -qF "]($page)" index.md || fail "$page is not in tools/manual/index.md"
done
"$MKDOCS" build --strict --config-file ../mkdocs.yml --site-dir "$site"
if grep -E '<(script|link|img) [^>]*"(https?:)?//' "$site"/**/*.html; then
  fail 'the site loads files from another host'
fi
echo "To read and search it: python3 -m http.server --bind 127.0.0.1 --directory $site"
