#!/usr/bin/env python3
"""Compares the DynamoDB API with prepared CQL statements on the same table, and with dynalite.
With --designs, it measures request tokens, expiry and a job queue instead. With --baseline, it compares the
CPU of reads and writes with that of another build, which they may exceed by a tenth. With --retries, it
compares writes with and without an SDK's invocation id, which may add a tenth to a PutItem. With both, it
compares the builds with invocation ids, and a PutItem may cost 1.03 times as much.

Each connection has one request in flight. The workloads alternate in rounds, of which the first three
fifths warm up; a result is the median of the others. CPU is that of the server processes without the JVM's
compiler threads. Exits with 1 if a target is missed:

  - GetItem costs at most twice the CPU of CQL, and at most a fifth of dynalite's;
  - PutItem and UpdateItem cost at most a GetItem plus 1.5 LWTs on a plain table;
  - conditional writes to one partition key reach half the rate of CQL;
  - transactions on one partition key keep 0.7 of their rate with request tokens;
  - expiry deletes items as fast as they are written, and the writes keep 0.33 of their rate;
  - a Query with Limit=1 on a queue takes at most twice as long after --jobs finished jobs as after 1,000."""

import argparse
import os
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from pathlib import Path

from dynamodb_designs import Table, measure_expiry, measure_queue
from nodes import LAUNCHER, Cql, cpu_nanos, nanos_since, release_launcher, start_node

PORT = 8000
WARM_UP_ROUNDS, MEASURED_ROUNDS = 8, 5
HOT_CONNECTIONS = 32
KEYS = 512  # as in DynamoLoad
LWTS_PER_WRITE = 1.5


@dataclass
class Target:
    protocol: str
    addresses: list[str]
    pids: list[int]


@dataclass
class Workload:
    target: Target
    operation: str
    connections: int
    cpu_micros: list[float] = field(default_factory=list)
    rates: list[float] = field(default_factory=list)

    def run(self, generator: subprocess.Popen[str], seconds: float) -> int:
        assert generator.stdin and generator.stdout
        before, begin = cpu_nanos(self.target.pids), time.monotonic()
        print(self.target.protocol, ",".join(self.target.addresses), self.operation, self.connections,
              round(seconds * 1000), file=generator.stdin, flush=True)
        requests = int(generator.stdout.readline() or sys.exit("The load generator has failed"))
        self.rates.append(requests / (time.monotonic() - begin))
        self.cpu_micros.append(nanos_since(before, self.target.pids) / 1000 / requests)
        return requests


def start_dynalite(stack: ExitStack, package: Path, address: str) -> Target:
    command = ["node", str(package / "cli.js"), f"--host={address}", f"--port={PORT}", "--createTableMs=0"]
    server = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
    stack.callback(server.terminate)
    if not server.stdout or "listening" not in server.stdout.readline():
        sys.exit("dynalite did not start")
    return Target("http", [address], [server.pid])


def start_generator(stack: ExitStack) -> subprocess.Popen[str]:
    return stack.enter_context(subprocess.Popen(
        ["bash", "-c", ". test/bench/java.sh </dev/null >&2 && bench_program 128m DynamoLoad"],
        cwd=Path(__file__).resolve().parents[2], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))


def fill_plain_table(address: str, replicas: int) -> None:
    cql = Cql(address)
    cql.query("CREATE KEYSPACE bench WITH replication ="
              f" {{'class': 'SimpleStrategy', 'replication_factor': {replicas}}}")
    cql.query("CREATE TABLE bench.items (pk text, sk text, item text, PRIMARY KEY (pk, sk))")
    for n in range(KEYS):
        cql.query(f"INSERT INTO bench.items (pk, sk) VALUES ('user{n}', 'n{n}') IF NOT EXISTS")


def allowance(get: Workload, lwt: Workload) -> Workload:
    """The CPU that a write of an item may take in each round."""
    micros = [a + LWTS_PER_WRITE * b for a, b in zip(get.cpu_micros, lwt.cpu_micros)]
    return Workload(get.target, "", 0, micros)


