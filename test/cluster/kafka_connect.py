#!/usr/bin/python3
"""Runs the Kafka connector in a real worker, on three nodes with passwords and TLS. Needs python3-cassandra.

    test/cluster/kafka_connect.py [--network 127.0.76] [--kafka VERSION] [--long]

Writers update shop.items at QUORUM while the worker is killed during the snapshot, the number of tasks
changes and a node is killed. The topic must have every existing row once, and every acknowledged write once
and in order per key. Then come the types, each kind of event, schema changes, lost positions, copies
after TRUNCATE with several tasks, and a record above the size limit.

--long adds, under the same load, a bootstrap, a decommission and an outage of all nodes."""

import argparse
import itertools
import json
import os
import re
import ssl
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

from harness import ROOT, Server, helenus, say, wait_until, workspace
from kafka_harness import TYPES, Kafka, build_kafka
from kafka_sinks import COLUMNS, by_position, in_order, table_rows

from cassandra import ConsistencyLevel, DriverException
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster, NoHostAvailable
from cassandra.concurrent import execute_concurrent_with_args
from cassandra.connection import ConnectionException
from cassandra.policies import ConstantReconnectionPolicy, FallthroughRetryPolicy
from cassandra.query import dict_factory

PASSWORD = "admin password"
# Of "secret", at the lowest bcrypt cost, because there are many logins.
SECRET_HASH = "$2a$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW"
EXISTING = range(100, 600)
WRITERS, KEYS_PER_WRITER, RANGES, SHORT_TTL = 2, 8, 4, 5

parser = argparse.ArgumentParser()
parser.add_argument("--network", default="127.0.76")
parser.add_argument("--kafka")
parser.add_argument("--long", action="store_true")
options = parser.parse_args()
hosts = [f"{options.network}.{i}" for i in range(1, 5)]


def spawn(node: Server) -> Server:
    return node.spawn("--config", f"{work}/security/{node.address}.yaml", "--seeds", hosts[0])


def connect() -> Any:
    cluster = Cluster(
        hosts[:1],
        auth_provider=PlainTextAuthProvider("cassandra", PASSWORD),
        ssl_context=ssl.create_default_context(cafile=authority),
        default_retry_policy=FallthroughRetryPolicy(),  # a retry would be a second change
        reconnection_policy=ConstantReconnectionPolicy(1, max_attempts=None),
        protocol_version=4, connect_timeout=60, control_connection_timeout=60, schema_metadata_enabled=False)
    connected = cleanup.enter_context(cluster).connect(wait_for_all_pools=True)
    connected.default_timeout, connected.row_factory = 60, dict_factory
    connected.default_consistency_level = ConsistencyLevel.QUORUM
    return connected


def create_tables() -> None:
    typed = ", ".join(f"c{i} {each[0]}" for i, each in enumerate(TYPES))
    for statement in f"""
            CREATE KEYSPACE shop WITH replication = {{'class': 'SimpleStrategy', 'replication_factor': 3}};
            CREATE ROLE reader WITH LOGIN = true AND HASHED PASSWORD = '{SECRET_HASH}';
            GRANT SELECT ON KEYSPACE shop TO reader;
            CREATE TYPE shop.point (x int, tags frozen<set<text>>);
            CREATE TABLE shop.items (id int PRIMARY KEY, n int) WITH cdc = {{'enabled': true}};
            CREATE TABLE shop.plain (id int PRIMARY KEY);
            CREATE TABLE shop."Types" (id int PRIMARY KEY, {typed})
                WITH cdc = {{'enabled': true, 'preimage': true, 'postimage': true}};
            CREATE TABLE shop.wide (p int, c int, v int, s set<int>, m map<int, int>, l list<int>, u point,
                PRIMARY KEY (p, c)) WITH cdc = {{'enabled': true}} AND transactional_mode = 'full';
            UPDATE shop."Types" SET {", ".join(f"c{i} = {each[1]}" for i, each in enumerate(TYPES))}
                WHERE id = 1;
            INSERT INTO shop.wide (p, c) VALUES (0, 0)""".split(";"):
        session.execute(statement)
    insert = session.prepare("INSERT INTO shop.items (id) VALUES (?)")
    execute_concurrent_with_args(session, insert, [(key,) for key in EXISTING], concurrency=10)


def settings(**changes: object) -> dict[str, str]:
    """The manual's example with changes, whose names have underscores for dots."""
    page = (ROOT / "tools/manual/operate/kafka.md").read_text()
    example = json.loads(re.findall("```json(.*?)```", page, re.S)[0])
    changes = dict[str, object](
        helenus_hosts=f"{hosts[2]},{hosts[0]}", ssl_enabled=True, ssl_truststore_type="PEM",
        ssl_truststore_location=authority, exactly_once_support="required", max_batch_size=10,
        poll_interval_ms=200, partial_rows=True) | changes
    return example | {name.replace("_", "."): str(value) for name, value in changes.items()}


