#!/usr/bin/python3
"""Backs up three secure, encrypted nodes under load, destroys them, and restores into two and five nodes.

With S3 (SeaweedFS, from test/s3/server.py), the backup also meets faults of the store. A second backup of the
unchanged cluster must upload less than 1 % of its size. The two nodes get a backup taken with a node down.
Before that, both clusters are restored from the archive, as of a moment in the midst of transactions and
other writes, and compared with a model.
With S3, the three and the two nodes use HTTPS, web identity and a locked bucket (locked_store.py).
Needs python3-cassandra.

    test/cluster/backup.py s3|directory [ADDRESS_PREFIX]      (default: 127.0.29.)
"""

import base64
import json
import os
import random
import re
import shutil
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from datetime import datetime, timezone
from pathlib import Path
from typing import Any
from unittest.mock import patch

from cassandra import ConsistencyLevel, Unauthorized
from cassandra.concurrent import execute_concurrent_with_args

from harness import HTTP, SecureCluster, helenus, say, start_s3, wait_until, workspace
from locked_store import LOCATION, LockedStore

PREFIX = sys.argv[2] if len(sys.argv) > 2 else "127.0.29."
ROWS, GROUPS, COUNTERS = 2000, 10, 50
# A compaction between two backups would change the SSTables of an unchanged table.
MANUAL = "WITH compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': false}"
SCHEMA = [
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
    f"CREATE TABLE shop.items (id int PRIMARY KEY, g int, name text) {MANUAL}",
    f"CREATE TABLE shop.photos (id int PRIMARY KEY, photo blob) {MANUAL}",
    f"CREATE TABLE shop.hits (id int PRIMARY KEY, n counter) {MANUAL}",
    f"CREATE TABLE shop.events (id int PRIMARY KEY) {MANUAL}",
    "CREATE INDEX ON shop.items (name)",
    "CREATE MATERIALIZED VIEW shop.by_g AS SELECT * FROM shop.items WHERE g IS NOT NULL AND id IS NOT NULL"
    " PRIMARY KEY (g, id)",
    "CREATE FUNCTION shop.plus (a int, b int) RETURNS NULL ON NULL INPUT RETURNS int LANGUAGE java"
    " AS 'return a + b;'",
    "CREATE AGGREGATE shop.total (int) SFUNC plus STYPE int INITCOND 0",
    "CREATE ROLE staff",
    "CREATE ROLE readers",
    "CREATE ROLE \"Ann O'Neil\" WITH LOGIN = true AND PASSWORD = 'open-sesame'"
    " AND ACCESS FROM CIDRS {'local'}",
    "GRANT staff TO \"Ann O'Neil\"",
    "GRANT readers TO \"Ann O'Neil\"",
    "GRANT readers TO staff",
    "GRANT SELECT, UNMASK ON shop.items TO readers",
    "GRANT EXECUTE ON FUNCTION shop.plus(int, int) TO staff",
    "CREATE ACCESS KEY FOR staff",
    "ADD IDENTITY 'spiffe://helenus/ann' TO ROLE 'staff'",
    "CREATE SERVICE LEVEL \"Reports\" WITH shares = 100 AND timeout = 30s AND requests_per_second = 5000",
    "ATTACH SERVICE LEVEL \"Reports\" TO staff",
]
ACCOUNTS, BALANCE, STEPS = 10, 100, 30
BANK = [
    "CREATE KEYSPACE bank WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
    "CREATE TABLE bank.accounts (id int PRIMARY KEY, balance int) WITH transactional_mode = 'full'",
    "CREATE TABLE bank.busy (id int PRIMARY KEY, balance int) WITH transactional_mode = 'full'",
    "CREATE TABLE bank.visits (id int PRIMARY KEY, n counter)",
    "CREATE TABLE bank.notes (id int PRIMARY KEY, g int) WITH cdc = {'enabled': true}",
    "CREATE MATERIALIZED VIEW bank.by_g AS SELECT * FROM bank.notes WHERE g IS NOT NULL AND id IS NOT NULL"
    " PRIMARY KEY (g, id)",
    "CREATE TABLE bank.carts (id int PRIMARY KEY, item int) WITH conflict_resolution = 'siblings'",
    "CREATE TABLE bank.history (id int PRIMARY KEY, v int) WITH cold_storage = {'after': '1d'}"
    " AND compaction = {'class': 'TimeWindowCompactionStrategy'}",
]
Model = dict[str, set[tuple[int, int]]]  # the rows of each table
CATALOG = [
    "DESCRIBE KEYSPACE shop",
    "LIST ROLES",
    "LIST ALL PERMISSIONS OF \"Ann O'Neil\"",
    "LIST ALL SERVICE LEVELS",
    "LIST ALL ATTACHED SERVICE LEVELS",
    "SELECT role, member_of FROM system_auth.roles",
    "SELECT * FROM system_auth.identity_to_role",
]


