#!/usr/bin/python3
"""Checks encryption at rest on real nodes, each with a key of its own, and with authentication.

Three nodes take writes with indexes, a view, LWTs, batches, counters, hints, a snapshot and bulk loads. They
are killed under load, and a fourth bootstraps. No file may then contain a marker that is in every key and
value, and in a column name. One node then rotates its key and another is decrypted, after which the same
search must find the marker there. Needs python3-cassandra.

    test/cluster/encryption.py [ADDRESS_PREFIX]      (default: 127.0.35.)
"""

import json
import os
import sys
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster
from cassandra.concurrent import execute_concurrent_with_args
from cassandra.policies import WhiteListRoundRobinPolicy

from harness import Server, helenus, wait_until, workspace

Rows = list[tuple[str, str]]
Options = dict[str, object]

PREFIX = sys.argv[1] if len(sys.argv) > 1 else "127.0.35."
MARKER = "plainmarker"
ROWS = 1500
PASSWORD = "test password"
TABLE = f"(k text PRIMARY KEY, {MARKER} text, e vector<float, 2>) WITH compression = {{'enabled': false}}"
os.environ |= {"HELENUS_SUPERUSER_PASSWORD": PASSWORD}
os.environ |= {"HELENUS_USERNAME": "cassandra", "HELENUS_PASSWORD": PASSWORD}


class Node(Server):
    def __init__(self, cleanup: ExitStack, work: Path, number: int) -> None:
        super().__init__(cleanup, work, f"{PREFIX}{number}")
        self.key = work / f"{number}.key"
        helenus("encryption", "keygen", self.key)
        self.options: Options = {"enabled": "true", "key_file": self.key}

    def settings(self, options: Options) -> list[str]:
        settings = [f"seeds={PREFIX}1", "commitlog_sync=group", "slow_query_log_timeout=1ms"]
        settings += ["authenticator=PasswordAuthenticator", "authorizer=CassandraAuthorizer"]
        settings += [f"transparent_data_encryption_options.{name}={value}" for name, value in options.items()]
        return [f"--set={each}" for each in settings]

    def start(self) -> None:
        self.spawn(*self.settings(self.options)).ready()

    def tool(self, *arguments: str) -> str:
        return helenus("node", "-h", self.address, *arguments)

    def await_ring(self, nodes: int) -> None:
        wait_until(f"{nodes} nodes up", lambda: self.tool("status").count("\nUN ") == nodes)

    def files(self) -> dict[Path, bytes]:
        found = {}
        for path in self.data.rglob("*"):
            try:
                found[path] = path.read_bytes()
            except (IsADirectoryError, FileNotFoundError):
                pass  # a running node deletes files
        return found

    def plain_files(self) -> list[Path]:
        return [path for path, content in self.files().items() if MARKER.encode() in content]


def connect(node: Node) -> Any:
    policy = WhiteListRoundRobinPolicy([node.address])
    login = PlainTextAuthProvider("cassandra", PASSWORD)
    cluster = Cluster([node.address], load_balancing_policy=policy, auth_provider=login, protocol_version=4)
    session = cluster.connect()
    session.default_consistency_level = ConsistencyLevel.QUORUM
    return session


def rows(first: int, count: int) -> Rows:
    return [(f"{MARKER}-k{i}", f"{MARKER}-v{i}") for i in range(first, first + count)]


def write(session: Any, values: Rows) -> None:
    insert = session.prepare(f"INSERT INTO ks.t (k, {MARKER}, e) VALUES (?, ?, [1, 2])")
    execute_concurrent_with_args(session, insert, values, concurrency=32)


def check(session: Any, table: str, expected: Rows) -> None:
    select = session.prepare(f"SELECT k, {MARKER} FROM ks.{table}")
    select.consistency_level = ConsistencyLevel.ALL
    select.fetch_size = 200
    found = sorted(tuple(row) for row in session.execute(select))
    assert found == sorted(expected), (table, len(found), len(expected))


def assert_no_plain_text(nodes: list[Node], stage: str) -> None:
    for node in nodes:
        assert not node.plain_files(), (stage, node.plain_files())
    print(f"no plain text in {sum(len(node.files()) for node in nodes)} files {stage}", flush=True)


def workload(session: Any) -> None:
    for statement in [
        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}",
        f"CREATE TABLE ks.t {TABLE}",
        f"CREATE TABLE ks.other {TABLE}",
        f"CREATE TABLE ks.imported {TABLE}",
        f"CREATE TABLE ks.restored {TABLE}",
        "CREATE TABLE ks.counts (k text PRIMARY KEY, n counter)",
        f"CREATE INDEX by_text ON ks.t ({MARKER}) USING 'sai'",
        "CREATE INDEX ON ks.t (e) USING 'sai'",
        f"CREATE MATERIALIZED VIEW ks.by_value AS SELECT k, {MARKER} FROM ks.t"
        f" WHERE k IS NOT NULL AND {MARKER} IS NOT NULL PRIMARY KEY ({MARKER}, k)",
    ]:
        session.execute(statement)
    write(session, rows(0, ROWS))
    insert = f"INSERT INTO ks.other (k, {MARKER}) VALUES (%s, %s)"
    for key, value in rows(0, 20):
        assert session.execute(f"{insert} IF NOT EXISTS", (key, value)).was_applied
        session.execute(f"BEGIN BATCH {insert}; {insert}; APPLY BATCH", (key + "a", value, key + "b", value))
        session.execute("UPDATE ks.counts SET n = n + 1 WHERE k = %s", (key,))


