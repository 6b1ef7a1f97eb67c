#!/usr/bin/python3
"""How the cost of each feature grows with its input, through each interface. Linux only.

For each dimension of dimensions.py, one node is filled to a small size and then to ten times that, and each
feature is measured at both. The cost is the CPU time and the memory of the node and the tools, so a busy
machine matters little. Exits with 1 if a feature fails, costs more than 12 times as much for ten times the
work or more than twice as much for the same result, and is not in known-growth.txt.

    test/bench/growth/features.py [--list] [--all] [--profile DIRECTORY] [PATTERN...]

A pattern is a regular expression for the rows' names, such as '^roles/' or 'items/dynamodb/Export'.
"""

import argparse
import re
import shutil
import sys
import time
from collections import Counter
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from dimensions import DIMENSIONS
from feature import Dimension, Feature, Work
from metered_node import HERE, Cost, Node, build, harness, isolate_clients

SAME_RESULT_LIMIT, TENFOLD_LIMIT = 2, 12
# Smaller costs count as these, because the node's background work and the meter add about as much.
FLOOR = Cost(nanos=1_000_000, memory=64 << 10)
ROUND_SECONDS, SLOW_SECONDS, PROFILE_SECONDS = 0.005, 0.15, 0.5


@dataclass
class Sample:
    cost: Cost
    result: int


@dataclass
class Row:
    name: str
    feature: Feature
    small: Sample
    large: Sample

    def ratios(self) -> tuple[float, float]:
        small, large = self.small.cost, self.large.cost
        return (max(large.nanos, FLOOR.nanos) / max(small.nanos, FLOOR.nanos),
                max(large.memory, FLOOR.memory) / max(small.memory, FLOOR.memory))

    def limit(self) -> int:
        work = self.feature.work
        has_grown = work == Work.AS_RESULT and self.large.result > 1.5 * self.small.result
        return TENFOLD_LIMIT if has_grown or work == Work.TENFOLD else SAME_RESULT_LIMIT

    def excess(self) -> float:
        return max(self.ratios()) / self.limit()

    def __str__(self) -> str:
        small, large, (cpu, memory) = self.small.cost, self.large.cost, self.ratios()
        return (f"{self.name[:66]:66} {small.nanos / 1e6:8.2f} {large.nanos / 1e6:8.2f} {cpu:5.1f}"
                f" {small.memory / 1e6:8.2f} {large.memory / 1e6:8.2f} {memory:5.1f} {self.limit():5}")


def one_round(node: Node, feature: Feature) -> Sample:
    before, begin, runs = node.cost(), time.monotonic(), 0
    while not runs or time.monotonic() - begin < ROUND_SECONDS:
        result = feature.run(node)
        runs += 1
    after = node.cost()
    return Sample(Cost((after.nanos - before.nanos) / runs, (after.memory - before.memory) / runs),
                  result if isinstance(result, int) else 0)


def least(samples: list[Sample]) -> Sample:
    return Sample(Cost(min(each.cost.nanos for each in samples), min(each.cost.memory for each in samples)),
                  samples[-1].result)


def measure(node: Node, feature: Feature, rounds: int, is_warm: bool = True) -> Sample:
    """The least of some rounds, or of fewer for a slow feature. A tool is cold in each run anyway."""
    samples: list[Sample] = []
    begin, tools = time.monotonic(), node.tools.nanos
    while len(samples) < rounds:
        samples.append(one_round(node, feature))
        may_stop = is_warm or node.tools.nanos > tools or len(samples) > 1
        if may_stop and time.monotonic() - begin > SLOW_SECONDS:
            break
    return least(samples)


def run(dimension: Dimension, node: Node, pattern: re.Pattern[str], failures: list[str]) -> list[Row]:
    small: dict[Feature, Sample] = {}
    rows = []
    dimension.begin(node)
    features = {each: name for each in dimension.features + dimension.discover(node)
                if pattern.search(name := f"{dimension.name}/{each.interface}/{each.name}")}
    for size in (dimension.small, 10 * dimension.small):
        added, node.size = range(node.size, size), size
        try:
            dimension.grow(node, added)
        except AssertionError as e:
            failures.append(f"{dimension.name} failed to grow to {size}: {str(e)[:400]}")
            break
        for feature, name in list(features.items()):
            try:
                if size == dimension.small:
                    small[feature] = measure(node, feature, 3, is_warm=False)
                    continue
                row = Row(name, feature, small[feature], measure(node, feature, 2))
                if row.excess() > 1:  # perhaps because of a background task
                    row.large = least([row.large, measure(node, feature, 8)])
                rows.append(row)
            except AssertionError as e:
                del features[feature]
                failures.append(f"{name} failed at {size}: {str(e)[:400]}")
    return rows


def profile(node: Node, row: Row, directory: Path) -> None:
    """Writes a flight recording of the row at the large size."""
    directory.mkdir(parents=True, exist_ok=True)
    node.embedded("!record")
    begin = time.monotonic()
    while time.monotonic() - begin < PROFILE_SECONDS:
        row.feature.run(node)
    node.embedded(f"!dump {directory.resolve() / re.sub(r'[^A-Za-z0-9]+', '-', row.name)}.jfr")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--list", action="store_true", help="print the rows, except routes and system tables")
    parser.add_argument("--all", action="store_true", help="print every row, also without a pattern")
    parser.add_argument("--profile", type=Path, metavar="DIRECTORY",
                        help="write a flight recording of each row that exceeds its limit")
    parser.add_argument("patterns", nargs="*")
    options = parser.parse_args()
    pattern = re.compile("|".join(options.patterns))
    names = {each.name: [f"{each.name}/{it.interface}/{it.name}" for it in each.features]
             for each in DIMENSIONS}
    if options.list:
        print(*filter(pattern.search, sum(names.values(), [])), sep="\n")
        return
    lines = (HERE / "known-growth.txt").read_text().splitlines()
    known = [re.compile(line) for line in lines if line and not line.startswith("#")]
    print(f"{'':66} {'CPU, ms':>17} ratio {'memory, MB':>17} ratio limit")
    counts: Counter[str] = Counter()
    with harness.workspace(small_jvms=False) as (work, _):
        isolate_clients()
        launcher = build(work)
        for dimension in DIMENSIONS:
            # Routes and system tables are known only to a running node.
            is_named = any(each.lstrip("^").startswith(f"{dimension.name}/") for each in options.patterns)
            if is_named or any(map(pattern.search, names[dimension.name])):
                failures: list[str] = []
                with ExitStack() as cleanup:
                    cleanup.callback(shutil.rmtree, work / "node")
                    node = Node(cleanup, work / "node", launcher, dimension.is_secure, dimension.has_archive)
                    rows = run(dimension, node, pattern, failures)
                    for row in rows:
                        if options.profile and row.excess() > 1:
                            profile(node, row, options.profile)
                for row in sorted(rows, key=Row.excess, reverse=True):
                    is_known = any(each.fullmatch(row.name) for each in known)
                    verdict = "ok" if row.excess() <= 1 else "known" if is_known else "TOO STEEP"
                    counts[verdict] += 1
                    if verdict != "ok" or options.all or options.patterns:
                        print(row, verdict)
                counts["failed"] += len(failures)
                harness.say("\n".join([f"{dimension.name}: {dimension.small} and {node.size}", *failures]))
    print(", ".join(f"{number} {verdict}" for verdict, number in counts.items()))
    sys.exit(1 if counts["TOO STEEP"] or counts["failed"] else 0)


if __name__ == "__main__":
    main()
