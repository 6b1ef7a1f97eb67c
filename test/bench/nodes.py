"""Starts the nodes of a benchmark, sends them requests and reads their CPU time."""

import json
import os
import socket
import struct
import subprocess
import sys
import time
import urllib.request
from contextlib import ExitStack
from pathlib import Path
from typing import Any

LAUNCHER = str(Path(__file__).resolve().parents[2] / "tools/bin/helenus")
PEER = Path(__file__).resolve().parent / "peer"


def start_node(stack: ExitStack, helenus: str, work: Path, address: str, seed: str, *settings: str) -> int:
    log = work / f"{address}.out"
    command = [helenus, "server", "--data", str(work / address), "--address", address, "--seeds", seed]
    for setting in (f"admin_address={address}", *settings):
        command += ["--set", setting]
    node = subprocess.Popen(command, stdout=stack.enter_context(log.open("w")), stderr=subprocess.STDOUT)
    stack.callback(node.wait)
    stack.callback(node.terminate)
    while "Helenus is ready" not in log.read_text():
        if node.poll() is not None:
            sys.exit(log.read_text())
        time.sleep(0.1)
    return node.pid


def start_accord_node(stack: ExitStack, number: int, address: str, seed: str, yaml: str = "",
                      jvm_options: str = "") -> int:
    """Starts a node of Cassandra 6 with Paxos v2 and Accord."""
    env = os.environ | {
        "PEER_VERSION": "6.0-alpha2", "PEER_PROFILE": "accord", "PEER_NODE": address, "PEER_HEAP": "1G",
        "PEER_ADDR": address, "PEER_SEED": seed, "PEER_JMX_PORT": str(7310 + number),
        "PEER_SKIP_GOSSIP_WAIT": "0", "PEER_YAML_EXTRA": yaml,
        "PEER_JVM_EXTRA": f"{jvm_options} -Dcassandra.ring_delay_ms=5000 {os.getenv('PEER_JVM_EXTRA', '')}",
    }
    stack.callback(lambda: subprocess.run(PEER / "cassandra-stop.sh", env=env))
    return json.loads(subprocess.check_output([PEER / "cassandra-start.sh", "--fresh"], env=env))["pid"]


def cpu_nanos(pids: list[int]) -> dict[Path, int]:
    """By thread, because threads end during a round."""
    nanos = {}
    for pid in pids:
        for thread in Path(f"/proc/{pid}/task").iterdir():
            try:
                if "Compiler" not in (thread / "comm").read_text():
                    nanos[thread] = int((thread / "schedstat").read_text().split()[0])
            except OSError:
                continue
    return nanos


def nanos_since(before: dict[Path, int], pids: list[int]) -> int:
    return sum(after - before.get(thread, 0) for thread, after in cpu_nanos(pids).items())


def admin(address: str, path: str, body: dict[str, Any] | None = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with direct.open(f"http://{address}:7199{path}", data) as response:
        return json.load(response)


class Cql:
    """Enough of native protocol v4 to time one request after another."""

    def __init__(self, address: str) -> None:
        self.socket = socket.create_connection((address, 9042))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")
        self.send(1, b"\0\1\0\x0bCQL_VERSION\0\x053.0.0")

    def send(self, opcode: int, body: bytes) -> bytes:
        self.socket.sendall(struct.pack(">BBhBi", 4, 0, 0, opcode, len(body)) + body)
        _, _, _, answer, length = struct.unpack(">BBhBi", self.input.read(9))
        response = self.input.read(length)
        if answer == 0:
            raise RuntimeError(response[6:].decode(errors="replace"))
        return response

    def query(self, text: str, level: int) -> bytes:
        return self.send(7, struct.pack(">i", len(text)) + text.encode() + struct.pack(">hB", level, 0))