class Store:
    """A directory, or a bucket behind the fault proxy."""

    def __init__(self, kind: str, cleanup: ExitStack) -> None:
        self.endpoint = ""
        self.location = f"file://{work}/location"
        if kind == "s3":
            self.endpoint = start_s3(cleanup, work / "s3")
            self.location = LOCATION
            self.locked = LockedStore(cleanup, work, self.endpoint)
            self.locked_environment = cleanup.enter_context(ExitStack())
            self.locked_environment.enter_context(patch.dict(os.environ, self.locked.variables))

    def unlock(self) -> None:
        """Later processes bypass the gateway, with access keys."""
        if self.endpoint:
            assert set(self.locked.refusals) == {"ExpiredToken", "AccessDenied"}, self.locked.refusals
            say(f"the locked store has refused {dict(self.locked.refusals)}")
            self.locked_environment.close()
            self.location = f"s3://helenus/backups?endpoint={self.endpoint}"
            output = helenus("backup", "list", "--from", self.location, code=1, AWS_SECRET_ACCESS_KEY="wrong")
            assert "SignatureDoesNotMatch" in output, output
            helenus("backup", "delete", "--from", self.location, "--name", "quiet")

    @contextmanager
    def expiring_credentials(self) -> Iterator[None]:
        if self.location != LOCATION:
            yield
            return
        before = self.locked.refusals["ExpiredToken"]
        with patch.object(self.locked, "session_requests", 6):
            yield
        assert self.locked.refusals["ExpiredToken"] > before, "no session has expired"

    def control(self, method: str, path: str) -> str:
        with HTTP.open(urllib.request.Request(self.endpoint + path, method=method), timeout=60) as response:
            return response.read().decode()

    @contextmanager
    def fault(self, rule: str) -> Iterator[None]:
        if self.endpoint:
            self.control("POST", f"/_faults?kind={rule}")
        yield
        if self.endpoint:
            self.control("POST", "/_faults?kind=none")

    def written(self) -> int:
        """Bytes written outside the archive: in all for a directory, since the last call for a bucket."""
        if not self.endpoint:
            files = [file for file in (work / "location").rglob("*") if "archive" not in file.parts]
            return sum(file.stat().st_size for file in files if file.is_file() and file.parent.name[0] != ".")
        requests = [line.split() for line in self.control("GET", "/_requests").splitlines()]
        return sum(int(each[2]) for each in requests if each[0] == "PUT" and "/archive/" not in each[1])

    def replace(self, key: str, content: bytes | None) -> None:
        if not self.endpoint:
            file = work / "location" / key
            file.unlink() if content is None else file.write_bytes(content)
            return
        self.request(key, *(["-X", "DELETE"] if content is None else ["-X", "PUT", "--data-binary", "@-"]),
                     content=content)

    def read(self, key: str) -> bytes:
        return self.request(key) if self.endpoint else (work / "location" / key).read_bytes()

    def exists(self, key: str) -> bool:
        return self.request(key, "--no-fail", "--head").split()[1] != b"404"

    def request(self, key: str, *options: str, content: bytes | None = None) -> bytes:
        command = ["curl", "-sf", "--noproxy", "*", "--aws-sigv4", "aws:amz:us-east-1:s3", "-u",
                   "helenus:helenus-secret", "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD", *options]
        url = f"{self.endpoint}/helenus/backups/{key}"
        return subprocess.run([*command, url], input=content, capture_output=True, check=True).stdout


