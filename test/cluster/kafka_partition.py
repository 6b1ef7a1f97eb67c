#!/usr/bin/python3
"""Cuts one of three nodes off under a Kafka connector. Needs python3-cassandra and iso-codes.

    test/cluster/kafka_partition.py [--seconds 60]

The nodes have passwords and TLS. Through each of them, also the one that is cut off, one writer at LOCAL_ONE
and one at QUORUM insert, update and delete the same rows: the subdivisions of ISO 3166-2. They stop before
the cut ends, so that no later write hides a missing change. A sink of the topic must then equal the table,
without a load event. During the cut, TRUNCATE must fail and DROP ROLE must warn, and both must name the node.
"""

import argparse
import json
import os
import random
import re
import ssl
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

from harness import ROOT, admin, helenus, say, wait_until, workspace
from kafka_harness import Kafka, build_kafka
from private_network import PREFIX, HostedServer, enter_private_network, is_in_private_network, partition

from cassandra import ConsistencyLevel, DriverException, Unavailable
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster, NoHostAvailable
from cassandra.concurrent import execute_concurrent_with_args
from cassandra.policies import FallthroughRetryPolicy, WhiteListRoundRobinPolicy
from cassandra.query import SimpleStatement, dict_factory

LOGIN = ("cassandra", "admin password")
HOSTS = [f"{PREFIX}{i}" for i in (1, 2, 3)]
LEVELS = ("LOCAL_ONE", "QUORUM")
INSERT = "INSERT INTO world.regions (country, code, name, type) VALUES (%s, %s, %s, %s)"
REGIONS = [(each["code"][:2], each["code"], each["name"], each["type"]) for each in json.loads(
    Path("/usr/share/iso-codes/json/iso_3166-2.json").read_text())["3166-2"][:500]]
Rows = dict[tuple[str, str], dict[str, object]]

parser = argparse.ArgumentParser()
parser.add_argument("--seconds", type=int, default=60, help="the length of the cut")
options = parser.parse_args()


class RaiseErrors(FallthroughRetryPolicy):  # type: ignore[misc]
    """The driver would report a server's error as NoHostAvailable."""

    def on_request_error(self, *_: object, **__: object) -> tuple[int, None]:
        return self.RETHROW, None


def connect(host: str) -> Any:
    cluster = Cluster(
        [host], auth_provider=PlainTextAuthProvider(*LOGIN),
        ssl_context=ssl.create_default_context(cafile=authority),
        load_balancing_policy=WhiteListRoundRobinPolicy([host]), default_retry_policy=RaiseErrors(),
        protocol_version=4, connect_timeout=60, control_connection_timeout=60, schema_metadata_enabled=False)
    session = cleanup.enter_context(cluster).connect()
    session.default_timeout, session.row_factory = 60, dict_factory
    session.default_consistency_level = ConsistencyLevel.QUORUM
    return session


def create_tables() -> None:
    for statement in """
            CREATE KEYSPACE world WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
            CREATE ROLE reader WITH LOGIN = true AND PASSWORD = 'Reader-2027';
            CREATE ROLE former WITH LOGIN = true;
            GRANT SELECT ON KEYSPACE world TO reader;
            CREATE TABLE world.other (id int PRIMARY KEY);
            INSERT INTO world.other (id) VALUES (1);
            CREATE TABLE world.regions (country text, code text, name text, type text,
                PRIMARY KEY (country, code)) WITH cdc = {'enabled': true, 'postimage': true}""".split(";"):
        majority.execute(statement)
    execute_concurrent_with_args(majority, INSERT, REGIONS, concurrency=10)


def start_connector() -> None:
    """The manual's example, with a topic of one partition."""
    page = (ROOT / "tools/manual/operate/kafka.md").read_text()
    kafka.connector("PUT", "world/config", json.loads(re.findall("```json(.*?)```", page, re.S)[0]) | {
        "helenus.hosts": ",".join(HOSTS), "helenus.tables": "world.regions", "ssl.enabled": "true",
        "helenus.password": "Reader-2027", "ssl.truststore.type": "PEM", "ssl.truststore.location": authority,
        "topic.creation.default.replication.factor": "1", "topic.creation.default.partitions": "1"})


def events() -> list[Any]:
    return [value["payload"] for _, value in kafka.records("prod.world.regions") if value]


def sink() -> Rows:
    copy: Rows = {}
    for event in events():
        assert event["op"] in "rcud", event
        if event["op"] == "d":
            country, code = event["before"]["country"], event["before"]["code"]
            for key in [key for key in copy if key[0] == country and code in (None, key[1])]:
                del copy[key]
        else:
            copy[event["after"]["country"], event["after"]["code"]] = event["after"]
    return copy


def table() -> Rows:
    rows = majority.execute(
        SimpleStatement("SELECT * FROM world.regions", consistency_level=ConsistencyLevel.ALL))
    return {(row["country"], row["code"]): row for row in rows}


