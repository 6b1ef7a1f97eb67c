"""Faults of one node. Each is a context manager, and ends when its block does."""

import random
import signal
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager

from private_network import partition
from soaktest.nodes import Node, Nodes

Fault = AbstractContextManager[None]
# The longest outlasts the failure detector's 18 s.
DURATIONS_SECONDS = 2, 4, 7, 10, 22


@contextmanager
def kill(nodes: Nodes, victim: Node) -> Iterator[None]:
    assert victim.is_running(), f"{victim.address} exited"
    victim.kill()
    yield
    victim.start()


@contextmanager
def pause(nodes: Nodes, victim: Node) -> Iterator[None]:
    victim.process.send_signal(signal.SIGSTOP)
    yield
    victim.process.send_signal(signal.SIGCONT)


FAULTS: dict[str, Callable[[Nodes, Node], Fault]] = {
    "kill": kill,
    "pause": pause,
    "isolate": lambda nodes, victim: partition(victim, [node for node in nodes.all if node is not victim]),
    "cut-link": lambda nodes, victim: partition(victim, [nodes.first]),
}


@contextmanager
def during(fault: Fault, rng: random.Random) -> Iterator[None]:
    """Starts the fault shortly before or after the block starts, and waits for both to end."""
    offset, seconds = rng.uniform(-2, 3), rng.choice(DURATIONS_SECONDS)

    def inject() -> None:
        time.sleep(max(0, offset))
        with fault:
            time.sleep(seconds)

    with ThreadPoolExecutor(1) as executor:
        injection = executor.submit(inject)
        time.sleep(max(0, -offset))
        try:
            yield
        finally:
            injection.result()