def configure(**changes: object) -> None:
    kafka.connector("PUT", "shop/config", settings(**changes))


def events(table: str) -> list[Any]:
    return [value and value["payload"] for _, value in kafka.records(f"prod.shop.{table}")]


def tasks() -> list[Any]:
    return kafka.connector("GET", "shop/status")["tasks"]


def await_feed(table: str, ranges: int = RANGES) -> None:
    wait_until(f"the feed of {table}", lambda: ranges == sum(
        each["partition"]["table"] == f"shop.{table}" and "snapshot_page" not in each["offset"]
        for each in kafka.connector("GET", "shop/offsets")["offsets"]))


def await_failure(cause: str) -> None:
    wait_until(cause, lambda: any(re.search(cause, task.get("trace", "")) for task in tasks()))


def stop() -> None:
    kafka.connector("PUT", "shop/stop")
    wait_until("the tasks have stopped", lambda: not tasks())


def check_refusals() -> None:
    for refused, cause in (
            (settings(helenus_tables="items"), "expected KEYSPACE.TABLE"),
            (settings(helenus_tables="shop.plain,shop.missing"), "has no change feed.*does not exist"),
            (settings(helenus_password="wrong"), "Authentication error"),
            (settings(ssl_truststore_location=work / "missing.pem"), "missing.pem")):
        status, text = kafka.request("PUT", "connectors/shop/config", refused)
        assert status == 400 and re.search(cause, text), text
    say("wrong settings are refused with their cause")


def check_delivery() -> None:
    update = session.prepare("UPDATE shop.items SET n = ? WHERE id = ?")
    acknowledged: list[tuple[int, int]] = []
    done = threading.Event()

    def write(writer: int) -> None:
        for n in itertools.takewhile(lambda _: not done.wait(0.15), itertools.count()):
            key = writer * KEYS_PER_WRITER + n % KEYS_PER_WRITER
            with suppress(ConnectionException, DriverException, NoHostAvailable, OSError):
                session.execute(update, (n, key))
                acknowledged.append((key, n))

    def received(op: str) -> list[tuple[int, int]]:
        return [(each["after"]["id"], each["after"]["n"]) for each in events("items")
                if each and each["op"] == op]

    def await_writes(what: str) -> None:
        goal = len(acknowledged) + 20
        wait_until(what, lambda: len(acknowledged) >= goal and set(acknowledged[:goal]) <= set(received("u")))
        say(what)

    # With the worker's offsets topic, each restart would wait for the open transaction to time out.
    configure(offsets_storage_topic="shop-offsets")
    # A write before a range has its position would be in the snapshot only.
    wait_until("all positions", lambda: len(kafka.connector("GET", "shop/offsets")["offsets"]) == RANGES)
    with ThreadPoolExecutor(WRITERS) as pool:
        writers = [pool.submit(write, number) for number in range(WRITERS)]
        try:
            kafka.crash_worker()
            killed_millis = time.time() * 1000
            kafka.await_worker()
            await_writes("resumed after kill -9 of the worker in the snapshot")
            configure(offsets_storage_topic="shop-offsets", tasks_max=3)
            wait_until("three tasks", lambda: [task["state"] for task in tasks()] == ["RUNNING"] * 3)
            await_writes("three tasks have replaced two")
            if options.long:
                spawn(nodes[3]).ready()
                await_writes("a node has joined")
                helenus("node", "--host", hosts[3], "decommission")
                await_writes("a node has left")
                for node in nodes:
                    node.kill()
                for node in list(map(spawn, nodes[:3])):
                    node.ready()
                await_writes("resumed after an outage of all nodes")
            nodes[2].kill()
            await_writes("continued after kill -9 of a node")
            kafka.crash_worker()
            spawn(nodes[2])
            kafka.await_worker()
            await_writes("resumed after kill -9 of the worker in the feed")
        finally:
            done.set()
    for each in writers:
        each.result()
    expected = set(acknowledged)
    wait_until("the last writes", lambda: expected <= set(received("u")))
    assert sorted(key for key, _ in received("r") if key in EXISTING) == list(EXISTING)
    resumed = sum(each["op"] == "r" and each["ts_ms"] > killed_millis for each in events("items") if each)
    say(f"{resumed} snapshot rows were read after the first kill")
    changes = received("u")
    assert len(changes) == len(set(changes)), "a write was delivered twice"
    by_key = sorted((each for each in changes if each in expected), key=lambda each: each[0])
    assert by_key == sorted(expected), by_key
    say(f"{len(EXISTING)} existing rows and {len(expected)} acknowledged writes: once, and in order per key")


