"""Follows change feeds on three nodes with passwords and TLS.

Four writers insert numbered rows at QUORUM, first into two.events (RF 2) for a while with all nodes up,
then into three.events (RF 3) while a node is killed. Each of the four drivers follows both tables, prepared
and not, in pages of three rows, and must see every acknowledged write once and in order per partition. The
delay from acknowledgement to consumer is printed, not checked. Meanwhile `helenus changes` and the recipe of
tools/manual/cql/change-feed.md are killed and resumed. FEED_SECONDS (3) is the time with all nodes up.

A driver's program prints "TABLE MODE ready" after its first response, then "TABLE MODE P N EPOCH_MILLIS" for
each change. A negative P ends a table."""

import json
import os
import re
import signal
import sqlite3
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from pathlib import Path

from conftest import NODES
from harness import ROOT, USER_HOME, SecureCluster, helenus, java_client

from cassandra import ConsistencyLevel, OperationTimedOut, Unavailable, WriteFailure, WriteTimeout
from cassandra.cluster import NoHostAvailable
from cassandra.connection import ConnectionException
from cassandra.policies import FallthroughRetryPolicy
from cassandra.query import SimpleStatement

DRIVERS = ("java", "python", "node", "go")
MODES = ("prepared", "plain")
WRITERS, PARTITIONS_PER_WRITER, PAUSE = 4, 4, 0.04
KEYSPACES = {"two": 2, "three": 3, "shop": 3}
CONSUMER_VARIABLES = USER_HOME | dict(
    HELENUS_USERNAME="reader", HELENUS_PASSWORD="secret", PATH=f"{ROOT}/tools/bin:{os.environ['PATH']}")
WRITE_ERRORS = (
    ConnectionException, NoHostAvailable, OperationTimedOut, OSError, Unavailable, WriteFailure, WriteTimeout
)

Key = tuple[int, int]


def recipe_block(language: str) -> str:
    manual = (ROOT / "tools/manual/cql/change-feed.md").read_text()
    return re.findall(f"```{language}\n(.*?)```", manual[manual.index("<!-- recipe -->"):], re.S)[0]


