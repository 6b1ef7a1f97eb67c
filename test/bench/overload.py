#!/usr/bin/env python3
"""Measures completed requests a second as the requests in flight grow far beyond saturation.

Clients keep a fixed number of requests in flight through the first node, at QUORUM: CQL on four
connections, and the DynamoDB API on one connection for each. Another client reads one row every 20 ms, and
its slowest response shows whether cheap requests starve. The clients share the machine with the nodes, so
the result is also given for each second of the nodes' CPU time, without their JIT compilers. A share is
relative to the best step of its workload.
"""

import argparse
import json
import os
import random
import resource
import selectors
import socket
import time
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass, field

from dynamodb_designs import HEADERS
from nodes import LAUNCHER, Cql, cpu_nanos, nanos_since, start_node, workspace
from wire import ALL, EXECUTE, HEADER, Connection, int32, options

DYNAMODB_PORT = 8000
CQL_CONNECTIONS = 4
PARTITIONS, ROWS, ITEMS = 5, 3000, 600
PROBE_SECONDS = 0.02
DRAIN_SECONDS = 60
SCRATCH = bytearray(1 << 20)


@dataclass
class Tally:
    completed: int = 0
    errors: Counter[str] = field(default_factory=Counter)
    slowest_error: float = 0
    slowest: float = 0


class Client:
    """Skips the bodies of responses, because a driver would take more CPU time than the nodes."""

    def __init__(self, link: socket.socket, request: Callable[[], bytes]) -> None:
        link.setblocking(False)
        self.link, self.request = link, request
        self.tally = Tally()
        self.sent: dict[int, float] = {}
        self.unsent = bytearray()
        self.head = b""
        self.body_left = 0
        self.response: tuple[int, str] | None = None

    def frame(self, stream: int) -> bytes:
        raise NotImplementedError

    def parse(self, data: bytes) -> tuple[int, int, str] | None:
        """Returns the length, stream and error of the first response; None if its head is incomplete."""
        raise NotImplementedError

    def send(self, stream: int) -> None:
        self.sent[stream] = time.monotonic()
        self.unsent += self.frame(stream)

    def flush(self) -> None:
        try:
            del self.unsent[:self.link.send(self.unsent)]
        except BlockingIOError:
            pass

    def receive(self) -> list[int]:
        """Returns the streams whose responses are complete."""
        size, at, ended = self.link.recv_into(SCRATCH), 0, []
        if not size:
            raise ConnectionError("the node closed a connection")
        while at < size:
            if not self.response:
                part = SCRATCH[at:min(size, at + 1024)]
                if not (parsed := self.parse(self.head + part)):
                    self.head, at = self.head + part, at + len(part)
                    continue
                self.body_left, self.response, self.head = parsed[0] - len(self.head), parsed[1:], b""
            skipped = min(self.body_left, size - at)
            self.body_left, at = self.body_left - skipped, at + skipped
            if not self.body_left:
                ended.append(self.count(*self.response))
                self.response = None
        return ended

    def count(self, stream: int, error: str) -> int:
        seconds = time.monotonic() - self.sent.pop(stream)
        if error:
            self.tally.errors[error] += 1
            self.tally.slowest_error = max(self.tally.slowest_error, seconds)
        else:
            self.tally.completed += 1
            self.tally.slowest = max(self.tally.slowest, seconds)
        return stream


class CqlClient(Client):
    def __init__(self, address: str, request: Callable[[], bytes]) -> None:
        connection = Connection(address)
        connection.input.close()
        super().__init__(connection.socket, request)

    def frame(self, stream: int) -> bytes:
        body = self.request()
        return HEADER.pack(4, 0, stream, EXECUTE, len(body)) + body

    def parse(self, data: bytes) -> tuple[int, int, str] | None:
        if len(data) < HEADER.size + 4:
            return None
        _, _, stream, opcode, length = HEADER.unpack_from(data)
        code = data[HEADER.size + 2:HEADER.size + 4]
        return HEADER.size + length, stream, "" if opcode else f"0x{code.hex()}"


class DynamoClient(Client):
    def __init__(self, address: str, request: Callable[[], bytes]) -> None:
        super().__init__(socket.create_connection((address, DYNAMODB_PORT)), request)

    def frame(self, stream: int) -> bytes:
        return self.request()

    def parse(self, data: bytes) -> tuple[int, int, str] | None:
        head, found, _ = data.partition(b"\r\n\r\n")
        if not found:
            return None
        length = int(head.lower().partition(b"content-length:")[2].split()[0])
        status = head[9:12].decode()
        return len(head) + 4 + length, 0, "" if status == "200" else f"HTTP {status}"