def without_nulls(struct: dict[str, object]) -> dict[str, object]:
    return {name: value for name, value in struct.items() if value is not None}


def change(statement: str, table: str = "wide", records: int = 1) -> Any:
    """Returns the first of a statement's events."""
    start = len(events(table))
    session.execute(statement)
    wait_until(statement, lambda: len(events(table)) == start + records)
    return events(table)[start]


def check_types() -> None:
    wait_until("the snapshot of an added table", lambda: events("Types"))
    row = {"id": 1} | {f"c{i}": each[3] for i, each in enumerate(TYPES)}
    event = change('UPDATE shop."Types" SET c0 = false WHERE id = 1', "Types")
    assert (event["before"], event["after"], event["unchanged"]) == (row, row | {"c0": False}, []), event
    (key, scanned), (_, updated) = kafka.records("prod.shop.Types")
    assert key["payload"] == {"id": 1} and scanned["payload"]["after"] == row, scanned
    assert scanned["schema"] == updated["schema"] and scanned["schema"]["name"] == "prod.shop.Types.Envelope"
    columns = scanned["schema"]["fields"][0]["fields"]
    schemas = {each["field"]: "map" if each["type"] == "map" else each.get("name", each["type"])
               for each in columns}
    assert schemas == {"id": "int32"} | {f"c{i}": each[2] for i, each in enumerate(TYPES)}, schemas
    say("every type, in the snapshot and in images that span pages")


def check_events() -> None:
    await_feed("wide")
    wait_until("the snapshot", lambda: events("wide"))
    where = "WHERE p = 1 AND c = 2"
    event = change("INSERT INTO shop.wide (p, c, v) VALUES (1, 2, null) USING TTL 99")
    assert (event["op"], event["unchanged"], event["source"]["ttl"]) == ("c", list("lmsu"), 99), event
    event = change(f"UPDATE shop.wide SET s = s - {{1}}, m = m - {{2}}, l = l + [3], u.x = null {where}",
                   records=2)  # the whole list follows in a correction
    assert without_nulls(event["removed"]) == {"s": [1], "m": [2], "u": ["x"]}, event
    assert without_nulls(event["added"]) == {"l": [3]} and len(event["element_ids"]["l"]) == 1, event
    event = change(f"BEGIN TRANSACTION UPDATE shop.wide SET v = 1 {where}; COMMIT TRANSACTION")
    assert event["transaction"]["last"], event
    event = change(f"DELETE FROM shop.wide {where}", records=2)
    assert without_nulls(event["before"]) == {"p": 1, "c": 2} and events("wide")[-1] is None, event
    bounds = change("DELETE FROM shop.wide WHERE p = 1 AND c > 5")["range"]
    assert (bounds["lower"]["c"], bounds["lower_inclusive"], bounds["upper"]) == (5, False, None), bounds
    assert change("DELETE FROM shop.wide WHERE p = 1")["source"]["operation"] == "delete_partition"
    session.execute("ALTER TABLE shop.wide ADD note text")
    session.execute("ALTER TABLE shop.wide DROP v")
    after = change(f"UPDATE shop.wide SET note = 'new' {where}")["after"]
    assert after["note"] == "new" and "v" not in after, after
    session.execute("ALTER TYPE shop.point ADD y int")
    event = change(f"UPDATE shop.wide SET u = {{y: 7}} {where}")
    assert event["after"]["u"]["y"] == 7, event
    truncation = change("TRUNCATE shop.wide")
    assert truncation["op"] == "t" and truncation["source"]["position"] > event["source"]["position"]
    say("writes, deletions, a transaction, ALTER TABLE, ALTER TYPE and TRUNCATE")


def check_lost_positions() -> None:
    one_range = dict(helenus_tables="shop.wide", helenus_token_ranges=1, snapshot_mode="no_data",
                     record_key="partition_key", tombstones_on_delete=False)
    configure(**one_range)
    await_failure("offsets of shop.wide are for 4 ranges")
    session.execute("INSERT INTO shop.wide (p, c) VALUES (8, 8)")
    session.execute(f"ALTER TABLE shop.wide WITH cdc = {{'enabled': true, 'ttl': {SHORT_TTL}}}")
    time.sleep(SHORT_TTL)  # the outage
    configure(helenus_tables="shop.wide", tasks_max=1)
    await_failure("position has expired.*delete the table's offsets")
    stop()
    start = len(events("wide"))
    session.execute("ALTER TABLE shop.wide WITH cdc = {'enabled': true}")
    kafka.connector("DELETE", "shop/offsets")
    configure(**one_range)
    kafka.connector("PUT", "shop/resume")
    await_feed("wide", ranges=1)
    change("DELETE FROM shop.wide WHERE p = 9")
    change("INSERT INTO shop.wide (p, c) VALUES (9, 1)")
    assert [(key["payload"], value["payload"]["op"]) for key, value in kafka.records("prod.shop.wide")[start:]
            ] == [({"p": 9}, "d"), ({"p": 9}, "c")]
    session.execute("DROP TABLE shop.wide")
    await_failure("Cannot read shop.wide.*does not exist")
    say("other ranges, an expired position and DROP TABLE fail the task; deleting the offsets restarts it")


