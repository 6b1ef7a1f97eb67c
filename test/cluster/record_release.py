#!/usr/bin/python3
"""Records what real nodes of a release leave on disk after kill -9, for ReleasedClustersTest.

RELEASE.zip has three nodes with SSTables, an unflushed commit log, counters, an index, a view, roles, a
backup and an archive. They are killed with undelivered hints, a logged batch that is not applied, an accepted
LWT that is not committed, a running restore, and a fourth node that is joining. A release has only those of
them that it supports. From 0.3 on, RELEASE-encrypted.zip has a single encrypted node with its backup and
archive. From 2.0 on, RELEASE-features.zip has three nodes with what recorded_features.py stores. They are
killed with a running export, and a fourth node whose join is paused between its steps. In each,
recorded.properties says what the test must find. Needs python3-cassandra.
"""

import argparse
import os
import secrets
import shutil
import signal
import time
import zipfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import recorded_features
from harness import ROOT, Server, admin, release_launcher, run, say, wait_until, workspace

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster
from cassandra.policies import FallthroughRetryPolicy, WhiteListRoundRobinPolicy
from cassandra.query import SimpleStatement

FIXTURES = ROOT / "test/src/test/resources/released"
LOGIN = ("cassandra", "recorded-password")
HERE = Path("/proc/self/cwd")  # names the workspace in settings, which nodes store
ROWS = 12
LWTS = 48
ATTEMPTS = 4


