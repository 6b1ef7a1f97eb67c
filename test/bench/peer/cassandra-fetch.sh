#!/usr/bin/env bash
# Downloads Cassandra and its dependencies with Maven.
#
#   cassandra-fetch.sh [DIRECTORY]
set -euo pipefail
here=${BASH_SOURCE[0]%/*}
if [ $# -eq 0 ]; then
  . "$here/env.sh" # calls this script with the directory, unless it exists
  exit
fi

echo "Fetching Apache Cassandra into $1" >&2
mkdir -p "${1%/*}"
partial=$(realpath "$(mktemp -d "$1.XXXXXX")")
trap 'rm -rf "$partial"' EXIT
mvn -q -B -f "$here/cassandra/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -Dcassandra.version="${PEER_VERSION:-5.0.6}" -DincludeScope=runtime -DoutputDirectory="$partial" >&2
mv -T "$partial" "$1"
