#!/usr/bin/python3
"""Clients with wrong clocks take turns on the same rows of three secured nodes. Needs python3-cassandra.

    test/cluster/client_clocks.py [--network 127.0.129] [PART...]

The Java, Python, Node.js and Go drivers make their own timestamps from a shifted clock. No write may be
refused, and the results must be those that cql/timestamps.md promises. The parts are these, by default all:

    offsets           with clocks from an hour behind to an hour ahead, the last acknowledged write wins
    jumps             so it does after a clock jumps an hour; if back, from each connection's second request
    pipeline          of one client's pipelined writes, the last wins
    shifted-pipeline  the same with a wrong clock
    retry             a retry through another node does not overtake a later write
    speculation       nor does a speculative execution
    outage            the offsets again, with one node stopped

A client reads lines. For "connect" it opens a new session. For "OFFSET KEY FIRST COUNT" it shifts its clock
to OFFSET microseconds, sets the row KEY to COUNT values from FIRST without waiting in between, and prints
their coordinators."""

import argparse
import itertools
import os
import signal
import ssl
import subprocess
import time
from collections import Counter
from collections.abc import Callable

from harness import ROOT, USER_HOME, Server, helenus, say, workspace
from steady_clients import DRIVERS, LOGIN, use_login

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster

HOUR = 3600
OFFSETS = (-HOUR, HOUR, -0.3, 15, 0)
TOLERANCE = 0.005  # the manual's
# Of "secret", at the lowest bcrypt cost, because there are many logins.
SECRET_HASH = "$2a$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW"
KEYS = 6
SPECULATION_DELAY = 0.08
values = itertools.count(1000, 1000)
wrong: list[str] = []


class Client:
    def __init__(self, driver: str) -> None:
        self.driver, self.offset = driver, 0.0
        self.requests: Counter[str] = Counter()  # by coordinator, since the clock has changed
        command = (nodes[0].java_client("WrongClock.java") if driver == "java"
                   else [str(ROOT / f"test/drivers/{driver}/run.sh"), "--clock"])
        self.process = subprocess.Popen(
            [*command, hosts[0]], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, process_group=0,
            env=os.environ | USER_HOME | {"HELENUS_USERNAME": "app", "HELENUS_PASSWORD": "secret"})
        cleanup.callback(os.killpg, self.process.pid, signal.SIGKILL)

    def request(self, *fields: object) -> list[str]:
        assert self.process.stdin and self.process.stdout
        print(*fields, file=self.process.stdin, flush=True)
        response = self.process.stdout.readline().split()
        assert response, f"the {self.driver} driver has failed"
        return response

    def connect(self, offset: float) -> None:
        self.request("connect")
        self.set_clock(offset)

    def set_clock(self, offset: float) -> None:
        self.offset = offset
        self.requests.clear()

    def write(self, key: int, count: int = 1) -> tuple[range, int]:
        """Returns the values, and the fewest requests that one of their connections has had before."""
        first = next(values)
        time.sleep(TOLERANCE)
        coordinators = self.request(round(self.offset * 1e6), key, first, count)
        earlier = min(self.requests[each] for each in coordinators)
        self.requests.update(coordinators)
        return range(first, first + count), earlier

    def warm_up(self) -> None:
        for key in range(3 * KEYS):
            self.write(key % KEYS)


def stored(key: int) -> int:
    return session.execute("SELECT v FROM ks.turns WHERE k = %s", [key],
                           host=session.cluster.metadata.get_host(hosts[0])).one().v


def overwrite(key: int, node: int = 0, micros: int | None = None) -> int:
    """A write with a right clock, or with a given default timestamp."""
    value = next(values)
    time.sleep(TOLERANCE)
    session.cluster.timestamp_generator = lambda: micros or time.time_ns() // 1000
    session.execute("UPDATE ks.turns SET v = %s WHERE k = %s", (value, key),
                    host=session.cluster.metadata.get_host(hosts[node]))
    session.cluster.timestamp_generator = lambda: time.time_ns() // 1000
    return value


def report(what: str, results: list[bool]) -> None:
    assert results, what
    line = f"{what}: {results.count(False)} of {len(results)} wrong"
    say(line)
    if not all(results):
        wrong.append(line)


def take_turns(rotation: int) -> None:
    for number, client in enumerate(clients):
        client.connect(OFFSETS[(number + rotation) % len(OFFSETS)])
    results = []
    for turn, order in enumerate(itertools.islice(itertools.permutations(clients), 0, None, 2)):
        for client in order:
            written, _ = client.write(turn % KEYS)
            results.append(stored(turn % KEYS) in written)
    report("turns of " + ", ".join(f"{each.driver} {each.offset:+} s" for each in clients), results)


def check_offsets() -> None:
    for rotation in range(len(OFFSETS)):
        take_turns(rotation)