class Feeds:
    """The tables, their writers, and the consumers' processes."""

    def __init__(self, cluster: SecureCluster, work: Path) -> None:
        self.work, self.live_nodes = work, cluster.pids()
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        # A retry would be a second change.
        self.session = cluster.connect(default_retry_policy=FallthroughRetryPolicy(),
                                       schema_metadata_enabled=False)
        self.session.default_consistency_level = ConsistencyLevel.QUORUM

    def close(self) -> None:
        for name in list(self.processes):
            self.kill(name)

    def start(self, name: str, *command: str | Path) -> None:
        with open(self.work / f"{name}.out", "ab") as out, open(self.work / f"{name}.err", "ab") as err:
            self.processes[name] = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=out, stderr=err, cwd=self.work, process_group=0,
                env=os.environ | CONSUMER_VARIABLES,
            )

    def kill(self, name: str) -> None:
        process = self.processes.pop(name)
        if process.poll() is None:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
        process.wait()

    def output(self, name: str) -> list[str]:
        return (self.work / f"{name}.out").read_text().split("\n")[:-1]

    def wait_until(self, what: str, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + 180
        while not condition():
            for pid in self.live_nodes:
                assert os.path.exists(f"/proc/{pid}/exe"), f"a node exited while waiting for {what}"
            failed = [name for name, process in self.processes.items() if process.poll()]
            if failed or time.monotonic() > deadline:
                for name in failed or self.processes:
                    print(f"---- {name}\n{(self.work / f'{name}.err').read_text()[-3000:]}")
                raise AssertionError(f"{failed or 'timeout'}: failed while waiting for {what}")
            time.sleep(0.1)

    def create_schema(self) -> None:
        # The password "secret" at the lowest bcrypt cost, because there are many logins.
        self.session.execute("CREATE ROLE reader WITH LOGIN = true AND HASHED PASSWORD ="
                             " '$2a$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW'")
        for keyspace, replicas in KEYSPACES.items():
            self.session.execute(f"CREATE KEYSPACE {keyspace} WITH replication ="
                                 f" {{'class': 'SimpleStrategy', 'replication_factor': {replicas}}}")
            self.session.execute(f"GRANT SELECT ON KEYSPACE {keyspace} TO reader")
        for table in ("two.events", "three.events"):
            self.session.execute(f"CREATE TABLE {table} (p int, n int, PRIMARY KEY (p, n))"
                                 " WITH cdc = {'enabled': true}")

    def are_all_up(self) -> bool:
        scan = SimpleStatement("SELECT * FROM three.events", consistency_level=ConsistencyLevel.ALL)
        with suppress(NoHostAvailable, Unavailable):
            for host in NODES:
                self.session.execute(scan, host=self.session.cluster.metadata.get_host(host))
            return True
        return False

    def start_drivers(self) -> None:
        self.start("java", *java_client(self.live_nodes[0], "Follow.java"), NODES[0])
        for driver in DRIVERS[1:]:
            self.start(driver, ROOT / f"test/drivers/{driver}/run.sh", "--follow", NODES[0])

    def write(self, table: str, meanwhile: Callable[[], object]) -> tuple[dict[Key, float], set[Key]]:
        """Returns the acknowledged writes with their times in milliseconds, and the failed ones."""
        self.wait_until(f"the consumers of {table}", lambda: all(
            f"{table} {mode} ready" in self.output(driver) for driver in DRIVERS for mode in MODES))
        insert = self.session.prepare(f"INSERT INTO {table} (p, n) VALUES (?, ?)")
        acknowledged: dict[Key, float] = {}
        failed: set[Key] = set()
        stop = threading.Event()

        def attempt(key: Key) -> bool:
            try:
                self.session.execute(insert, key)
                acknowledged[key] = time.time() * 1000
            except WRITE_ERRORS:
                failed.add(key)
            return key in acknowledged

        def writer(number: int) -> None:
            n = 0
            while not stop.wait(PAUSE):
                attempt((number * PARTITIONS_PER_WRITER + n % PARTITIONS_PER_WRITER, n))
                n += 1

        def more_writes() -> None:
            goal = len(acknowledged) + 100
            self.wait_until("acknowledgements", lambda: len(acknowledged) >= goal)

        with ThreadPoolExecutor(WRITERS) as pool:
            writers = [pool.submit(writer, number) for number in range(WRITERS)]
            try:
                more_writes()
                meanwhile()
                more_writes()
            finally:
                stop.set()
        for each in writers:
            each.result()
        # The order is promised only per partition, so the end marker must not be written earlier.
        self.wait_until(f"every write to {table}", lambda: all(
            acknowledged.keys() <= dict(self.received(driver, table, mode)).keys()
            for driver in DRIVERS for mode in MODES))
        self.wait_until("the end marker", lambda: attempt((-1, 0)))
        del acknowledged[(-1, 0)]
        return acknowledged, failed

    def received(self, driver: str, table: str, mode: str) -> list[tuple[Key, int]]:
        lines = [line.split()[2:] for line in self.output(driver) if line.startswith(f"{table} {mode} ")]
        return [((int(p), int(n)), int(millis)) for p, n, millis in lines[1:]]

    def check_drivers(self, table: str, acknowledged: dict[Key, float], failed: set[Key]) -> None:
        print(f"{table}: {len(acknowledged)} writes acknowledged, {len(failed)} failed; delay in ms")
        for driver in DRIVERS:
            for mode in MODES:
                changes = self.received(driver, table, mode)
                keys = [key for key, _ in changes]
                assert len(keys) == len(set(keys)), f"{driver}, {mode}: a change was delivered twice"
                by_partition = sorted((key for key in keys if key not in failed), key=lambda key: key[0])
                assert by_partition == sorted(acknowledged), f"{driver}, {mode}: {by_partition}"
                delays = sorted(millis - acknowledged[key] for key, millis in changes if key in acknowledged)
                print(f"  {driver:6} {mode:8} p50 {delays[len(delays) // 2]:5.0f}"
                      f"  p99 {delays[len(delays) * 99 // 100]:5.0f}  max {delays[-1]:5.0f}")

    def start_tool(self, *arguments: str) -> None:
        self.start("tool", "helenus", "changes", "three.events", "--host", f"{NODES[2]},{NODES[0]}", "--ssl",
                   "--checkpoint", "checkpoint", "--snapshot", "--page-size", "7", *arguments)

    def is_snapshot_saved(self) -> bool:
        checkpoint = self.work / "checkpoint"
        return checkpoint.exists() and '"snapshot_page":null' in checkpoint.read_text()

    def check_tool(self, acknowledged: dict[Key, float], failed: set[Key]) -> None:
        """The tool has followed the failure of its contact point, and now resumes after its own."""
        def printed() -> set[Key]:
            return {(key["p"], key["n"]) for key in (json.loads(line)["key"] for line in self.output("tool"))}

        self.wait_until("helenus changes", lambda: acknowledged.keys() <= printed())
        self.kill("tool")
        lines = self.output("tool")  # without one that the kill may have cut
        (self.work / "tool.out").write_text("".join(line + "\n" for line in lines))
        self.session.execute("INSERT INTO three.events (p, n) VALUES (-2, 0)")
        self.start_tool("--until", "now")
        self.wait_until("the end of helenus changes", lambda: self.processes["tool"].poll() == 0)
        assert printed() - failed - {(-1, 0)} == acknowledged.keys() | {(-2, 0)}, printed()
        resumed = self.output("tool")[len(lines):]
        assert all(json.loads(line)["op"] == "c" for line in resumed), "a second snapshot"
        print("helenus changes: no gap after a node failure and kill -9")

    def start_recipe(self, *statements: str) -> None:
        self.start("recipe", sys.executable, "-c", recipe_block("python"), "--host", NODES[0], "--ssl")
        self.mirror(*statements)

    def mirror(self, *statements: str) -> None:
        """Runs statements, and waits until the recipe's copy equals the table."""
        for statement in statements:
            self.session.execute(statement)
        expected = sorted(map(tuple, self.session.execute("SELECT id, name, stock FROM shop.items")))

        def is_equal() -> bool:
            with closing(sqlite3.connect(self.work / "items.db")) as db, suppress(sqlite3.OperationalError):
                return db.execute("SELECT id, name, stock FROM items ORDER BY id").fetchall() == expected
            return False

        self.wait_until(f"{expected} in SQLite", is_equal)

    def check_recipe(self) -> None:
        item = "INSERT INTO shop.items (id, name, stock) VALUES "
        self.session.execute(recipe_block("cql"))
        self.session.execute(item + "(1, 'tea', 5)")
        self.start_recipe()
        self.mirror(item + "(2, 'rye', 1)", "UPDATE shop.items SET stock = 4 WHERE id = 1")
        self.mirror("DELETE FROM shop.items USING TIMESTAMP 1 WHERE id = 1",
                    item + "(2, 'old', 0) USING TIMESTAMP 1", item + "(6, 'nut', 3)")
        self.mirror("TRUNCATE shop.items", item + "(3, 'oat', 2)", item + "(4, 'fig', 9)")
        (self.work / "items.csv").write_text("id,name,stock\n5,loaded,7\n")
        helenus("bulk", "import", "--table", "shop.items", "--input", self.work / "items.csv",
                "--host", NODES[0], "--ssl")
        self.mirror()
        self.kill("recipe")
        self.start_recipe("DELETE FROM shop.items WHERE id = 3", "DELETE name FROM shop.items WHERE id = 4")
        self.kill("recipe")
        print("the recipe: SQLite equals the table after writes, TRUNCATE, a bulk load and kill -9")


def test_consumers_see_every_write(cluster: SecureCluster, cleanup: ExitStack, tmp_path: Path) -> None:
    def kill_node() -> None:
        feeds.live_nodes.pop()
        cluster.command("kill", NODES[2])
        outage.callback(cluster.command, "restart", NODES[2])

    feeds = cleanup.enter_context(closing(Feeds(cluster, tmp_path)))
    feeds.create_schema()
    feeds.wait_until("the nodes to see each other", feeds.are_all_up)
    feeds.start_drivers()
    feeds.start_tool()
    feeds.check_recipe()
    feeds.wait_until("the end of the snapshot", feeds.is_snapshot_saved)
    all_up = feeds.write("two.events", lambda: time.sleep(float(os.environ.get("FEED_SECONDS", 3))))
    with ExitStack() as outage:
        one_down = feeds.write("three.events", kill_node)
        feeds.wait_until("the end of the consumers",
                         lambda: all(feeds.processes[name].poll() == 0 for name in DRIVERS))
        feeds.check_drivers("two.events", *all_up)
        feeds.check_drivers("three.events", *one_down)
        feeds.check_tool(*one_down)
    feeds.session = cluster.connect(schema_metadata_enabled=False)  # which need not wait to reconnect
    feeds.wait_until("the restarted node", feeds.are_all_up)
    for keyspace in KEYSPACES:
        feeds.session.execute(f"DROP KEYSPACE {keyspace}")