def kill_under_load(session: Any, nodes: list[Node]) -> Any:
    """Kills all nodes while writes are in flight, and checks that each acknowledged one is there."""
    session.execute(f"CREATE TABLE ks.killed {TABLE}")
    insert = session.prepare(f"INSERT INTO ks.killed (k, {MARKER}) VALUES (?, ?)")
    acknowledged: Rows = []
    for i, row in enumerate(rows(0, 1000)):
        future = session.execute_async(insert, row)
        future.add_callback(lambda _, done=row: acknowledged.append(done))
        if i % 100 == 50:
            future.result()
    for node in nodes:
        node.kill()
    session.cluster.shutdown()
    for node in nodes:
        node.start()
    nodes[0].await_ring(3)
    session = connect(nodes[0])
    found = {tuple(row) for row in session.execute(f"SELECT k, {MARKER} FROM ks.killed")}
    assert len(acknowledged) > 500 and found >= set(acknowledged), (len(found), len(acknowledged))
    print(f"all {len(acknowledged)} acknowledged writes survived kill -9 of all nodes", flush=True)
    return session


def bulk_loads(session: Any, node: Node, work: Path) -> None:
    csv = work / "rows.csv"
    csv.write_text(f"k,{MARKER}\n" + "".join(f"{key},{value}\n" for key, value in rows(0, ROWS)))
    target = ["--host", node.address, "--work", work / "bulk"]
    helenus("bulk", "import", "--table", "ks.imported", "--input", csv, "--key-file", node.key, *target)
    check(session, "imported", rows(0, ROWS))
    snapshot = next(node.data.glob("data/ks/t-*/snapshots/first"))
    load = ["bulk", "load", "--table", "ks.restored", "--source", snapshot, *target]
    assert "--key-file" in helenus(*load, code=1)
    helenus(*load, "--key-file", node.key)
    check(session, "restored", rows(0, ROWS))


def change_keys(nodes: list[Node], work: Path) -> None:
    rotated, decrypted = nodes[1], nodes[2]
    rotated.kill()
    new_key = work / "new.key"
    helenus("encryption", "keygen", new_key)
    before = rotated.files()
    old_id = helenus("encryption", "keyid", rotated.key).strip()
    only_new: Options = {"enabled": "true", "key_file": new_key}
    no_key: Options = {}
    for options in [only_new, no_key]:
        message = helenus(*rotated.arguments(*rotated.settings(options)), code=1)
        assert old_id in message, message
        after = rotated.files()
        changed = {path for path in before | after if before.get(path) != after.get(path)}
        assert changed <= {rotated.data / "logs/helenus.log", rotated.data / "logs/redacted.log"}, changed
    print(message.strip(), flush=True)
    rotated.options = only_new | {"previous_key_files": rotated.key}
    decrypted.options["enabled"] = "false"
    for node, final in [(rotated, only_new), (decrypted, no_key)]:
        node.kill()
        node.start()
        print(node.tool("reencrypt") + node.tool("encryptionstatus"), flush=True)
        assert json.loads(node.tool("encryptionstatus", "--json"))["outdated_files"] == 0
        node.kill()
        node.options = final
        node.start()
    assert decrypted.plain_files(), "the search does not find plain text"


def run(work: Path, nodes: list[Node]) -> None:
    first, second, third, fourth = nodes
    second.options = {"enabled": "true", "key_command": f"cat {second.key}"}
    for count, node in enumerate(nodes[:3], 1):
        node.start()
        first.await_ring(count)
    session = connect(first)
    workload(session)
    assert_no_plain_text(nodes, "before a flush")
    for node in nodes[:3]:
        node.tool("snapshot", "-t", "first")
    third.kill()
    write(session, rows(ROWS, ROWS))
    wait_until("hints", lambda: any(path.stat().st_size > 10_000 for path in first.data.rglob("*.hints")))
    assert_no_plain_text(nodes, "with snapshots and hints")
    third.start()
    first.await_ring(3)
    wait_until("hint replay", lambda: not list(first.data.rglob("*.hints")))
    session = kill_under_load(session, nodes[:3])
    bulk_loads(session, first, work)
    fourth.start()
    first.await_ring(4)
    assert_no_plain_text(nodes, "after bulk loads and a bootstrap")
    change_keys(nodes, work)
    first.await_ring(4)
    first.tool("repair", "ks")
    for table, count in [("t", 2 * ROWS), ("by_value", 2 * ROWS), ("imported", ROWS), ("restored", ROWS)]:
        check(session, table, rows(0, count))
    assert session.execute(f"SELECT k FROM ks.t WHERE {MARKER} = '{MARKER}-v7'").one().k == f"{MARKER}-k7"
    assert_no_plain_text([first, second, fourth], "after a rotation, beside a node without encryption")
    session.cluster.shutdown()


def main() -> None:
    with workspace() as (work, cleanup):
        run(work, [Node(cleanup, work, number) for number in range(1, 5)])
    print("PASSED")


main()
