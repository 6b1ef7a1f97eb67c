"""The disk of one node in three hangs. Two healthy replicas remain, so every node must go on coordinating.

The disk is a file system on a loop device, which `fsfreeze` suspends; that needs root. It stays frozen
until the last response, so a request that waits for it fails on any host, and no latency has to be judged.
"""

import itertools
import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from harness import Server, run, workspace

from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
from cassandra.policies import FallthroughRetryPolicy, WhiteListRoundRobinPolicy
from cassandra.query import SimpleStatement

pytestmark = [pytest.mark.extended, pytest.mark.skipif(os.geteuid() != 0, reason="mounting needs root")]

NODES = [f"127.0.164.{number}" for number in (1, 2, 3)]
TIMEOUTS = ["write_request_timeout", "read_request_timeout", "counter_write_request_timeout",
            "cas_contention_timeout"]
SCHEMA = [
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}",
    "CREATE TABLE k.t (id int PRIMARY KEY, v int)",
    "CREATE TABLE k.counts (id int PRIMARY KEY, n counter)",
]
# A write that makes the read return 1.
STATEMENTS = {
    "plain": ("UPDATE k.t SET v = 1 WHERE id = {0}", "SELECT v FROM k.t WHERE id = {0}"),
    "counter": ("UPDATE k.counts SET n = n + 1 WHERE id = {0}", "SELECT n FROM k.counts WHERE id = {0}"),
    "batch": ("BEGIN BATCH UPDATE k.t SET v = 1 WHERE id = {0}; UPDATE k.t SET v = 1 WHERE id = -{0};"
              " APPLY BATCH", "SELECT v FROM k.t WHERE id = -{0}"),
    "lwt": ("INSERT INTO k.t (id, v) VALUES ({0}, 1) IF NOT EXISTS", "SELECT v FROM k.t WHERE id = {0}"),
}
# Coordinators avoid a replica within a second of its writes being late.
DETECTION_SECONDS = 3
KEYS = itertools.count(1)


@dataclass
class Ring:
    sick: Server
    sessions: list[Any]

    @contextmanager
    def hung_disk(self) -> Iterator[None]:
        assert os.path.ismount(self.sick.data), "only the test's own file system may be frozen"
        run("fsfreeze", "--freeze", self.sick.data)
        try:
            yield
        finally:
            run("fsfreeze", "--unfreeze", self.sick.data)

    def write_and_read(self, kind: str) -> None:
        write, read = STATEMENTS[kind]
        for session in self.sessions:
            key = next(KEYS)
            session.execute(write.format(key))
            assert session.execute(read.format(key)).one()[0] == 1


@pytest.fixture(scope="module", params=["batch", "periodic"])
def ring(request: pytest.FixtureRequest) -> Iterator[Ring]:
    with workspace() as (work, cleanup):
        image, disk = work / "disk.img", work / NODES[-1]
        disk.mkdir()
        run("truncate", "--size=20G", image)
        run("mkfs.ext4", "-q", image)
        run("mount", "-o", "loop", image, disk)
        cleanup.callback(run, "umount", disk)
        options = ["--seeds", NODES[0], *(f"--set={name}=20s" for name in TIMEOUTS)]
        options.append(f"--set=commitlog_sync={request.param}")
        servers = [Server(cleanup, work, address).spawn(*options).ready() for address in NODES]
        sessions = []
        for address in NODES:
            cluster = Cluster([address], load_balancing_policy=WhiteListRoundRobinPolicy([address]),
                              default_retry_policy=FallthroughRetryPolicy(), protocol_version=4,
                              schema_metadata_enabled=False, connect_timeout=60,
                              control_connection_timeout=60)
            session = cleanup.enter_context(cluster).connect()
            session.default_consistency_level = ConsistencyLevel.QUORUM
            session.default_timeout = 60
            sessions.append(session)
        for statement in SCHEMA:
            sessions[0].execute(statement)
        yield Ring(servers[-1], sessions)


@pytest.mark.parametrize("kind", STATEMENTS)
def test_no_request_fails(ring: Ring, kind: str) -> None:
    ring.write_and_read(kind)
    with ring.hung_disk():
        detected = time.monotonic() + DETECTION_SECONDS
        while time.monotonic() < detected:
            ring.write_and_read("plain")
        for _ in range(20):
            ring.write_and_read(kind)


def test_cached_rows_are_served_also_after_a_garbage_collection(ring: Ring) -> None:
    """A thread that waited for the disk outside a safepoint would hold up the collection, and so the node."""
    session, pid, key = ring.sessions[-1], ring.sick.process.pid, next(KEYS)
    write, read = STATEMENTS["plain"]
    session.execute(SimpleStatement(write.format(key), consistency_level=ConsistencyLevel.ALL))
    jcmd = Path(os.readlink(f"/proc/{pid}/exe")).with_name("jcmd")
    with ring.hung_disk():
        ring.write_and_read("plain")
        subprocess.run([jcmd, str(pid), "GC.run"], check=True, capture_output=True, timeout=60)
        local_read = SimpleStatement(read.format(key), consistency_level=ConsistencyLevel.ONE)
        assert session.execute(local_read).one()[0] == 1
