#!/usr/bin/python3
"""Sends generated requests (see request_grammar.py) to nodes with a 256 MiB heap, beside a client that
reads at QUORUM. Each request must be refused at a bounded cost, or cost in proportion to its bytes in, the
stored bytes that it touches and its bytes out. Cost is the nodes' allocated bytes and CPU time, so a busy
machine does not matter. No node may exit or report a server error, and the reader must get
no error.
"""

import argparse
import base64
import http.client
import itertools
import json
import re
import ssl
import sys
import threading
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import admin_grammar
import request_grammar
import wire
from admin_grammar import Route
from harness import SecureCluster, say, wait_until, workspace
from request_grammar import Request

MIB = 1 << 20
SERVER_ERROR = 0
LOG_LINE = re.compile(r"\d{4}-|\tat |java|Terminating")
CONNECTIONS = 12 + request_grammar.BESIDE_MAX
TEXTS = itertools.count()
USER = ("generator", "open-sesame")

# What any request may cost: a few times the limit of one request, and the nodes' background work.
BASE_BYTES, BASE_SECONDS = 160 * MIB, 2.5
# And per byte in, touched or out. A token of a few bytes becomes several objects of the parse tree.
BYTES_PER_BYTE, SECONDS_PER_BYTE = 300, 2e-6
# A request that is refused has not touched more than fits the limit.
REFUSED_BYTES_MAX = 2 * MIB
REQUEST_BYTES_MAX = 15 * MIB


@dataclass
class Cost:
    allocated: float
    seconds: float


class Nodes:
    def __init__(self, cluster: SecureCluster) -> None:
        self.cluster = cluster
        self.tls = ssl.create_default_context(cafile=cluster.authority)
        self.tls.check_hostname = False

    def connect(self, login: tuple[str, str], node: int = 0) -> wire.Connection:
        nodes = self.cluster.nodes
        return wire.Connection(nodes[node % len(nodes)], self.cluster.authority, login)

    def cost(self) -> Cost:
        total = Cost(0, 0)
        for address in self.cluster.nodes:
            metrics = http.client.HTTPConnection(address, 9180, timeout=120)
            metrics.request("GET", "/metrics")
            text = metrics.getresponse().read().decode()
            values = dict(re.findall(r"^(jvm_\w+|process_\w+) (\S+)", text, re.M))
            metrics.close()
            total.allocated += float(values["jvm_memory_allocated_bytes_total"])
            total.seconds += float(values["process_cpu_seconds_total"])
        return total

    def is_idle(self) -> bool:
        before = self.cost()
        time.sleep(1)
        return self.cost().allocated - before.allocated < BASE_BYTES / 4

    def call(self, request: Request) -> tuple[int, bytes]:
        """Returns the status and the body of the admin port's response."""
        admin = http.client.HTTPSConnection(self.cluster.nodes[0], 7199, context=self.tls, timeout=120)
        login = base64.b64encode(":".join(self.cluster.superuser).encode()).decode()
        admin.request(request.method, request.path, request.text,
                      {"Content-Type": "application/json", "Authorization": "Basic " + login})
        response = admin.getresponse()
        body = response.read()
        admin.close()
        return response.status, body

    def post(self, request: Request) -> tuple[int, str]:
        """Returns the bytes in and out, and the error."""
        status, body = self.call(request)
        assert status != 500 and b"SERVER_ERROR" not in body[-100:], (request.path, body[:300])
        return len(request.text) + len(body), "" if status == 200 else body[:300].decode()

    def routes(self) -> list[Route]:
        _, body = self.call(Request(method="GET", path="/v1/routes"))
        return admin_grammar.harmless(json.loads(body)["routes"])


