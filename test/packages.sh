#!/usr/bin/env bash
# Installs what "mvn -Pdist package" makes in an empty Debian that has no network, no Maven and no checkout, and
# uses it there: first command, bulk load, upgrade with data in place, removal. Builds the packages if there are
# none of the current jars.
#
#   test/packages.sh [--made DIR] [DEBIAN-MIRROR]     by default the one that this machine uses
#
# With --made it tries those that lie in DIR.
#
# Takes root, or sudo. Everything happens in memory, in namespaces of its own, so that nothing remains of it
# however it ends.
set -eu
set -o pipefail

fail() {
  echo "FAILED: $1" >&2
  exit 1
}

seen() {
  echo "$((SECONDS / 60)):$(printf %02d $((SECONDS % 60))) $1"
}

# The machine's own, if it is a Debian of that release.
mirror() { # release
  # shellcheck disable=SC2016 # variables of apt-get
  apt-get indextargets --format '$(CODENAME) $(COMPONENT) $(REPO_URI)' 'Created-By: Packages' |
    awk -v release="$1" '$1 == release && $2 == "main" && !found { print $3; found = 1 }
      END { if (!found) print "http://deb.debian.org/debian" }'
}

# What follows runs in the empty Debian.

secret=the-secret-of-a-cluster-in-an-empty-Debian

# The output of a command has a text.
has() { # text, command
  local text=$1 output
  shift
  output=$("$@" 2>&1) || fail "'$*' ended with $?: $output"
  [[ $output == *"$text"* ]] || fail "'$*' does not say '$text': $output"
}

refuses() { # text, command
  local output
  if output=$("${@:2}" 2>&1); then fail "'${*:2}' succeeded: $output"; fi
  [[ $output == *"$1"* ]] || fail "'${*:2}' does not say '$1': $output"
}

as() { # user, command: becomes the command, so that signals reach it
  local user=$1
  shift
  exec setpriv --reuid="$user" --regid="$user" --init-groups --reset-env "$@"
}

start() { # user, command: sets node
  rm -f /tmp/out
  (as "$@") >/tmp/out 2>&1 &
  node=$!
  until grep -q '^Helenus is ready' /tmp/out; do
    kill -0 "$node" || fail "no node: $(cat /tmp/out)"
    sleep 0.02
  done
  seen "  $(grep '^Helenus is ready' /tmp/out)"
}

stop() {
  kill "$node"
  wait "$node" || fail "the node ended with $? at SIGTERM: $(cat /tmp/out)"
}

# Sets listener, which writes what a service tells its manager into a file.
listen_as_systemd() {
  # shellcheck disable=SC2016 # variables of Perl
  perl -MSocket -e 'my $socket; socket($socket, AF_UNIX, SOCK_DGRAM, 0) && bind($socket, pack_sockaddr_un("/tmp/notify"))
    && chmod(0666, "/tmp/notify") && defined(recv($socket, my $text, 100, 0)) or die $!; print $text' >/tmp/notified &
  listener=$!
  until [ -S /tmp/notify ]; do sleep 0.02; done
}

has_manual() { # folder
  has '](operate/upgrade.md)' as ada cat "$1/manual/index.md" "$1/manual/operate/upgrade.md"
}

admin_get() { # path
  exec 3<>/dev/tcp/127.0.0.1/7199
  printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$1" >&3
  cat <&3
}

first_command() { # helenus
  (as ada "$1" quickstart) <<<'SELECT cluster_name FROM system.local;' >/tmp/out 2>&1 || fail "$(cat /tmp/out)"
  grep -q ' Helenus$' /tmp/out || fail "quickstart does not answer: $(cat /tmp/out)"
}

