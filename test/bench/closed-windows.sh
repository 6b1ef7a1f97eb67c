#!/usr/bin/env bash
# Runs `closed_windows.py bytes` with these options, after installing pyarrow and the public data in .cache/windows.
# Needs micromamba and npm.
set -euo pipefail
bench=$(realpath "${BASH_SOURCE[0]%/*}")
cache=${bench%/test/bench}/.cache/windows
data=$cache/node_modules/vega-datasets/data

[ -d "$cache/python" ] || micromamba create -y -q -p "$cache/python" -c conda-forge python=3.11 pyarrow
[ -d "$data" ] || npm install --silent --ignore-scripts --prefix "$cache" vega-datasets@3.2.1
exec "$cache/python/bin/python" "$bench/closed_windows.py" bytes --data "$data" "$@"
