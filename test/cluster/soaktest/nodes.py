"""The cluster: nodes with TLS, passwords, encryption at rest and a shared backup location."""

import http.client
import os
import re
import shutil
import subprocess
import urllib.error
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Self

from harness import HELENUS, admin, helenus, say
from private_network import PREFIX, HostedServer
from soaktest.client import DEADLINE_SECONDS, Client, Failed, Rows, eventually

LOGIN = "cassandra", os.urandom(12).hex()
NO_MAJORITY = "metadata members have to agree"
SIZE = 4
HEAP_MIB = 256
# Buffers are small and retention is short, so that what is bounded reaches its bound early in a run.
SETTINGS = ("num_tokens=4", "memtable_space=8MiB", "block_cache_size=1MiB", "commitlog_segment_size=1MiB",
            "commitlog_total_space=4MiB", "cold_storage_cache_size=4MiB", "auto_snapshot_ttl=60s",
            "archive_base_interval=3m", "archive_retention=10m")
PROGRAMMING_ERROR = re.compile(
    r"NullPointerException|ClassCastException|IndexOutOfBounds|ConcurrentModification|AssertionError"
    r"|IllegalReferenceCount|OutOfMemoryError|StackOverflowError|LEAK:")


class Node(HostedServer):
    def __init__(self, cleanup: ExitStack, work: Path, address: str, keys: list[str]) -> None:
        super().__init__(cleanup, work, address)
        self.security, self.keys = work / "security", list(keys)
        self.client = Client(address, self.security / "ca.pem", LOGIN)

    def launch(self, *settings: str) -> Self:
        key_file = self.security / f"{self.address}.master"
        key_file.touch(0o600)
        key_file.write_text("\n".join(self.keys))
        settings += (f"admin_address={self.address}", "transparent_data_encryption_options.enabled=true",
                     f"transparent_data_encryption_options.key_file={key_file}")
        self.client.idle.clear()
        # With a fixed, resident heap, the rest of the anonymous memory is native memory.
        options = f"-Xms{HEAP_MIB}m -Xmx{HEAP_MIB}m -XX:+AlwaysPreTouch -XX:TieredStopAtLevel=1"
        return self.spawn("--config", f"{self.security}/{self.address}.yaml", "--seeds", PREFIX + "1",
                          *(f"--set={each}" for each in settings), HELENUS_JVM_OPTS=options)

    def start(self, *settings: str) -> None:
        self.launch(*settings).ready(DEADLINE_SECONDS)

    def request(self, path: str, body: object = None) -> Any:
        assert self.is_running(), f"{self.address} exited: {self.output.read_text()[-2000:]}"
        try:
            return admin(self.address, LOGIN, path, body)
        except (OSError, http.client.HTTPException) as error:
            detail = error.read().decode() if isinstance(error, urllib.error.HTTPError) else error
            say(f"  {path} on {self.address}: {detail}")
            raise Failed(path, detail) from None

    def admin(self, path: str, body: object = None) -> Any:
        return eventually(lambda: self.request(path, body))

    def ring(self) -> dict[str, tuple[str, str]]:
        return {node["address"]: (node["status"], node["state"])
                for datacenter in self.admin("status")["datacenters"] for node in datacenter["nodes"]}

    def check_log(self) -> None:
        for line in (self.data / "logs/helenus.log").read_text(errors="replace").splitlines():
            assert not PROGRAMMING_ERROR.search(line), f"{self.address} logged: {line}"


class Nodes:
    """The members and the spare hosts. The first node is never killed, and serves the operator."""

    def __init__(self, cleanup: ExitStack, work: Path) -> None:
        addresses = [f"{PREFIX}{i + 1}" for i in range(SIZE + 2)]
        os.environ.update(HELENUS_USERNAME=LOGIN[0], HELENUS_PASSWORD=LOGIN[1],
                          HELENUS_SUPERUSER_PASSWORD=LOGIN[1], SSL_CERTFILE=f"{work}/security/ca.pem")
        helenus("security", "init", "--dir", work / "security", "--hosts", ",".join(addresses),
                *(f"--set={each}" for each in (*SETTINGS, f"backup_location=file://{work}/store")))
        # All nodes know all keys, so the archive stays readable when one of them leaves.
        keys = [os.urandom(32).hex() for _ in range(4)]
        self.all = [Node(cleanup, work, address, keys) for address in addresses]
        self.first, self.members, self.spares = self.all[0], self.all[:SIZE], self.all[SIZE:]
        for node in self.members:
            node.start()
        self.settle()

    def add(self, *settings: str) -> None:
        node = self.spares.pop(0)
        shutil.rmtree(node.data, ignore_errors=True)

        def join() -> None:
            try:
                node.start(*settings)
            except AssertionError as error:
                # A new node exits after a minute without a metadata majority, and a restart can take longer.
                if not node.is_running() and NO_MAJORITY in node.output.read_text().splitlines()[-1]:
                    raise Failed("join", error) from None
                raise

        eventually(join)
        self.members = [*self.members, node]

    def discard(self, node: Node) -> None:
        self.members = [each for each in self.members if each is not node]
        self.spares.append(node.kill())
        node.check_log()

    def settle(self) -> None:
        expected = {node.address: ("UP", "NORMAL") for node in self.members}

        def require_settled() -> None:
            for node in self.members:
                ring, operations = node.ring(), node.admin("operations")["operations"]
                if ring != expected or operations:
                    raise Failed("not settled", (node.address, ring, operations))

        eventually(require_settled)

    def await_schema(self) -> None:
        """Waits for schema agreement, as drivers do: a node that lags refuses requests for a new table."""
        def require_agreement() -> None:
            select = "SELECT schema_version FROM system.local"
            versions = {node.client.execute(select, "ONE")[0] for node in self.members}
            if len(versions) > 1:
                raise Failed("schema disagreement", versions)

        eventually(require_agreement)

    def check_logs(self) -> None:
        for node in self.members:
            node.check_log()

    def cql(self, statement: str) -> Rows:
        """Runs an idempotent statement until it succeeds."""
        return eventually(lambda: self.first.client.execute(statement))

    def tool(self, *arguments: str, node: Node | None = None) -> None:
        """Runs a repeatable command until it succeeds."""
        host = (node or self.first).address

        def attempt() -> None:
            done = subprocess.run([HELENUS, *arguments, "--host", host, "--ssl"], text=True,
                                  stdin=subprocess.DEVNULL, capture_output=True, timeout=DEADLINE_SECONDS)
            if done.returncode:
                say(f"  {' '.join(arguments[:2])}: {done.stderr.strip()[-300:]}")
                raise Failed(arguments[0], done.stdout + done.stderr)

        eventually(attempt)
