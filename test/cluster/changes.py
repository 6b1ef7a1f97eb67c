#!/usr/bin/python3
"""Follows change feeds on three nodes with passwords and TLS. Needs python3-cassandra.

    test/cluster/changes.py [--first-address IP] [--seconds N]

Four writers insert numbered rows at QUORUM, first into two.events (RF 2) for N seconds with all nodes up,
then into three.events (RF 3) while a node is killed. Each of the four drivers follows both tables, prepared
and not, in pages of three rows, and must see every acknowledged write once and in order per partition. The
delay from acknowledgement to consumer is printed, not checked. Meanwhile `helenus changes` and the recipe of
tools/manual/cql/change-feed.md are killed and resumed.

A driver's program prints "TABLE MODE ready" after its first response, then "TABLE MODE P N EPOCH_MILLIS" for
each change. A negative P ends a table."""

import argparse
import ipaddress
import json
import os
import re
import signal
import sqlite3
import ssl
import subprocess
import sys
import threading
import time
import warnings
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import chdir, closing, suppress
from pathlib import Path
from typing import Any

with warnings.catch_warnings(action="ignore"):
    from cassandra import ConsistencyLevel, OperationTimedOut, Unavailable, WriteFailure, WriteTimeout
    from cassandra.auth import PlainTextAuthProvider
    from cassandra.cluster import Cluster, NoHostAvailable
    from cassandra.connection import ConnectionException
    from cassandra.policies import FallthroughRetryPolicy
    from cassandra.query import SimpleStatement

from harness import ROOT, USER_HOME, Server, helenus, workspace

DRIVERS = ("java", "python", "node", "go")
MODES = ("prepared", "plain")
WRITERS, PARTITIONS_PER_WRITER, PAUSE = 4, 4, 0.04
PASSWORD = "admin password"
WRITE_ERRORS = (
    ConnectionException, NoHostAvailable, OperationTimedOut, OSError, Unavailable, WriteFailure, WriteTimeout
)

Key = tuple[int, int]

parser = argparse.ArgumentParser()
parser.add_argument("--first-address", type=ipaddress.ip_address, default="127.0.36.1")
parser.add_argument("--seconds", type=float, default=3)
options = parser.parse_args()
hosts = [str(options.first_address + i) for i in range(3)]
processes: dict[str, subprocess.Popen[bytes]] = {}


def start(name: str, *command: str | Path) -> None:
    with open(work / f"{name}.out", "ab") as out, open(work / f"{name}.err", "ab") as err:
        processes[name] = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=out, stderr=err, cwd=work, process_group=0,
            env=os.environ | USER_HOME,
        )


def kill(name: str) -> None:
    process = processes.pop(name)
    if process.poll() is None:
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def output(name: str) -> list[str]:
    return (work / f"{name}.out").read_text().split("\n")[:-1]


