#!/usr/bin/python3
"""Runs all features at once on real secure nodes, under random operations and faults.

Each round runs one operation during one fault, checks every table against the clients' records, and measures
the first node, which is never killed. The seed fixes the operations and faults, but not their timing.
Needs python3-cassandra, iproute2 and user namespaces.
"""

import argparse
import itertools
import random
import time
from collections.abc import Iterator
from typing import TypeVar

from harness import say, workspace
from private_network import enter_private_network
from soaktest.faults import FAULTS, during
from soaktest.load import Load
from soaktest.nodes import Nodes
from soaktest.operations import OPERATIONS, Operator
from soaktest.resources import Resources

T = TypeVar("T")


def shuffled(choices: list[T], rng: random.Random) -> Iterator[T]:
    """Yields every choice once before any is repeated."""
    while True:
        yield from rng.sample(choices, len(choices))


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(2**32))
    parser.add_argument("--minutes", type=float, default=20, help="no round starts after this time")
    parser.add_argument("--rate", type=float, default=2, help="requests per second of each workload")
    parser.add_argument("--operations", nargs="+", choices=OPERATIONS, default=list(OPERATIONS))
    parser.add_argument("--faults", nargs="+", choices=FAULTS, default=list(FAULTS))
    return parser.parse_args()


def main() -> None:
    arguments = parse_arguments()
    enter_private_network()
    say(f"seed {arguments.seed}")
    rng = random.Random(arguments.seed)
    operations, faults = shuffled(arguments.operations, rng), shuffled(arguments.faults, rng)
    with workspace(keep_on_failure=True) as (work, cleanup):
        nodes = Nodes(cleanup, work)
        load = Load(cleanup, nodes, rng, arguments.rate)
        operator, resources = Operator(nodes, load, work), Resources(nodes.first, work)
        end = time.monotonic() + 60 * arguments.minutes
        for number in itertools.count(1):
            operation, fault = next(operations), next(faults)
            subject, victim = rng.sample(nodes.members[1:], 2)
            say(f"round {number} at {time.strftime('%T')}: {operation} ({subject.address}),"
                f" {fault} ({victim.address})")
            with during(FAULTS[fault](nodes, victim), rng):
                OPERATIONS[operation](operator, subject)
            nodes.settle()
            load.verify()
            nodes.check_logs()
            resources.sample()
            if time.monotonic() > end:
                break
        load.finish()
        resources.check()
        say(f"no violation in {number} rounds")


if __name__ == "__main__":
    main()