def now() -> str:
    return datetime.now(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def marker() -> str:
    """A value that compression leaves as it is, so that a search of the files shows where a write is."""
    return secrets.token_hex(6)


class Recording:
    def __init__(self, cleanup: ExitStack, work: Path, release: str, launcher: str, prefix: str,
                 count: int) -> None:
        self.cleanup, self.work, self.launcher, self.count = cleanup, work, launcher, count
        self.replicates = release != "0.1"
        self.has_backups = release not in ("0.1", "0.2")  # and roles, feeds, transactions and siblings
        self.nodes = [Server(cleanup, HERE, f"{prefix}{n}") for n in (1, 2, 3, 4)]
        self.facts: dict[str, object] = {}
        self.settings = ["commitlog_segment_size=1MiB", "num_tokens=4", "phi_convict_threshold=16"]
        self.tables = ["items"]
        self.session: Any = None
        if self.replicates:
            self.tables += ["hits"]
            self.settings += ["write_request_timeout=5s", "cas_contention_timeout=5s",
                              "counter_write_request_timeout=30s", "read_request_timeout=30s",
                              "hints_flush_period=100ms"]
        if self.has_backups:
            self.tables += ["accounts", "carts"]
            self.settings += [f"backup_location=file://{HERE}/store", "archive_upload_interval=1s",
                              "authenticator=PasswordAuthenticator", "authorizer=CassandraAuthorizer",
                              "auto_repair_enabled=false"]

    def spawn(self, node: Server) -> Server:
        node.launcher = [self.launcher]
        seeds = [] if node is self.nodes[0] else ["--seeds", self.nodes[0].address]
        return node.spawn("--dc", "dc1", *seeds, *(f"--set={each}" for each in self.settings))

    def admin(self, node: Server, path: str, body: object = None) -> Any:
        return admin(node.address, LOGIN if self.has_backups else None, path, body)

    def status(self, node: Server) -> Any:
        return self.admin(node, "status")["datacenters"][0]["nodes"]

    def connect(self) -> None:
        first = [self.nodes[0].address]
        cluster = Cluster(first, auth_provider=PlainTextAuthProvider(*LOGIN), protocol_version=4,
                          load_balancing_policy=WhiteListRoundRobinPolicy(first), connect_timeout=60,
                          control_connection_timeout=60, max_schema_agreement_wait=0,
                          default_retry_policy=FallthroughRetryPolicy())
        self.session = self.cleanup.enter_context(cluster).connect()
        self.session.default_timeout = 60
        self.session.default_consistency_level = ConsistencyLevel.ALL

    def define(self) -> None:
        def keyspace(name: str, factor: int) -> str:
            return (f"CREATE KEYSPACE {name} WITH replication ="
                    f" {{'class': 'NetworkTopologyStrategy', 'dc1': {factor}}}")

        feed = " WITH cdc = {'enabled': true}" if self.has_backups else ""
        statements = [keyspace("shop", self.count if self.replicates else 1),
                      "CREATE TYPE shop.size (width int, height int)",
                      f"CREATE TABLE shop.items (id int PRIMARY KEY, v int, size frozen<size>){feed}"]
        if self.replicates:
            statements += ["CREATE TABLE shop.hits (id int PRIMARY KEY, v counter)",
                           "CREATE INDEX ON shop.items (v)",
                           "CREATE MATERIALIZED VIEW shop.by_v AS SELECT id, v FROM shop.items"
                           " WHERE v IS NOT NULL AND id IS NOT NULL PRIMARY KEY (v, id)"]
        if self.replicates and self.count > 1:
            statements += [keyspace("once", 1), keyspace("locks", 3),
                           "CREATE TABLE once.hinted (id int PRIMARY KEY, v text)",
                           "CREATE TABLE once.batched (id int PRIMARY KEY, v text)",
                           "CREATE TABLE locks.accepted (id int PRIMARY KEY, v text)"]
        if self.has_backups:
            plain = "(id int PRIMARY KEY, v int)"
            statements += [f"CREATE TABLE shop.accounts {plain} WITH transactional_mode = 'full'",
                           f"CREATE TABLE shop.carts {plain} WITH conflict_resolution = 'siblings'",
                           "CREATE ROLE reader", "GRANT SELECT ON KEYSPACE shop TO reader"]
        for statement in statements:
            self.session.execute(statement)

    def write(self, value: int, moment: str) -> None:
        """Each round leaves some rows of the one before."""
        execute = self.session.execute
        for key in range(value * ROWS // 2, value * ROWS // 2 + ROWS):
            execute(f"INSERT INTO shop.items (id, v, size) VALUES ({key}, {value}, {{width: {key}}})")
            if self.replicates:
                execute(f"UPDATE shop.hits SET v = v + {value} WHERE id = {key}")
            if self.has_backups:
                execute(f"INSERT INTO shop.carts (id, v) VALUES ({key}, {value})")
                execute(SimpleStatement(
                    f"BEGIN TRANSACTION INSERT INTO shop.accounts (id, v) VALUES ({key}, {value});"
                    f" INSERT INTO shop.accounts (id, v) VALUES ({-key}, {-value}); COMMIT TRANSACTION",
                    consistency_level=ConsistencyLevel.QUORUM))
        execute(f"DELETE FROM shop.items WHERE id = {ROWS // 2 + value}")
        for table in self.tables:
            rows = execute(SimpleStatement(f"SELECT id, v FROM shop.{table}",
                                           consistency_level=ConsistencyLevel.QUORUM))
            self.facts[f"{moment}.{table}"] = " ".join(f"{row.id}:{row.v}" for row in rows)
            assert self.facts[f"{moment}.{table}"], table

    def store_rows(self) -> None:
        running = [node for node in self.nodes if node.is_running()]
        self.connect()
        self.define()
        self.write(1, "first")
        for node in running:
            self.admin(node, "flush", {})
        if self.has_backups:
            run(self.launcher, "backup", "create", "--host", self.nodes[0].address, "--name", "old")
        flushed = self.sstables()
        self.write(2, "last")
        assert flushed and self.sstables() == flushed, "the last rows must be in the commit log only"
        if self.has_backups:
            # Late enough for all transactions, whatever the clocks' resolution.
            time.sleep(1)
            self.facts["archived_at"] = now()
            self.session.execute("SELECT * FROM system_views.restorable_windows")  # the nodes upload
            time.sleep(3)

    def sstables(self) -> set[Path]:
        return {file for file in self.work.glob("127.*/data/shop/items*/*") if file.suffix == ".sst"}

    def holders(self, value: str) -> set[str]:
        """Where a marker is, such as `1 commitlog` or `2 hints`. The archive's copies are left out."""
        return {f"{number} {kind}" for number, node in enumerate(self.nodes, 1)
                for kind in ("commitlog", "hints") for file in (node.data / kind).rglob("*")
                if file.is_file() and value.encode() in file.read_bytes()}

    def begin_join(self) -> None:
        def state() -> str:
            nodes = self.status(self.nodes[0])
            return next((each["state"] for each in nodes if self.nodes[3].address in each["address"]), "")

        self.spawn(self.nodes[3])
        deadline = time.monotonic() + 120
        while not state():  # without a pause, because the bootstrap is short
            assert self.nodes[3].is_running() and time.monotonic() < deadline, "the node does not register"
        self.nodes[3].kill()
        time.sleep(1)
        assert state().upper() == "JOINING", state()
        self.facts["joining"] = True

    def keys_of_third_node(self) -> list[int]:
        metadata = self.session.cluster.metadata
        self.session.cluster.refresh_schema_metadata()
        return [key for key in range(2000)
                if metadata.get_replicas("once", key.to_bytes(4))[0].address == self.nodes[2].address]

    def store_hints(self, keys: list[int]) -> None:
        """The only replica is paused, so the hints are the only copy."""
        rows = {key: marker() for key in keys}
        insert = "INSERT INTO once.hinted (id, v) VALUES (%s, %s)"
        statement = SimpleStatement(insert, consistency_level=ConsistencyLevel.ANY)
        for write in [self.session.execute_async(statement, row) for row in rows.items()]:
            write.result()
        wait_until("the hints are stored", lambda: all("1 hints" in self.holders(v) for v in rows.values()))
        assert all(self.holders(value) == {"1 hints"} for value in rows.values())
        self.facts["hinted"] = " ".join(f"{key}:{value}" for key, value in rows.items())

    def restore_status(self) -> list[str]:
        select = SimpleStatement("SELECT * FROM system_views.restores",
                                 consistency_level=ConsistencyLevel.ONE)
        return [row.status for row in self.session.execute(select)]

    def begin_restore(self) -> None:
        """Returns as soon as it has begun. It then cannot end before a paused replica has timed out."""
        self.session.execute_async("RESTORE TABLE locks.restored FROM TABLE shop.items"
                                   f" WITH restore_timestamp = '{self.facts['archived_at']}'")
        deadline = time.monotonic() + 90
        while not self.restore_status():
            assert time.monotonic() < deadline, "the restore does not begin"
        self.facts["restoring"] = "restored"

    def log_batch(self, keys: list[int]) -> None:
        """The only replica of its rows is paused."""
        batch = {key: marker() for key in keys}
        inserts = " ".join(f"INSERT INTO once.batched (id, v) VALUES ({k}, '{v}');" for k, v in batch.items())
        statement = SimpleStatement(f"BEGIN BATCH {inserts} APPLY BATCH",
                                    consistency_level=ConsistencyLevel.ONE)
        self.session.execute_async(statement)
        wait_until("the batch is logged", lambda: self.holders(batch[keys[0]]), 10)
        self.facts["batched"] = " ".join(f"{key}:{value}" for key, value in batch.items())

    def interrupt_lwts(self, keys: range) -> bool:
        """Pauses the second node amid a chain of LWTs on each key, so that some have only the first's accept.
        A chain hangs at once if it needs the paused third node or the joining one."""
        latest: dict[int, str] = {}
        applied: list[int] = []
        update = SimpleStatement("UPDATE locks.accepted SET v = %s WHERE id = %s IF v != 'other'",
                                 consistency_level=ConsistencyLevel.QUORUM)

        def propose(_: object, key: int) -> None:
            applied.extend([key] if key in latest else [])
            latest[key] = marker()
            self.session.execute_async(update, [latest[key], key]).add_callback(propose, key)

        for key in keys:
            propose(None, key)
        wait_until("LWTs are applied", lambda: len(applied) > len(set(applied)) + 4, 10)
        self.nodes[1].process.send_signal(signal.SIGSTOP)
        time.sleep(0.5)
        select = SimpleStatement("SELECT v FROM locks.accepted WHERE id = %s",
                                 consistency_level=ConsistencyLevel.ONE)
        accepted = [f"{key}:{latest[key]}" for key in set(applied)
                    if "1 commitlog" in self.holders(latest[key])
                    and latest[key] not in [row.v for row in self.session.execute(select, [key])]]
        self.facts["accepted"] = " ".join(accepted)
        return bool(accepted)

    def leave_unfinished_work(self) -> None:
        keys = self.keys_of_third_node()
        self.begin_join()
        if self.has_backups:
            self.begin_restore()
        self.nodes[2].process.send_signal(signal.SIGSTOP)
        self.store_hints(keys[:3])
        for attempt in range(ATTEMPTS):
            self.nodes[1].process.send_signal(signal.SIGCONT)
            assert not self.has_backups or self.restore_status() == ["running"], self.restore_status()
            self.log_batch(keys[2 * attempt:2 * attempt + 2])
            if self.interrupt_lwts(range(attempt * LWTS, (attempt + 1) * LWTS)):
                break
        else:
            raise AssertionError(f"no LWT was interrupted between its phases: {self.facts}")
        self.kill()
        for row in str(self.facts["batched"]).split():  # neither on its only replica, nor in a hint
            found = self.holders(row.partition(":")[2])
            assert found and found <= {"1 commitlog", "2 commitlog"}, found

    def kill(self) -> None:
        with ThreadPoolExecutor() as threads:
            list(threads.map(Server.kill, self.nodes))
        self.facts["killed_at"] = now()

    def pack(self, name: str) -> None:
        target = FIXTURES / f"{name}.zip"
        FIXTURES.mkdir(exist_ok=True)
        folders = {node.data: f"node{number}" for number, node in enumerate(self.nodes, 1)}
        folders |= {self.work / each: each for each in ("store", "keys", "lake")}
        with zipfile.ZipFile(self.work / target.name, "w", zipfile.ZIP_DEFLATED, compresslevel=9) as archive:
            archive.writestr("recorded.properties", "".join(f"{k}={v}\n" for k, v in self.facts.items()))
            for folder, prefix in folders.items():
                for file in sorted(folder.rglob("*")):
                    path = file.relative_to(folder)
                    # Without its stamp, a node does not take the unpacked directory for a restored copy.
                    if path.parts[0] == "logs" or file.name in ("anchor.stamp", "superuser-password"):
                        continue
                    if file.is_file():
                        assert str(self.work).encode() not in file.read_bytes(), f"{file} names this machine"
                    archive.write(file, f"{prefix}/{path}")
        shutil.move(self.work / target.name, target)
        say(f"{target.name} has {target.stat().st_size >> 10} KiB")

    def start(self, count: int) -> None:
        for node in self.nodes[:count]:
            self.spawn(node).ready()
        wait_until("all nodes are up", lambda: all(
            [each["status"] for each in self.status(node)] == ["UP"] * count for node in self.nodes[:count]))

    def record_cluster(self) -> None:
        # Release 0.1 serves rows only while it is alone.
        early = 3 if self.replicates else 1
        self.start(early)
        self.store_rows()
        say("the rows are stored")
        for node in self.nodes[early:3]:
            self.spawn(node).ready()
        if self.replicates:
            self.leave_unfinished_work()
        else:
            self.facts["unplaced"] = True
            self.kill()

    def handed_over_percent(self) -> float:
        handovers = self.admin(self.nodes[0], "operations/handovers")["handovers"]
        return handovers[0]["handed_over_percent"] if handovers else 0

    def record_features(self) -> None:
        self.settings += recorded_features.settings(HERE)
        self.start(3)
        wait_until("the joins end", lambda: not self.admin(self.nodes[0], "status")["operations"])
        self.store_rows()
        features = recorded_features.Features(self.session, self.nodes[0].address, self.work, self.facts)
        features.store_tables()
        features.store_items()
        features.run_jobs()
        say("the features are in use")
        self.spawn(self.nodes[3])
        wait_until("a step is handed over", self.handed_over_percent)
        self.admin(self.nodes[0], "operations/pause", {})
        self.nodes[3].ready()
        features.leave_unfinished_work()
        assert 0 < self.handed_over_percent() < 100, self.handed_over_percent()
        self.kill()
        assert not list(self.work.glob("lake/unfinished/**/manifest-summary.json")), "the export has ended"

    def record_encrypted_node(self) -> None:
        (self.work / "keys").mkdir()
        run(self.launcher, "encryption", "keygen", "keys/key")
        self.settings += ["transparent_data_encryption_options.enabled=true",
                          f"transparent_data_encryption_options.key_file={HERE}/keys/key"]
        self.spawn(self.nodes[0]).ready()
        self.store_rows()
        self.kill()


# By name: the first release that has the fixture, its number of replicas, and what records it.
RECORDINGS = {
    "cluster": ((0, 1), 3, Recording.record_cluster),
    "encrypted": ((0, 3), 1, Recording.record_encrypted_node),
    "features": ((2, 0), 3, Recording.record_features),
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("release")
    parser.add_argument("prefix", nargs="?", default="127.0.223.", help="of the nodes' addresses")
    parser.add_argument("--checkout", help="a built checkout of the release; otherwise one is built")
    parser.add_argument("--only", choices=RECORDINGS, help="record one fixture")
    arguments = parser.parse_args()
    os.environ.update(HELENUS_SUPERUSER_PASSWORD=LOGIN[1], HELENUS_USERNAME=LOGIN[0],
                      HELENUS_PASSWORD=LOGIN[1])
    release = arguments.release
    launcher = release_launcher(arguments.checkout or release)  # with the user's Maven repository
    for name, (first_release, count, record) in RECORDINGS.items():
        if arguments.only not in (None, name) or tuple(map(int, release.split("."))) < first_release:
            continue
        with workspace(keep_on_failure=True) as (work, cleanup):
            os.chdir(work)
            cleanup.callback(os.chdir, ROOT)
            recording = Recording(cleanup, work, release, launcher, arguments.prefix, count)
            record(recording)
            recording.pack(release if name == "cluster" else f"{release}-{name}")


if __name__ == "__main__":
    main()
