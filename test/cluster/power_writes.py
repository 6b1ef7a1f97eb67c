"""The kinds of write that test_power_cut.py sends. Each write has a number, by which it is found again."""

import random
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

import boto3
from botocore.config import Config

from cassandra import ConsistencyLevel
from cassandra.query import SimpleStatement

DYNAMODB_PORT = 8000
LARGE_SIZES = (5_000, 20_000, 100_000, 100_000, 700_000)
HOT_PARTITIONS = 2
SCHEMA = (
    *(f"CREATE TABLE k.{name} (id int PRIMARY KEY)" for name in ("plain", "left", "right", "lwt", "loaded")),
    "CREATE TABLE k.large (id int PRIMARY KEY, v blob)",
    "CREATE TABLE k.deleted (id int, c int, PRIMARY KEY (id, c))",
    "CREATE TABLE k.counts (p int, id int, n counter, PRIMARY KEY (p, id))",
    "CREATE TABLE k.base (p int, id int, v int, PRIMARY KEY (p, id))",
    "CREATE MATERIALIZED VIEW k.by_v AS SELECT * FROM k.base"
    " WHERE v IS NOT NULL AND p IS NOT NULL AND id IS NOT NULL PRIMARY KEY (v, p, id)",
    "CREATE TABLE k.fed (id int PRIMARY KEY) WITH cdc = {'enabled': true}",
    "CREATE KEYSPACE single WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
    "CREATE TABLE single.hinted (id int PRIMARY KEY)",
)


@dataclass
class Clients:
    cql: Any
    dynamodb: Any

    def rows(self, query: str, page_rows: int = 5000) -> Iterable[Any]:
        return self.cql.execute(SimpleStatement(query, fetch_size=page_rows))

    def ids(self, table: str) -> set[int]:
        return {row.id for row in self.rows(f"SELECT id FROM {table}")}


@dataclass
class Kind:
    write: Callable[[Clients, int], object]
    stored: Callable[[Clients], set[int]]
    # A part of the write may arrive later, from a hint or from the catch-up of a view.
    is_eventual: bool = False


def dynamodb_client(address: str, key_id: str, secret: str) -> Any:
    return boto3.client("dynamodb", "us-east-1", endpoint_url=f"http://{address}:{DYNAMODB_PORT}",
                        aws_access_key_id=key_id, aws_secret_access_key=secret,
                        config=Config(retries={"max_attempts": 0}, proxies={}))


def create_schema(clients: Clients, replicas: int) -> None:
    for keyspace in "k", "dynamodb":
        clients.cql.execute(f"CREATE KEYSPACE {keyspace} WITH replication ="
                            f" {{'class': 'NetworkTopologyStrategy', 'datacenter1': {replicas}}}")
    for statement in SCHEMA:
        clients.cql.execute(statement)
    clients.dynamodb.create_table(TableName="items", BillingMode="PAY_PER_REQUEST",
                                  AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "N"}],
                                  KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}])


def cql(template: str, consistency: int = ConsistencyLevel.QUORUM) -> Callable[[Clients, int], object]:
    return lambda clients, n: clients.cql.execute(
        SimpleStatement(template.format(n=n, hot=n % HOT_PARTITIONS), consistency_level=consistency))


def delete(clients: Clients, n: int) -> None:
    """The row that remains tells a deletion from a lost insert."""
    clients.cql.execute(f"BEGIN UNLOGGED BATCH INSERT INTO k.deleted (id, c) VALUES ({n}, 0);"
                        f" INSERT INTO k.deleted (id, c) VALUES ({n}, 1); APPLY BATCH")
    clients.cql.execute(f"DELETE FROM k.deleted WHERE id = {n} AND c = 1")


def deleted(clients: Clients) -> set[int]:
    rows = {(row.id, row.c) for row in clients.rows("SELECT id, c FROM k.deleted")}
    return {n for n, _ in rows if (n, 1) not in rows}


def large_value(n: int) -> bytes:
    draw = random.Random(n)
    return draw.randbytes(draw.choice(LARGE_SIZES))


def write_large(clients: Clients, n: int) -> None:
    clients.cql.execute(clients.cql.prepare("INSERT INTO k.large (id, v) VALUES (?, ?)"), (n, large_value(n)))


def put_item(clients: Clients, n: int) -> None:
    clients.dynamodb.put_item(TableName="items", Item={"id": {"N": str(n)}})


def items(clients: Clients) -> set[int]:
    pages = clients.dynamodb.get_paginator("scan").paginate(TableName="items", ConsistentRead=True)
    return {int(item["id"]["N"]) for page in pages for item in page["Items"]}


KINDS = {
    "plain": Kind(cql("INSERT INTO k.plain (id) VALUES ({n})"), lambda clients: clients.ids("k.plain")),
    "delete": Kind(delete, deleted),
    "counter": Kind(cql("UPDATE k.counts SET n = n + 1 WHERE p = {hot} AND id = {n}"),
                    lambda clients: {row.id for row in clients.rows("SELECT * FROM k.counts") if row.n == 1}),
    "logged batch": Kind(cql("BEGIN BATCH INSERT INTO k.left (id) VALUES ({n});"
                             " INSERT INTO k.right (id) VALUES ({n}); APPLY BATCH"),
                         lambda clients: clients.ids("k.left") & clients.ids("k.right")),
    "view": Kind(cql("UPDATE k.base SET v = {n} WHERE p = {hot} AND id = {n}"),
                 lambda clients: clients.ids("k.base") & clients.ids("k.by_v"), is_eventual=True),
    "change feed": Kind(cql("INSERT INTO k.fed (id) VALUES ({n})"),
                        lambda clients: clients.ids("k.fed") & clients.ids("CHANGES OF k.fed")),
    "LWT": Kind(cql("INSERT INTO k.lwt (id) VALUES ({n}) IF NOT EXISTS"),
                lambda clients: clients.ids("k.lwt")),
    "PutItem": Kind(put_item, items),
    "large value": Kind(write_large, lambda clients: {
        row.id for row in clients.rows("SELECT * FROM k.large", 10) if row.v == large_value(row.id)}),
    # While a node is down, the writes of its keys are only hints.
    "ANY": Kind(cql("INSERT INTO single.hinted (id) VALUES ({n})", ConsistencyLevel.ANY),
                lambda clients: clients.ids("single.hinted"), is_eventual=True),
}
