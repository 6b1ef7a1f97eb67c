#!/bin/bash
# Checks a running server with the Node.js driver from npm: run.sh HOST PORT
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
cd "$(dirname "$0")"
if ! [[ node_modules/.package-lock.json -nt package-lock.json ]]; then
    npm ci --silent --no-audit --no-fund >&2
fi
if [ "$1" = --logins ]; then
    exec node logins.js "$2"
elif [ "$1" = --steady ]; then
    exec node steady.js "$2"
elif [ "$1" = --clock ]; then
    exec node clock.js "$2"
elif [ "$1" = --follow ]; then
    exec node follow.js "$2"
fi
exec node checks.js "$1" "$2"
