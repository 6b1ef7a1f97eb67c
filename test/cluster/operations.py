#!/usr/bin/python3
"""Runs every topology operation on real nodes with authentication, under QUORUM writes and LWTs at RF 3.

    test/cluster/operations.py [--first-address IP] [STEP...]

The steps are replace, move, rebuild, members, remove and recover; all by default. Needs python3-cassandra.
"""

from __future__ import annotations

import argparse
import collections
import ipaddress
import os
import pathlib
import shutil
import signal
import subprocess
import threading
import time
from contextlib import ExitStack
from typing import Any

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster
from cassandra.concurrent import execute_concurrent_with_args
from cassandra.policies import ConstantReconnectionPolicy, WhiteListRoundRobinPolicy

from harness import HELENUS, Server, admin, say, wait_until, workspace

ROWS = 3000
USER, PASSWORD = "cassandra", os.urandom(12).hex()
LOGIN = PlainTextAuthProvider(USER, PASSWORD)
SETTINGS = ("authenticator=PasswordAuthenticator", "authorizer=CassandraAuthorizer",
            "metadata_member_replace_after=6s", "write_request_timeout=1500ms",
            "handover_steps=1")  # throttled operations would take steps, which handover.py tests
# An operation that is to be aborted, inspected or killed streams this slowly, so it cannot end first.
SLOW_BYTES_PER_SECOND = 10_240
SLOW = "stream_throughput_outbound=%dKiB/s" % (SLOW_BYTES_PER_SECOND // 1024)
Command = subprocess.Popen[str]


class Node(Server):
    def __init__(self, cleanup: ExitStack, work: pathlib.Path, address: str, seeds: str) -> None:
        super().__init__(cleanup, work, address)
        self.seeds = seeds
        self.settings: tuple[str, ...] = ()

    def launch(self, *settings: str) -> Node:
        self.settings = settings or self.settings
        return self.spawn("--seeds", self.seeds, *(f"--set={each}" for each in SETTINGS + self.settings))

    def exits_with(self, text: str) -> None:
        assert self.process.wait(60) != 0
        lines = [line for line in self.output.read_text().splitlines() if text in line]
        assert lines, "%s did not print %r: %s" % (self.address, text, self.output.read_text())
        say("%s exits: %s" % (self.address, lines[-1]))

    def signal(self, number: int) -> None:
        self.process.send_signal(number)

    def wipe(self) -> Node:
        self.kill().settings = ()
        shutil.rmtree(self.data, ignore_errors=True)
        return self

    def get(self, path: str) -> Any:
        return admin(self.address, (USER, PASSWORD), path)

    def post(self, path: str, body: object) -> Any:
        return admin(self.address, (USER, PASSWORD), path, body)

    def view(self) -> dict[str, Any]:
        return {node["address"]: node for dc in self.get("status")["datacenters"] for node in dc["nodes"]}

    def operations(self) -> list[str]:
        return [each["operation"] for each in self.get("operations")["operations"]]

    def begin(self, *arguments: str) -> Command:
        command = [HELENUS, "node", "--host", self.address, *arguments]
        return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def tool(self, *arguments: str, code: int = 0, prints: str = "") -> str:
        return finish(self.begin(*arguments), code, prints)


def finish(command: Command, code: int = 0, prints: str = "") -> str:
    output = command.communicate(timeout=120)[0]
    assert isinstance(command.args, list)
    say("nodetool %s -> %d %s" % (" ".join(command.args[3:]), command.returncode, output.strip()))
    assert command.returncode == code and prints in output, "expected code %d and %r" % (code, prints)
    return output


class Load(threading.Thread):
    """Inserts rows at QUORUM and increments a register by LWT, and remembers what was acknowledged."""

    def __init__(self, addresses: list[str]) -> None:
        super().__init__(daemon=True)
        self.cluster = Cluster(addresses, protocol_version=4, auth_provider=LOGIN,
                               reconnection_policy=ConstantReconnectionPolicy(1, None))
        self.session = self.cluster.connect()
        self.session.default_consistency_level = ConsistencyLevel.ALL
        self.session.execute(
            "CREATE KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 3}")
        for table in "base", "live", "register":
            self.session.execute("CREATE TABLE ks.%s (k int PRIMARY KEY, n int, v blob)" % table)
        insert = self.session.prepare("INSERT INTO ks.base (k, v) VALUES (?, ?)")
        execute_concurrent_with_args(self.session, insert, [(k, os.urandom(1000)) for k in range(ROWS)], 20)
        for k in range(16):
            self.session.execute("INSERT INTO ks.register (k, n) VALUES (%s, 0) IF NOT EXISTS", [k])
        self.session.default_consistency_level = ConsistencyLevel.QUORUM
        self.rows: set[int] = set()
        self.registers = [0] * 16
        self.wrong: list[object] = []
        self.errors: collections.Counter[str] = collections.Counter()
        self.lock = threading.Lock()

    def run(self) -> None:
        for k in range(10**9):
            with self.lock:
                try:
                    self.session.execute("INSERT INTO ks.live (k) VALUES (%s)", [k])
                    self.rows.add(k)
                    self.increment(k % 16)
                except Exception as error:  # the driver's errors have no common base class
                    self.errors[type(error).__name__] += 1
            time.sleep(0.03)

    def increment(self, k: int) -> None:
        known = self.registers[k]
        update = "UPDATE ks.register SET n = %s WHERE k = %s IF n = %s"
        row = self.session.execute(update, [known + 1, k, known]).one()
        self.registers[k] = known + 1 if row.applied else row.n
        if self.registers[k] is None or self.registers[k] < known:
            self.wrong.append((k, known, self.registers[k]))

    def check(self, *nodes: Node) -> collections.Counter[str]:
        """Requires every acknowledged write at QUORUM, and all of ks.base at ONE, which reads the local copy.

        Returns the errors since the last check.
        """
        with self.lock:
            for node in nodes:
                policy = WhiteListRoundRobinPolicy([node.address])
                with Cluster([node.address], protocol_version=4, auth_provider=LOGIN,
                             load_balancing_policy=policy) as cluster:
                    session = cluster.connect()
                    session.default_consistency_level = ConsistencyLevel.ONE
                    assert session.execute("SELECT count(*) FROM ks.base").one()[0] == ROWS, node.address
                    session.default_consistency_level = ConsistencyLevel.QUORUM
                    lost = self.rows - {row.k for row in session.execute("SELECT k FROM ks.live")}
                    assert not lost and not self.wrong, (lost, self.wrong)
            say("nothing lost of %d rows and %d LWTs; errors: %s"
                % (len(self.rows), sum(self.registers), dict(self.errors)))
            errors, self.errors = self.errors, collections.Counter()
            return errors


class Run:
    """Four nodes, of which the last has a single token, and spare addresses. Node 0 is never lost."""

    load: Load

    def __init__(self, cleanup: ExitStack, work: pathlib.Path, first: str) -> None:
        addresses = [str(ipaddress.ip_address(first) + i) for i in range(7)]
        seeds = ",".join(addresses[:1] + addresses[3:4])
        self.nodes = [Node(cleanup, work, address, seeds) for address in addresses]
        self.first, self.mover = self.nodes[0], self.nodes[3]

    def start(self) -> None:
        self.mover.launch("num_tokens=1", "initial_token=0")
        for node in self.nodes[:3]:
            node.launch()
        for node in self.nodes[:4]:
            node.ready()
        self.settle()
        self.load = Load([node.address for node in self.nodes[:4]])
        self.load.start()

    def running(self) -> list[Node]:
        return [node for node in self.nodes if node.is_running()]

    def spare(self) -> Node:
        return next(node for node in self.nodes if node.address not in self.first.view()).wipe()

    def victim(self) -> Node:
        return [node for node in self.running() if node not in (self.first, self.mover)][-1]

    def members(self) -> Any:
        return self.first.get("cluster")["members"]

    def settle(self) -> None:
        expected = {node.address: ("UP", "NORMAL") for node in self.running()}
        for node in self.running():
            wait_until("%s sees %s" % (node.address, expected),
                       lambda: expected == {address: (each["status"], each["state"])
                                            for address, each in node.view().items()})

    def lose(self, node: Node) -> Any:
        host_id = self.first.view()[node.kill().address]["host_id"]
        wait_until(node.address + " is down", lambda: self.first.view()[node.address]["status"] == "DOWN")
        return host_id

    def await_operation(self, *kinds: str) -> None:
        wait_until("operations are %s" % (kinds,), lambda: self.first.operations() == list(kinds))

    def replace(self) -> None:
        dead, new = self.victim(), self.spare()
        new.launch("replace_address=" + self.nodes[-1].address).exits_with("The cluster has no node")
        new.launch("replace_address=" + dead.address).exits_with("Cannot replace a live node")
        self.lose(dead)
        new.launch("replace_address=" + dead.address, SLOW)
        self.await_operation("replacement")
        new.tool("netstats", prints="Mode: JOINING")
        self.first.tool("abortbootstrap", prints="Aborted")
        new.exits_with("aborted")
        new.launch().exits_with("empty directory")
        new.wipe().launch("replace_address_first_boot=" + dead.address, SLOW)
        self.await_operation("replacement")
        self.first.tool("status", prints="is replacing")
        new.kill().launch("replace_address_first_boot=" + dead.address).ready()
        self.settle()
        self.load.check(new)
        dead.launch().exits_with("was removed")

        self.lose(new)
        self.load.check(self.first)
        new.wipe().launch("replace_address=" + new.address).ready()
        self.settle()
        assert not self.load.check(new), "requests failed during an undisturbed replacement"

        self.lose(new)
        new.wipe().launch("replace_address=" + new.address, SLOW)
        self.await_operation("replacement")
        new.wipe().launch("replace_address=" + new.address).ready()
        self.settle()
        self.load.check(new)
        new.kill().launch().ready()

    def limit_streaming(self, bytes_per_second: int, but: Node | None = None) -> None:
        for node in self.running():
            if node is not but:
                node.post("streams/throughput", {"bytes_per_second": bytes_per_second})

    def move(self) -> None:
        self.first.tool("move", "5", code=1, prints="more than one token")
        self.limit_streaming(SLOW_BYTES_PER_SECOND // 5)  # one token's rows must outlast two commands
        command = self.mover.begin("move", "--", "-4611686018427387904")
        self.await_operation("move")
        self.mover.tool("decommission", code=1, prints="is moving")
        self.first.tool("abortmove")
        finish(command, 1, "aborted")
        command = self.mover.begin("move", "-4611686018427387904")
        self.await_operation("move")
        self.first.tool("status", prints="UM")
        self.mover.kill().launch().ready()
        self.limit_streaming(0)
        finish(command, 1)
        self.settle()
        assert self.mover.get("info")["tokens"] == ["-4611686018427387904"]
        self.load.check(*self.running())

    def rebuild(self) -> None:
        node = self.victim()
        # Not the mover: with its single token it may share no range with the node.
        source = next(each for each in self.running() if each not in (self.first, self.mover, node))
        node.tool("rebuild", "nowhere", code=1, prints="not a valid datacenter")
        source.signal(signal.SIGSTOP)  # a source that hangs keeps the rebuild running
        command = node.begin("rebuild", "-ks", "ks")
        wait_until("the rebuild has begun", (node.data / "metadata/rebuild").exists)
        node.tool("netstats", prints="Rebuild")
        node.tool("abortrebuild")
        source.signal(signal.SIGCONT)
        finish(command, 1, "aborted")
        source.signal(signal.SIGSTOP)
        command = node.begin("rebuild", "datacenter1")
        wait_until("the rebuild has begun", (node.data / "metadata/rebuild").exists)
        node.kill()
        source.signal(signal.SIGCONT)
        node.launch().ready()
        finish(command, 1)
        wait_until("the resumed rebuild has ended", lambda: not (node.data / "metadata/rebuild").exists())
        self.settle()
        self.load.check(node)

    def grow(self) -> Node:
        new = self.spare().launch().ready()
        self.settle()
        return new

    def members_step(self) -> None:
        new = self.grow()
        wait_until("five members", lambda: len(self.members()) == 5)
        self.lose(new)
        wait_until("the dead member is replaced",
                   lambda: len(self.members()) == 3 and new.address not in self.members())
        new.launch().ready()
        self.settle()
        self.limit_streaming(SLOW_BYTES_PER_SECOND)
        command = new.begin("decommission")
        self.await_operation("decommission")
        self.first.tool("abortdecommission")
        finish(command, 1, "aborted")
        command = new.begin("decommission")
        self.await_operation("decommission")
        new.kill().launch().ready()
        self.limit_streaming(0, but=new)
        finish(command, 1)
        self.await_operation()
        new.kill()
        self.settle()
        self.load.check(*self.running())

    def remove(self) -> None:
        host_id = self.lose(self.grow())
        self.limit_streaming(SLOW_BYTES_PER_SECOND)
        command = self.mover.begin("removenode", host_id)
        self.await_operation("removal")
        self.first.tool("removenode", "abort", host_id)
        finish(command, 1, "aborted")
        command = self.mover.begin("removenode", host_id)
        self.await_operation("removal")
        self.first.tool("removenode", "status", prints="Removing node " + host_id)
        self.mover.kill().launch().ready()
        self.limit_streaming(0)
        finish(command, 1)
        self.settle()
        self.first.tool("removenode", "status", prints="No token removals in process")
        self.load.check(*self.running())

        doomed = self.grow()
        self.first.tool("assassinate", doomed.address, code=1, prints="still alive")
        self.lose(doomed)
        self.first.tool("assassinate", doomed.address)
        self.settle()
        for node in self.running():
            node.tool("repair", "-pr")
        self.load.check(*self.running())

    def recover(self) -> None:
        wait_until("three members", lambda: len(self.members()) == 3)
        lost = [node for node in self.running()[1:] if node.address in self.members()][:2]
        self.first.tool("recovermetadata", code=1, prints="which is a majority")
        with self.load.lock:  # a write that only these two acknowledged is lost with them
            for node in self.running():
                node.tool("repair", "-pr")
            for node in lost:
                self.lose(node)
        self.first.tool("recovermetadata", code=1, prints="may have newer metadata")
        self.first.tool("recovermetadata", *[node.address for node in lost], prints="Recovered")
        self.first.tool("status", prints="declared lost")
        for node in lost:
            node.launch()
        for node in lost:
            node.exits_with("declared lost")
        for node in lost:
            node.wipe().launch("replace_address=" + node.address)
        for node in lost:
            node.ready()
        self.settle()
        wait_until("three members", lambda: len(self.members()) == 3)
        self.load.check(*self.running())


def main() -> None:
    steps = {"replace": Run.replace, "move": Run.move, "rebuild": Run.rebuild, "members": Run.members_step,
             "remove": Run.remove, "recover": Run.recover}
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--first-address", default="127.0.0.1")
    parser.add_argument("steps", nargs="*", metavar="STEP")
    arguments = parser.parse_args()
    if set(arguments.steps) - set(steps):
        parser.error("a step is one of " + ", ".join(steps))
    os.environ.update(HELENUS_SUPERUSER_PASSWORD=PASSWORD, HELENUS_USERNAME=USER, HELENUS_PASSWORD=PASSWORD)
    with workspace(keep_on_failure=True) as (work, cleanup):
        os.environ["HELENUS_JVM_OPTS"] += " -Xms16m"
        run = Run(cleanup, work, arguments.first_address)
        run.start()
        for name in arguments.steps or steps:
            say("---- " + name)
            steps[name](run)
            run.settle()


if __name__ == "__main__":
    main()