class Nodes(SecureCluster):
    def __init__(self, cleanup: ExitStack, count: int, first: int, *settings: str) -> None:
        addresses = [f"{PREFIX}{first + i}" for i in range(count)]
        super().__init__(cleanup, work / f"cluster{count}", addresses, *settings)
        self.options = ["--host", addresses[0], "--cqlshrc", self.directory / "security/cqlshrc"]
        for name in "HELENUS_USERNAME", "HELENUS_PASSWORD", "SSL_CERTFILE":
            del os.environ[name]  # the cqlshrc must suffice

    def backup(self, *arguments: object, code: int = 0) -> str:
        return helenus("backup", *arguments, *self.options, code=code)

    def start(self, *settings: str) -> None:
        timeouts = [f"{kind}_request_timeout=60s" for kind in ("read", "range", "write", "counter_write")]
        super().start(*settings, *timeouts, "user_defined_functions_enabled=true")

    @contextmanager
    def session(self, login: tuple[str, str] | None = None) -> Iterator[Any]:
        session = self.connect(login, protocol_version=5, schema_metadata_enabled=False)
        with session.cluster:
            session.default_consistency_level = ConsistencyLevel.QUORUM
            session.default_fetch_size = 100
            yield session


@contextmanager
def cluster(count: int, first: int, *settings: str) -> Iterator[Nodes]:
    with ExitStack() as cleanup:
        nodes = Nodes(cleanup, count, first, *settings)
        yield nodes
    shutil.rmtree(nodes.directory)


def photo(key: int) -> bytes:
    return random.Random(key).randbytes(4000)


def fill(nodes: Nodes, session: Any) -> None:
    helenus("node", *nodes.options, "updatecidrgroup", "local", "127.0.0.0/8")
    for statement in SCHEMA:
        session.execute(statement)

    def write(statement: str, values: Any) -> None:
        execute_concurrent_with_args(session, session.prepare(statement), values, concurrency=32)

    write("INSERT INTO shop.items (id, g, name) VALUES (?, ?, ?)",
          [(key, key % GROUPS, f"name {key % 100}") for key in range(ROWS + 100)])
    write("DELETE FROM shop.items WHERE id = ?", [(key,) for key in range(ROWS, ROWS + 100)])
    write("INSERT INTO shop.photos (id, photo) VALUES (?, ?)", [(key, photo(key)) for key in range(ROWS)])
    write("UPDATE shop.hits SET n = n + 1 WHERE id = ?", [(key % COUNTERS,) for key in range(COUNTERS * 6)])


def catalog(session: Any) -> list[list[str]]:
    listed = session.execute("LIST ACCESS KEYS")  # a restore may reset their creation times
    keys = [f"{key.role} {key.access_key_id} {key.valid_until}" for key in listed]
    return [keys, *(sorted(map(str, session.execute(query))) for query in CATALOG)]


