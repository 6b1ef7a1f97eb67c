#!/usr/bin/python3
"""Loses responses to boto3 on three secure nodes at replication factor 3, and kills a node under load.

Each retry goes to another node. Every call must be applied once, return its first result, and appear once
in the stream. Late attempts must undo nothing, and two calls with one id count as two.
Needs python3-boto3 and python3-cassandra.

    test/dynamodb/retries.py [NETWORK]      (default: 127.0.159)
"""

import itertools
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import boto3
from botocore.config import Config
from botocore.httpsession import URLLib3Session
from endpoints import PORT, Json
from harness import SecureCluster, say, wait_until, workspace

NETWORK = sys.argv[1] if len(sys.argv) > 1 else "127.0.159"
NODES = [f"{NETWORK}.{i}" for i in (1, 2, 3)]
TABLE = "accounts"
CLIENTS, ROUNDS_PER_PHASE = 6, 40
# More receipts than a partition's register lists.
LATER_WRITES = 100
ADD_ONE: Json = {"UpdateExpression": "ADD n :one", "ExpressionAttributeValues": {":one": {"N": "1"}}}


def connect(cluster: SecureCluster, key: Any, service: str = "dynamodb") -> Any:
    return boto3.Session(key.access_key_id, key.secret_access_key, region_name="us-east-1").client(
        service, endpoint_url=f"https://{NODES[0]}:{PORT}", verify=str(cluster.authority),
        config=Config(proxies={}, retries={"mode": "legacy", "max_attempts": 12}))


class LossyClient:
    """Sends each attempt to the next node, as a load balancer would, and discards each first response."""

    def __init__(self, api: Any, first_node: int) -> None:
        self.api = api
        self.nodes: Iterator[str] = itertools.islice(itertools.cycle(NODES), first_node, None)
        self.before_retry: Callable[[], object] = lambda: None
        self.invocation_id = ""  # replaces the SDK's
        api.meta.events.register_first("request-created.dynamodb", self.route)
        api.meta.events.register_first("needs-retry.dynamodb", self.lose_response)

    def route(self, request: Any, **_: object) -> None:
        request.url = f"https://{next(self.nodes)}:{PORT}/"
        if self.invocation_id:
            request.context["retries"]["invocation-id"] = self.invocation_id

    def lose_response(self, attempts: int, **_: object) -> int | None:
        """Returns the delay of the retry, or None to leave the decision to the SDK."""
        if attempts > 1:
            return None
        self.before_retry()
        return 0


def key_of(partition: str, name: str) -> Json:
    return {"p": {"S": partition}, "s": {"S": name}}


def add(api: Any, partition: str, name: str) -> int:
    response = api.update_item(TableName=TABLE, Key=key_of(partition, name), ReturnValues="ALL_NEW",
                               **ADD_ONE)
    return int(response["Attributes"]["n"]["N"])


def run_round(api: Any, client: int, number: int) -> int:
    """All clients share the partition key "tenant". Returns the new value of its shared counter."""
    item = key_of("tenant", f"order-{client}-{number}") | {"n": {"N": "1"}}
    key = {name: item[name] for name in "ps"}
    api.put_item(TableName=TABLE, Item=item, ConditionExpression="attribute_not_exists(p)")
    api.execute_statement(Statement=f"UPDATE {TABLE} SET n = n + 1 WHERE p = ? AND s = ?",
                          Parameters=list(key.values()))
    deleted = api.delete_item(TableName=TABLE, Key=key, ReturnValues="ALL_OLD")
    assert deleted.get("Attributes") == item | {"n": {"N": "2"}}, deleted
    api.transact_write_items(TransactItems=[
        {"Update": {"TableName": TABLE, "Key": each} | ADD_ONE}
        for each in (key_of("tenant", "transfers"), key_of(f"client-{client}", "transfers"))])
    return add(api, "tenant", "shared")


def stream_records(streams: Any, arn: str) -> Iterator[Json]:
    for shard in streams.describe_stream(StreamArn=arn)["StreamDescription"]["Shards"]:
        iterator = streams.get_shard_iterator(StreamArn=arn, ShardId=shard["ShardId"],
                                              ShardIteratorType="TRIM_HORIZON")["ShardIterator"]
        while (page := streams.get_records(ShardIterator=iterator, Limit=100))["Records"]:
            yield from (record["dynamodb"] for record in page["Records"])
            iterator = page["NextShardIterator"]


def check_stream(streams: Any, arn: str, writes: int) -> None:
    wait_until("the stream has every write", lambda: len(list(stream_records(streams, arn))) >= writes)
    records = list(stream_records(streams, arn))
    assert len(records) == writes, (len(records), writes)
    images: dict[tuple[str, str], Json | None] = defaultdict(lambda: None)
    for record in records:
        key = record["Keys"]["p"]["S"], record["Keys"]["s"]["S"]
        assert record.get("OldImage") == images[key], (record, images[key])
        images[key] = record.get("NewImage")


def load_with_kill(cluster: SecureCluster, key: Any, plain: Any) -> int:
    """Returns the number of item writes."""
    results: list[int] = []
    done = threading.Event()

    def client(number: int, api: Any) -> int:
        rounds = 0
        while not done.is_set():
            results.append(run_round(api, number, rounds))
            rounds += 1
        return rounds

    def await_progress() -> None:
        goal = len(results) + ROUNDS_PER_PHASE
        wait_until("the clients make progress",
                   lambda: len(results) >= goal or any(each.done() for each in clients))

    apis = [LossyClient(connect(cluster, key), number).api for number in range(CLIENTS)]
    with ThreadPoolExecutor(CLIENTS) as pool:
        clients = [pool.submit(client, number, api) for number, api in enumerate(apis)]
        try:
            await_progress()
            cluster.command("kill", NODES[2])
            await_progress()
        finally:
            done.set()
    rounds = [each.result() for each in clients]
    assert sorted(results) == list(range(1, sum(rounds) + 1)), sorted(results)
    expected = {(f"client-{number}", "transfers"): count for number, count in enumerate(rounds)}
    expected |= {("tenant", name): sum(rounds) for name in ("shared", "transfers")}
    found = {(item["p"]["S"], item["s"]["S"]): int(item["n"]["N"])
             for item in plain.scan(TableName=TABLE, ConsistentRead=True)["Items"]}
    assert found == expected, (found, expected)
    return 6 * sum(rounds)


