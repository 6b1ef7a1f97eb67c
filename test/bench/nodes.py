"""Adapts test/cluster/harness.py to benchmarks, whose steps take as long as their data requires."""

import json
import os
import subprocess
import sys
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1] / "cluster"))
import harness  # noqa: E402
from harness import (LocalCluster, cpu_nanos, cpu_seconds, nanos_since, release_launcher,  # noqa: E402
                     workspace)
from wire import EXECUTE, ONE, PREPARE, QUERY, Connection, short, sized  # noqa: E402

# Benchmarks import these from here, so that they need not extend sys.path.
__all__ = ["EXECUTE", "QUERY", "LocalCluster", "cpu_nanos", "cpu_seconds", "nanos_since", "sized",
           "harness", "release_launcher", "workspace"]

LAUNCHER = harness.HELENUS
PEER = Path(__file__).resolve().parent / "peer"
STEP_SECONDS = 86400


def start_node(stack: ExitStack, launcher: str, work: Path, address: str, seed: str, *settings: str) -> int:
    """Returns the process ID when the node is ready."""
    node = harness.Server(stack, work, address)
    node.launcher = [launcher]
    node.spawn("--seeds", seed, *(f"--set={each}" for each in (f"admin_address={address}", *settings)))
    stack.callback(node.stop, STEP_SECONDS)
    return node.ready(STEP_SECONDS).process.pid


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


def helenus(*arguments: object) -> str:
    return harness.run(LAUNCHER, *arguments, seconds=STEP_SECONDS)


def admin(address: str, path: str, body: object = None) -> Any:
    return harness.admin(address, None, path, body, STEP_SECONDS)


def has_joined(address: str) -> bool:
    """A node serves clients from the first step of its join, and has joined after the last one."""
    return bool(admin(address, "info")["bootstrap_state"] == "COMPLETED")


class Cql:
    """Sends requests for a small fraction of a driver's CPU. An error response raises RuntimeError."""

    def __init__(self, address: str) -> None:
        self.connection = Connection(address)

    def call(self, opcode: int, bodies: Sequence[bytes]) -> list[bytes]:
        responses = self.connection.pipeline(opcode, bodies)
        for response in responses:
            if response.error is not None:
                raise RuntimeError(response.message)
        return [response.body for response in responses]

    def query(self, text: str, level: int = ONE) -> bytes:
        return self.call(QUERY, [sized(text.encode()) + short(level) + b"\0"])[0]

    def prepare(self, text: str) -> bytes:
        """Returns the ID with its length."""
        prepared = self.call(PREPARE, [sized(text.encode())])[0]
        return prepared[4:6 + int.from_bytes(prepared[4:6])]