bulk_load() { # folder of the programs, port
  seq 1 20000 | awk 'BEGIN { print "id,name" } { print $1 ",name " $1 }' >/tmp/people.csv
  has '' "$1/cqlsh" 127.0.0.1 "$2" -e "
    CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
    CREATE TABLE shop.people (id int PRIMARY KEY, name text);"
  has 'Loaded' "$1/helenus" bulk import --table shop.people --input /tmp/people.csv
  has ' 20000' "$1/cqlsh" 127.0.0.1 "$2" -e 'SELECT count(*) FROM shop.people'
  has ' 10000.5' "$1/cqlsh" 127.0.0.1 "$2" -e 'SQL SELECT median(id) FROM shop.people'
  [ "$(find "$(dirname "$(readlink -f "$1/helenus")")/../lib" -name '*duckdb*' | wc -l)" = 1 ] || fail 'DuckDB is packaged twice'
}

# The same package, but of an earlier version, with a jar that is gone since, and another comment in its settings.
earlier_package() { # deb
  dpkg-deb --raw-extract "$1" /tmp/earlier
  sed -i 's/^Version: .*/Version: 0.1.0~SNAPSHOT/' /tmp/earlier/DEBIAN/control
  sed -i '1s/$/ Early ones./' /tmp/earlier/etc/helenus/helenus.yaml
  touch /tmp/earlier/usr/lib/helenus/lib/gone.jar
  dpkg-deb --build -Znone /tmp/earlier /tmp/earlier.deb >/dev/null
  rm -r /tmp/earlier
}

try_deb() {
  local package
  package=$(echo /packages/helenus_*.deb)
  earlier_package "$package"
  apt-get install -qq -y /tmp/earlier.deb >/tmp/out 2>&1 || fail "apt install: $(cat /tmp/out)"
  seen "apt install of an earlier version: $(du -sm /usr/lib/helenus | cut -f 1) MiB"
  has 'pkg:maven/io.netty/netty-handler@' cat /usr/lib/helenus/helenus.cdx.json
  has_manual /usr/share/doc/helenus
  has '# ' cat "$(sed -n 's/^Documentation=file://p' /lib/systemd/system/helenus.service)"
  first_command helenus
  seen "  helenus quickstart, as any user"
  sed -i 's/^# native_transport_port: .*/native_transport_port: 9043/' /etc/helenus/helenus.yaml
  listen_as_systemd
  start helenus env NOTIFY_SOCKET=/tmp/notify helenus server
  wait "$listener"
  [ "$(cat /tmp/notified)" = READY=1 ] || fail "the node does not tell systemd that it is ready"
  bulk_load /usr/bin 9043
  has 'UN  127.0.0.1' nodetool status
  has 'href="operate/upgrade.html"' admin_get /console/manual/index.html
  has 'target-keyspace' sstableloader --help
  stop
  [ -s /var/log/helenus/helenus.log ] || fail 'there is no log in /var/log/helenus'
  seen "  server with a changed setting, bulk load, stop"

  local upgrade=(apt-get install -qq -y -o Dpkg::Options::=--force-confold "$package")
  echo 'rpc_address: 0.0.0.0' >>/etc/helenus/helenus.yaml
  refuses HELENUS_ALLOW_UNAUTHENTICATED_ACCESS=true "${upgrade[@]}"
  [ -e /usr/lib/helenus/lib/gone.jar ] || fail 'the refused upgrade has changed the installation'
  sed -i '$d' /etc/helenus/helenus.yaml
  "${upgrade[@]}" >/tmp/out 2>&1 || fail "upgrade: $(cat /tmp/out)"
  [ ! -e /usr/lib/helenus/lib/gone.jar ] || fail 'the upgrade leaves jars of the earlier version'
  has "Helenus $(dpkg-deb --field "$package" Version | tr '~' -)" helenus version
  start helenus helenus server
  has ' 20000' cqlsh 127.0.0.1 9043 -e 'SELECT count(*) FROM shop.people'
  stop
  seen "upgrade: settings and data are kept"

  apt-get remove -qq -y helenus >/tmp/out 2>&1 || fail "removal: $(cat /tmp/out)"
  if command -v helenus cqlsh nodetool sstableloader; then fail 'removal leaves programs'; fi
  grep -q '^native_transport_port: 9043' /etc/helenus/helenus.yaml || fail 'removal takes the settings away'
  apt-get purge -qq -y helenus >/tmp/out 2>&1 || fail "purge: $(cat /tmp/out)"
  if [ -e /etc/helenus ] || [ -e /etc/default/helenus ]; then fail 'purge leaves settings'; fi
  [ -d /var/lib/helenus/data ] || fail 'purge takes the data away'
  seen "removal keeps data and settings, purge the data"
}

