"""Runs the clients of all workloads at a limited rate."""

import collections
import random
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from harness import say
from soaktest import workloads
from soaktest.client import Failed, eventually
from soaktest.model import Violation
from soaktest.nodes import Nodes
from soaktest.workloads import Workload


def replication(factor: int) -> str:
    return f"replication = {{'class': 'NetworkTopologyStrategy', 'datacenter1': {factor}}}"


class Load:
    def __init__(self, cleanup: ExitStack, nodes: Nodes, rng: random.Random, rate: float) -> None:
        self.rate, self.stopping = rate, threading.Event()
        self.rows = workloads.PlainRows(nodes, "plain", rng.random())
        self.scratch = workloads.PlainRows(nodes, "scratch", rng.random())  # truncated, dropped and loaded
        self.viewed = workloads.Viewed(nodes, "viewed", rng.random())
        self.all: list[Workload] = [self.rows, self.scratch, self.viewed]
        kinds: list[type[Workload]] = [
            workloads.Collections, workloads.Batches, workloads.Indexed, workloads.Cold, workloads.Siblings,
            workloads.Feed, workloads.Counters, workloads.Lwts, workloads.Transactions]
        self.all += [kind(nodes, kind.__name__.lower(), rng.random()) for kind in kinds]
        nodes.cql(f"CREATE KEYSPACE IF NOT EXISTS soak WITH {replication(3)}")
        for workload in self.all:
            workload.create()
        nodes.await_schema()
        executor = ThreadPoolExecutor(sum(workload.clients for workload in self.all))
        cleanup.callback(self.stopping.set)
        self.clients = [(workload, executor.submit(self.run_client, workload, lock))
                        for workload in self.all for lock in workload.locks]

    def run_client(self, workload: Workload, lock: threading.Lock) -> collections.Counter[str]:
        outcomes: collections.Counter[str] = collections.Counter()
        while not self.stopping.wait(workload.rng.expovariate(self.rate / workload.clients)):
            action = workload.write if workload.rng.random() < 0.75 else workload.read
            try:
                with lock:
                    action()
                outcomes[action.__name__ + "s"] += 1
            except Failed as error:
                outcomes[error.kind] += 1
            except AssertionError as error:
                say(f"VIOLATION in {workload.table} at {time.strftime('%T')}: {error}")
                raise
        return outcomes

    def verify(self) -> None:
        """Requires that every table is available again, and has what the model says."""
        for _, client in self.clients:
            if client.done():
                client.result()
        for workload in self.all:
            with workload.stopped():
                try:
                    for action in workload.write, workload.read, workload.verify:
                        eventually(action)
                except AssertionError as error:
                    say(f"VIOLATION in {workload.table}: {error}")
                    raise

    def finish(self) -> None:
        """Stops the clients, then corrupts each table to prove that its check can fail."""
        self.stopping.set()
        for workload, client in self.clients:
            say(f"{workload.table}: " + ", ".join(f"{n} {kind}" for kind, n in client.result().most_common()))
        self.verify()
        for workload in self.all:
            with workload.stopped():
                eventually(workload.corrupt)
                try:
                    eventually(workload.verify)
                except Violation as error:
                    say(f"injected error detected in {workload.table}: {error}")
                else:
                    raise AssertionError(f"the check of {workload.table} missed an injected error")