def report(name: str, ours: Workload, theirs: Workload, limit: float) -> bool:
    is_rate = ours.operation.startswith("HOT_")
    mine, other = [(each.rates if is_rate else each.cpu_micros)[WARM_UP_ROUNDS:] for each in (ours, theirs)]
    ratios = [a / b for a, b in zip(mine, other)]
    ratio = statistics.median(ratios)
    is_met = ratio >= limit if is_rate else ratio <= limit
    print(f"{name:36}{statistics.median(mine):9.1f} /{statistics.median(other):9.1f}"
          f" {'writes/s' if is_rate else 'µs CPU':9} ratio {ratio:.2f}"
          f" ({min(ratios):.2f} to {max(ratios):.2f}),"
          f" target at {'least' if is_rate else 'most'} {limit}: {'met' if is_met else 'MISSED'}")
    return is_met


def measure_designs(api: Target, generator: subprocess.Popen[str], seconds: float, jobs: int) -> list[bool]:
    tokens, plain = (Workload(api, each, HOT_CONNECTIONS) for each in ("HOT_TOKEN", "HOT_TRANSACTION"))
    turns = [tokens, plain] * (WARM_UP_ROUNDS + MEASURED_ROUNDS)
    for workload in turns:
        workload.run(generator, seconds * 2 / 3 / len(turns))
    print("µs CPU with / without a token:", " / ".join(
        f"{statistics.median(each.cpu_micros[WARM_UP_ROUNDS:]):.0f}" for each in (tokens, plain)))
    sessions = Workload(api, "EXPIRED_PUT", HOT_CONNECTIONS)
    return [report("one key, with / without a token", tokens, plain, 0.7),
            *measure_expiry(Table(api.addresses[0], PORT, "sessions"),
                            lambda length: sessions.run(generator, length), seconds / 3),
            *measure_queue(Table(api.addresses[0], PORT, "jobs"), jobs)]


def start_cluster(stack: ExitStack, launcher: str, work: Path, addresses: list[str]) -> Target:
    return Target("http", addresses, [start_node(stack, launcher, work, address, addresses[0],
                                                 f"dynamodb_port={PORT}", "dynamodb_expiry_interval=1s")
                                      for address in addresses])


def measure_builds(ours: Target, baseline: Target, generator: subprocess.Popen[str], connections: int,
                   seconds: float) -> list[bool]:
    pairs = [(Workload(ours, operation, connections), Workload(baseline, operation, connections))
             for operation in ("CONSISTENT_GET", "PUT", "UPDATE")]
    turns = [each for pair in pairs for each in pair] * (WARM_UP_ROUNDS + MEASURED_ROUNDS)
    for workload in turns:
        workload.run(generator, seconds / len(turns))
    return [report(f"{pair[0].operation} / baseline", *pair, 1.1) for pair in pairs]


