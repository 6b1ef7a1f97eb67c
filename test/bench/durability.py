#!/usr/bin/env python3
"""Prints the tables of the rounds that durability.sh has recorded, and exits with 1 if a target is missed.

    durability.py DIR

For CPU, each server's cheapest round counts, with that round's syncs and bytes. For latency and rates, the
median of the later half of the rounds counts. A target is checked if its servers and shapes ran."""

import json
import statistics
import sys
from collections.abc import Iterator
from pathlib import Path

from collect import WARM_JIT_PERCENT, Results
from markdown_tables import number, table

SERVERS = {"helenus": "Helenus", "helenus-periodic": "its `periodic`", "baseline": "baseline",
           "cassandra": "Cassandra", "cassandra-batch": "its `batch`"}
CPU_PARTS = {"one": "one node", "three": "three nodes"}
LATENCY_PARTS = {"latency": "this disk", "slow-sync": "slow sync"}
CPU_SHAPES = {"write-128": "write, 128 in flight", "write": "write, 32 in flight",
              "paced-write": "1,000 writes a second", "blob100k-write": "write of 100 KB",
              "batch-logged-3": "logged batch", "counter": "counter update", "lwt": "LWT",
              "read": "point read"}
LATENCIES = {("lone-write", "sync_ms"): "the device's own sync, ms",
             ("lone-write", "p50_ms"): "lone write, median, ms",
             ("steady-write", "p99_ms"): "4,000 writes a second, p99, ms",
             ("steady-write-compacting", "p99_ms"): "the same during flushes and compactions",
             ("counter-1000", "rate"): "counter updates a second, 1,000 partitions",
             ("counter-1", "rate"): "the same, one partition",
             ("view-1000", "rate"): "writes with a view a second, 1,000 partitions",
             ("view-1", "rate"): "the same, one partition"}

# The least ratio of Cassandra's CPU with its default, which does not sync, to that of Helenus.
CASSANDRA_RATIOS = {("one", "write-128"): 6.5, ("one", "write"): 4.5, ("one", "paced-write"): 3.5,
                    ("one", "blob100k-write"): 2.5, ("three", "write-128"): 10, ("three", "write"): 6,
                    ("three", "batch-logged-3"): 4.5, ("three", "counter"): 5}
PERIODIC_RATIO_MAX = 1.35
BASELINE_RATIOS_MAX = {"lwt": 1, "read": 1.05}
LONE_WRITE_EXTRA_MS_MAX = 0.15
P99_SYNCS_MAX = 3
HOT_SHARE_MIN = 1 / 3


