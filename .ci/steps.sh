# shellcheck shell=bash
# The steps of .ci/run and their order. A step runs in the root of the checkout, and has the empty directory $work.

# A commit that has passed all-checks. The step checks takes longer with each file that differs from it, so move it on
# after a run of all-checks. After a change of a checker or its flags, run all-checks.
checked_commit=c3efe8d14

all_stages() {
  stage quickstart 'prerequisites lint site'
  ! grep -qE '^(quickstart|prerequisites) .*FAILED' "${work:?}/results" || exit 1
  stage stored-shapes # alone, like start, because other processes inflate even CPU times
  stage tests
  stage 'all-checks caches'
  # One lane has the steps that need the packages or listen on 127.0.0.1. The others have addresses of their own, and
  # start in the order of this file. Steps without deadlines use the CPU time in which those with real nodes wait.
  local exclusive='example manual nine-nodes packages old-cpu' name with_nodes=
  local computing='slow-simulation checks simulation slow-leaves large-simulation sweep fresh-simulation whole-sweep injected-bugs'
  local early='previous-release upgrade' # the other upgrades would wait for this build
  for name in "${steps[@]:?}"; do
    [[ " $exclusive $early $computing start " == *" $name "* ]] || with_nodes+=" $name"
  done
  stage "$exclusive $with_nodes $computing" "$early $with_nodes $computing" "$computing"
  stage start
}

prepare_environment() { # step
  case $1 in
    quickstart | tests) return ;; # the README's two commands run in the caller's environment, as a user's would
  esac
  local candidate
  for candidate in "${HELENUS_JAVA_HOME:-}" "${JAVA_HOME:-}" /usr/lib/jvm/* /opt/*jdk*; do
    if grep -qs '^JAVA_VERSION="25[".-]' "$candidate/release"; then
      export JAVA_HOME=$candidate
      return
    fi
  done
  echo "There is no JDK 25" >&2
  exit 1
}

# For nodes that live for a minute, the optimizing compiler and eager compilation cost more CPU than they save. They also
# skip bytecode verification, and the relocation of the start-up cache. The quickstart and start steps run the JVM as users do.
short_lived() { # command
  local flags='-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining'
  HELENUS_JVM_OPTS="$flags -XX:-BytecodeVerificationRemote -XX:ArchiveRelocationMode=0 ${HELENUS_JVM_OPTS:-}" "$@"
}

# Each step has a session of its own, which Linux may schedule as a group whatever its processes' priorities are.
in_spare_time() { # command
  { echo 5 >/proc/self/autogroup; } 2>/dev/null || true
  renice -n 5 $$ >/dev/null
  "$@"
}

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# Runs the shell block between "<!-- ci:NAME -->" and "<!-- ci:end -->" in the README.
run_readme() { # name
  sed -n "/^<!-- ci:$1 -->$/,/^<!-- ci:end -->$/p" README.md | grep -v '^<!--\|^```' >"${work:?}/$1.sh"
  bash -eu "$work/$1.sh"
}

step prerequisites 1200 'installs the programs that other steps need'
step_prerequisites() {
  local missing=() name
  for name in shellcheck flake8 mypy golang-go golang-github-gocql-gocql-dev python3-cassandra python3-lz4 \
    python3-pytest qemu-user-static python3-yaml curl debootstrap iproute2 openssl util-linux chromium \
    prometheus openjdk-17-jdk-headless python3-pexpect python3-pyte less xfsprogs e2fsprogs python3-boto3 \
    gcc libc6-dev iso-codes; do
    dpkg-query -W -f '${db:Status-Status}\n' "$name" 2>/dev/null | grep -qx installed || missing+=("$name")
  done
  if [ ${#missing[@]} -gt 0 ]; then
    as_root apt-get update -qq
    as_root env DEBIAN_FRONTEND=noninteractive \
      apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
  fi
  if [ ! -d test/drivers/node/node_modules ]; then
    (cd test/drivers/node && npm ci --silent --no-audit --no-fund)
  fi
  test/s3/server.py --install
}

step quickstart 900 "the README's first command"
step_quickstart() {
  set -o pipefail
  run_readme quickstart <<<'SELECT cluster_name FROM system.local;' | tee "$work/quickstart.out"
  grep -q Helenus "$work/quickstart.out"
}

step tests 1500 "the README's second command, mvn verify"
step_tests() { run_readme test; }

step caches 900 'the start-up caches, which later steps must not make at the same time'
step_caches() {
  test/run.sh --compile
  tools/bin/helenus version
}

step checks 1800 'NullAway; formatting and Error Prone for the files that differ from the last checked commit'
step_checks() {
  CI=true in_spare_time test/run.sh --check "$checked_commit"
  in_spare_time test/run.sh --null-check "$checked_commit"
}
[ -z "${all?}" ] || unset 'steps[-1]' # all-checks includes it

extended_step all-checks 1800 'formatting, Error Prone and NullAway for every file'
step_all_checks() {
  # Error Prone runs long enough to repay the optimizing compiler, which .mvn/jvm.config turns off.
  MAVEN_OPTS="-XX:TieredStopAtLevel=4 ${MAVEN_OPTS:-}" mvn verify -Pci -DskipTests
}

# Runs the tests that mvn verify omits. With --all, randomized tests also repeat with all their tries and fresh seeds.
slow_tests() { # git pathspecs of test sources
  local classes options=('-Dtest.excluded=extended,thorough')
  [ -z "${all?}" ] || options=(-Dhelenus.ci=true -Dhelenus.fresh-seeds=true)
  mapfile -t classes < <(git ls-files -co --exclude-standard -- "$@" | sed -n 's|.*/src/test/java/\(.*Test\)\.java$|\1|p')
  test/run.sh "${classes[@]}" "-Dhelenus.slow-only=${slow_only:-true}" \
    -Djqwik.reporting.onlyfailures=true "${options[@]}"
}

