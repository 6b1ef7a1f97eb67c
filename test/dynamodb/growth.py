#!/usr/bin/python3
"""One secure node with a CQL and a DynamoDB table grows to two, three and five under load, and shrinks back.

No request may fail because of a join or a decommission. At each size, every node in turn is killed, erased
and replaced, and all acknowledged rows must be readable meanwhile. The joins to three nodes may stream at
most 2.2 times the data. Needs python3-cassandra.

    test/dynamodb/growth.py [NETWORK]      (default: 127.0.163)
"""

import itertools
import os
import shutil
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from endpoints import PORT, Endpoint, Json
from harness import Server, admin, say, wait_until, workspace

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster
from cassandra.policies import FallthroughRetryPolicy, WhiteListRoundRobinPolicy

NETWORK = sys.argv[1] if len(sys.argv) > 1 else "127.0.163"
LOGIN = ("cassandra", "the superuser's passphrase")
SETTINGS = ("authenticator=PasswordAuthenticator", "authorizer=CassandraAuthorizer", f"dynamodb_port={PORT}")
ROWS, ROW_BYTES = 400, 50_000
STREAMED_MAX = 2.2


class Client:
    """Sends all requests to one node, and retries none."""

    def __init__(self, cleanup: ExitStack, node: Server, key: tuple[str, str] | None) -> None:
        self.session = cleanup.enter_context(Cluster(
            [node.address], auth_provider=PlainTextAuthProvider(*LOGIN), protocol_version=4,
            load_balancing_policy=WhiteListRoundRobinPolicy([node.address]), connect_timeout=60,
            default_retry_policy=FallthroughRetryPolicy(), control_connection_timeout=60)).connect()
        self.session.default_timeout = 60
        self.session.default_consistency_level = ConsistencyLevel.QUORUM
        self.endpoint = Endpoint(node.address, key)

    def call(self, operation: str, **request: object) -> Json:
        response = self.endpoint.call(operation, {"TableName": "items", **request})
        assert "error" not in response, (operation, response)
        return response

    def write_row(self, k: int, size: int = 10) -> None:
        self.session.execute("INSERT INTO ks.rows (k, v) VALUES (%s, %s)", (k, os.urandom(size)))
        assert self.session.execute("SELECT k FROM ks.rows WHERE k = %s", (k,)).one(), k

    def write_item(self, k: int) -> None:
        key = {"k": {"N": str(k)}}
        self.call("PutItem", Item=key)
        assert "Item" in self.call("GetItem", Key=key, ConsistentRead=True), k

    def rows(self, level: int) -> set[int]:
        self.session.default_consistency_level = level
        return {row.k for row in self.session.execute("SELECT k FROM ks.rows")}

    def items(self, is_consistent: bool) -> set[int]:
        pages = [self.call("Scan", ConsistentRead=is_consistent)]
        while start := pages[-1].get("LastEvaluatedKey"):
            pages.append(self.call("Scan", ConsistentRead=is_consistent, ExclusiveStartKey=start))
        return {int(item["k"]["N"]) for page in pages for item in page["Items"]}