def http(operation: str, body: object) -> bytes:
    data = json.dumps(body).encode()
    headers = HEADERS | {"X-Amz-Target": f"DynamoDB_20120810.{operation}", "Content-Length": str(len(data))}
    lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    return f"POST / HTTP/1.1\r\n{lines}\r\n".encode() + data


class Load:
    def __init__(self, clients: list[Client], depth: int, probe: Client) -> None:
        self.clients, self.probe, self.probed = clients, probe, 0.0
        self.selector = selectors.DefaultSelector()
        self.writing = set(clients)
        for client in (*clients, probe):
            self.selector.register(client.link, selectors.EVENT_READ, client)
        for client in clients:
            for stream in range(depth):
                client.send(stream)

    def run(self, seconds: float, repeat: bool = True) -> Tally:
        """Without `repeat` it ends when all requests have their response."""
        tally, self.probe.tally, end = Tally(), Tally(), time.monotonic() + seconds
        for client in self.clients:
            client.tally = tally
        while (now := time.monotonic()) < end and (repeat or any(client.sent for client in self.clients)):
            if not self.probe.sent and now - self.probed > PROBE_SECONDS:
                self.probed = now
                self.probe.send(0)
                self.probe.flush()
            for client in self.writing:
                client.flush()
            self.writing = {client for client in self.writing if client.unsent}
            for key, _ in self.selector.select(0.001 if self.writing else PROBE_SECONDS):
                for stream in key.data.receive():
                    if repeat and key.data is not self.probe:
                        key.data.send(stream)
                        self.writing.add(key.data)
        return tally

    def close(self) -> None:
        self.run(DRAIN_SECONDS, repeat=False)
        for client in (*self.clients, self.probe):
            client.link.close()
        self.selector.close()


def call(address: str, request: bytes) -> None:
    client = DynamoClient(address, lambda: request)
    with client.link:
        client.link.setblocking(True)
        client.send(0)
        client.flush()
        while not client.receive():
            pass
    if client.tally.errors:
        raise RuntimeError(f"{request[:400]!r}: {client.tally.errors}")


