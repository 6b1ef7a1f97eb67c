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
import re
import ssl
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import request_grammar
import wire
from harness import SecureCluster, say, workspace
from request_grammar import Request

MIB = 1 << 20
SERVER_ERROR = 0
LOG_LINE = re.compile(r"\d{4}-|\tat |java|Terminating")
USER = ("generator", "generator")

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

    def post(self, request: Request) -> tuple[int, str]:
        """Returns the bytes in and out, and the error."""
        admin = http.client.HTTPSConnection(self.cluster.nodes[0], 7199, context=self.tls, timeout=120)
        login = base64.b64encode(":".join(self.cluster.superuser).encode()).decode()
        admin.request("POST", request.path, request.text,
                      {"Content-Type": "application/json", "Authorization": "Basic " + login})
        response = admin.getresponse()
        body = response.read()
        admin.close()
        assert response.status != 500 and b"SERVER_ERROR" not in body[-100:], body[:300]
        return len(request.text) + len(body), "" if response.status == 200 else body[:300].decode()


def send(connection: wire.Connection, request: Request) -> tuple[int, str]:
    """Returns the bytes in and out, and the last error."""
    before = connection.bytes
    opcode, body = wire.QUERY, wire.sized(request.text.encode()) + wire.options(request.named)
    responses = []
    if request.entries:
        prepared = connection.request(wire.PREPARE, wire.sized(request.text.encode()))
        if prepared.error is None:
            bound = [request.named[name] for name in re.findall(r":([a-z]+)", request.text)]
            entry = b"\x01" + prepared.prepared_id + wire.values(bound[:REQUEST_BYTES_MAX // 100_000])
            count = max(1, min(request.entries, REQUEST_BYTES_MAX // len(entry)))
            opcode = wire.BATCH
            body = b"\x01" + wire.short(count) + entry * count + wire.short(wire.QUORUM) + b"\0"
        responses.append(prepared)
    # The node stops reading from a client that sends more before it reads.
    copies = max(1, min(request.copies, 4 * MIB // len(body)))
    for stream in range(copies):
        connection.send(opcode, body, stream)
    for _ in range(copies):
        response = connection.receive()
        responses.append(wire.Response(response.body[:400], response.error))
    for response in responses:
        assert response.error != SERVER_ERROR, response.message
    return connection.bytes - before, responses[-1].message


def measure(nodes: Nodes, connection: wire.Connection, request: Request) -> tuple[float, str]:
    """Returns the cost as a share of what the request may cost, and a description."""
    for statement in request.before:
        connection.execute(statement)
    before = nodes.cost()
    if request.path:
        with ThreadPoolExecutor(request.copies) as senders:
            results = list(senders.map(nodes.post, [request] * request.copies))
        moved, error = sum(size for size, _ in results), results[-1][1]
    else:
        moved, error = send(connection, request)
    after = nodes.cost()
    for statement in request.after:
        connection.execute(statement)
    allocated, seconds = after.allocated - before.allocated, after.seconds - before.seconds
    touched = min(request.touched, REFUSED_BYTES_MAX) if error else request.touched
    size = moved + request.copies * touched * len(nodes.cluster.nodes)
    share = max(allocated / (request.copies * BASE_BYTES + size * BYTES_PER_BYTE),
                seconds / (request.copies * BASE_SECONDS + size * SECONDS_PER_BYTE))
    outcome = error[:170] or "done"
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


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--network", default="127.0.34.")
    parser.add_argument("--nodes", type=int, default=1)
    parser.add_argument("--seeds", default="1-80,927", help="ranges and numbers, such as 1-100,417")
    parser.add_argument("--minutes", type=float, help="stop after this time")
    parser.add_argument("--verbose", action="store_true", help="print every request")
    arguments = parser.parse_args()
    ranges = [[int(bound) for bound in part.split("-")] for part in arguments.seeds.split(",")]
    seeds = itertools.chain.from_iterable(range(bounds[0], bounds[-1] + 1) for bounds in ranges)
    failures = sent = 0
    with workspace() as (work, cleanup), ThreadPoolExecutor(1) as background:
        addresses = [f"{arguments.network}{i + 1}" for i in range(arguments.nodes)]
        functions = "user_defined_functions_enabled=true"
        nodes = Nodes(SecureCluster(cleanup, work / "cluster", addresses, functions))
        create(nodes)
        connections = [nodes.connect(USER, node) for node in range(arguments.nodes)]
        stop = threading.Event()
        reader = background.submit(read_until, nodes, stop)
        end = time.monotonic() + 60 * (arguments.minutes or float("inf"))
        try:
            for seed in itertools.takewhile(lambda _: time.monotonic() < end and not reader.done(), seeds):
                request = request_grammar.generate(seed)
                if len(request.text) > (MIB if request.path else REQUEST_BYTES_MAX):
                    continue
                shown = re.sub(r"(.{1,40}?)\1{5,}", r"\1…", request.text[:3000])[:200]
                name = f"seed {seed}, large {' and '.join(request.large)}: {request.path}{shown}"
                try:
                    share, cost = measure(nodes, connections[seed % len(connections)], request)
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