class Ring:
    def __init__(self, cleanup: ExitStack, work: Path) -> None:
        self.spares = [Server(cleanup, work, f"{NETWORK}.{n}") for n in range(1, 6)]
        self.nodes: list[Server] = []
        self.key: tuple[str, str] | None = None
        self.keys = itertools.count()
        self.rows: set[int] = set()  # the acknowledged ones, like the next
        self.items: set[int] = set()

    def spawn(self, node: Server, *settings: str) -> Server:
        seed = next((each for each in self.nodes if each is not node), node)
        return node.spawn(f"--seeds={seed.address}", *(f"--set={each}" for each in SETTINGS + settings),
                          HELENUS_SUPERUSER_PASSWORD=LOGIN[1], HELENUS_CLUSTER_SECRET="0123456789abcdef" * 4)

    def admin(self, node: Server, path: str, body: object = None) -> Any:
        return admin(node.address, LOGIN, path, body)

    def found(self) -> None:
        node = self.spawn(self.spares.pop(0)).ready()
        self.nodes.append(node)
        with ExitStack() as cleanup:
            session = Client(cleanup, node, None).session
            created = session.execute("CREATE ACCESS KEY FOR cassandra").one()
            self.key = created.access_key_id, created.secret_access_key
            session.execute("CREATE KEYSPACE ks")
            session.execute("CREATE TABLE ks.rows (k int PRIMARY KEY, v blob)")
            client = Client(cleanup, node, self.key)
            client.call("CreateTable", KeySchema=[{"AttributeName": "k", "KeyType": "HASH"}],
                        AttributeDefinitions=[{"AttributeName": "k", "AttributeType": "N"}],
                        BillingMode="PAY_PER_REQUEST")
            for k in itertools.islice(self.keys, ROWS):
                client.write_row(k, ROW_BYTES)
                client.write_item(k)
                self.rows.add(k)
                self.items.add(k)

    def stored_bytes(self) -> int:
        """One copy of the tables, while each node has all rows."""
        node = self.nodes[0]
        self.admin(node, "flush", {})
        return sum(file.stat().st_size for file in node.data.glob("**/*.sst"))

    @contextmanager
    def load(self, via: Server) -> Iterator[list[Exception]]:
        """Yields the failures."""
        stop, failures = threading.Event(), list[Exception]()

        def repeat(write: Callable[[int], None], acknowledged: set[int]) -> None:
            while not stop.wait(0.02):
                try:
                    write(k := next(self.keys))
                    acknowledged.add(k)
                except Exception as failure:
                    failures.append(failure)

        with ExitStack() as cleanup:
            client = Client(cleanup, via, self.key)
            threads = cleanup.enter_context(ThreadPoolExecutor())
            cleanup.callback(stop.set)
            threads.submit(repeat, client.write_row, self.rows)
            threads.submit(repeat, client.write_item, self.items)
            yield failures

    def statuses(self, via: Server) -> list[str]:
        return [f"{node['status']} {node['state']}"
                for datacenter in self.admin(via, "status")["datacenters"] for node in datacenter["nodes"]]

    def settle(self) -> None:
        def is_settled(node: Server) -> bool:
            return (self.statuses(node) == ["UP NORMAL"] * len(self.nodes)
                    and len(self.admin(node, "cluster")["members"]) >= min(3, len(self.nodes)))

        wait_until("the ring is stable", lambda: all(map(is_settled, self.nodes)))

    def grow(self, count: int) -> int:
        """Returns the bytes that the new nodes have received."""
        with self.load(self.nodes[0]) as failures:
            joiners = [self.spawn(self.spares.pop(0)) for _ in range(count)]
            self.nodes += [node.ready() for node in joiners]
            self.settle()
        assert not failures, failures
        return sum(self.admin(node, "streams")["bytes_received"] for node in joiners)

    def shrink(self) -> None:
        leaving = self.nodes.pop(0)
        with self.load(self.nodes[0]) as failures:
            self.admin(leaving, "decommission", {})
            leaving.stop()
            self.settle()
        assert not failures, failures

    def check(self, via: Server, has_quorum: bool) -> None:
        rows, items = set(self.rows), set(self.items)
        with ExitStack() as cleanup:
            client = Client(cleanup, via, self.key)
            assert not rows - client.rows(ConsistencyLevel.QUORUM if has_quorum else ConsistencyLevel.ONE)
            assert not items - client.items(has_quorum)

    def lose(self, node: Server) -> None:
        via = next(each for each in self.nodes if each is not node)
        with self.load(via):
            shutil.rmtree(node.kill().data)
            wait_until("the node is down", lambda: "DOWN NORMAL" in self.statuses(via))
            self.check(via, len(self.nodes) > 2)
            if len(self.nodes) == 2:
                self.admin(via, "metadata/recover", {"lost": [node.address]})
            self.spawn(node, f"replace_address={node.address}").ready()
            self.settle()

    def lose_each(self) -> None:
        for node in self.nodes:
            self.lose(node)
        say(f"{len(self.nodes)} nodes, each erased in turn: {len(self.rows)} rows, {len(self.items)} items")


def main() -> None:
    with workspace() as (work, cleanup):
        ring = Ring(cleanup, work)
        ring.found()
        streamed = 0.0
        for _ in range(2):
            stored = ring.stored_bytes()
            streamed += ring.grow(1) / stored
            ring.lose_each()
        say(f"growing to three nodes has streamed {streamed:.2f} times the data")
        assert streamed <= STREAMED_MAX
        ring.grow(2)
        while len(ring.nodes) > 1:
            ring.lose_each()
            ring.shrink()
        ring.check(ring.nodes[0], has_quorum=True)
        say("the last node has all rows and items")


if __name__ == "__main__":
    main()
