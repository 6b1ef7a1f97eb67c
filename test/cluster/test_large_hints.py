"""Hints of megabytes for two of three secure nodes with small heaps."""

import random
import zlib
from typing import Any

import pytest
from harness import SecureCluster, wait_until, workspace

from cassandra import ConsistencyLevel

pytestmark = pytest.mark.extended

NODES = ["127.0.156.1", "127.0.156.2", "127.0.156.3"]
SETTINGS = ("auto_repair_enabled=false", "hinted_handoff_throttle=0KiB", "read_request_timeout=60s",
            "write_request_timeout=20s")
MEBIBYTES = (2, 5, 7, 9)


def test_both_replicas_get_each_large_write_from_hints() -> None:
    with workspace() as (work, cleanup):
        cluster = SecureCluster(cleanup, work / "cluster", NODES, *SETTINGS)
        session, draw = cluster.connect(), random.Random(1)
        session.execute("CREATE KEYSPACE ks WITH replication = "
                        "{'class': 'NetworkTopologyStrategy', 'dc1': 2}")
        session.execute("CREATE TABLE ks.t (k int PRIMARY KEY, v blob) WITH read_repair = 'NONE'")
        insert = session.prepare("INSERT INTO ks.t (k, v) VALUES (?, ?)")
        insert.consistency_level = ConsistencyLevel.ANY
        metadata = session.cluster.metadata
        holder = metadata.get_host(NODES[0])
        keys = [k for k in range(1000) if holder not in metadata.get_replicas("ks", k.to_bytes(4))]

        def hints() -> Any:
            return cluster.admin(holder.address, "hints")

        for node in NODES[1:]:
            cluster.command("kill", node)
        written = {}
        for k, size in zip(keys, MEBIBYTES * 2):
            value = draw.randbytes(size << 20)
            session.execute(insert, (k, value), host=holder)
            written[k] = zlib.crc32(value)
        cluster.admin(holder.address, "hints/pause", {})  # so that both replays run at once
        for node in NODES[1:]:
            cluster.command("restart", node)
        cluster.admin(holder.address, "hints/resume", {})
        wait_until("the hints are replayed", lambda: not list(cluster.directory.glob("**/*.hints")))

        session = cluster.connect()
        for node in NODES[1:]:
            replica = session.cluster.metadata.get_host(node)
            found = {k: zlib.crc32(row.v) for k in written
                     for row in session.execute(f"SELECT v FROM ks.t WHERE k = {k}", host=replica)}
            assert found == written, (node, hints())