def back_up_under_load(nodes: Nodes, session: Any, store: Store) -> int:
    """Returns how many events were acknowledged before the backup began."""
    acknowledged: list[bool] = []
    failures: list[Exception] = []
    stop = threading.Event()

    def load() -> None:
        try:
            while not stop.wait(0.002):
                session.execute(f"INSERT INTO shop.events (id) VALUES ({len(acknowledged)})")
                acknowledged.append(True)
        except Exception as failure:
            failures.append(failure)

    writer = threading.Thread(target=load, daemon=True)
    writer.start()
    if store.endpoint:
        with store.fault("denied&method=PUT&path=/sstables/"):
            output = nodes.backup("create", "--name", "loaded", code=1)
        assert re.search(f"Node {PREFIX}3:7000: .*/sstables/.*AccessDenied", output), output
        say("a store that refuses uploads is reported by name")
    while len(acknowledged) < 100 and not failures:
        time.sleep(0.1)
    before = len(acknowledged)
    with store.fault("throttle&every=3&count=30"), store.expiring_credentials():
        output = nodes.backup("create", "--name", "loaded")
    stop.set()
    writer.join()
    assert "complete: 3 nodes" in output and not failures, (output, failures)
    say(f"{output.strip().splitlines()[-1]}; {len(acknowledged) - before} writes meanwhile")
    return before


def back_up_unchanged(nodes: Nodes, store: Store) -> dict[str, Any]:
    with store.fault("lose&every=4&count=10"):
        nodes.backup("create", "--name", "quiet")
    before = store.written()
    nodes.backup("create", "--name", "again")
    written = store.written() - (0 if store.endpoint else before)
    summary = json.loads(helenus("backup", "list", "--from", store.location, "--json"))["backups"][0]
    size = sum(node["bytes"] for node in summary["nodes"])
    assert summary["name"] == "loaded" and written < size / 100, (summary, written)
    say(f"a backup of the unchanged cluster wrote {written} bytes, {100 * written / size:.2f} % of {size}")
    output = nodes.backup("delete", "--name", "quiet", code=1 if store.endpoint else 0)
    assert not store.endpoint or "forbids the deletion" in output, output
    return summary


def verify(store: Store, summary: dict[str, Any]) -> None:
    """Damages one object and removes another, then puts them back."""
    folder = f"manifests/{summary['id']}/{summary['attempt']}/{summary['nodes'][0]['host_id']}"
    tables = json.loads(store.read(f"{folder}/node.json"))["content"]["tables"]
    keys = [f"sstables/{table['sstables'][0]['sha256']}" for table in tables[:2]]
    originals = [store.read(key) for key in keys]
    assert all(b"HCRYPT" in content[:8] for content in originals)
    store.replace(keys[0], originals[0][:-1] + bytes([originals[0][-1] ^ 1]))
    store.replace(keys[1], None)
    command = ["backup", "verify", "--from", store.location, "--name", "loaded"]
    with store.fault("error&every=3&count=6"):
        output = helenus(*command, code=1)
    assert f"{keys[0]} is damaged" in output and f"{keys[1]} does not exist" in output, output
    assert "has 2 missing or damaged" in output, output
    for key, content in zip(keys, originals):
        store.replace(key, content)
    if store.endpoint:
        assert "unless AWS_CA_BUNDLE is set" in helenus(*command, code=1, AWS_CA_BUNDLE="")
        proxy = os.environ["https_proxy"].replace("user", "other")
        output = helenus(*command, code=1, https_proxy=proxy)
        assert "the proxy requires a valid user name" in output, output
    say("verify names a damaged and a missing object")


def open_bank(nodes: Nodes, session: Any) -> None:
    """Fills the tables that are restored only from the archive, and moves one of them to cold storage."""
    for statement in BANK:
        session.execute(statement)
    for key in range(ACCOUNTS):
        for table in "accounts", "busy":
            session.execute(f"INSERT INTO bank.{table} (id, balance) VALUES ({key}, {BALANCE})")
    for key in range(2 * STEPS):
        session.execute(f"INSERT INTO bank.history (id, v) VALUES ({key}, {key}) USING TIMESTAMP 1000000")
    addresses = [f"{PREFIX}{number}" for number in (1, 2, 3)]
    history: dict[str, object] = {"keyspace": "bank", "tables": ["history"]}
    for address in addresses:
        nodes.admin(address, "flush", history)
    for address in addresses:
        nodes.admin(address, "repair/await", {"id": nodes.admin(address, "repair", history)["id"]})
    for address in addresses:
        nodes.admin(address, "cold-storage/move", {})
        tables = nodes.admin(address, "cold-storage")["tables"]
        assert sum(table["sstables"]["cold"] for table in tables), tables