all_tries_seconds=${all:+4800}

step slow-clusters "${all_tries_seconds:-2400}" 'the slow tests of clusters on sockets'
step_slow_clusters() { slow_tests test/src/test/java/io/helenus/test/cluster; }

step slow-tools "${all_tries_seconds:-1800}" 'the slow tests of the commands and the shell'
step_slow_tools() { slow_tests tools/src shell; }

step slow-nodes "${all_tries_seconds:-1800}" 'the slow tests of single nodes: drivers, crashes and bad input'
step_slow_nodes() { slow_tests test/src ':!test/src/test/java/io/helenus/test/'{cluster,simulation}; }

step slow-engine "${all_tries_seconds:-1800}" 'the slow tests of the engine'
step_slow_engine() { slow_tests engine test/engine; }

step slow-leaves 1800 'the slow tests of the other modules, and of the simulations of single protocols'
step_slow_leaves() {
  slow_tests cql-parser sstable commitlog gossip test/kit \
    test/src/test/java/io/helenus/test/simulation ':!test/src/test/java/io/helenus/test/simulation/cluster'
}

step slow-simulation 3000 'the directed tests of the simulation, none of which mvn verify runs'
step_slow_simulation() { slow_only=false in_spare_time slow_tests test/src/test/java/io/helenus/test/simulation/cluster; }

step simulation 2400 'fixed seeds of the simulation, among them those that once failed'
step_simulation() { in_spare_time test/simulate.sh cluster --regressions --jobs 1; }

extended_step large-simulation 2400 'the other large seeds of the simulation'
step_large_simulation() { in_spare_time test/simulate.sh cluster --regressions test/simulation-seeds-extended.txt --jobs 1; }

step sweep 900 'a sample of the fault points of each operation'
step_sweep() { in_spare_time test/simulate.sh sweep --sample 3; }

extended_step whole-sweep 3600 'each operation with each fault at each point; the sweep finds injected bugs'
step_whole_sweep() {
  in_spare_time test/simulate.sh sweep
  in_spare_time test/simulate.sh sweep --operation writes --bug 'while its sync runs'
  in_spare_time test/simulate.sh sweep --operation truncate --bug 'committed TRUNCATE'
  in_spare_time test/simulate.sh sweep --operation start-up --fault eio --bug 'unopened view|missing file'
  in_spare_time test/simulate.sh sweep --operation import --bug 'load event of an import'
}

extended_step fresh-simulation 3600 'fresh seeds of the simulation'
step_fresh_simulation() { in_spare_time test/simulate.sh cluster --first-seed $((5000000000 + SRANDOM)) --seeds 500; }

extended_step injected-bugs 7200 'random seeds of the simulation find the injected bugs'
step_injected_bugs() { in_spare_time test/simulate.sh cluster --bug all; }

run_pytest() { # file or folder
  local selection=(-m 'not extended')
  [ -z "${all?}" ] || selection=()
  /usr/bin/python3 -m pytest --durations=10 "${selection[@]}" "$1" || [[ $? = 5 && -z $all ]] # all are extended
}

step shared-clusters 1800 'drivers, change feeds, transactions and monitoring, on the nodes that they share'
step_shared_clusters() { run_pytest test/cluster/shared; }

# A process for each file, because a workspace changes the environment.
for file in test/cluster/test_*.py; do
  name=$(basename "${file#*/test_}" .py)
  step "${name//_/-}" 1800 "$file"
  eval "step_$name() { run_pytest $file; }"
done

step lint 900 'the linters of scripts, and that the benchmark figures match their results'
step_lint() {
  test/lint.sh
  test/bench/publish.py --check
}

