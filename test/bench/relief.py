"""How soon a new node helps: three nodes with three replicas get a fourth, whose join lasts minutes.

    relief.sh [--servers NAME,...] [--mebibytes N] [--seconds N] ...

The nodes and rows are those of streaming.py. Prints a line of JSON for each server. Times count from the
start of the new node's process.

seconds      until it has all its ranges
first_read   until it is a replica of one of 200 keys
first_freed  until the old nodes have freed 1 % of what they hand over
halfway      the share of its final keys that it has after half the time
written      by all nodes until the end of cleanup, for each byte that the new node keeps

Cassandra switches all reads when its join ends, and `nodetool cleanup` is run on its old nodes then. A scan
through the new node verifies all rows. Exits with 1 if one is lost or outdated."""

import argparse
import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from nodes import STEP_SECONDS, admin, workspace
from streaming import Cluster, Node, parse_options
from volumes import MIB, TableMeter

KEYS = 200


class Sample(NamedTuple):
    seconds: float
    keys: int
    old_bytes: int


def served_keys(cluster: Cluster, joiner: Node) -> int:
    if cluster.server == "cassandra":
        return KEYS if joiner.log.exists() and joiner.END_OF_STREAMING in joiner.log.read_text() else 0
    paths = (f"endpoints?keyspace=moved&table=rows&key={key}" for key in range(KEYS))
    return sum(joiner.address in json.dumps(admin(cluster.options.address, path)) for path in paths)


def measure(work: Path, options: argparse.Namespace, server: str) -> bool:
    """Returns whether all rows were right."""
    with ExitStack() as stack, ThreadPoolExecutor(1) as thread:
        cluster = Cluster(stack, work, options, server)
        old = [TableMeter(stack, cluster.directory(node)) for node in cluster.nodes]
        for meter in old:
            meter.settle(3, STEP_SECONDS)
            meter.restart()
        begin, joiner = time.monotonic(), cluster.spawn(server == "baseline")
        new: TableMeter | None = None

        def join() -> float:
            joiner.ready()
            seconds = time.monotonic() - begin
            for node in cluster.nodes:
                node.command("cleanup")
            return seconds

        joined, samples = thread.submit(join), list[Sample]()
        while True:
            is_last = joined.done()
            if new is None and (joiner.data / "data/moved").exists():
                new = TableMeter(stack, joiner.data / "data/moved")
            samples.append(Sample(time.monotonic() - begin, served_keys(cluster, joiner),
                                  sum(meter.size for meter in old)))
            if is_last:
                break
            time.sleep(2)
        assert new
        for meter in [*old, new]:
            meter.settle(3, STEP_SECONDS)
        seconds, first, last = joined.result(), samples[0], samples[-1]
        result = {
            "server": server, "kept_mib": new.size / MIB, "seconds": seconds,
            "first_read": next(each.seconds for each in samples if each.keys),
            "first_freed": next(each.seconds for each in samples
                                if first.old_bytes - each.old_bytes > new.size / 100),
            "halfway": next(each.keys for each in samples if each.seconds >= seconds / 2) / last.keys,
            "written": sum(meter.restart().written for meter in [*old, new]) / new.size}
        rows = cluster.generator.run("verify", joiner.address, 0)
    print(json.dumps({key: round(value, 2) if isinstance(value, float) else value
                      for key, value in (result | rows).items()}), flush=True)
    return not rows["lost"] and not rows["unexpected"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--seconds", type=int, default=300, help="for which the new node streams")
    options = parse_options(parser, mebibytes=400)
    options.rate = options.mebibytes * MIB * 3 // 4 // options.seconds
    with workspace(small_jvms=False) as (work, _):
        outcomes = []
        for server in options.servers:
            (work / server).mkdir()
            outcomes.append(measure(work / server, options, server))
    sys.exit(0 if all(outcomes) else 1)


if __name__ == "__main__":
    main()