def transfer(session: Any, table: str, payer: int, payee: int, amount: int) -> None:
    session.execute(f"BEGIN TRANSACTION UPDATE bank.{table} SET balance = balance - {amount}"
                    f" WHERE id = {payer}; UPDATE bank.{table} SET balance = balance + {amount}"
                    f" WHERE id = {payee}; COMMIT TRANSACTION")


def run_bank(session: Any) -> tuple[str, Model]:
    """Returns a moment halfway through the writes, and the rows then. Transfers in `busy` span it."""
    balances = dict.fromkeys(range(ACCOUNTS), BALANCE)
    visits: dict[int, int] = {}
    notes: dict[int, int] = {}
    history = {key: key for key in range(2 * STEPS)}
    carts: set[tuple[int, int]] = set()
    choices, stop = random.Random(1), threading.Event()

    def write(number: int) -> None:
        payer, payee = choices.sample(range(ACCOUNTS), 2)
        transfer(session, "accounts", payer, payee, number)
        balances[payer] -= number
        balances[payee] += number
        session.execute(f"UPDATE bank.visits SET n = n + {number} WHERE id = {payer}")
        visits[payer] = visits.get(payer, 0) + number
        session.execute(f"INSERT INTO bank.notes (id, g) VALUES ({payer}, {number})")
        notes[payer] = number
        session.execute(f"DELETE FROM bank.notes WHERE id = {payee}")
        notes.pop(payee, None)
        session.execute(f"INSERT INTO bank.carts (id, item) VALUES ({payer}, {number})")
        carts.add((payer, number))
        session.execute(f"DELETE FROM bank.history WHERE id = {number}")
        del history[number]

    def keep_busy() -> None:
        others = random.Random(2)
        while not stop.is_set():
            payer, payee = others.sample(range(ACCOUNTS), 2)
            transfer(session, "busy", payer, payee, others.randint(1, 50))

    with ThreadPoolExecutor() as threads:
        busy = threads.submit(keep_busy)
        try:
            for number in range(STEPS):
                write(number)
            moment = datetime.now(timezone.utc).isoformat(timespec="milliseconds")
            tables = {"accounts": balances, "visits": visits, "notes": notes, "history": history}
            model = {name: set(rows.items()) for name, rows in tables.items()} | {"carts": set(carts)}
            time.sleep(0.002)  # the moment's millisecond ends
            for number in range(STEPS, STEPS + 5):
                write(number)
        finally:
            stop.set()
        busy.result()
    return moment, model


def check_bank(nodes: Nodes, model: Model) -> None:
    with nodes.session() as session:
        def rows(query: str) -> list[tuple[Any, ...]]:
            return sorted(map(tuple, session.execute(query)))

        session.default_consistency_level = ConsistencyLevel.ONE  # no read repair hides a missing row
        for table, expected in model.items():
            assert rows(f"SELECT * FROM bank.{table}") == sorted(expected), table
        assert rows("SELECT id, g FROM bank.by_g") == sorted(model["notes"])
        busy = [balance for balance, in rows("SELECT balance FROM bank.busy")]
        assert sum(busy) == ACCOUNTS * BALANCE and set(busy) != {BALANCE}, busy
        session.default_consistency_level = ConsistencyLevel.QUORUM
        assert rows("SELECT operation() FROM CHANGES OF bank.notes") == [("load",)]
        transfer(session, "accounts", 0, 1, 1)
        key, count = min(model["visits"])
        session.execute(f"UPDATE bank.visits SET n = n + 1 WHERE id = {key}")
        assert rows(f"SELECT n FROM bank.visits WHERE id = {key}") == [(count + 1,)]