# A new installation, whose empty cluster gives way to a closed one.
try_setup() {
  rm -r /var/lib/helenus
  apt-get install -qq -y /packages/helenus_*.deb >/tmp/out 2>&1 || fail "apt install: $(cat /tmp/out)"
  start helenus helenus server
  stop
  has before-setup helenus security setup --address 10.0.0.1 --seeds 10.0.0.1 --set data_center=dc1 \
    --secret-file <(echo "$secret")
  has 'helenus 600' stat -c '%U %a' /etc/helenus/helenus.yaml
  start helenus helenus server
  refuses 'requires a user name' cqlsh 10.0.0.1 -e 'DESCRIBE KEYSPACES'
  has dc1 env "HELENUS_PASSWORD=$(cat /var/lib/helenus/superuser-password)" nodetool -u cassandra status
  stop
  dpkg --purge helenus >/dev/null 2>&1
  seen "helenus security setup"
}

# The steps of the container file, with the data that the purge has left.
try_container() {
  local steps user command
  steps=$(sed -n 's/^RUN \(--mount=[^ ]* \)\?//p' /packages/Dockerfile)
  user=$(sed -n 's/^USER //p' /packages/Dockerfile)
  read -r -a command <<<"$(sed -n 's/^\(ENTRYPOINT\|CMD\) \[\(.*\)\]$/\2/p' /packages/Dockerfile | tr '",\n' ' ')"
  [ -n "$steps" ] || fail 'the container file has no steps'
  echo 'path-exclude /usr/share/doc/*' >/etc/dpkg/dpkg.cfg.d/slim # as in the base image
  bash -euc "$steps" >/tmp/out 2>&1 || fail "$steps: $(cat /tmp/out)"
  has_manual /usr/share/doc/helenus
  local image=(env "$(sed -n 's/^ENV //p' /packages/Dockerfile)" MAX_HEAP_SIZE=512M)
  refuses HELENUS_SUPERUSER_PASSWORD as "$(id -un "$user")" "${image[@]}" "${command[@]}"
  image+=(HELENUS_SUPERUSER_PASSWORD=In-the-Container-27 "HELENUS_CLUSTER_SECRET=$secret")
  start "$(id -un "$user")" "${image[@]}" "${command[@]}"
  has '0.0.0.0' "${image[@]}" cqlsh -e "SELECT value FROM system_views.settings WHERE name = 'rpc_address'"
  has ' 20000' "${image[@]}" cqlsh -e 'SELECT count(*) FROM shop.people'
  stop
  dpkg --purge helenus >/dev/null 2>&1
  seen "container file"
}

try_tarball() { # file, folder
  mkdir -p "$2"
  tar -xzf "$1" -C "$2" --strip-components 1
  has_manual "$2"
  has manual/index.md as ada cat "$2/README.txt"
  has 'href="operate/upgrade.html"' as ada cat "$2/site/index.html"
  ln -sfn "$2/bin/helenus" /usr/local/bin/helenus
}