def write(host: str, level: str) -> None:
    draw = random.Random(host + level)
    while not done.wait(0.1):
        country, code, name, kind = draw.choice(REGIONS)
        mark, row = f" ({host} {level} {draw.randrange(10**6)})", "WHERE country = %s AND code = %s"
        (text, values), = draw.choices([
            (INSERT, (country, code, name + mark, kind + mark)),
            (f"UPDATE world.regions SET name = %s {row}", (name + mark, country, code)),
            (f"UPDATE world.regions SET type = %s {row}", (kind + mark, country, code)),
            (f"DELETE FROM world.regions {row}", (country, code)),
            ("DELETE FROM world.regions WHERE country = %s", (country,))], weights=(60, 50, 50, 39, 1))
        try:
            sessions[host].execute(
                SimpleStatement(text, consistency_level=ConsistencyLevel.name_to_value[level]), values)
            acknowledged[host, level] += 1
        except (DriverException, NoHostAvailable):
            failed[host, level] += 1


def down_nodes(host: str) -> list[str]:
    nodes = admin(host, LOGIN, "status")["datacenters"][0]["nodes"]
    return [node["address"] for node in nodes if node["status"] == "DOWN"]


def check_statements() -> None:
    wait_until("the node is marked down", lambda: down_nodes(HOSTS[0]) == HOSTS[2:])
    try:
        majority.execute("TRUNCATE world.other")
        raise AssertionError("TRUNCATE has succeeded")
    except Unavailable as error:
        assert HOSTS[2] in str(error), error
        say(f"TRUNCATE: {error}")
    assert majority.execute("SELECT * FROM world.other").one()
    warnings = majority.execute("DROP ROLE former").response_future.warnings
    assert HOSTS[2] in str(warnings), warnings
    say(f"DROP ROLE: {warnings}")


def write_through_cut() -> None:
    with ThreadPoolExecutor(len(HOSTS) * len(LEVELS)) as pool:
        writers = [pool.submit(write, host, level) for host in HOSTS for level in LEVELS]
        try:
            wait_until("changes in the topic", lambda: any(each["op"] != "r" for each in events()))
            with partition(nodes[2], nodes[:2]):
                acknowledged.clear()
                end = threading.Timer(options.seconds, done.set)
                end.daemon = True
                end.start()
                check_statements()
                for writer in writers:
                    writer.result()
        finally:
            done.set()
    say(f"during the cut, acknowledged: {dict(acknowledged)}; failed: {dict(failed)}")
    assert acknowledged[HOSTS[2], "LOCAL_ONE"] and failed[HOSTS[2], "QUORUM"]


def check_sink() -> None:
    wait_until("all nodes are up", lambda: not any(map(down_nodes, HOSTS)))
    say(f"the cut has ended, with {len(events())} events in the topic")
    differences: dict[object, object] = {}

    def is_equal() -> bool:
        with suppress(DriverException):
            rows, copy = table(), sink()
            differences.clear()
            differences.update({key: (rows.get(key), copy.get(key)) for key in rows.keys() | copy.keys()
                                if rows.get(key) != copy.get(key)})
            return not differences
        return False

    try:
        wait_until("the sink equals the table", is_equal, 90)
    except AssertionError:
        say(f"{len(differences)} rows differ; table and sink: {list(differences.values())[:10]}")
        raise
    late = sum(f"{HOSTS[2]} LOCAL_ONE" in str(row) for row in table().values())
    assert late
    say(f"the sink equals the table: {len(sink())} rows, {late} with a value written through {HOSTS[2]} at"
        f" LOCAL_ONE; events: {dict(Counter(each['op'] for each in events()))}")


if not is_in_private_network():
    build_kafka()
enter_private_network()
done = threading.Event()
acknowledged: Counter[tuple[str, str]] = Counter()
failed: Counter[tuple[str, str]] = Counter()
with workspace() as (work, cleanup):
    authority = str(work / "security/ca.pem")
    os.environ["HELENUS_SUPERUSER_PASSWORD"] = LOGIN[1]
    helenus("security", "init", "--dir", work / "security", "--hosts", ",".join(HOSTS))
    nodes = [HostedServer(cleanup, work, host) for host in HOSTS]
    for node in nodes:
        node.spawn("--config", f"{work}/security/{node.address}.yaml", "--seeds", HOSTS[0],
                   f"--set=admin_address={node.address}")
    kafka = Kafka(cleanup, work, PREFIX + "254")
    sessions = {node.address: connect(node.ready().address) for node in nodes}
    majority = sessions[HOSTS[0]]
    create_tables()
    kafka.await_worker()
    start_connector()
    wait_until("the snapshot", lambda: len(sink()) == len(REGIONS))
    say(f"the topic has the snapshot of {len(REGIONS)} rows")
    write_through_cut()
    check_sink()