def measure_retries(api: Target, baseline: Target | None, generator: subprocess.Popen[str], connections: int,
                    seconds: float) -> bool:
    sdk = replace(api, protocol="sdk")
    other, name, limit = ((replace(baseline, protocol="sdk"), "/ baseline", 1.03) if baseline
                          else (api, "with / without an id", 1.1))
    pairs = [(Workload(sdk, operation, clients), Workload(other, operation, clients))
             for operation, clients in (("PUT", connections), ("CONDITIONAL_PUT", connections),
                                        ("UPDATE", connections), ("HOT_PUT", HOT_CONNECTIONS))]
    turns = [each for pair in pairs for each in pair] * (WARM_UP_ROUNDS + MEASURED_ROUNDS)
    for workload in turns:
        workload.run(generator, seconds / len(turns))
    for pair in pairs:
        cpu, rates = (" / ".join(f"{statistics.median(each[WARM_UP_ROUNDS:]):.0f}" for each in samples)
                      for samples in ([each.cpu_micros for each in pair], [each.rates for each in pair]))
        print(f"{pair[0].operation} {name}: {cpu} µs CPU, {rates} writes/s")
    return report(f"PutItem {name}", *pairs[0], limit)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--dynalite", type=Path, metavar="DIR", help="the folder of its npm package")
    parser.add_argument("--designs", action="store_true")
    parser.add_argument("--retries", action="store_true")
    parser.add_argument("--baseline", metavar="RELEASE", help="a release, a commit or a built checkout")
    parser.add_argument("--jobs", type=int, default=100_000, help="finished ones in the queue of --designs")
    parser.add_argument("--nodes", type=int, choices=(1, 3), default=1)
    parser.add_argument("--connections", type=int, default=8, help="for the comparisons of CPU")
    parser.add_argument("--seconds", type=float, default=260, help="of all rounds together")
    parser.add_argument("--subnet", type=int, default=107, metavar="N", help="servers listen on 127.0.N.x")
    options = parser.parse_args()
    if options.dynalite and options.nodes > 1:
        parser.error("--dynalite is compared with one node")
    if options.baseline and (options.designs or options.dynalite):
        parser.error("--baseline cannot be combined with --designs or --dynalite")
    if options.retries and (options.designs or options.dynalite):
        parser.error("--retries cannot be combined with --designs or --dynalite")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    os.environ.setdefault("HELENUS_JVM_OPTS", "-Xmx1g")
    addresses = [f"127.0.{options.subnet}.{n + 1}" for n in range(options.nodes)]
    with ExitStack() as stack:
        work = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="helenus-")))
        api = start_cluster(stack, LAUNCHER, work, addresses)
        cql = Target("cql", addresses, api.pids)
        generator = start_generator(stack)
        Workload(api, "FILL", 1).run(generator, 0)
        baseline = None
        if options.baseline:
            baseline = start_cluster(stack, release_launcher(options.baseline), work,
                                     [f"127.0.{options.subnet}.{n + 4}" for n in range(options.nodes)])
            Workload(baseline, "FILL", 1).run(generator, 0)
        if options.retries:
            is_met = measure_retries(api, baseline, generator, options.connections, options.seconds)
            sys.exit(0 if is_met else 1)
        if options.designs:
            sys.exit(0 if all(measure_designs(api, generator, options.seconds, options.jobs)) else 1)
        if baseline:
            are_met = measure_builds(api, baseline, generator, options.connections, options.seconds)
            sys.exit(0 if all(are_met) else 1)
        comparisons = [
            (f"{name} / CQL", Workload(api, operation, clients), Workload(cql, operation, clients), limit)
            for name, operation, clients, limit in (
                ("GetItem", "GET", options.connections, 2),
                ("consistent GetItem", "CONSISTENT_GET", options.connections, 2),
                ("conditional PutItem, one key", "HOT_PUT", HOT_CONNECTIONS, 0.5))]
        workloads = [each for _, ours, theirs, _ in comparisons for each in (ours, theirs)]
        fill_plain_table(addresses[0], options.nodes)
        lwt = Workload(cql, "LWT", options.connections)
        writes = {"PutItem": Workload(api, "PUT", options.connections),
                  "UpdateItem": Workload(api, "UPDATE", options.connections)}
        workloads += [lwt, *writes.values()]
        if options.dynalite:
            dynalite = start_dynalite(stack, options.dynalite, f"127.0.{options.subnet}.9")
            Workload(dynalite, "FILL", 1).run(generator, 0)
            workloads.append(Workload(dynalite, "GET", options.connections))
            comparisons.append(("GetItem / dynalite", workloads[0], workloads[-1], 0.2))
        turns = workloads * (WARM_UP_ROUNDS + MEASURED_ROUNDS)
        for workload in turns:
            workload.run(generator, options.seconds / len(turns))
    comparisons += [(f"{name} / GetItem + {LWTS_PER_WRITE} LWTs", each, allowance(workloads[0], lwt), 1)
                    for name, each in writes.items()]
    sys.exit(0 if all([report(*each) for each in comparisons]) else 1)


if __name__ == "__main__":
    main()
