"""No value of a statement reaches a log, a diagnostics archive or another role, on three secure nodes."""

import json
import os
import re
import signal
import stat
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from cassandra import ConsistencyLevel, DriverException, RequestValidationException
from cassandra.cluster import NoHostAvailable
from cassandra.protocol import ErrorMessage
from cassandra.query import BatchStatement, SimpleStatement

from harness import SecureCluster, helenus, wait_until, workspace

NODES = [f"127.0.203.{number}" for number in (11, 12, 13)]
VALUE, NUMBER = "plantedvalue", 4111111111111111
PLANTED = re.compile(f"(?im)^.*(planted|{b'planted'.hex()}|{NUMBER}).*$")
APP, MONITOR = ("app", "Another-Secret-28"), ("monitor", "A-long-Secret-27")
KEY = f"k = '{VALUE}'"
SCHEMA = [
    "CREATE KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
    "CREATE TABLE ks.t (k text, c bigint, s set<text>, v text, PRIMARY KEY (k, c))",
    f"CREATE TABLE ks.checked (k text PRIMARY KEY, n bigint CHECK n != {NUMBER})",
    "CREATE TABLE ks.visits (k text PRIMARY KEY, n counter)",
    "CREATE MATERIALIZED VIEW ks.mv AS SELECT k, c, v FROM ks.t WHERE k IS NOT NULL AND c IS NOT NULL"
    " PRIMARY KEY (c, k)",
    "CREATE FUNCTION ks.number(a text) CALLED ON NULL INPUT RETURNS int LANGUAGE java"
    " AS $$return Integer.parseInt(a);$$",
    f"CREATE ROLE monitor WITH LOGIN = true AND PASSWORD = '{MONITOR[1]}'",
    f"CREATE ROLE app WITH LOGIN = true AND PASSWORD = '{APP[1]}'",
    "GRANT ALL ON KEYSPACE ks TO app",
    "GRANT EXECUTE ON ALL FUNCTIONS TO app",
    *[f"GRANT SELECT ON {each} TO monitor"
      for each in ("ALL MBEANS", "KEYSPACE system", "KEYSPACE system_views", "KEYSPACE system_traces")],
]
VALID = [
    f"INSERT INTO ks.t (k, c, s, v) VALUES ('{VALUE}', {NUMBER}, {{'a', '{VALUE}'}}, '{VALUE * 200}')",
    f"""INSERT INTO ks.t JSON '{{"k": "{VALUE}", "c": 9}}' /* {VALUE} */""",
    f"UPDATE ks.t SET v = $${VALUE}$$ WHERE {KEY} AND c = 9 IF v = '{VALUE}'",
    f"UPDATE ks.visits SET n = n + {NUMBER} WHERE {KEY}",
    f"BEGIN BATCH INSERT INTO ks.t (k, c, v) VALUES ('{VALUE}2', 1, '{VALUE * 600}');"
    f" INSERT INTO ks.t (k, c) VALUES ('{VALUE}3', 1) APPLY BATCH",
    f"DELETE FROM ks.t WHERE {KEY} AND c IN (1, 2, 3)",
    f"SELECT * FROM ks.t WHERE {KEY} AND c <= {NUMBER}",
    f"SELECT * FROM ks.t WHERE v = '{VALUE}' ALLOW FILTERING",
    f"ALTER TABLE ks.visits WITH comment = '{VALUE}'",
    f"DELETE FROM ks.t WHERE {KEY} AND c IN ({', '.join(map(str, range(10, 30)))})",
]
FAILING = [
    f"SELECT * FROM ks.t WHERE {KEY}",  # tombstones
    f"SELECT ks.number(k) FROM ks.t WHERE k = '{VALUE}3'",
    f"INSERT INTO ks.checked (k, n) VALUES ('{VALUE}', {NUMBER})",
    f"SELECT * FROM ks.t WHERE k = {VALUE}",
    f'SELECT * FROM ks.t WHERE k = "{VALUE}"',
    f"SELECT * FROM ks.t WHERE k = 'a' AND c = '{VALUE}'",
    f"INSERT {VALUE}",
]
FAILURES = (DriverException, RequestValidationException, ErrorMessage, NoHostAvailable)


