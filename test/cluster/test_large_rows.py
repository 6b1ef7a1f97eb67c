"""Rows of megabytes on three secure nodes with two replicas: merged reads, and repair under a rate limit."""

import random
import zlib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from harness import SecureCluster, workspace

from cassandra import ConsistencyLevel
from cassandra.query import SimpleStatement

pytestmark = pytest.mark.extended

NODES = ["127.0.154.1", "127.0.154.2", "127.0.154.3"]
SETTINGS = ("repair_throughput=1MiB/s", "truncate_request_timeout=12s", "auto_repair_enabled=false",
            "read_request_timeout=60s", "range_request_timeout=60s", "write_request_timeout=60s")
# Below and above the sizes from which a value is deferred and reserved.
SIZES = (10, 20_000, 200_000, 900_000, 1_500_000)


@pytest.fixture(scope="module")
def cluster() -> Iterator[SecureCluster]:
    with workspace() as (work, cleanup):
        yield SecureCluster(cleanup, work / "cluster", NODES, *SETTINGS)


def connect(cluster: SecureCluster, keyspace: str) -> Any:
    session = cluster.connect()
    session.default_consistency_level = ConsistencyLevel.ALL
    session.default_fetch_size = 2
    session.execute(f"CREATE KEYSPACE {keyspace} WITH replication = "
                    "{'class': 'NetworkTopologyStrategy', 'dc1': 2}")
    session.set_keyspace(keyspace)
    return session


def replicas(session: Any) -> list[Any]:
    """Of partition 0."""
    return list(session.cluster.metadata.get_replicas(session.keyspace, bytes(4)))


def test_repair_passes_a_collection_that_outlasts_the_timeout_at_its_rate(cluster: SecureCluster) -> None:
    session = connect(cluster, "maps")
    session.execute("CREATE TABLE t (k int PRIMARY KEY, m map<int, blob>)")
    put = session.prepare("UPDATE t SET m[?] = ? WHERE k = 0")
    for element in range(32):
        session.execute(put, (element, bytes(512 << 10)))
    cluster.admin(replicas(session)[0].address, "repair", {"keyspace": "maps", "full": True})


def test_a_first_page_at_quorum_is_full_or_warns(cluster: SecureCluster) -> None:
    session = connect(cluster, "pages")
    session.execute("CREATE TABLE t (k int, c int, v blob, PRIMARY KEY (k, c))")
    insert = session.prepare("INSERT INTO t (k, c, v) VALUES (0, ?, ?)")
    for c in range(120):
        session.execute(insert, (c, bytes(100_000)))
    for host in session.cluster.metadata.all_hosts():
        for clause in ("", "WHERE k = 0"):
            for limit in (70, 120):  # a client may hold 8 MiB
                select = SimpleStatement(f"SELECT * FROM t {clause} LIMIT {limit}", fetch_size=5000,
                                         consistency_level=ConsistencyLevel.QUORUM)
                result = session.execute(select, host=host)
                assert len(result.current_rows) >= 70
                assert bool(result.response_future.warnings) == (limit == 120)
                assert [row.c for row in result] == list(range(limit))


def test_reads_merge_large_values(cluster: SecureCluster) -> None:
    session, draw = connect(cluster, "blobs"), random.Random(1)
    session.execute("CREATE TABLE t (k int, c int, v int, a blob, b blob, PRIMARY KEY (k, c))"
                    " WITH compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': false}")
    session.execute("CREATE INDEX ON t (v) USING 'sai'")
    updates = {name: session.prepare(f"UPDATE t SET v = 1, {name} = ? WHERE k = 0 AND c = ?")
               for name in "ab"}
    model: dict[int, dict[str, int]] = {}
    for flush in range(6):
        for c in draw.sample(range(8), 4):
            name, value = draw.choice("ab"), draw.randbytes(draw.choice(SIZES))
            session.execute(updates[name], (value, c))
            model.setdefault(c, {"a": 0, "b": 0})[name] = zlib.crc32(value)
        if flush == 3:
            session.execute("DELETE FROM t WHERE k = 0 AND c > 2 AND c < 5")
            model = {c: row for c, row in model.items() if not 2 < c < 5}
        for node in NODES:
            cluster.admin(node, "flush", {"keyspace": "blobs"})

    rows = sorted(model)
    queries = [("ab", "", rows), ("a", "WHERE v = 1", rows), ("b", "WHERE k = 0 ORDER BY c DESC", rows[::-1]),
               ("ab", "WHERE k = 0 AND c < 6 ORDER BY c DESC", [c for c in rows[::-1] if c < 6])]

    def read(host: Any, level: int, names: str, clause: str, expected: list[int]) -> None:
        select = SimpleStatement(f"SELECT c, {', '.join(names)} FROM t {clause}", consistency_level=level)
        found = [[c, *(zlib.crc32(value or b"") for value in values)]
                 for c, *values in session.execute(select, host=host)]
        assert found == [[c, *(model[c][name] for name in names)] for c in expected], (host, clause)

    def check(coordinators: list[Any], level: int) -> None:
        with ThreadPoolExecutor(8) as threads:
            reads = [threads.submit(read, host, level, *query) for host in coordinators for query in queries]
            for each in reads:
                each.result()

    hosts = session.cluster.metadata.all_hosts()
    check(hosts, ConsistencyLevel.ALL)

    down, survivor = replicas(session)
    hosts.remove(down)
    cluster.command("kill", down.address)
    check(hosts, ConsistencyLevel.ONE)
    cluster.admin(survivor.address, "compact", {"keyspace": "blobs"})
    check(hosts, ConsistencyLevel.ONE)
