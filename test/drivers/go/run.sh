#!/bin/bash
# Checks a running server with Debian's Go driver, gocql: run.sh HOST PORT
# Installs what is missing. Prints "N passed, N failed" and exits with 1 if any check failed.
# With --logins FILE it tries the logins of test/cluster/secure_clients.py instead,
# with --follow HOST it is a consumer of test/cluster/shared/test_changes.py,
# with --clock HOST a client of test/cluster/client_clocks.py,
# and with --steady HOST the load of test/cluster/steady_clients.py.
set -euo pipefail
if (($# != 2)); then
    echo "usage: $0 HOST PORT" >&2
    exit 2
fi
here=$(cd "$(dirname "$0")" && pwd)
packages=/usr/share/gocode
missing=()
[ -x /usr/bin/go ] || missing+=(golang-go)
[ -d "$packages/src/github.com/gocql/gocql" ] || missing+=(golang-github-gocql-gocql-dev)
if ((${#missing[@]} > 0)); then
    as_root=()
    if ((EUID != 0)); then
        as_root=(sudo)
    fi
    "${as_root[@]}" apt-get update -qq
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive \
        apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
fi
export GOPATH=$packages GO111MODULE=off GOFLAGS='' CGO_ENABLED=0
made=$(mktemp -d)
trap 'rm -rf "$made"' EXIT
/usr/bin/go build -o "$made/checks" "$here"/*.go
"$made/checks" "$1" "$2"