@pytest.fixture(scope="module")
def cluster() -> Iterator[SecureCluster]:
    with workspace() as (work, cleanup):
        nodes = SecureCluster(
            cleanup, work / "cluster", NODES, "slow_query_log_timeout=1ms", "tombstone_warn_threshold=1",
            "tombstone_failure_threshold=10", "items_per_collection_warn_threshold=1",
            "local_read_size_warn_threshold=1KiB", "user_defined_functions_enabled=true",
            "materialized_views_enabled=true")
        session = nodes.connect()
        for statement in SCHEMA:
            session.execute(statement)
        for node in NODES:
            nodes.admin(node, "logging", {"logger": "io.helenus", "level": "DEBUG"})
        plant(nodes.connect(APP))  # guardrails do not apply to a superuser
        for node in NODES:
            nodes.admin(node, "compact/range", {"keyspace": "ks", "tables": ["t"], "key": VALUE})
            nodes.admin(node, "views/check", {"keyspace": "ks", "view": "mv"})
        yield nodes


def plant(session: Any) -> None:
    session.default_consistency_level = ConsistencyLevel.ALL
    for statement in VALID:
        session.execute(statement, trace=True)
    for statement in FAILING:
        with pytest.raises(FAILURES):
            session.execute(statement, trace=True)
    insert = session.prepare(f"INSERT INTO ks.t (k, c, v) VALUES (?, ?, '{VALUE}')")
    session.execute(insert, (VALUE + "4", NUMBER), trace=True)
    session.execute(BatchStatement().add(insert, (VALUE + "5", NUMBER)).add(VALID[0]), trace=True)


def text_of(session: Any, query: str, **options: object) -> str:
    return "\n".join(map(str, session.execute(query, **options)))


def test_the_logs_and_the_archive_have_no_value(cluster: SecureCluster, tmp_path: Path) -> None:
    def logs() -> str:
        return "".join(log.read_text() for log in cluster.directory.glob("*/logs/*.log"))

    wait_until("a slow statement is logged", lambda: re.search(r"Slow: .* ks\.t .*\?", logs()))
    for part in ("tombstone cells for query SELECT * FROM ks.t WHERE k = ?", "query aborted", "Guardrail",
                 "local read size warnings", "WITH comment = ?", "POST /v1/compact/range"):
        assert part in logs()
    assert not PLANTED.findall(logs())

    archive = tmp_path / "report.zip"
    helenus("diagnostics", "--host", NODES[0], "--ssl", "--output", archive)
    with zipfile.ZipFile(archive) as opened:
        assert not PLANTED.findall("".join(opened.read(name).decode() for name in opened.namelist()))
    for file in [archive, *cluster.directory.glob("*/logs/helenus.log")]:
        assert stat.S_IMODE(file.stat().st_mode) == 0o600, file


def test_a_monitoring_role_sees_no_value(cluster: SecureCluster) -> None:
    monitor = cluster.connect(MONITOR)
    traces = text_of(monitor, "SELECT * FROM system_traces.sessions")
    assert "UPDATE ks.visits SET n = n + ? WHERE k = ?" in traces
    assert not PLANTED.findall(traces + text_of(monitor, "SELECT * FROM system_traces.events"))
    assert not PLANTED.findall(text_of(monitor, "SELECT * FROM system_views.statements"))
    slow = json.dumps([cluster.admin(node, "slow-queries") for node in NODES], indent=1)
    assert "FROM ks.t WHERE" in slow and not PLANTED.findall(slow)
    with pytest.raises(RequestValidationException, match="no SELECT permission on <all keyspaces>"):
        monitor.execute("SELECT * FROM system.prepared_statements")


def test_a_running_request_shows_no_value(cluster: SecureCluster) -> None:
    session, monitor = cluster.connect(), cluster.connect(MONITOR)
    seen = []

    def is_listed() -> bool:
        read = SimpleStatement(VALID[7], consistency_level=ConsistencyLevel.ALL)
        session.execute_async(read, host=session.cluster.metadata.get_host(NODES[0]))
        host = monitor.cluster.metadata.get_host(NODES[0])
        seen.append(text_of(monitor, "SELECT * FROM system_views.queries", host=host))
        return "WHERE v = ? ALLOW FILTERING" in seen[-1]

    replica = cluster.pids()[2]
    os.kill(replica, signal.SIGSTOP)  # the read waits for it
    try:
        wait_until("the read is listed", is_listed)
    finally:
        os.kill(replica, signal.SIGCONT)
    assert not PLANTED.findall("\n".join(seen))