try_tarballs() {
  local file folder='/opt/with runtime'
  file=$(echo /packages/helenus-*-linux-*.tar.gz)
  try_tarball "$file" "$folder"
  mount --bind "$folder" "$folder"
  mount -o remount,bind,ro "$folder"
  first_command helenus
  start ada helenus server
  bulk_load "$folder/bin" 9042
  stop
  seen "tarball with a runtime: read-only, in a folder with a space, through a link, as any user"

  folder=/opt/plain
  file=${file%-linux-*}.tar.gz
  try_tarball "$file" "$folder"
  if helenus version >/tmp/out 2>&1; then fail 'the tarball without a runtime found one'; fi
  grep -q 'needs a JDK 25' /tmp/out || fail "without Java: $(cat /tmp/out)"
  export HELENUS_JAVA_HOME=/java
  has 'Preparing quick starts' helenus version
  rm -r ~ada/.helenus
  start root env HELENUS_JAVA_HOME=/java helenus server --data /tmp/data
  bulk_load "$folder/bin" 9042
  stop
  seen "tarball without a runtime: says that it needs a Java 25, and runs with one"
}

if [ "${1:-}" = --in-debian ]; then
  SECONDS=$2
  useradd --create-home ada
  try_deb
  try_container
  try_setup
  try_tarballs
  exit
fi

# What follows runs in namespaces of its own for mounts and processes, with a file system in memory.
if [ "${1:-}" = --in-namespace ]; then
  SECONDS=$2 root=$3 packages=$4 java=$5 mirror=$6
  mount -t tmpfs -o size=4g,mode=755 helenus-packages "$root"
  debootstrap --variant=minbase bookworm "$root" "$mirror" >"$root/log" 2>&1 || {
    tail -n 20 "$root/log"
    fail "debootstrap from $mirror"
  }
  seen "an empty Debian"
  mkdir "$root/packages" "$root/java"
  mount --bind "$packages" "$root/packages"
  mount --bind "$java" "$root/java"
  mount -t proc proc "$root/proc"
  cp "${BASH_SOURCE[0]}" "$root/test.sh"
  exec unshare --net "$0" --offline "$SECONDS" "$root"
fi

# Of the network only the loopback interface is there, and it is down at first.
if [ "${1:-}" = --offline ]; then
  ip link set lo up
  ip address add 10.0.0.1/32 dev lo
  exec env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root DEBIAN_FRONTEND=noninteractive \
    chroot "$3" /usr/bin/bash /test.sh --in-debian "$2"
fi

cd "${BASH_SOURCE[0]%/*}/.."
as_root=()
[ "$(id -u)" = 0 ] || as_root=(sudo)
missing=()
command -v debootstrap >/dev/null || missing+=(debootstrap)
command -v ip >/dev/null || missing+=(iproute2)
if [ ${#missing[@]} -gt 0 ]; then
  "${as_root[@]}" apt-get update -qq
  "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "${missing[@]}" >/dev/null
fi

if [ "${1:-}" = --made ]; then
  packages=$(cd "$2" && pwd -P)
  shift 2
else
  packages=$PWD/tools/target/dist
  tools/bin/helenus version # builds what is older than its sources
  newest=$(find "$packages"/*.deb tools/target/helenus-tools-*.jar tools/target/lib/helenus-*.jar tools/manual \
    -printf '%T@ %p\n' 2>/dev/null | sort -n | tail -n 1) || true
  if [[ $newest != *.deb ]]; then
    mvn -q -Pdist -Dmaven.test.skip=true -pl tools -am package
    seen "mvn -Pdist package"
  fi
fi
(cd "$packages" && du -m --apparent-size ./*.gz ./*.deb | sed 's|\t./| MiB |')
# Says where it is before it looks for jars.
java=$(HELENUS_BUILDING=1 HELENUS_JVM_OPTS=-XshowSettings:properties tools/bin/helenus version 2>&1 |
  sed -n 's/^ *java\.home = //p') || true
[ -n "$java" ] || fail 'there is no JDK 25'
root=$(mktemp -d)
"${as_root[@]}" unshare --mount --pid --fork --kill-child --mount-proc "$PWD/test/packages.sh" \
  --in-namespace "$SECONDS" "$root" "$packages" "$java" "${1:-$(mirror bookworm)}" &
# It would ignore SIGTERM. With it end all processes of the namespace, and with them the mounts.
trap 'kill -KILL $! 2>/dev/null || true; rmdir "$root"' EXIT
wait $!