def retry_after_later_writes(cluster: SecureCluster, key: Any, plain: Any) -> None:
    """The first attempt's coordinator dies, and the retry has to find its receipt in an SSTable."""
    def bury_receipt() -> None:
        for _ in range(LATER_WRITES):
            add(plain, "busy", "n")
        for node in NODES:
            cluster.admin(node, "flush", {})
        cluster.command("kill", NODES[1])

    client = LossyClient(connect(cluster, key), 1)
    client.before_retry = bury_receipt
    assert add(client.api, "busy", "n") == 1
    assert add(plain, "busy", "n") == LATER_WRITES + 2


def repeat_unconditional_writes(cluster: SecureCluster, key: Any, plain: Any) -> None:
    """Another write precedes each retry. Then each live node gets a copy of the first attempt."""
    item = key_of("late", "item")
    later = item | {"n": {"N": "7"}}
    client = LossyClient(connect(cluster, key), 0)
    client.nodes = itertools.cycle([NODES[0], NODES[2]])
    client.before_retry = lambda: plain.put_item(TableName=TABLE, Item=later)
    sent: list[Any] = []
    client.api.meta.events.register("before-send.dynamodb", lambda request, **_: sent.append(request))
    balancer = URLLib3Session(verify=str(cluster.authority))
    delete = {"Statement": f"DELETE FROM {TABLE} WHERE p = ? AND s = ?", "Parameters": list(item.values())}
    writes: list[tuple[str, Json]] = [
        ("put_item", {"TableName": TABLE, "Item": item}),
        ("delete_item", {"TableName": TABLE, "Key": item}),
        ("update_item", {"TableName": TABLE, "Key": item, "UpdateExpression": "REMOVE n"}),
        ("batch_write_item", {"RequestItems": {TABLE: [{"PutRequest": {"Item": item}}]}}),
        ("execute_statement", delete),
        ("batch_execute_statement", {"Statements": [delete]})]
    for operation, request in writes:
        sent.clear()
        getattr(client.api, operation)(**request)
        first = sent[0]
        first.headers["Host"] = first.url.split("/")[2]  # it is signed
        for node in (NODES[0], NODES[2]):
            first.url = f"https://{node}:{PORT}/"
            assert balancer.send(first).status_code == 200
        assert plain.get_item(TableName=TABLE, Key=item, ConsistentRead=True).get("Item") == later, operation


def share_an_id(cluster: SecureCluster, keys: list[Any]) -> None:
    app, other = (LossyClient(connect(cluster, key), 0) for key in keys)
    app.invocation_id = other.invocation_id = "the-same-id"
    assert [add(each.api, "roles", "n") for each in (app, other)] == [1, 2]
    second = int(time.time())
    wait_until("a request gets another date", lambda: int(time.time()) > second)
    assert [add(each.api, "roles", "n") for each in (app, other)] == [3, 4]


def main(work: Path, cleanup: ExitStack) -> None:
    cluster = SecureCluster(cleanup, work / "cluster", NODES, f"dynamodb_port={PORT}")
    session = cluster.connect()
    session.execute("CREATE KEYSPACE dynamodb"
                    " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}")
    keys = []
    for role in ("app", "other"):
        session.execute(f"CREATE ROLE {role} WITH LOGIN = true")
        session.execute(f"GRANT ALL ON KEYSPACE dynamodb TO {role}")
        keys.append(session.execute(f"CREATE ACCESS KEY FOR {role}").one())
    plain = connect(cluster, keys[0])
    arn = plain.create_table(
        TableName=TABLE, BillingMode="PAY_PER_REQUEST",
        KeySchema=[{"AttributeName": "p", "KeyType": "HASH"}, {"AttributeName": "s", "KeyType": "RANGE"}],
        AttributeDefinitions=[{"AttributeName": name, "AttributeType": "S"} for name in "ps"],
        StreamSpecification={"StreamEnabled": True, "StreamViewType": "NEW_AND_OLD_IMAGES"},
    )["TableDescription"]["LatestStreamArn"]

    writes = load_with_kill(cluster, keys[0], plain)
    say(f"{writes} writes were applied once each, through a kill")
    cluster.command("restart", NODES[2])
    check_stream(connect(cluster, keys[0], "dynamodbstreams"), arn, writes)
    say("the stream has each of them once, and each old image is the previous new image")

    share_an_id(cluster, keys)
    say("calls with one invocation id are applied separately")

    client = LossyClient(connect(cluster, keys[0]), 0)
    client.before_retry = lambda: session.execute(f"TRUNCATE dynamodb.{TABLE}")
    assert add(client.api, "roles", "n") == 5
    assert not plain.scan(TableName=TABLE, ConsistentRead=True)["Items"]
    say("a retry does not undo a truncation")

    retry_after_later_writes(cluster, keys[0], plain)
    say("a retry finds its receipt after later writes, a flush and its coordinator's death")

    repeat_unconditional_writes(cluster, keys[0], plain)
    say("with a node down, no repeated write undoes a later one")


if __name__ == "__main__":
    with workspace() as (directory, stack):
        main(directory, stack)
