"""Starts the nodes of a benchmark and reads their CPU time."""

import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path

LAUNCHER = str(Path(__file__).resolve().parents[2] / "tools/bin/helenus")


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