def message(connection: wire.Connection, request: Request) -> tuple[int, bytes]:
    """The opcode and the body. A statement that cannot be prepared is sent as text."""
    text = wire.sized(request.text.encode())
    options = wire.options(request.named, -1 if request.form == "unpaged" else 5000)
    entry = b"\x00" + text
    if request.form != "query":
        prepared = connection.request(wire.PREPARE, text)
        assert prepared.error != SERVER_ERROR, prepared.message
        if prepared.error is not None:
            return wire.QUERY, text + options
        if not request.entries:
            return wire.EXECUTE, prepared.prepared_id + options
        entry = b"\x01" + prepared.prepared_id
    if not request.entries:
        return wire.QUERY, text + options
    bound = [request.named[name] for name in re.findall(r":([a-z]+)", request.text)]
    entry += wire.values(bound[:REQUEST_BYTES_MAX // max(map(len, [bytes(100_000), *bound]))])
    count = max(1, min(request.entries, REQUEST_BYTES_MAX // len(entry)))
    return wire.BATCH, b"\x01" + wire.short(count) + entry * count + wire.short(wire.QUORUM) + b"\0"


def responses(connection: wire.Connection, request: Request) -> Iterator[wire.Response]:
    copies = request.copies // request.connections
    if request.form == "prepare":
        end = connection.bytes + REQUEST_BYTES_MAX // request.connections
        for _ in itertools.takewhile(lambda _: connection.bytes < end, range(copies)):
            yield connection.request(wire.PREPARE, wire.sized(f"/*{next(TEXTS)}*/{request.text}".encode()))
        return
    opcode, body = message(connection, request)
    # The node stops reading from a client that sends more before it reads.
    copies = max(1, min(copies, 4 * MIB // len(body)))
    for stream in range(copies):
        connection.send(opcode, body, stream, wire.TRACING_FLAG if request.form == "traced" else 0)
    for _ in range(copies):
        yield connection.receive()


def send(connection: wire.Connection, request: Request) -> tuple[int, str]:
    """Returns the bytes in and out, and the last error."""
    before, error = connection.bytes, ""
    for response in responses(connection, request):
        assert response.error != SERVER_ERROR, response.message
        error = response.message
    return connection.bytes - before, error


def measure(nodes: Nodes, connections: list[wire.Connection], request: Request) -> tuple[float, str]:
    """Returns the cost as a share of what the request may cost, and a description."""
    for statement in request.before:
        connections[0].execute(statement)
    before = nodes.cost()
    together, unused = [request, *request.beside], iter(connections)
    with ThreadPoolExecutor(len(connections)) as senders:
        sent = [[senders.submit(nodes.post, each) for _ in range(each.copies)] if each.path
                else [senders.submit(send, next(unused), each) for _ in range(each.connections)]
                for each in together]
    size, errors = 0, []
    for each, futures in zip(together, sent, strict=True):
        errors.append(futures[-1].result()[1])
        touched = min(each.touched, REFUSED_BYTES_MAX) if errors[-1] else each.touched
        size += sum(future.result()[0] for future in futures)
        size += each.copies * touched * len(nodes.cluster.nodes)
    after = nodes.cost()
    for statement in request.after:
        connections[0].execute(statement)
    allocated, seconds = after.allocated - before.allocated, after.seconds - before.seconds
    copies = sum(each.copies for each in together)
    share = max(allocated / (copies * BASE_BYTES + size * BYTES_PER_BYTE),
                seconds / (copies * BASE_SECONDS + size * SECONDS_PER_BYTE))
    outcome = errors[0][:170] or "done"
    return share, f"{allocated / MIB:.0f} MiB and {seconds:.1f} s for {size / MIB:.1f} MiB: {outcome}"


def create(nodes: Nodes) -> None:
    admin = nodes.connect(nodes.cluster.superuser)
    factor = min(2, len(nodes.cluster.nodes))
    admin.execute("CREATE KEYSPACE g WITH replication = "
                  f"{{'class': 'NetworkTopologyStrategy', 'dc1': {factor}}}")
    for statement in request_grammar.schema():
        admin.execute(statement)
    for table in request_grammar.TABLES:
        for statement, bound in request_grammar.stored_rows(table):
            admin.execute(statement, bound)
    admin.execute("CREATE TABLE g.bystander (k int PRIMARY KEY)")
    admin.execute(f"CREATE ROLE {USER[0]} WITH LOGIN = true AND PASSWORD = '{USER[1]}'")
    admin.execute(f"GRANT ALL ON KEYSPACE g TO {USER[0]}")
    admin.execute(f"GRANT ALL ON ALL FUNCTIONS IN KEYSPACE g TO {USER[0]}")
    admin.close()


def read_until(nodes: Nodes, stop: threading.Event) -> int:
    """Reads through two connections to every node. Returns how many reads succeeded."""
    cluster = nodes.cluster
    connections = [nodes.connect(cluster.superuser, node) for node in range(2 * len(cluster.nodes))]
    reads = 0
    while not stop.wait(0.05):
        begun = time.monotonic()
        connections[reads % len(connections)].execute(f"SELECT k FROM g.bystander WHERE k = {reads}")
        assert time.monotonic() - begun < 10, "a read took longer than the Python driver waits"
        reads += 1
    return reads


def fits(request: Request) -> bool:
    return len(request.text) <= (MIB if request.path else REQUEST_BYTES_MAX)


def requests(seeds: str, routes: Sequence[Route]) -> Iterator[tuple[object, Request]]:
    for part in seeds.split(","):
        if part in request_grammar.KNOWN:
            yield part, request_grammar.known(part, routes)
        else:
            bounds = [int(bound) for bound in part.split("-")]
            for seed in range(bounds[0], bounds[-1] + 1):
                yield seed, request_grammar.generate(seed, routes)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--network", default="127.0.34.")
    parser.add_argument("--nodes", type=int, default=1)
    parser.add_argument("--seeds", default=",".join([*request_grammar.KNOWN, "2-60"]),
                        help="ranges, numbers and names of known requests, such as 1-100,417,many_keys")
    parser.add_argument("--minutes", type=float, help="stop after this time")
    parser.add_argument("--verbose", action="store_true", help="print every request")
    arguments = parser.parse_args()
    failures = sent = 0
    with workspace() as (work, cleanup), ThreadPoolExecutor(1) as background:
        addresses = [f"{arguments.network}{i + 1}" for i in range(arguments.nodes)]
        functions = "user_defined_functions_enabled=true"
        nodes = Nodes(SecureCluster(cleanup, work / "cluster", addresses, functions))
        create(nodes)
        connections = [[nodes.connect(USER, node) for _ in range(CONNECTIONS)]
                       for node in range(arguments.nodes)]
        stop = threading.Event()
        reader = background.submit(read_until, nodes, stop)
        end = time.monotonic() + 60 * (arguments.minutes or float("inf"))
        try:
            for seed, request in requests(arguments.seeds, nodes.routes()):
                if time.monotonic() >= end or reader.done():
                    break
                if not fits(request):
                    continue
                request.beside = list(filter(fits, request.beside))
                shown = re.sub(r"(.{1,40}?)\1{5,}", r"\1…", request.text[:3000])[:200]
                name = (f"seed {seed}, large {' and '.join(request.large)}, beside {len(request.beside)}, "
                        f"{request.path or request.form}: {shown}")
                try:
                    share, cost = measure(nodes, connections[sent % len(connections)], request)
                    if share > 1:  # perhaps with the flushes, hints and view updates of earlier requests
                        wait_until("the nodes are idle", nodes.is_idle)
                        share, cost = measure(nodes, connections[sent % len(connections)], request)
                except (OSError, AssertionError, http.client.HTTPException):
                    say(name)
                    for log in (work / "cluster").rglob("*.log"):
                        lines = log.read_text(errors="replace").splitlines()
                        print(*[line for line in lines if LOG_LINE.match(line)][-25:], sep="\n")
                    raise
                sent += 1
                failures += share > 1
                if share > 1 or arguments.verbose:
                    say(f"{'TOO COSTLY ' if share > 1 else ''}{name}\n         {cost}")
        finally:
            stop.set()
        say(f"{sent} requests, {failures} too costly; {reader.result()} reads beside them")
    sys.exit(1 if failures else 0)


if __name__ == "__main__":
    main()