extended_step previous-release 1200 'builds release 2.0, unless it is cached'
step_previous_release() { test/cluster/release.sh 2.0; }

extended_step example 1200 'mvn install and the packages; two separate Maven projects that use the artifacts'
step_example() {
  rm -rf .cache/packages
  mkdir -p .cache/packages
  test/example.sh --compiled --packages "$PWD/.cache/packages"
}

extended_step packages 1200 'the packages of the example step, installed in an empty Debian'
step_packages() {
  [ -d .cache/packages ] || step_example
  test/packages.sh --made "$PWD/.cache/packages"
}

extended_step old-cpu 1800 'the tarball of the example step, on an emulated CPU without AVX'
step_old_cpu() {
  [ -d .cache/packages ] || step_example
  test/old-cpu.sh "$PWD/.cache/packages"
}

extended_step nine-nodes 900 'three data centres through three drivers, at every consistency level'
step_nine_nodes() { PATH=$PATH:/usr/bin short_lived test/cluster/nine-nodes.sh; }

step manual 1800 "the manual's examples on a default node; with --all every page, from the unpacked tarball"
step_manual() {
  local arguments
  if [ -n "$all" ]; then
    [ -d .cache/packages ] || step_example
    tar -xf .cache/packages/helenus-*-linux-*.tar.gz -C "$work"
    arguments=(--home "$work"/helenus-*)
  else
    mapfile -t arguments < <(git grep -LF '<!-- starts its own nodes -->' README.md 'tools/manual/*.md')
  fi
  short_lived test/manual/examples.py "${arguments[@]}"
}

step site 600 "the links of all pages, and the manual's site"
step_site() {
  test/manual/links.py
  test/manual/site.sh
}

extended_step soak 1800 'two minutes of all features under random operations and faults, with a fresh seed'
step_soak() { test/cluster/soak.py --minutes 2 --seed "$SRANDOM"; }

extended_step operations 1200 'every topology operation under load'
step_operations() { test/cluster/operations.py --first-address 127.0.30.1; }

extended_step resize 900 'three nodes grow to six and shrink to three under load'
step_resize() { short_lived test/cluster/resize.sh --rows 50000 --first-address 127.0.31.1; }

extended_step dense-resize 1200 'the same with volumes that are 85 % full, and with dead data on the nodes that leave'
step_dense_resize() {
  as_root test/bench/dense-resize.sh --volume 512 --seconds 5 --churn 60 --address 127.0.58.1
}

extended_step scaling 1200 'a rolling restart, balancing and a spare, under four drivers'
step_scaling() { test/cluster/scaling.py; }

extended_step handover 900 'joins, a decommission and replacements in steps, under four drivers'
step_handover() { test/cluster/handover.py; }

extended_step client-clocks 900 'four drivers with wrong and jumping clocks take turns on the same rows'
step_client_clocks() { test/cluster/client_clocks.py; }

extended_step growth 1200 'one node grows to five and shrinks back, and each node is erased at each size'
step_growth() { test/dynamodb/growth.py; }

extended_step compression 600 'dictionary compression through bootstrap, cold storage and restore'
step_compression() { short_lived test/cluster/compression.sh 127.0.48.1; }

extended_step backup 1200 'backups to S3, restored into two nodes and into five'
step_backup() { test/cluster/backup.py s3; }

extended_step upgrade 1500 'a held upgrade from release 2.0 under load: rolled back, repeated and finalized'
step_upgrade() { test/cluster/upgrade.sh --first-address 127.0.213.1; }

extended_step upgrade-secured 1500 'the same with the passwords and TLS of release 2.0'
step_upgrade_secured() { test/cluster/upgrade.sh --access secured; }

extended_step upgrade-join 1200 'an upgrade from release 2.0 under load, in the middle of a join'
step_upgrade_join() { test/cluster/upgrade_join.sh; }

extended_step mixed-streaming 900 'a join, a replacement and a decommission among nodes of release 2.0'
step_mixed_streaming() { test/cluster/mixed_streaming.py; }

extended_step secure-switch 1200 "the manual's steps close an open cluster under load"
step_secure_switch() { test/cluster/secure.sh; }

extended_step passwords 600 'a password rotation under load, access key times and revoked certificates on three nodes'
step_passwords() { test/cluster/passwords.py --first-address 127.0.187.1; }

extended_step secure-clients 900 'drivers and tools against a secure cluster'
step_secure_clients() { test/cluster/secure_clients.py --first-address 127.0.24.1; }

extended_step migration 900 'helenus migrate between two clusters, and back'
step_migration() { test/cluster/migrate.sh --first-address 127.0.40.1; }

extended_step bulk-copy 900 'a table gets a new key under writes, with the tool and a node killed'
step_bulk_copy() { test/cluster/bulk_copy.py --network 127.0.36; }

