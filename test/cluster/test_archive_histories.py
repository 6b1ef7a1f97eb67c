"""Three secure nodes at RF 2 undo mistakes with copies of their directories, and the archive follows them."""

import shutil
from datetime import datetime, timezone
from typing import Any

import pytest
from harness import SecureCluster, run, wait_until, workspace

from cassandra import ConsistencyLevel

NODES = [f"127.0.145.{n}" for n in (1, 2, 3)]
TABLES = ("truncated", "dropped", "deleted")
SHARED, ABANDONED, CURRENT = (list(range(first, first + 20)) for first in (0, 100, 200))


def connect(cluster: SecureCluster) -> Any:
    session = cluster.connect()
    session.default_consistency_level = ConsistencyLevel.ALL
    session.default_fetch_size = 7
    return session


def insert(session: Any, ids: list[int]) -> None:
    for table in TABLES:
        for key in ids:
            session.execute(f"INSERT INTO shop.{table} (id) VALUES ({key})")


def keys(session: Any, table: str) -> list[int]:
    return sorted(row.id for row in session.execute(f"SELECT id FROM shop.{table}"))


def restore(session: Any, copy: str, source: str) -> list[int]:
    session.execute(f"RESTORE TABLE shop.{copy} FROM TABLE shop.{source}")
    query = "SELECT table_name, status FROM system_views.restores"
    wait_until("the restore completes", lambda: all(
        (copy, "completed") in list(session.execute(query, host=host))
        for host in session.cluster.metadata.all_hosts()))
    return keys(session, copy)


@pytest.mark.extended
def test_restores_follow_a_cluster_that_returns_to_copies() -> None:
    with workspace() as (work, cleanup):
        settings = [f"backup_location=file://{work}/store", "write_request_timeout=30s"]
        cluster = SecureCluster(cleanup, work / "old", NODES, *settings)
        session = connect(cluster)
        session.execute("CREATE KEYSPACE shop"
                        " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}")
        for table in TABLES:
            session.execute(f"CREATE TABLE shop.{table} (id int PRIMARY KEY)")
        insert(session, SHARED)
        session.cluster.shutdown()
        cluster.stop()
        run("cp", "-a", work / "old", work / "copy")

        cluster.start(*settings)
        session = connect(cluster)
        insert(session, ABANDONED)
        before = datetime.now(timezone.utc).isoformat(timespec="milliseconds")
        session.execute("CREATE ROLE abandoned")
        session.execute("DELETE FROM shop.deleted WHERE id IN (1, 2, 3)")
        session.execute("TRUNCATE shop.truncated")
        session.execute("DROP TABLE shop.dropped")
        session.cluster.shutdown()
        cluster.stop()

        shutil.rmtree(work / "old")
        (work / "copy").rename(work / "old")
        for node in NODES:
            (work / "old" / node / "metadata/restored").touch()
        cluster.start(*settings)
        session = connect(cluster)
        insert(session, CURRENT)
        for table in TABLES:
            assert restore(session, table + "_now", table) == SHARED + CURRENT
        assert restore(session, "lost", f"dropped WITH restore_timestamp = '{before}'") == SHARED + ABANDONED
        session.cluster.shutdown()
        cluster.stop()

        new = SecureCluster(cleanup, work / "new", ["127.0.145.11"], *settings)
        session = connect(new)
        session.execute("CREATE KEYSPACE shop"
                        " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}")
        new.helenus("backup", "restore", "--host", new.nodes[0], "--ssl", "--at", "latest")
        for table in TABLES:
            assert keys(session, table) == SHARED + CURRENT
        assert "abandoned" not in [row.role for row in session.execute("LIST ROLES")]