def workloads(address: str, nodes: int) -> dict[str, Callable[[], bytes]]:
    """Loads the data, and returns what makes a request of each workload."""
    cql = Cql(address)
    cql.query("CREATE KEYSPACE k WITH replication = "
              f"{{'class': 'NetworkTopologyStrategy', 'datacenter1': {nodes}}}")
    for table in ("t", "w"):
        cql.query(f"CREATE TABLE k.{table} (p int, c int, v blob, PRIMARY KEY (p, c))")
    for p in range(PARTITIONS):
        for first in range(0, ROWS, 100):
            rows = (f"INSERT INTO k.t (p, c, v) VALUES ({p}, {c}, 0x{os.urandom(60).hex()});"
                    for c in range(first, first + 100))
            cql.query(f"BEGIN UNLOGGED BATCH {' '.join(rows)} APPLY BATCH", ALL)

    def statement(text: str, *limits: int | bytes) -> Callable[[], bytes]:
        prepared = cql.prepare(text)
        return lambda: prepared + options([int32(random.randrange(each)) if isinstance(each, int) else each
                                           for each in limits])

    def item(p: int, c: int) -> dict[str, object]:
        return {"p": {"N": str(p)}, "c": {"N": str(c)}, "v": {"S": os.urandom(100).hex()}}

    for table in ("items", "written"):
        call(address, http("CreateTable", {
            "TableName": table, "BillingMode": "PAY_PER_REQUEST",
            "AttributeDefinitions": [{"AttributeName": name, "AttributeType": "N"} for name in "pc"],
            "KeySchema": [{"AttributeName": "p", "KeyType": "HASH"},
                          {"AttributeName": "c", "KeyType": "RANGE"}]}))

    def batch(table: str, p: int, first: int) -> bytes:
        return http("BatchWriteItem", {"RequestItems": {
            table: [{"PutRequest": {"Item": item(p, c)}} for c in range(first, first + 25)]}})

    for p in range(PARTITIONS):
        for first in range(0, ITEMS, 25):
            call(address, batch("items", p, first))
    queries = [http("Query", {"TableName": "items", "ConsistentRead": True,
                              "KeyConditionExpression": "p = :p",
                              "ExpressionAttributeValues": {":p": {"N": str(p)}}})
               for p in range(PARTITIONS)]
    batches = [batch("written", p, 0) for p in range(2000)]
    return {
        "point": statement("SELECT * FROM k.t WHERE p = ? AND c = ?", PARTITIONS, ROWS),
        "read": statement("SELECT * FROM k.t WHERE p = ? AND c >= ?", PARTITIONS, ROWS // 3),
        "count": statement("SELECT count(v) FROM k.t WHERE p = ? AND c >= ?", PARTITIONS, ROWS // 3),
        "scan": statement("SELECT * FROM k.t WHERE c = ? ALLOW FILTERING", ROWS),
        "dynamodb-query": lambda: random.choice(queries),
        "dynamodb-batch": lambda: random.choice(batches),
        "write": statement("INSERT INTO k.w (p, c, v) VALUES (?, ?, ?)", 10_000, 10, os.urandom(100)),
        "large-write": statement("INSERT INTO k.w (p, c, v) VALUES (?, ?, ?)", 100, 10, os.urandom(20_000)),
        "lwt": statement("UPDATE k.w SET v = ? WHERE p = ? AND c = 11 IF v != 0x00", os.urandom(100),
                         100_000),
    }


def measure(name: str, requests: dict[str, Callable[[], bytes]], address: str, pids: list[int],
            arguments: argparse.Namespace) -> None:
    def start(in_flight: int) -> Load:
        probe = CqlClient(address, requests["point"])
        if name.startswith("dynamodb"):
            return Load([DynamoClient(address, requests[name]) for _ in range(in_flight)], 1, probe)
        return Load([CqlClient(address, requests[name]) for _ in range(CQL_CONNECTIONS)],
                    in_flight // CQL_CONNECTIONS, probe)

    best: dict[int, tuple[int, float, float, Tally, Tally]] = {}
    for index, in_flight in enumerate(arguments.in_flight * arguments.rounds):
        load = start(in_flight)
        load.run(arguments.settle + (arguments.warm_up if index == 0 else 0))
        before = cpu_nanos(pids)
        tally = load.run(arguments.seconds)
        cpu_seconds = nanos_since(before, pids) / 1e9
        step = (in_flight, tally.completed / arguments.seconds, tally.completed / cpu_seconds, tally,
                load.probe.tally)
        best[in_flight] = max(step, best.get(in_flight, step), key=lambda each: each[2])
        load.close()
    steps = best.values()
    best_rate, best_per_cpu = max(step[1] for step in steps), max(step[2] for step in steps)
    for in_flight, rate, per_cpu, tally, probe in steps:
        errors = ", ".join(f"{count} × {error}" for error, count in tally.errors.items())
        print(f"| {name} | {in_flight} | {rate:.0f} ({rate / best_rate:.0%}) |",
              f"{per_cpu:.0f} ({per_cpu / best_per_cpu:.0%}) |",
              f"{tally.slowest:.2f} | {errors and f'{errors}, within {tally.slowest_error:.2f} s'} |",
              f"{probe.slowest * 1e3:.0f}{' and errors' if probe.errors else ''} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("workloads", nargs="*", help="point, read, count, scan, dynamodb-query, "
                        "dynamodb-batch, write, large-write or lwt; all by default")
    parser.add_argument("--nodes", type=int, default=1)
    parser.add_argument("--in-flight", type=int, nargs="+", default=[16, 160, 1024, 4096])
    parser.add_argument("--seconds", type=float, default=10, help="of each step")
    parser.add_argument("--rounds", type=int, default=2, help="the best one for its CPU time counts")
    parser.add_argument("--settle", type=float, default=7, help="seconds before each step")
    parser.add_argument("--warm-up", type=float, default=10, help="seconds before each workload")
    parser.add_argument("--launcher", default=LAUNCHER)
    arguments = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    os.environ.setdefault("HELENUS_JVM_OPTS", "-Xmx1g")
    with workspace(small_jvms=False) as (work, _), ExitStack() as stack:
        addresses = [f"127.0.119.{number + 1}" for number in range(arguments.nodes)]
        pids = [start_node(stack, arguments.launcher, work, address, addresses[0],
                           f"dynamodb_port={DYNAMODB_PORT}")
                for address in addresses]
        requests = workloads(addresses[0], arguments.nodes)
        print("| workload | in flight | completed a second | a CPU second | slowest, s | errors |",
              "slowest cheap read, ms |")
        print("|---|--:|--:|--:|--:|---|--:|")
        for name in arguments.workloads or requests:
            measure(name, requests, addresses[0], pids, arguments)


if __name__ == "__main__":
    main()