def check(nodes: Nodes, expected: list[list[str]], events: int) -> None:
    with nodes.session() as session:
        assert catalog(session) == expected, (catalog(session), expected)
        session.default_consistency_level = ConsistencyLevel.ONE  # no read repair hides a missing row
        items = {(key, key % GROUPS, f"name {key % 100}") for key in range(ROWS)}

        def rows(query: str) -> set[tuple[Any, ...]]:
            return set(map(tuple, session.execute(query)))

        assert rows("SELECT id, g, name FROM shop.items") == items
        assert rows("SELECT * FROM shop.photos") == {(key, photo(key)) for key in range(ROWS)}
        assert rows("SELECT id FROM shop.items WHERE name = 'name 7'") == {(k,) for k in range(7, ROWS, 100)}
        assert rows("SELECT id FROM shop.events") >= {(key,) for key in range(events)}
        assert rows("SELECT shop.total(g) FROM shop.items") == {(sum(g for _, g, _ in items),)}
        # View updates for other nodes are asynchronous.
        wait_until("the view has all rows", lambda: rows("SELECT id, g, name FROM shop.by_g") == items)
        session.default_consistency_level = ConsistencyLevel.ALL
        session.execute("UPDATE shop.hits SET n = n + 10 WHERE id = 0")
        assert rows("SELECT * FROM shop.hits") == {(key, 6 if key else 16) for key in range(COUNTERS)}
    with nodes.session(("Ann O'Neil", "open-sesame")) as session:
        assert session.execute("SELECT * FROM shop.items WHERE id = 1").one()
        try:
            session.execute("SELECT * FROM shop.photos")
        except Unauthorized:
            return
        raise AssertionError("a restored role has gained a permission")


def check_secrets(nodes: Nodes, key: Path, restore: list[str]) -> None:
    """The key that the command has sent is in no log, and only a superuser may send one."""
    text = key.read_text().split()[-1]
    sent = base64.b64encode(bytes.fromhex(text)).decode() if len(text) == 64 else text
    logs = "".join(file.read_text("latin-1") for file in nodes.directory.rglob("*.log"))
    assert '"master_keys":***' in logs.replace(" ", "") and sent not in logs
    with nodes.session() as session:
        session.execute("CREATE ROLE operator WITH LOGIN = true AND PASSWORD = 'open-sesame'")
        session.execute("GRANT ALL ON ALL MBEANS TO operator")
        output = nodes.backup(*restore, "-u", "operator", "-pw", "open-sesame", code=1)
        assert "operator is not a superuser" in output, output
        session.execute("DROP ROLE operator")


def check_refused_deletions(store: Store) -> None:
    """Scheduled backups, the archive and cold storage go on, and delete their objects once they may."""
    periods = ["backup_interval", "backup_retention", "archive_retention", "archive_base_interval",
               "archive_upload_interval"]
    location = f"s3://helenus/backups/expiry?endpoint={store.endpoint}"
    settings = [f"backup_location={location}", "auto_snapshot=false", *(f"{name}=1s" for name in periods)]
    kinds = ["expiry/backups/", "/references/archive/", "/log/", "/references/cold/"]
    deletions: set[str] = set()
    with store.fault("denied&method=DELETE"), cluster(1, 31, *settings) as nodes, nodes.session() as session:
        def attempted() -> set[str]:
            session.execute("INSERT INTO ks.hot (id) VALUES (1)")
            nodes.admin(nodes.nodes[0], "cold-storage/move", {})
            deletions.update(re.findall(r"DELETE \S*/(expiry/\S*)", store.control("GET", "/_requests")))
            return {key for key in deletions if any(kind in key for kind in kinds)}

        session.execute("CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy',"
                        " 'replication_factor': 1}")
        session.execute("CREATE TABLE ks.hot (id int PRIMARY KEY)")
        session.execute("CREATE TABLE ks.cold (id int PRIMARY KEY) WITH cold_storage = {'after': '1d'}"
                        " AND compaction = {'class': 'TimeWindowCompactionStrategy'}")
        session.execute("INSERT INTO ks.cold (id) VALUES (1) USING TIMESTAMP 1000000")
        nodes.admin(nodes.nodes[0], "flush", {"keyspace": "ks"})
        nodes.admin(nodes.nodes[0], "cold-storage/move", {})
        session.execute("DROP TABLE ks.cold")
        for kind in kinds:
            wait_until(f"a deletion below {kind}", lambda: any(kind in key for key in attempted()))
        refused = attempted()
        assert all(map(store.exists, refused))
        store.control("POST", "/_faults?kind=none")
        wait_until("the objects are deleted", lambda: attempted() and not any(map(store.exists, refused)))
        log = next(nodes.directory.glob("*/logs/helenus.log")).read_text()
        assert log.count("AccessDenied") == 1, log
    say("refused deletions are logged once, and repeated later")


