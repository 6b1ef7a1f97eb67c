#!/usr/bin/python3
"""On three nodes with one cut off for a minute, a trigger's handler ends equal to the table.

Clients write through all nodes, also the one that is cut off: to a CQL table at ONE and QUORUM, and to a
DynamoDB table. Needs python3-cassandra, iproute2 and user namespaces."""

import itertools
import json
import logging
import random
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parent.parent / "dynamodb"))
from endpoints import PORT, Endpoint, Json, isolate_clients  # noqa: E402
from harness import HELENUS, say, wait_until, workspace  # noqa: E402
from private_network import PREFIX, HostedServer, enter_private_network, partition  # noqa: E402

from cassandra import ConsistencyLevel, DriverException  # noqa: E402
from cassandra.cluster import Cluster, NoHostAvailable  # noqa: E402
from cassandra.policies import WhiteListRoundRobinPolicy  # noqa: E402
from cassandra.query import SimpleStatement  # noqa: E402

CUT_SECONDS = 60
KEYS = 300
TABLES = ("ks.orders", "dynamodb.orders")
versions = itertools.count(1)


class Handler(BaseHTTPRequestHandler):
    """Keeps a copy of each table. A row is its write timestamp and its version, which is None if deleted."""

    rows: dict[int, tuple[int, int | None]] = {}
    items: dict[int, int] = {}

    def do_POST(self) -> None:
        for record in json.loads(self.rfile.read(int(self.headers["Content-Length"])))["Records"]:
            (self.apply_to_items if "dynamodb" in record else self.apply_to_rows)(record)
        self.send_response(204)
        self.end_headers()

    def apply_to_items(self, record: Json) -> None:
        key = int(record["dynamodb"]["Keys"]["k"]["N"])
        if record["eventName"] == "REMOVE":
            self.items.pop(key, None)
        else:
            self.items[key] = int(record["dynamodb"]["NewImage"]["v"]["N"])

    def apply_to_rows(self, record: Json) -> None:
        key, timestamp = record["key"]["k"], record["source"]["write_timestamp"]
        if timestamp >= self.rows.get(key, (0, None))[0]:
            self.rows[key] = timestamp, record["after"] and record["after"]["v"]

    def log_message(self, *_: Any) -> None:
        pass


def connect(cleanup: ExitStack, address: str) -> Any:
    cluster = Cluster([address], load_balancing_policy=WhiteListRoundRobinPolicy([address]),
                      protocol_version=4, connect_timeout=60, control_connection_timeout=60)
    session = cleanup.enter_context(cluster).connect()
    session.default_timeout = 60
    return session


def write_rows(session: Any, stop: threading.Event) -> None:
    while not stop.wait(0.1):
        key, level = random.randrange(KEYS), random.choice([ConsistencyLevel.ONE, ConsistencyLevel.QUORUM])
        cql = (f"INSERT INTO ks.orders (k, v) VALUES ({key}, {next(versions)})" if random.random() < 0.8
               else f"DELETE FROM ks.orders WHERE k = {key}")
        with suppress(DriverException, NoHostAvailable):
            session.execute(SimpleStatement(cql, consistency_level=level))


def write_items(api: Endpoint, stop: threading.Event) -> None:
    while not stop.wait(0.1):
        key = {"k": {"N": str(random.randrange(KEYS))}}
        try:
            if random.random() < 0.8:
                api.call("PutItem", {"TableName": "orders", "Item": key | {"v": {"N": str(next(versions))}}})
            else:
                api.call("DeleteItem", {"TableName": "orders", "Key": key})
        except (OSError, HTTPException):
            api.connection.close()


def differences(session: Any, api: Endpoint) -> list[tuple[str, int, int | None, int | None]]:
    """The table, the key, and the versions in the table and in the copy."""
    scan = SimpleStatement("SELECT k, v FROM ks.orders", consistency_level=ConsistencyLevel.ALL)
    rows = dict(list(session.execute(scan)))
    items = {int(item["k"]["N"]): int(item["v"]["N"])
             for item in api.ok("Scan", TableName="orders", ConsistentRead=True)["Items"]}
    assert rows and items
    copies: list[Any] = [{key: row[1] for key, row in Handler.rows.copy().items()}, Handler.items.copy()]
    return [(name, key, table.get(key), copy.get(key))
            for name, table, copy in zip(TABLES, (rows, items), copies)
            for key in range(KEYS) if table.get(key) != copy.get(key)]


