#!/usr/bin/env bash
# Tests the web console in headless Chromium, its login on single nodes, and its views on a secure cluster of three. Needs
# chromium and openssl on the PATH.
#
#   test/console/run.sh [--first-address IP] [--screenshots DIRECTORY]
#
# The nodes use the default ports on three consecutive addresses, from 127.0.0.1 unless the option says otherwise.
set -eu
here=${BASH_SOURCE[0]%/*}
"$here/install.sh"
"$here/../manual/site.sh" >/dev/null # which the nodes serve
"$here/../../tools/bin/helenus" version # builds what is missing
# A driver that is shut down while it reconnects leaves a timer, which would keep the process alive.
node --test-reporter=spec "$here/login.test.js" "$@"
exec node --test-force-exit --test-reporter=spec "$here/console.test.js" "$@"