def wait_until(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 180
    while not condition():
        assert all(node.is_running() for node in nodes), f"a node exited while waiting for {what}"
        failed = [name for name, process in processes.items() if process.poll()]
        if failed or time.monotonic() > deadline:
            for name in failed or processes:
                print(f"---- {name}\n{(work / f'{name}.err').read_text()[-3000:]}")
            sys.exit(f"{failed or 'timeout'}: failed while waiting for {what}")
        time.sleep(0.1)


def set_up() -> Any:
    authority = str(work / "security/ca.pem")
    os.environ.update(SSL_CERTFILE=authority, HELENUS_SUPERUSER_PASSWORD=PASSWORD)
    helenus("security", "init", "--dir", work / "security", "--hosts", ",".join(hosts))
    for node in nodes:
        node.spawn("--config", f"{work}/security/{node.address}.yaml", "--seeds", hosts[0])
    for node in nodes:
        node.ready()
    session = Cluster(
        hosts,
        auth_provider=PlainTextAuthProvider("cassandra", PASSWORD),
        ssl_context=ssl.create_default_context(cafile=authority),
        default_retry_policy=FallthroughRetryPolicy(),  # a retry would be a second change
        protocol_version=4,
        connect_timeout=60,
        control_connection_timeout=60,
        schema_metadata_enabled=False,
    ).connect(wait_for_all_pools=True)
    session.default_timeout = 60
    session.default_consistency_level = ConsistencyLevel.QUORUM
    # The password "secret" at the lowest bcrypt cost, because there are many logins.
    session.execute("CREATE ROLE reader WITH LOGIN = true AND HASHED PASSWORD ="
                    " '$2a$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW'")
    for keyspace, replicas in (("two", 2), ("three", 3), ("shop", 3)):
        session.execute(f"CREATE KEYSPACE {keyspace} WITH replication ="
                        f" {{'class': 'SimpleStrategy', 'replication_factor': {replicas}}}")
        session.execute(f"GRANT SELECT ON KEYSPACE {keyspace} TO reader")
    for table in ("two.events", "three.events"):
        session.execute(f"CREATE TABLE {table} (p int, n int, PRIMARY KEY (p, n))"
                        " WITH cdc = {'enabled': true}")
    os.environ.update(HELENUS_USERNAME="reader", HELENUS_PASSWORD="secret")
    return session


def are_all_up() -> bool:
    scan = SimpleStatement("SELECT * FROM three.events", consistency_level=ConsistencyLevel.ALL)
    with suppress(NoHostAvailable, Unavailable):
        for host in hosts:
            session.execute(scan, host=session.cluster.metadata.get_host(host))
        return True
    return False


def start_drivers() -> None:
    start("java", *nodes[0].java_client("Follow.java"), hosts[0])
    for driver in DRIVERS[1:]:
        start(driver, ROOT / f"test/drivers/{driver}/run.sh", "--follow", hosts[0])


def write(table: str, meanwhile: Callable[[], object]) -> tuple[dict[Key, float], set[Key]]:
    """Returns the acknowledged writes with their times in milliseconds, and the failed ones."""
    wait_until(f"the consumers of {table}", lambda: all(
        f"{table} {mode} ready" in output(driver) for driver in DRIVERS for mode in MODES))
    insert = session.prepare(f"INSERT INTO {table} (p, n) VALUES (?, ?)")
    acknowledged: dict[Key, float] = {}
    failed: set[Key] = set()
    stop = threading.Event()

    def attempt(key: Key) -> bool:
        try:
            session.execute(insert, key)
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
        wait_until("acknowledgements", lambda: len(acknowledged) >= goal)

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
    wait_until(f"every write to {table}", lambda: all(
        acknowledged.keys() <= dict(received(driver, table, mode)).keys()
        for driver in DRIVERS for mode in MODES))
    wait_until("the end marker", lambda: attempt((-1, 0)))
    del acknowledged[(-1, 0)]
    return acknowledged, failed


def received(driver: str, table: str, mode: str) -> list[tuple[Key, int]]:
    lines = [line.split()[2:] for line in output(driver) if line.startswith(f"{table} {mode} ")]
    return [((int(p), int(n)), int(millis)) for p, n, millis in lines[1:]]


def check_drivers(table: str, acknowledged: dict[Key, float], failed: set[Key]) -> None:
    print(f"{table}: {len(acknowledged)} writes acknowledged, {len(failed)} failed; delay in ms")
    for driver in DRIVERS:
        for mode in MODES:
            changes = received(driver, table, mode)
            keys = [key for key, _ in changes]
            assert len(keys) == len(set(keys)), f"{driver}, {mode}: a change was delivered twice"
            by_partition = sorted((key for key in keys if key not in failed), key=lambda key: key[0])
            assert by_partition == sorted(acknowledged), f"{driver}, {mode}: {by_partition}"
            delays = sorted(millis - acknowledged[key] for key, millis in changes if key in acknowledged)
            print(f"  {driver:6} {mode:8} p50 {delays[len(delays) // 2]:5.0f}"
                  f"  p99 {delays[len(delays) * 99 // 100]:5.0f}  max {delays[-1]:5.0f}")


def start_tool(*arguments: str) -> None:
    start("tool", "helenus", "changes", "three.events", "--host", f"{hosts[2]},{hosts[0]}", "--ssl",
          "--checkpoint", "checkpoint", "--snapshot", "--page-size", "7", *arguments)


def is_snapshot_saved() -> bool:
    return (work / "checkpoint").exists() and '"snapshot_page":null' in (work / "checkpoint").read_text()


def check_tool(acknowledged: dict[Key, float], failed: set[Key]) -> None:
    """The tool has followed the failure of its contact point, and now resumes after its own."""
    def printed() -> set[Key]:
        return {(key["p"], key["n"]) for key in (json.loads(line)["key"] for line in output("tool"))}

    wait_until("helenus changes", lambda: acknowledged.keys() <= printed())
    kill("tool")
    lines = output("tool")  # without one that the kill may have cut
    (work / "tool.out").write_text("".join(line + "\n" for line in lines))
    session.execute("INSERT INTO three.events (p, n) VALUES (-2, 0)")
    start_tool("--until", "now")
    wait_until("the end of helenus changes", lambda: processes["tool"].poll() == 0)
    assert printed() - failed - {(-1, 0)} == acknowledged.keys() | {(-2, 0)}, printed()
    assert all(json.loads(line)["op"] == "c" for line in output("tool")[len(lines):]), "a second snapshot"
    print("helenus changes: no gap after a node failure and kill -9")


def recipe_block(language: str) -> str:
    manual = (ROOT / "tools/manual/cql/change-feed.md").read_text()
    return re.findall(f"```{language}\n(.*?)```", manual[manual.index("<!-- recipe -->"):], re.S)[0]


def start_recipe(*statements: str) -> None:
    start("recipe", sys.executable, "-c", recipe_block("python"), "--host", hosts[0], "--ssl")
    mirror(*statements)


def mirror(*statements: str) -> None:
    """Runs statements, and waits until the recipe's copy equals the table."""
    for statement in statements:
        session.execute(statement)
    expected = sorted(tuple(row) for row in session.execute("SELECT id, name, stock FROM shop.items"))

    def is_equal() -> bool:
        with closing(sqlite3.connect(work / "items.db")) as db, suppress(sqlite3.OperationalError):
            return db.execute("SELECT id, name, stock FROM items ORDER BY id").fetchall() == expected
        return False

    wait_until(f"{expected} in SQLite", is_equal)


def check_recipe() -> None:
    item = "INSERT INTO shop.items (id, name, stock) VALUES "
    session.execute(recipe_block("cql"))
    session.execute(item + "(1, 'tea', 5)")
    start_recipe()
    mirror(item + "(2, 'rye', 1)", "UPDATE shop.items SET stock = 4 WHERE id = 1")
    mirror("DELETE FROM shop.items USING TIMESTAMP 1 WHERE id = 1", item + "(2, 'old', 0) USING TIMESTAMP 1",
           item + "(6, 'nut', 3)")
    mirror("TRUNCATE shop.items", item + "(3, 'oat', 2)", item + "(4, 'fig', 9)")
    (work / "items.csv").write_text("id,name,stock\n5,loaded,7\n")
    helenus("bulk", "import", "--table", "shop.items", "--input", work / "items.csv", "--host", hosts[0],
            "--ssl", HELENUS_USERNAME="cassandra", HELENUS_PASSWORD=PASSWORD)
    mirror()
    kill("recipe")
    start_recipe("DELETE FROM shop.items WHERE id = 3", "DELETE name FROM shop.items WHERE id = 4")
    kill("recipe")
    print("the recipe: SQLite equals the table after writes, TRUNCATE, a bulk load and kill -9")


os.environ["PATH"] = f"{ROOT}/tools/bin:{os.environ['PATH']}"
with workspace() as (work, cleanup), chdir(work):
    nodes = [Server(cleanup, work, host) for host in hosts]
    try:
        session = set_up()
        wait_until("the nodes to see each other", are_all_up)
        start_drivers()
        start_tool()
        check_recipe()
        wait_until("the end of the snapshot", is_snapshot_saved)
        all_up = write("two.events", lambda: time.sleep(options.seconds))
        one_down = write("three.events", lambda: nodes.pop().kill())
        wait_until("the end of the consumers", lambda: all(processes[name].poll() == 0 for name in DRIVERS))
        check_drivers("two.events", *all_up)
        check_drivers("three.events", *one_down)
        check_tool(*one_down)
        session.cluster.shutdown()
        print("All passed")
    finally:
        for name in list(processes):
            kill(name)
