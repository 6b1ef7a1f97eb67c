#!/usr/bin/env python3
"""The CPU time of a prepared write by kind of thread, with its flushes and compactions but without the JIT.

With --baseline, a node of that release gets the same rows in alternating slices. With --processors, the node
sizes its pools as on a host with that many, and the busiest thread's share limits the cores that one table
can use. With --replicas, that many nodes each store every row, and writes use QUORUM. The rows have 100
bytes, and arrive in batches of 128 on each connection. Linux only."""

import argparse
import os
import random
import struct
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from pathlib import Path

from nodes import LAUNCHER, Cql, admin, cpu_nanos, release_launcher, start_node

IN_FLIGHT, SLICE_ROWS, SENSORS = 128, 1 << 16, 1_000
ONE, QUORUM, RESULT, EXECUTE = 1, 4, 8, 10
RESPONSE_BYTES = 13
STRATEGIES = {"series": "TimeWindowCompactionStrategy", "random": "SizeTieredCompactionStrategy"}
SEPARATE = "helenus-commitl"  # the agents, each of which has a job of its own


class Cluster:
    def __init__(self, pids: dict[str, int], table: str, has_feed: bool, connections: int) -> None:
        self.addresses, self.pids = list(pids), list(pids.values())
        self.clients = [Cql(self.addresses[number % len(pids)]) for number in range(connections)]
        first = self.clients[0]
        first.query("CREATE KEYSPACE b WITH replication ="
                    f" {{'class': 'SimpleStrategy', 'replication_factor': {len(pids)}}}", ONE)
        first.query("CREATE TABLE b.t (k bigint, at bigint, v blob, PRIMARY KEY (k, at))"
                    f" WITH compaction = {{'class': '{STRATEGIES[table]}'}}"
                    + (" AND cdc = {'enabled': true}" if has_feed else ""), ONE)
        for client in self.clients:
            self.statement = client.prepare("INSERT INTO b.t (k, at, v) VALUES (?, ?, ?)")[2:]
        self.last: dict[Path, int] = {}
        self.nanos: Counter[Path] = Counter()
        self.names: dict[Path, str] = {}

    def write(self, batches: list[bytes]) -> None:
        for begin in range(0, len(batches), len(self.clients)):
            busy = list(zip(self.clients, batches[begin:]))
            for client, batch in busy:
                client.connection.socket.sendall(batch)
            for client, _ in busy:
                responses = client.connection.input.read(RESPONSE_BYTES * IN_FLIGHT)
                assert responses[4::RESPONSE_BYTES] == bytes([RESULT]) * IN_FLIGHT, responses
        self.sample()

    def sample(self) -> None:
        """Often, because idle threads end."""
        for thread, nanos in cpu_nanos(self.pids).items():
            try:
                self.names[thread] = (thread / "comm").read_text().strip()
            except OSError:
                continue
            self.nanos[thread] += nanos - self.last.get(thread, 0)
            self.last[thread] = nanos

    def settle(self) -> None:
        for address in self.addresses:
            admin(address, "flush", {"keyspace": "b"})
        while True:
            time.sleep(0.5)
            self.sample()
            states = [admin(address, "compactions") for address in self.addresses]
            if not any(state["running"] or state["pending"] for state in states):
                return

    def report(self, label: str, rows: int) -> None:
        total = self.nanos.total()
        kinds: dict[str, list[int]] = {}
        for thread, nanos in self.nanos.items():
            name = self.names[thread]
            kind = f"{name} {thread.name}" if name == SEPARATE else name.rstrip("0123456789#-")
            kinds.setdefault(kind, []).append(nanos)
        print(f"{label}: {total / rows / 1e3:.2f} µs a write\n  {'threads':24} count     µs   busiest")
        for kind, times in sorted(kinds.items(), key=lambda each: -sum(each[1])):
            if sum(times) > total / 500:
                print(f"  {kind:24} {len(times):5} {sum(times) / rows / 1e3:6.3f} {max(times) / total:9.1%}")


def encode(statement: bytes, table: str, first_row: int, rng: random.Random) -> list[bytes]:
    """EXECUTE frames with a client timestamp, as drivers send them. Half of each value is random."""
    frame = struct.Struct(">BBhBiH16sHBHiqiqi100sq")
    now = time.time_ns() // 1_000
    frames = [frame.pack(4, 0, row % IN_FLIGHT, EXECUTE, frame.size - 9, 16, statement, QUORUM, 0x21, 3,
                         8, row % SENSORS if table == "series" else row, 8, row, 100, rng.randbytes(50),
                         now + row - first_row)
              for row in range(first_row, first_row + SLICE_ROWS)]
    return [b"".join(frames[at:at + IN_FLIGHT]) for at in range(0, SLICE_ROWS, IN_FLIGHT)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--table", choices=STRATEGIES, default="series")
    parser.add_argument("--baseline", help="a release, a commit or a checkout")
    parser.add_argument("--processors", type=int)
    parser.add_argument("--replicas", type=int, default=1)
    parser.add_argument("--feed", action="store_true", help="give the table a change feed")
    parser.add_argument("--connections", type=int, default=2)
    parser.add_argument("--slices", type=int, default=100, help=f"of {SLICE_ROWS} rows; half as many warm up")
    parser.add_argument("--set", action="append", default=[], help="a setting of the nodes")
    parser.add_argument("--network", default="127.0.0")
    given = parser.parse_args()
    launchers = {"this checkout": LAUNCHER}
    if given.baseline:
        launchers[given.baseline] = release_launcher(given.baseline)
    if given.processors:
        os.environ["HELENUS_JVM_OPTS"] = (f"-XX:ActiveProcessorCount={given.processors} "
                                          + os.getenv("HELENUS_JVM_OPTS", ""))
    with tempfile.TemporaryDirectory() as work, ExitStack() as stack:
        nodes = []
        for number, launcher in enumerate(launchers.values()):
            addresses = [f"{given.network}.{number * given.replicas + n + 1}" for n in range(given.replicas)]
            pids = {address: start_node(stack, launcher, Path(work), address, addresses[0], *given.set)
                    for address in addresses}
            nodes.append(Cluster(pids, given.table, given.feed, given.connections))
        rng = random.Random(1)
        for phase in (range(-given.slices // 2, 0), range(given.slices)):
            for node in nodes:
                node.nanos.clear()
            for number in phase:
                batches = encode(nodes[0].statement, given.table, number * SLICE_ROWS, rng)
                for node in nodes[::1 if number % 2 else -1]:
                    node.write(batches)
            for node in nodes:
                node.settle()
        for label, node in zip(launchers, nodes):
            node.report(label, given.slices * SLICE_ROWS)
        if given.baseline:
            print(f"ratio: {nodes[0].nanos.total() / nodes[1].nanos.total():.3f}")


if __name__ == "__main__":
    main()
