"""Renames of tables and columns, and other databases' schema dumps, on three secure nodes with RF 2."""

import urllib.request
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

import pytest
from harness import SecureCluster, helenus, wait_until, workspace

from cassandra import ConsistencyLevel, InvalidRequest, Unauthorized
from cassandra.policies import WhiteListRoundRobinPolicy

pytestmark = pytest.mark.extended

NODES = [f"127.0.165.{number}" for number in (1, 2, 3)]
KEYS = range(20)
SCHEMA = [
    "CREATE KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
    "CREATE TABLE k.t (id int PRIMARY KEY, a int CHECK a >= 0, b int MASKED WITH DEFAULT)",
    "CREATE INDEX by_a ON k.t (a)",
    "CREATE TABLE k.next (id int PRIMARY KEY, a text)",
    "CREATE ROLE app WITH LOGIN = true AND PASSWORD = 'open-sesame'",
    "GRANT SELECT, ALTER ON k.t TO app",
]
DUMP = """
CREATE KEYSPACE d WITH replication = {'class': 'SingleRegionStrategy'} AND tablets = {'enabled': false};
CREATE TABLE d.t (k int, c int, v int, PRIMARY KEY (k, c)) WITH CLUSTERING ORDER BY (c ASC)
    AND compaction = {'class': 'IncrementalCompactionStrategy'} AND crc_check_chance = 1
    AND nodesync = {'enabled': 'true'} AND additional_write_policy = '99PERCENTILE'
    AND CUSTOM_PROPERTIES = {'capacity_mode':{'throughput_mode':'PAY_PER_REQUEST'}};
CREATE MATERIALIZED VIEW d.m AS SELECT v, k, c FROM d.t WHERE v IS NOT null AND c IS NOT null
    PRIMARY KEY (v, k, c) WITH default_time_to_live = 0 AND paxos_grace_seconds = 864000;
"""


@pytest.fixture(scope="module")
def nodes() -> Iterator[SecureCluster]:
    with workspace() as (work, cleanup):
        yield SecureCluster(cleanup, work / "cluster", NODES, f"backup_location=file://{work}/backups",
                            "archive_upload_interval=1s", "dynamic_data_masking_enabled=true")


def connect(nodes: SecureCluster, login: tuple[str, str] | None = None) -> Any:
    session = nodes.connect(login, contact_points=NODES[:1], max_schema_agreement_wait=1,
                            load_balancing_policy=WhiteListRoundRobinPolicy(NODES[:1]))
    session.default_consistency_level = ConsistencyLevel.ALL
    session.default_fetch_size = 3
    return session


def rows(session: Any, statement: Any) -> list[tuple[Any, ...]]:
    return sorted(map(tuple, session.execute(statement)))


def await_state(nodes: SecureCluster, state: str) -> None:
    def has_state() -> bool:
        members = nodes.admin(NODES[0], "status")["datacenters"][0]["nodes"]
        return any(each["address"] == NODES[2] and each["status"].upper() == state for each in members)

    wait_until(f"the third node is {state}", has_state)


def metrics() -> str:
    with urllib.request.urlopen(f"http://{NODES[0]}:9180/metrics", timeout=60) as response:
        return str(response.read().decode())


def test_a_table_is_replaced_while_a_node_is_down(nodes: SecureCluster) -> None:
    admin = connect(nodes)
    for statement in SCHEMA:
        admin.execute(statement)
    for key in KEYS:
        admin.execute(f"INSERT INTO k.t (id, a, b) VALUES ({key}, {key}, -1)")
        admin.execute(f"INSERT INTO k.next (id, a) VALUES ({key}, 'new')")
    app = connect(nodes, ("app", "open-sesame"))
    select, of_app = (each.prepare("SELECT id, a FROM k.t") for each in (admin, app))
    paging_state = admin.execute(select).paging_state
    moment = datetime.now(UTC).isoformat(timespec="milliseconds")
    for node in NODES:
        nodes.admin(node, "snapshots", {"tag": "early", "keyspaces": "k"})
    assert 'table="next"' in metrics()
    with pytest.raises(Unauthorized, match="CREATE"):
        app.execute("ALTER TABLE k.t RENAME TO old")

    nodes.command("kill", NODES[2])
    await_state(nodes, "DOWN")
    for change in ("t RENAME TO old", "next RENAME TO t", "old RENAME a TO x", "old RENAME b TO a"):
        admin.execute(f"ALTER TABLE k.{change}")
    nodes.command("restart", NODES[2])
    await_state(nodes, "UP")

    assert rows(admin, select) == [(key, "new") for key in KEYS]
    assert rows(app, "SELECT id, a FROM k.old WHERE x = 7") == [(7, 0)]
    with pytest.raises(Unauthorized):
        app.execute(of_app)
    with pytest.raises(InvalidRequest, match="constraint for column 'x'"):
        admin.execute("UPDATE k.old SET x = -1 WHERE id = 1")
    with pytest.raises(Exception, match="belongs to another query"):
        connect(nodes).execute(select.query_string, paging_state=paging_state)
    assert 'table="next"' not in metrics()
    wait_until("the driver has the new names", lambda: {
        name: (list(table.columns), list(table.indexes))
        for name, table in app.cluster.metadata.keyspaces["k"].tables.items()
    } == {"old": (["id", "a", "x"], ["by_a"]), "t": (["id", "a"], [])})

    original = [(key, key, -1) for key in KEYS]
    admin.execute("TRUNCATE k.old")
    for node in NODES[1:]:
        [snapshot] = (each["directory"] for each in nodes.admin(node, "snapshots")["snapshots"]
                      if (each["tag"], each["table"]) == ("early", "old"))
        helenus("bulk", "load", "--host", node, "--ssl", "--table", "k.old", "--source", snapshot)
    assert rows(admin, "SELECT id, x, a FROM k.old") == original

    # Permissions on the table that has taken the name do not extend to the renamed one.
    restore = f"RESTORE TABLE k.copy FROM TABLE k.t WITH restore_timestamp = '{moment}'"
    admin.execute("GRANT CREATE ON KEYSPACE k TO app")
    admin.execute("GRANT ALL ON k.t TO app")
    with pytest.raises(Unauthorized, match="UNMASK.*k.old"):
        app.execute(restore)
    admin.execute(restore)
    wait_until("the restore completes",
               lambda: "completed" in str(rows(admin, "SELECT status FROM system_views.restores")).lower())
    assert rows(admin, "SELECT id, a, b FROM k.copy") == original


def test_the_shell_runs_a_dump_with_warnings(nodes: SecureCluster) -> None:
    dump = nodes.directory / "dump.cql"
    dump.write_text(DUMP)
    output = helenus("shell", NODES[0], "--ssl", "-f", dump)
    for option in ("SingleRegionStrategy", "tablets", "IncrementalCompactionStrategy", "nodesync",
                   "custom_properties", "paxos_grace_seconds"):
        assert f"'{option}'" in output