def start_triggers(cleanup: ExitStack, work: Path, hosts: str) -> "list[subprocess.Popen[bytes]]":
    server = cleanup.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    cleanup.callback(server.shutdown)
    triggers = []
    for table in TABLES:
        with (work / f"{table}.log").open("w") as log:
            triggers.append(subprocess.Popen(
                [HELENUS, "trigger", table, f"--name={table}", f"--host={hosts}", "--poll-interval=500",
                 f"--endpoint=http://127.0.0.1:{server.server_port}/"], stdout=log, stderr=log))
        cleanup.callback(cleanup.enter_context(triggers[-1]).kill)
    return triggers


def check(cleanup: ExitStack, work: Path) -> None:
    nodes = [HostedServer(cleanup, work, f"{PREFIX}{i}") for i in (1, 2, 3)]
    addresses = ",".join(node.address for node in nodes)
    for node in nodes:
        node.spawn(f"--seeds={addresses}", f"--set=dynamodb_port={PORT}")
    sessions = [connect(cleanup, node.ready().address) for node in nodes]
    apis = [Endpoint(node.address) for node in nodes]
    for keyspace in "ks", "triggers":
        sessions[0].execute(f"CREATE KEYSPACE {keyspace} WITH replication ="
                            " {'class': 'NetworkTopologyStrategy', 'replication_factor': 3}")
    sessions[0].execute("CREATE TABLE ks.orders (k int PRIMARY KEY, v int) WITH cdc = {'enabled': true}")
    apis[0].ok("CreateTable", TableName="orders", BillingMode="PAY_PER_REQUEST",
               KeySchema=[{"AttributeName": "k", "KeyType": "HASH"}],
               AttributeDefinitions=[{"AttributeName": "k", "AttributeType": "N"}],
               StreamSpecification={"StreamEnabled": True, "StreamViewType": "NEW_IMAGE"})
    triggers = start_triggers(cleanup, work, addresses)
    stop = threading.Event()
    with ThreadPoolExecutor(2 * len(nodes)) as pool, ExitStack() as writing:
        writing.callback(stop.set)
        writers = [pool.submit(write_rows, session, stop) for session in sessions]
        writers += [pool.submit(write_items, api, stop) for api in apis]
        wait_until("both triggers deliver", lambda: len(Handler.rows) > 50 and len(Handler.items) > 50)
        with partition(nodes[0], nodes[1:]):
            say("the triggers' contact node is cut off")
            time.sleep(CUT_SECONDS)
            stop.set()  # so that no later write hides a missing one
    for each in writers:
        each.result()
    healed = time.monotonic()
    found: object = "the tables cannot be read"

    def is_equal() -> bool:
        nonlocal found
        assert all(trigger.poll() is None for trigger in triggers), "a trigger has exited"
        time.sleep(1)
        with suppress(DriverException, NoHostAvailable):
            found = differences(sessions[1], apis[1])
        return not found

    try:
        wait_until("the copies equal the tables", is_equal, 120)
    except AssertionError as failure:
        raise AssertionError(f"{failure}: {found}") from None
    say(f"after {next(versions)} attempted puts, both copies equal their tables"
        f" {time.monotonic() - healed:.0f} s after the cut has ended")


def main() -> None:
    enter_private_network()
    isolate_clients()
    logging.getLogger("cassandra").setLevel(logging.CRITICAL)
    with workspace() as (work, cleanup):
        try:
            check(cleanup, work)
        except Exception:
            for log in sorted(work.glob("*.log")):
                print(f"==> {log}", *log.read_text().splitlines()[-20:], sep="\n")
            raise


if __name__ == "__main__":
    main()