def check_copy() -> None:
    """The topic of shop.single has one partition, and that of shop.spread has three."""
    sinks = {"single": in_order, "spread": by_position}
    both = dict(helenus_tables="shop.single,shop.spread", tasks_max=3, topic_creation_groups="one",
                topic_creation_default_replication_factor=1, topic_creation_default_partitions=3,
                topic_creation_one_include=".*single", topic_creation_one_partitions=1)
    for table in sinks:
        session.execute(
            f"CREATE TABLE shop.{table} {COLUMNS} WITH cdc = {{'enabled': true, 'postimage': true}}")
    configure(**both)
    for table, sink in sinks.items():
        await_feed(table)
        for statement in (f"UPDATE @ SET a = 1 WHERE p IN {tuple(range(12))} AND c = 0",
                          "TRUNCATE @",
                          f"UPDATE @ SET b = 2 WHERE p IN {tuple(range(6, 18))} AND c IN (0, 1)",
                          "DELETE FROM @ USING TIMESTAMP 1 WHERE p = 6",
                          "DELETE FROM @ WHERE p = 7",
                          "DELETE FROM @ WHERE p = 8 AND c > 0",
                          "BEGIN BATCH DELETE FROM @ WHERE p = 9 AND c > 0;"
                          " UPDATE @ SET a = 5 WHERE p = 9 AND c = 0 IF b = 2; APPLY BATCH",
                          "UPDATE @ USING TIMESTAMP 1 SET a = 3 WHERE p = 7 AND c = 0",
                          "UPDATE @ SET a = 4 WHERE p IN (6, 7, 8) AND c = 9"):
            session.execute(statement.replace("@", f"shop.{table}"))
        rows = table_rows(session, f"shop.{table}")
        wait_until(f"the copy of {table}", lambda: sink(events(table)) == rows)
        assert sum(each["op"] == "t" for each in events(table) if each) == 1
    say("copies equal their tables after TRUNCATE and changes that lose by timestamp")


def check_large_row() -> None:
    session.execute("CREATE TABLE shop.large (id int PRIMARY KEY, v blob) WITH cdc = {'enabled': true}")
    session.execute("INSERT INTO shop.large (id, v) VALUES (1, %s)", [bytes(1 << 20)])
    configure(helenus_tables="shop.large", tasks_max=1)
    await_failure("RecordTooLargeException")
    configure(helenus_tables="shop.large", tasks_max=1, max_record_bytes=1_000_000)
    wait_until("the trimmed row", lambda: [each["omitted"] for each in events("large")] == [["after.v"]])
    configure(helenus_tables="shop.large", tasks_max=2, topic_prefix="prod2",
              producer_override_max_request_size=4 << 20, topic_creation_default_max_message_bytes=4 << 20,
              topic_creation_default_replication_factor=1, topic_creation_default_partitions=1)
    wait_until("two tasks", lambda: [task["state"] for task in tasks()] == ["RUNNING"] * 2)
    session.execute("INSERT INTO shop.large (id, v) VALUES (2, %s)", [bytes(1 << 20)])
    wait_until("the whole row", lambda: kafka.records("prod2.shop.large"))
    assert len(kafka.records("prod2.shop.large")[0][1]["payload"]["after"]["v"]) > 1 << 20
    say("a large row fails the task, until max.record.bytes is set or Kafka's limits are raised")


with workspace() as (work, cleanup):
    authority = str(work / "security/ca.pem")
    os.environ.update(SSL_CERTFILE=authority, HELENUS_SUPERUSER_PASSWORD=PASSWORD,
                      HELENUS_USERNAME="cassandra", HELENUS_PASSWORD=PASSWORD)
    helenus("security", "init", "--dir", work / "security", "--hosts", ",".join(hosts))
    nodes = [Server(cleanup, work, host) for host in hosts]
    starting = list(map(spawn, nodes[:3]))
    build_kafka(options.kafka)
    kafka = Kafka(cleanup, work, f"{options.network}.9")
    for server in starting:
        server.ready()
    session = connect()
    create_tables()
    kafka.await_worker()
    say("the nodes, the broker and the worker are ready")
    check_refusals()
    check_delivery()
    nodes[2].ready()  # TRUNCATE needs every replica
    configure(helenus_tables="shop.Types,shop.wide", tasks_max=1, max_batch_size=2)
    check_types()
    check_events()
    check_lost_positions()
    check_copy()
    check_large_row()
    say("All passed")