extended_step dynamodb-faults 900 'the DynamoDB API under a kill, a pause, partitions and a bootstrap, and after a restore'
step_dynamodb_faults() { test/cluster/dynamodb_faults.py; }

extended_step dynamodb-limits 600 'oversized, concurrent and stalled DynamoDB requests on a small heap'
step_dynamodb_limits() { test/cluster/dynamodb_limits.py 127.0.37.20; }

extended_step dynamodb-migration 900 'items move from Helenus and moto under writes, with the tool and a node killed'
step_dynamodb_migration() { test/dynamodb/move_items.py; }

extended_step dynamodb-differential 900 '20,000 random DynamoDB requests, compared with dynalite and moto'
step_dynamodb_differential() { test/dynamodb/differential.py; }

extended_step dynamodb-clients 900 'the AWS CLI and three DynamoDB libraries, on one node and on a secure cluster'
step_dynamodb_clients() { test/dynamodb/clients.py; }

extended_step dynamodb-backups 900 'the AWS CLI backs up and restores a table in S3, with the starting node killed'
step_dynamodb_backups() { test/dynamodb/backups.py; }

extended_step dynamodb-exports 900 'the AWS CLI imports from and exports to S3, with the starting node killed'
step_dynamodb_exports() { test/dynamodb/exports.py; }

extended_step dynamodb-retries 600 'boto3 loses responses and retries through other nodes, with a node killed'
step_dynamodb_retries() { test/dynamodb/retries.py; }

extended_step dynamodb-opentofu 1200 'OpenTofu applies, changes, restores and destroys DynamoDB tables'
step_dynamodb_opentofu() { short_lived test/dynamodb/opentofu.py; }

extended_step global-tables 1500 'a global table in two sites 80 ms apart, through a cut of ten minutes'
step_global_tables() { test/dynamodb/global_tables.py; }

extended_step regional-tables 900 'a single-region table beside a second site: residency, isolation and erasure'
step_regional_tables() { test/dynamodb/regional_tables.py; }

extended_step global-streams 300 'the streams, expiry and lag of a global table through a cut'
step_global_streams() { test/dynamodb/global_streams.py; }

extended_step throughput-caps 300 'capped tables stay within 15 % of their maximum on three nodes'
step_throughput_caps() { test/dynamodb/throughput_caps.py; }

extended_step trigger 900 'a Lambda handler gets every change of a stream, with a node and an instance of the trigger killed'
step_trigger() { test/trigger/failover.py; }

extended_step trigger-partition 600 'the handler of a trigger ends equal to the table, with one of three nodes cut off for a minute'
step_trigger_partition() { test/trigger/partition.py; }

extended_step trigger-regions 300 'a trigger delivers the records of GetRecords in each region of a global table'
step_trigger_regions() { test/trigger/regions.py; }

extended_step encryption 600 'encryption at rest on a cluster'
step_encryption() { test/cluster/encryption.py 127.0.25.; }

extended_step cold 600 'cold storage in S3'
step_cold() { test/cluster/cold.py --network 127.0.41; }

extended_step kafka 1200 'the connector in a Kafka Connect worker, with a node and the worker killed'
step_kafka() { test/cluster/kafka_connect.py; }

extended_step kafka-partition 900 'a sink of the connector equals its table after a node was cut off for a minute'
step_kafka_partition() { test/cluster/kafka_partition.py; }

extended_step large-requests 600 'generated requests with enlarged parts, on a small heap'
step_large_requests() { test/cluster/large_requests.py; }

extended_step stored-shapes 3000 'extreme shapes of stored data through every background job, on a small heap'
step_stored_shapes() { test/cluster/stored_shapes.py; }

extended_step many-files 1800 'every operation on a node with the metadata of 20 TB'
step_many_files() { test/cluster/many_files.py; }

extended_step chart 3000 'the Helm chart under the Kubernetes controllers: bad upgrades, lost volumes, resizing'
step_chart() { test/cluster/chart.py; }

step console 600 'the web console in Chromium'
step_console() { short_lived test/console/run.sh --first-address 127.0.26.1; }

extended_step sign-on 900 'single sign-on with a real provider: tools, drivers and the console'
step_sign_on() { short_lived test/console/sign-on.sh --first-address 127.0.87.1; }

step load 300 'QUORUM load while one node is killed and another is paused'
step_load() { short_lived test/cluster/load.sh --first-address 127.0.20.1; }

step host-limits 300 'a noexec temporary directory, and a shortage of file descriptors'
step_host_limits() { test/host-limits.sh; }

extended_step other-hosts 600 'hosts with one loopback address, only IPv6, or a read-only root'
step_other_hosts() { test/other-hosts.sh; }

step start 300 'prints start time and idle memory'
step_start() { .ci/measure-start 2; }
