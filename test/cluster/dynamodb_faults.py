#!/usr/bin/python3
"""Runs DynamoDB requests while nodes are paused, partitioned and killed, and a fourth bootstraps.

Checks that no update is lost, no transaction is partial, the indexes converge, and the stream has each change
once and in order per item. Items must expire although one node is down and the fourth has no DynamoDB port.
A backup is then restored into a new cluster, with the indexes.
Needs python3-cassandra, iproute2 and user namespaces.
"""

import json
import random
import signal
import threading
import time
from collections import Counter, defaultdict
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any

from harness import Server, helenus, say, wait_until, workspace
from private_network import PREFIX, HostedServer, enter_private_network, partition

PORT, TABLE = 8000, "bank.ledger-1"
ACCOUNTS = [f"account{i}" for i in range(8)]
COUNTERS = [f"counter{i}" for i in range(4)]
SESSIONS = [f"session{i}" for i in range(60)]
BALANCE = 1000
SIGNATURE = ("AWS4-HMAC-SHA256 Credential=test/20300101/us-east-1/dynamodb/aws4_request,"
             " SignedHeaders=host;x-amz-date, Signature=" + "0" * 64)
REJECTIONS = ("ConditionalCheckFailedException", "TransactionCanceledException",
              "TransactionConflictException")
Json = dict[str, Any]


class Failed(Exception):
    """The request may or may not have had its effect."""


class Rejected(Failed):
    """The request has had no effect."""


class Client:
    """Sends each request to a random node."""

    def __init__(self, nodes: list[Server]) -> None:
        self.nodes = nodes

    def call(self, operation: str, seconds: int = 15, **request: object) -> Json:
        is_stream = operation in ("DescribeStream", "GetShardIterator", "GetRecords")
        headers = {"X-Amz-Target": f"DynamoDB{'Streams' if is_stream else ''}_20120810.{operation}",
                   "Content-Type": "application/x-amz-json-1.0", "Authorization": SIGNATURE,
                   "X-Amz-Date": "20300101T000000Z"}
        try:
            with closing(HTTPConnection(random.choice(self.nodes).address, PORT, seconds)) as connection:
                connection.request("POST", "/", json.dumps(request).encode(), headers)
                response = connection.getresponse()
                body = json.load(response)
        except (OSError, HTTPException) as failure:
            raise Failed(failure) from failure
        error = body.get("__type", "").rpartition("#")[2]
        if error in REJECTIONS:
            raise Rejected(body)
        if response.status >= 500 or error == "ThrottlingException":
            raise Failed(body)
        assert response.status == 200, (operation, request, body)
        return body

    def table(self, operation: str, **request: object) -> Json:
        return self.call(operation, 60, TableName=TABLE, **request)

    def scan(self, **request: object) -> list[Json]:
        page = self.table("Scan", Limit=7, **request)
        items = page["Items"]
        while "LastEvaluatedKey" in page:
            page = self.table("Scan", Limit=7, ExclusiveStartKey=page["LastEvaluatedKey"], **request)
            items += page["Items"]
        return sorted(items, key=name_of)


def number(value: int) -> Json:
    return {"N": str(value)}


def key(name: str) -> Json:
    """Accounts share partitions, so that some transactions change several items of one."""
    return {"p": {"S": f"branch{ACCOUNTS.index(name) % 4}" if name in ACCOUNTS else name}, "id": {"S": name}}


def name_of(item: Json) -> str:
    return item["id"]["S"]


def schema(partition: str, sort: str) -> list[Json]:
    return [{"AttributeName": partition, "KeyType": "HASH"}, {"AttributeName": sort, "KeyType": "RANGE"}]


def create_table(client: Client) -> None:
    def index(name: str, partition: str) -> list[Json]:
        return [{"IndexName": name, "KeySchema": schema(partition, "amount"),
                 "Projection": {"ProjectionType": "ALL"}}]

    types = {"p": "S", "id": "S", "writer": "S", "amount": "N"}
    client.table("CreateTable", KeySchema=schema("p", "id"), BillingMode="PAY_PER_REQUEST",
                 AttributeDefinitions=[{"AttributeName": n, "AttributeType": t} for n, t in types.items()],
                 GlobalSecondaryIndexes=index("global", "writer"), LocalSecondaryIndexes=index("local", "p"),
                 StreamSpecification={"StreamEnabled": True, "StreamViewType": "NEW_AND_OLD_IMAGES"})
    client.table("UpdateTimeToLive", TimeToLiveSpecification={"Enabled": True, "AttributeName": "expires"})
    for name in ACCOUNTS + COUNTERS:
        client.table("PutItem", Item=key(name) | {"amount": number(BALANCE), "writer": {"S": "setup"}})