def main(kind: str, cleanup: ExitStack) -> None:
    store = Store(kind, cleanup)
    key = work / "master.key"
    helenus("encryption", "keygen", key)
    section = "transparent_data_encryption_options"
    encrypted = [f"{section}.enabled=true", f"{section}.key_file={key}"]
    # The archive would upload the same objects, and hide the damage that this test does to them.
    archiving = [f"backup_location={store.location}", *encrypted]
    with cluster(3, 1, *archiving, "archive_retention=0s") as nodes:
        with nodes.session() as session:
            fill(nodes, session)
            expected = catalog(session)
            say("three nodes have their rows")
            events = back_up_under_load(nodes, session, store)
            summary = back_up_unchanged(nodes, store)
            open_bank(nodes, session)
        nodes.stop()
        verify(store, summary)
        nodes.start(*archiving, "archive_retention=1d")
        with nodes.session() as session:
            session.execute("SELECT * FROM system_views.restorable_windows")  # waits for the first bases
            moment, model = run_bank(session)
            session.execute("DROP KEYSPACE bank")
            session.execute("SELECT * FROM system_views.restorable_windows")  # uploads the log
        say(f"the archive has {moment}")
        nodes.command("kill", f"{PREFIX}3")
        output = nodes.backup("create", "--name", "degraded")
        assert f"Node {PREFIX}3:7000 was left out" in output and "at least 1 replica" in output, output
        say("a backup with a node down is complete")
        for number in 1, 2:
            nodes.command("kill", f"{PREFIX}{number}")
        nodes.running.pop_all()  # no node is left to stop
    # The two nodes have no location and no key; the five are configured like the lost ones.
    for count, first, name in (2, 11, "degraded"), (5, 21, "loaded"):
        settings = []
        if count == 5:
            store.unlock()
            settings = [f"backup_location={store.location}", *encrypted]
        restore = ["restore", "--from", store.location, *([] if settings else ["--key-file", str(key)])]
        with cluster(count, first, *settings) as nodes:
            nodes.backup(*restore, "--at", moment)
            if not settings:
                again = [*restore, "--at", moment]
                assert "--roles to complete them" in nodes.backup(*again, code=1)
                assert "Restored 0 tables" in nodes.backup(*again, "--no-roles")
                check_secrets(nodes, key, [*again, "--roles"])
            check_bank(nodes, model)
            check(nodes, expected, events)
            say(f"{count} nodes have everything as of {moment}")
            with nodes.session() as session:
                session.execute("DROP KEYSPACE shop")
            with store.fault("truncate&method=GET&every=3&count=10"), store.expiring_credentials():
                output = nodes.backup(*restore, "--name", name, "--roles")
            assert "through this machine" not in output, output
            check(nodes, expected, events)
            say(f"{count} nodes have everything of backup {name}")
    if store.endpoint:
        check_refused_deletions(store)


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1] not in ("s3", "directory"):
        sys.exit(__doc__)
    with workspace(keep_on_failure=True) as (work, stack):
        main(sys.argv[1], stack)
