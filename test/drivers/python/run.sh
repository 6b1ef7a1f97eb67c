#!/bin/bash
# Checks a running server with Debian's Python driver: run.sh HOST PORT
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
python=/usr/bin/python3
missing=()
"$python" -c 'import cassandra' 2>/dev/null || missing+=(python3-cassandra)
"$python" -c 'import lz4.block' 2>/dev/null || missing+=(python3-lz4)
if ((${#missing[@]} > 0)); then
    as_root=()
    if ((EUID != 0)); then
        as_root=(sudo)
    fi
    "${as_root[@]}" apt-get update -qq
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive \
        apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
fi
if [ "$1" = --logins ]; then
    exec "$python" "$here/logins.py" "$2"
elif [ "$1" = --steady ]; then
    exec "$python" "$here/steady.py" "$2"
elif [ "$1" = --clock ]; then
    exec "$python" "$here/clock.py" "$2"
elif [ "$1" = --follow ]; then
    exec "$python" "$here/follow.py" "$2"
fi
exec "$python" "$here/checks.py" "$1" "$2"