def summarize(directory: Path) -> Results:
    """The measurements that count, by part, shape and server."""
    results: Results = {}
    for part in CPU_PARTS | LATENCY_PARTS:
        file = directory / f"{part}.jsonl"
        rounds: dict[tuple[str, str], list[Results]] = {}
        for line in file.read_text(encoding="utf-8").splitlines() if file.exists() else ():
            each = json.loads(line)
            rounds.setdefault((each.pop("shape"), each.pop("server")), []).append(each)
        for (shape, server), values in rounds.items():
            warm = values[len(values) // 2:]
            medians = {name: round(statistics.median(each[name] for each in warm), 4) for name in warm[0]}
            results.setdefault(part, {}).setdefault(shape, {})[server] = (
                min(values, key=lambda each: each["micros"]) if part in CPU_PARTS else medians)
    return results


def cpu_rows(results: Results) -> tuple[list[str], list[tuple[str, Results]]]:
    """The servers that were measured, and each shape's label and measurements."""
    rows = [(f"{setup}: {label}", results[part][shape]) for part, setup in CPU_PARTS.items()
            for shape, label in CPU_SHAPES.items() if shape in results.get(part, {})]
    found = {name for _, servers in rows for name in servers}
    return [name for name in SERVERS if name in found] + sorted(found - SERVERS.keys()), rows


def cpu_table(results: Results) -> str:
    def cost(result: Results) -> str:
        return number(result["micros"]) + ("†" if result["jit_percent"] > WARM_JIT_PERCENT else "")

    def ratio(servers: Results) -> str:
        is_compared = {"helenus", "cassandra"} <= servers.keys()
        return number(servers["cassandra"]["micros"] / servers["helenus"]["micros"]) if is_compared else ""

    names, rows = cpu_rows(results)
    return table(["CPU per request, µs", *(SERVERS.get(name, name) for name in names), "Cassandra / Helenus"],
                 ([label, *(cost(servers[name]) if name in servers else "" for name in names), ratio(servers)]
                  for label, servers in rows))


def device_table(results: Results) -> str:
    names, rows = cpu_rows(results)
    return table(["syncs; device bytes per request", *(SERVERS.get(name, name) for name in names)],
                 ([label, *("{syncs:.3f}; {bytes:,}".format(**servers[name]) if name in servers else ""
                            for name in names)] for label, servers in rows))


def latency_table(results: Results) -> str:
    def cell(part: str, server: str, shape: str, name: str) -> str:
        result = results[part].get(shape, {}).get(server)
        return "" if result is None else format(result[name], ",.0f" if name == "rate" else ".2f")

    columns = sorted({(part, server) for part in LATENCY_PARTS
                      for servers in results.get(part, {}).values() for server in servers})
    return table(["", *(LATENCY_PARTS[part] + ("" if server == "helenus" else f", {server}")
                        for part, server in columns)],
                 ([label, *(cell(*column, *row) for column in columns)] for row, label in LATENCIES.items()))


def targets(results: Results) -> Iterator[tuple[str, float, float, float]]:
    """Each target's description, measured value, least value and greatest value."""
    unbounded = float("inf")
    for part, shapes in results.items():
        ours = {shape: servers["helenus"] for shape, servers in shapes.items() if "helenus" in servers}
        for shape, result in ours.items():
            name = f"{part}, {shape}"
            shares = {server: result["micros"] / other["micros"] for server, other in shapes[shape].items()}
            if (part, shape) in CASSANDRA_RATIOS and "cassandra" in shares:
                least = CASSANDRA_RATIOS[part, shape]
                yield f"{name}: Cassandra's CPU / ours", 1 / shares["cassandra"], least, unbounded
            if (part, shape) == ("one", "write-128") and "helenus-periodic" in shares:
                yield f"{name}: CPU / periodic's", shares["helenus-periodic"], 0, PERIODIC_RATIO_MAX
            if shape in BASELINE_RATIOS_MAX and "baseline" in shares:
                yield f"{name}: CPU / the baseline's", shares["baseline"], 0, BASELINE_RATIOS_MAX[shape]
            if shape == "lone-write":
                # Below 0, the write was not synced, or the delay missed its system call.
                extra = result["p50_ms"] - result["sync_ms"]
                yield f"{name}: ms beyond the device's sync", extra, 0, LONE_WRITE_EXTRA_MS_MAX
            if part == "slow-sync" and shape.startswith("steady-write"):
                yield f"{name}: p99 in syncs", result["p99_ms"] / result["sync_ms"], 0, P99_SYNCS_MAX
            if part == "slow-sync" and shape.endswith("-1") and f"{shape}000" in ours:
                share = result["rate"] / ours[f"{shape}000"]["rate"]
                yield f"{name}: rate / that of 1,000 partitions", share, HOT_SHARE_MIN, unbounded


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    results = summarize(Path(sys.argv[1]))
    if results.keys() & CPU_PARTS.keys():
        print(f"\n{cpu_table(results)}\n\n{device_table(results)}")
    if results.keys() & LATENCY_PARTS.keys():
        print(f"\n{latency_table(results)}")
    print()
    has_missed = False
    for name, value, least, greatest in targets(results):
        is_met = least <= value <= greatest
        has_missed |= not is_met
        bound = f"at least {least:.3g}" if least else f"0 to {greatest:.3g}"
        print(f"{'met' if is_met else 'MISSED':6} {name} is {value:.2f}; the target is {bound}")
    sys.exit(int(has_missed))


if __name__ == "__main__":
    main()