def jump(client: Client, offset: float, turns: int) -> None:
    """After the jump, the client takes turns with one whose clock is right."""
    step = offset - client.offset
    client.set_clock(offset)
    results: list[bool] = []
    unmeasured: list[bool] = []
    for turn in range(turns):
        key = turn % KEYS
        overwrite(key)
        written, earlier = client.write(key)
        (results if earlier or step > 0 else unmeasured).append(stored(key) in written)
        if overwrite(key) != stored(key):
            results.append(False)
    report(f"{client.driver} after a jump of {step:+g} s"
           f" ({unmeasured.count(False)} of {len(unmeasured)} first requests lost)", results)


def check_jumps() -> None:
    for client in clients:
        client.connect(0)
        client.warm_up()
        for offset in HOUR, 0:
            jump(client, offset, 12)


def pipeline(offset: float) -> None:
    for client in clients:
        client.connect(offset)
        client.write(0)  # the Node.js driver stamps the call that prepares a statement after those that wait
        if offset:
            client.warm_up()  # the nodes measure the offset, and agree on it
        results = [client.write(turn % KEYS, 8)[0][-1] == stored(turn % KEYS) for turn in range(30)]
        report(f"pipelined writes of {client.driver} at {offset:+} s", results)


def check_pipeline() -> None:
    pipeline(0)


def check_shifted_pipeline() -> None:
    pipeline(-HOUR - 0.0007)  # a real offset is no whole number of milliseconds


def check_retry() -> None:
    """A driver sends a retry with the timestamp of the first attempt."""
    results = []
    for first, second in itertools.permutations(range(len(hosts)), 2):
        overwrite(0, second)  # a connection's very first request is the manual's exception
        attempt = time.time_ns() // 1000
        overwrite(0, first, attempt)
        written, _ = clients[first].write(0)
        time.sleep(0.3)  # the driver's timeout
        overwrite(0, second, attempt)
        results.append(stored(0) in written)
    report("retries through another node", results)


def check_speculation() -> None:
    """The driver's own clock is right. It repeats each write through a second node after a constant delay."""
    results = []
    for _ in range(20):
        attempt = time.time_ns() // 1000
        overwrite(0, 0, attempt)
        later = overwrite(0)
        time.sleep(max(0, attempt / 1e6 + SPECULATION_DELAY - time.time()))
        overwrite(0, 1, attempt)
        results.append(stored(0) == later)
    report("speculative executions", results)


def check_outage() -> None:
    assert nodes[2].stop() == 0
    take_turns(0)


PARTS: dict[str, Callable[[], None]] = {
    "offsets": check_offsets, "jumps": check_jumps,
    "pipeline": check_pipeline, "shifted-pipeline": check_shifted_pipeline, "retry": check_retry,
    "speculation": check_speculation, "outage": check_outage}
parser = argparse.ArgumentParser()
parser.add_argument("--network", default="127.0.129")
parser.add_argument("parts", nargs="*", default=list(PARTS))
options = parser.parse_args()
if not set(options.parts) <= set(PARTS):
    parser.error(f"the parts are {', '.join(PARTS)}")
hosts = [f"{options.network}.{i}" for i in (1, 2, 3)]

with workspace() as (work, cleanup):
    use_login()
    os.environ["SSL_CERTFILE"] = str(work / "security/ca.pem")
    helenus("security", "init", "--dir", work / "security", "--hosts", ",".join(hosts))
    nodes = [Server(cleanup, work, host).spawn("--config", f"{work}/security/{host}.yaml", "--dc", "dc1",
                                               "--seeds", hosts[0]) for host in hosts]
    for node in nodes:
        node.ready()
    clients = list(map(Client, DRIVERS))
    session = cleanup.enter_context(Cluster(
        hosts[:1], auth_provider=PlainTextAuthProvider(*LOGIN), protocol_version=4, connect_timeout=60,
        ssl_context=ssl.create_default_context(cafile=os.environ["SSL_CERTFILE"]),
        control_connection_timeout=60, schema_metadata_enabled=False)).connect(wait_for_all_pools=True)
    session.default_timeout, session.default_consistency_level = 60, ConsistencyLevel.QUORUM
    for statement in f"""
            CREATE KEYSPACE ks WITH replication = {{'class': 'NetworkTopologyStrategy', 'dc1': 3}};
            CREATE TABLE ks.turns (k int PRIMARY KEY, v int);
            CREATE ROLE app WITH LOGIN = true AND HASHED PASSWORD = '{SECRET_HASH}';
            GRANT MODIFY ON KEYSPACE ks TO app""".split(";"):
        session.execute(statement)
    for each in clients:
        each.connect(0)
    say("the nodes and the clients are ready")
    for name, check in PARTS.items():
        if name in options.parts:
            check()
    assert not wrong, "\n".join(wrong)