class Consumer:
    """Follows all shards, and often resumes from a sequence number."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.arn = client.table("DescribeTable")["Table"]["LatestStreamArn"]
        shards = client.call("DescribeStream", 60, StreamArn=self.arn)["StreamDescription"]["Shards"]
        self.iterators = {shard["ShardId"]: "" for shard in shards}
        self.sequence_numbers: dict[str, str] = {}
        self.items: dict[str, Json] = {}
        self.changed: dict[str, list[str]] = defaultdict(list)  # the items, by writer
        self.expired: list[str] = []

    def poll(self) -> None:
        shard = random.choice(list(self.iterators))
        last = self.sequence_numbers.get(shard)
        if not self.iterators[shard] or random.random() < 0.3:
            self.iterators[shard] = self.client.call(
                "GetShardIterator", StreamArn=self.arn, ShardId=shard, SequenceNumber=last,
                ShardIteratorType="AFTER_SEQUENCE_NUMBER" if last else "TRIM_HORIZON")["ShardIterator"]
        page = self.client.call("GetRecords", ShardIterator=self.iterators[shard],
                                Limit=random.choice((1, 3, 1000)))
        self.iterators[shard] = page["NextShardIterator"]
        for record in page["Records"]:
            change = record["dynamodb"]
            name = name_of(change["Keys"])
            assert int(change["SequenceNumber"]) > int(self.sequence_numbers.get(shard, 0)), record
            self.sequence_numbers[shard] = change["SequenceNumber"]
            previous = self.items.pop(name, None)
            assert change.get("OldImage") == previous, f"{record} follows {previous}"
            assert ("userIdentity" in record) == (record["eventName"] == "REMOVE"), record
            if "NewImage" in change:
                self.items[name] = change["NewImage"]
                self.changed[change["NewImage"]["writer"]["S"]].append(name)
            else:
                self.expired.append(name)

    def has_reached(self, items: list[Json]) -> bool:
        self.poll()
        return sorted(self.items.values(), key=name_of) == items


class Workload:
    """Every write stores a unique `writer` in its items, by which the stream shows its outcome."""

    def __init__(self, client: Client, consumer: Consumer) -> None:
        self.client, self.consumer = client, consumer
        self.amounts: dict[str, dict[str, int]] = {}  # by writer, what it adds to each item
        self.applied: dict[str, bool] = {}  # by writer, unless the outcome is unknown
        self.successes: Counter[str] = Counter()
        self.failures: Counter[str] = Counter()
        self.stop = threading.Event()
        self.steps = [self.add, self.compare_and_set, self.transfer, self.transfer, self.audit, consumer.poll]
        self.threads: list[Future[None]] = []

    def repeat(self, step: Callable[[], None]) -> None:
        while not self.stop.wait(0.05):
            try:
                step()
                self.successes[step.__name__] += 1
            except Failed as failure:
                self.failures[f"{step.__name__}: {failure}"[:200]] += 1

    def progress(self, when: str) -> None:
        def is_reached() -> bool:
            for thread in self.threads:
                if thread.done():
                    thread.result()
            return all((self.successes.copy() - before)[step.__name__] >= 5 for step in self.steps)

        before = self.successes.copy()
        self.failures.clear()
        try:
            wait_until(f"every kind of request succeeds {when}", is_reached)
        finally:
            say(f"{when}: {dict(self.successes)}; most failures: {self.failures.copy().most_common(3)}")

    def write(self, amounts: dict[str, int], expected: Json | None = None) -> None:
        writer = random.randbytes(8).hex()
        self.amounts[writer] = amounts
        updates: list[Json] = [
            {"TableName": TABLE, "Key": key(name), "UpdateExpression": "SET writer = :w ADD amount :n",
             "ExpressionAttributeValues": {":w": {"S": writer}, ":n": number(amount)}}
            for name, amount in amounts.items()]
        if expected:
            updates[0].update(UpdateExpression="SET writer = :w, amount = :old + :n",
                              ConditionExpression="amount = :old")
            updates[0]["ExpressionAttributeValues"][":old"] = expected
        try:
            if len(updates) == 1:
                self.client.call("UpdateItem", **updates[0])
            else:
                self.client.call("TransactWriteItems", TransactItems=[{"Update": each} for each in updates])
        except Rejected:
            self.applied[writer] = False
            raise
        self.applied[writer] = True

    def add(self) -> None:
        self.write({random.choice(COUNTERS): 1})

    def compare_and_set(self) -> None:
        name = random.choice(COUNTERS)
        item = self.client.call("GetItem", TableName=TABLE, Key=key(name), ConsistentRead=True)["Item"]
        self.write({name: 1}, item["amount"])

    def transfer(self) -> None:
        amount = random.randint(1, 50)
        self.write(dict(zip(random.sample(ACCOUNTS, 2), (amount, -amount))))

    def audit(self) -> None:
        gets = [{"Get": {"TableName": TABLE, "Key": key(name)}} for name in ACCOUNTS]
        found = self.client.call("TransactGetItems", TransactItems=gets)["Responses"]
        assert sum(int(each["Item"]["amount"]["N"]) for each in found) == BALANCE * len(ACCOUNTS), found

    def verify(self) -> None:
        expected = Counter(dict.fromkeys(ACCOUNTS + COUNTERS, BALANCE))
        for writer, amounts in self.amounts.items():
            changed = sorted(self.consumer.changed[writer])
            is_applied = self.applied.get(writer, bool(changed))
            assert changed == (sorted(amounts) if is_applied else []), (writer, amounts, is_applied, changed)
            expected.update(amounts if is_applied else {})
        stored = {name: int(item["amount"]["N"]) for name, item in self.consumer.items.items()}
        assert stored == dict(expected), (stored, expected)
        say(f"table and stream agree with {len(self.amounts)} writes,"
            f" {len(self.amounts) - len(self.applied)} of them with an unknown outcome")


def eventually(what: str, condition: Callable[[], object]) -> None:
    def is_met() -> object:
        with suppress(Failed):
            return condition()
        return False

    wait_until(what, is_met)


def index_status(client: Client) -> str:
    return client.table("DescribeTable")["Table"]["GlobalSecondaryIndexes"][0]["IndexStatus"]


def check_indexes(client: Client, items: list[Json]) -> None:
    for node in client.nodes:
        for index in "global", "local":
            eventually(f"the {index} index converges on {node.address}",
                       lambda: Client([node]).scan(IndexName=index) == items)


def main(work: Path, cleanup: ExitStack) -> None:
    def start(node: Server, seed: Server, has_port: bool = True) -> None:
        node.spawn("--seeds", seed.address, f"--set=backup_location={location}", "--set=archive_retention=0s",
                   "--set=dynamodb_expiry_interval=1s", *[f"--set=dynamodb_port={PORT}"] * has_port).ready()

    location = f"file://{work}/backups"
    first, second, third, fourth, *fresh = [HostedServer(cleanup, work, f"{PREFIX}{i}") for i in range(1, 7)]
    client = Client([first, second, third])
    for node in client.nodes:
        start(node, first)
    create_table(client)
    consumer = Consumer(client)
    load = Workload(client, consumer)
    with ThreadPoolExecutor(len(load.steps)) as pool, ExitStack() as running:
        running.callback(load.stop.set)
        load.threads = [pool.submit(load.repeat, step) for step in load.steps]
        load.progress("on three nodes")
        client.nodes = [first, second]
        third.process.send_signal(signal.SIGSTOP)
        load.progress("with a node paused")
        third.process.send_signal(signal.SIGCONT)
        client.nodes = [first, second, third]
        load.progress("after the pause")
        with partition(first, [second, third]):
            load.progress("with a node isolated")
        load.progress("after the partition")
        with partition(second, [third]):
            load.progress("with a link cut")
        second.kill()
        load.progress("with a node killed")
        start(second, first)
        load.progress("after its restart")
        start(fourth, first, has_port=False)
        load.progress("after a bootstrap")
    for thread in load.threads:
        thread.result()
    eventually("the stream reaches the table", lambda: consumer.has_reached(client.scan(ConsistentRead=True)))
    load.verify()
    items = client.scan(ConsistentRead=True)
    check_indexes(client, items)
    say("the indexes have converged")
    helenus("backup", "create", "--name", "ledger", "--host", first.address)

    client.nodes.remove(third.kill())
    for name in SESSIONS:
        client.table("PutItem", Item=key(name) | {"writer": {"S": name}, "expires": number(int(time.time()))})
    eventually("all sessions expire",
               lambda: consumer.has_reached(items) and sorted(consumer.expired) == sorted(SESSIONS))
    say("items expire with a node down")

    for node in first, second, fourth:
        node.kill()
    for node in fresh:
        start(node, fresh[0])
    helenus("backup", "restore", "--from", location, "--name", "ledger", "--host", fresh[0].address)
    client = Client([*fresh])
    assert client.scan(ConsistentRead=True) == items
    for node in fresh:  # a restore rebuilds indexes, and a global one refuses reads until then
        wait_until(f"the global index is active on {node.address}",
                   lambda: index_status(Client([node])) == "ACTIVE")
    check_indexes(client, items)
    restored = Consumer(client)
    assert restored.arn != consumer.arn, "a restored table has a new stream"
    restored.items = consumer.items
    Workload(client, restored).transfer()
    items = client.scan(ConsistentRead=True)
    eventually("the new stream has a transaction", lambda: restored.has_reached(items))
    check_indexes(client, items)
    say("a new cluster has the table, its indexes and a new stream")


if __name__ == "__main__":
    enter_private_network()
    with workspace(keep_on_failure=True) as (directory, stack):
        main(directory, stack)
