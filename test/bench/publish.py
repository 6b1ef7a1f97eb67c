#!/usr/bin/env python3
"""Generates the figures of the project's README.md and of the pages in this folder from results.json.

    publish.py DIR        first replaces results.json and durability.json by the results of
                          "all.sh --results DIR published"
    publish.py --durability DIR
                          first replaces durability.json by the results of "durability.sh --results DIR"
    publish.py            only generates the figures
    publish.py --check    writes nothing, and exits with 1 if a page or the chart is outdated

The table on dense disks comes from density.jsonl, which holds lines that density.sh has printed.
A page has its generated parts between <!-- generated:NAME --> and <!-- generated:end -->."""

import argparse
import json
import re
import statistics
import sys
from collections.abc import Callable
from pathlib import Path

import durability
from collect import Results, collect
from draw import picture
from markdown_tables import number, table
from sizing import Cluster, clusters

HERE = Path(__file__).resolve().parent
GENERATED = re.compile(r"(?s)(<!-- generated:(?!end)([\w-]+) -->\n).*?(?=<!-- generated:end -->)")
SETUPS = {"shapes": "one node", "shapes-three": "three nodes at `QUORUM`"}
WRITE = re.compile(r"write|lwt|batch|counter|insert|update$|create")  # in the name of a shape
SHAPES = {
    "write": "write of 100 bytes",
    "write-128": "write, 128 in flight",
    "paced-write": "write, 1,000 a second",
    "read": "read of 100 bytes",
    "read-128": "read, 128 in flight",
    "paced-read": "read, 1,000 a second",
    "old-data-read": "read of a compacted document",
    "unprepared-read": "unprepared read",
    "in-20": "`IN` with 20 keys",
    "in-5-by-5": "`IN` with 5 × 5 keys",
    "scan-30-rows": "scan of 30 rows",
    "paced-lwt": "LWT, 200 a second",
    "conditional-batch": "conditional batch",
    "lwt-beside-map": "LWT beside 10,000 map elements",
    "counter": "counter update",
    "entity-write": "write of 30 columns",
    "unprepared-entity-write": "unprepared write of 28 columns",
    "unprepared-varying-update": "unprepared `UPDATE` of varying columns",
    "unprepared-varying-insert": "unprepared `INSERT` of varying columns",
    "unprepared-varying-batch": "unprepared batch, 15 varying statements",
    "insert-json": "`INSERT JSON`, 27 columns",
    "entity-read": "read of 30 columns",
    "blob10k-write": "write of 10 KB",
    "blob10k-read": "read of 10 KB",
    "blob100k-write": "write of 100 KB",
    "blob100k-read": "read of 100 KB",
    "blob1000k-write": "write of 1 MB",
    "blob1000k-read": "read of 1 MB",
    "int-beside-100k-write": "write beside 100 KB",
    "int-beside-100k-read": "read beside 100 KB",
    "map-2100-element": "one of 2,100 map elements",
    "hot-row-write": "write of a hot row",
    "hot-row-read": "read of a hot row",
    "batch-unlogged-20": "unlogged batch, 20 rows",
    "batch-logged-3": "logged batch, 3 partitions",
    "reversed-20": "reversed slice, 20 rows",
    "slice-250": "slice, 250 rows",
    "slice-300": "slice, 300 rows",
    "count-15000": "count of 15,000 rows",
    "per-partition-limit": "`PER PARTITION LIMIT`",
    "range-delete-write": "range deletion",
    "after-900-row-deletes": "read after 900 row deletions",
    "after-range-delete": "read after a range deletion",
    "after-partition-delete": "read after a partition deletion",
    "after-partition-delete-memtable": "read of a replaced partition",
    "scan-after-deletes": "scan after 10,000 partition deletions",
    "map-after-deletes": "map after 10,000 removals",
    "sai-after-updates": "index after 10,000 updates",
    "sai-write": "write with three indexes",
    "view-write": "write with a view",
    "sai-one": "index, one match",
    "sai-common-20": "index, 20 of many matches",
    "sai-range-20": "index, range",
    "sai-range-in-partition": "index, range in a partition",
    "sai-one-and-range": "two indexes",
    "filter-partition": "filtering a partition",
    "filter-scan-120000": "filtering 120,000 rows",
    "ann-4000": "search among 4,000 vectors",
    "history-write": "Temporal: append to a history",
    "history-read": "Temporal: 20 history nodes",
    "tasks-create": "Temporal: five tasks under a lease",
    "journal-write": "Pekko: persist an event",
    "journal-replay": "Pekko: replay 50 events",
    "journal-highest": "Pekko: highest sequence number",
    "span-write": "Zipkin: write a span",
    "span-read": "Zipkin: a trace of 30 spans",
    "trace-search": "Jaeger: newest 20 of ten buckets",
    "points-read": "KairosDB: 120 points",
}
APPLICATIONS = {
    "app-thingsboard-write": "ThingsBoard: save a telemetry value",
    "app-thingsboard-read": "ThingsBoard: the latest 100 values",
    "app-james-write": "Apache James: add a message",
    "app-james-read": "Apache James: the flags of 50 messages",
    "app-janusgraph-write": "JanusGraph: add an edge to two vertices",
    "app-janusgraph-read": "JanusGraph: ten edges",
    "app-cortex-write": "Cortex: save a chunk",
    "app-cortex-read": "Cortex: ten series of a label",
    "app-newts-write": "Newts: five samples, unprepared",
    "app-newts-read": "Newts: an hour of samples",
    "app-wire-write": "Wire: queue a notification",
    "app-wire-read": "Wire: six notifications",
    "app-feast-write": "Feast: save a feature",
    "app-feast-read": "Feast: twelve features",
    "app-conductor-write": "Conductor: save a task",
    "app-conductor-read": "Conductor: a workflow with its tasks",
    "app-reaper-write": "Reaper: lock three replicas",
    "app-reaper-read": "Reaper: a segment",
    "app-killrvideo-write": "KillrVideo: count a playback",
    "app-killrvideo-read": "KillrVideo: the latest ten comments",
}
ALL_SHAPES = SHAPES | APPLICATIONS
CHARTED = ("write", "read", "paced-write", "paced-read", "entity-read", "batch-unlogged-20", "sai-one")
TRAFFIC = {"write-point": "write a metric point", "write-json": "write 1 KB of JSON",
           "read-100": "read 100 rows"}
WINDOWS = {
    "metrics": "generated metrics",
    "metrics_5ms": "the same, written up to 5 ms late",
    "metrics_50ms": "the same, written up to 50 ms late",
    "hourly_weather": "hourly weather normals (NOAA)",
    "daily_weather": "daily weather (NOAA)",
    "prices": "S&P 500 prices (Yahoo Finance)",
    "flight_log": "flights (U.S. Bureau of Transportation Statistics)",
    "incident_log": "wildlife strikes (FAA)",
}
TEXTS = {
    "wordnet": "nouns of WordNet 3.0 (Princeton University)",
    "foldoc": "Free On-line Dictionary of Computing (Denis Howe)",
    "vendors": "vendors of MAC addresses (IEEE)",
    "profiles": "generated profiles",
    "events": "generated JSON events",
    "inbox": "generated inboxes",
}
DENSITY_LOADS = {"large": "overwrites of 32 KiB", "small": "overwrites of 100 bytes",
                 "wide": "wide partitions", "ttl": "writes with a TTL", "append": "append-only",
                 "replicas": "three replicas, index, backups", "latency": "overwrites of 4 KiB",
                 "upgrade": "splitting one file of 1.2"}
DENSITY_SERVERS = {"helenus": "Helenus", "baseline": "the baseline", "cassandra-default": "Cassandra",
                   "cassandra-latest": "Cassandra, `latest`", "cassandra-leveled": "Cassandra, leveled"}


def pair(servers: Results) -> tuple[Results, Results]:
    """Helenus, and Cassandra in its cheaper configuration."""
    peers = [result for name, result in servers.items() if name.startswith("cassandra")]
    return servers["helenus"], min(peers, key=lambda each: each["micros"])


def ratio(servers: Results) -> float:
    ours, theirs = pair(servers)
    return theirs["micros"] / ours["micros"]


def cpu(result: Results) -> str:
    return number(result["micros"]) + ("" if result["warm"] else "†")


def compared(results: Results, setup: str, names: dict[str, str] = ALL_SHAPES) -> list[Results]:
    """The shapes that Cassandra has served. It has no change feeds, and may fail at others."""
    shapes = {name: servers for name, servers in results[setup].items() if len(servers) > 1}
    if unnamed := shapes.keys() - ALL_SHAPES.keys():
        sys.exit(f"SHAPES lacks {', '.join(unnamed)}")
    return [servers for name, servers in shapes.items() if name in names]


def run(results: Results) -> str:
    return ("Unless stated otherwise, figures are from one build of Helenus {version}, on one machine with"
            " {cores} cores ({processor}) and {gibibytes} GiB.".format(**results["run"]))


def summary(results: Results, names: dict[str, str] = ALL_SHAPES) -> str:
    rows = []
    for setup, label in SETUPS.items():
        ratios = [ratio(servers) for servers in compared(results, setup, names)]
        rows.append([label, f"{statistics.median(ratios):.1f}", f"{min(ratios):.1f}"])
    return table(["Cassandra's CPU per request, divided by Helenus's", "median", "worst"], rows)


def shapes(results: Results, names: dict[str, str] = SHAPES) -> str:
    def cells(servers: Results) -> list[str]:
        if len(servers) == 1:
            return [cpu(servers["helenus"]), "failed", ""]
        return [*map(cpu, pair(servers)), number(ratio(servers))]

    header = ["CPU per request, µs", "Helenus, one node", "Cassandra", "ratio",
              "Helenus, three nodes", "Cassandra", "ratio"]
    return table(header, ([label, *(cell for setup in SETUPS for cell in cells(results[setup][name]))]
                          for name, label in names.items()))


def warm_medians(results: Results) -> str:
    parts = []
    for setup, label in SETUPS.items():
        warm = [each for each in compared(results, setup) if all(one["warm"] for one in pair(each))]
        parts.append(f"{statistics.median(map(ratio, warm)):.1f} on {label} ({len(warm)} shapes)")
    return f"Without the shapes that have a †, the median ratio is {' and '.join(parts)}."


def medians_by_kind(results: Results) -> str:
    def row(label: str, names: list[str]) -> list[str]:
        by_setup = ([results[setup][name] for name in names] for setup in SETUPS)
        ratios = ([ratio(servers) for servers in each if len(servers) > 1] for each in by_setup)
        return [f"{len(names)} {label}", *(f"{statistics.median(each):.1f}" for each in ratios)]

    writes = [name for name in ALL_SHAPES if WRITE.search(name)]
    reads = [name for name in ALL_SHAPES if name not in writes]
    return table(["median ratio", *SETUPS.values()], [row("writes", writes), row("reads", reads)])


def traffic(results: Results) -> str:
    columns = "helenus", "cassandra-none", "cassandra-all"
    return table(["bytes per request", "Helenus", "Cassandra, `none`", "Cassandra, `all`"],
                 ([label, *(number(results["traffic"][name][each]) for each in columns)]
                  for name, label in TRAFFIC.items()))


def windows(results: Results) -> str:
    columns = "in_columns", "in_rows", "5.0.6", "5.0.6-zstd", "parquet", "tuned"
    return table(["bytes per row", "Helenus", "Helenus, rows", "Cassandra", "Cassandra, tuned", "Parquet",
                  "Parquet, tuned"],
                 ([label, *(f"{results['closed-windows'][name][each]:.3g}" for each in columns)]
                  for name, label in WINDOWS.items()))


def texts(results: Results) -> str:
    columns = "helenus", "off", "cassandra", "zstd"
    return table(["bytes per row", "Helenus", "Helenus, LZ4", "Cassandra", "Cassandra, tuned"],
                 ([label, *(f"{results['old-data-bytes'][name][each]:.3g}" for each in columns)]
                  for name, label in TEXTS.items()))


def density(_: Results) -> str:
    def cells(line: Results) -> list[object]:
        outcome = "stuck" if line["stuck"] else f"{line['rejected']:,}"
        is_steady = "mean" in line and not line["stuck"]
        return [f"{DENSITY_LOADS[line['load']]}: {DENSITY_SERVERS[line['server']]}",
                f"{line['volume_mib']:,}", f"{100 * line['live_share']:.0f} %", outcome,
                f"{line['client_mib_per_second']:.1f}" if is_steady else "",
                f"{line['mean']:.2f}, {line['peak']:.2f}" if is_steady else "",
                "" if line["stuck"] else f"{line['written']:.1f}",
                *(f"{line[name]:.1f}" if name in line else "" for name in ("uploaded", "p99_ms"))]

    lines = (HERE / "density.jsonl").read_text(encoding="utf-8").splitlines()
    return table(["load and server", "volume, MiB", "live data", "failed writes", "client MiB/s",
                  "disk / live: mean, peak", "written / client byte", "uploaded / client byte", "p99, ms"],
                 (cells(json.loads(line)) for line in lines))


def sizes(results: Results, rows: dict[str, Callable[[Cluster], object]]) -> str:
    return table(["", "Helenus", "Cassandra"],
                 ([label, *map(cell, clusters(results))] for label, cell in rows.items()))


def cluster(results: Results) -> str:
    return sizes(results, {
        "data in three replicas": lambda each: f"{each.stored_bytes / 1e12:.0f} TB",
        "nodes with 8 cores and 4 TB": lambda each: f"**{each.nodes}**, set by the {each.limit}",
        "price a month": lambda each: f"**${round(each.node_dollars + each.traffic_dollars, -2):,.0f}**",
    })


def span(ratios: list[float]) -> str:
    return f"{number(min(ratios))} to {number(max(ratios))}"


def disk_ratios(results: Results) -> tuple[float, list[float], list[float]]:
    """A tuned Cassandra's bytes divided by Helenus's: for generated points, public time series and text."""
    series = {name: row["5.0.6-zstd"] / row["in_columns"] for name, row in results["closed-windows"].items()}
    return (series["metrics_5ms"],
            [value for name, value in series.items() if not name.startswith("metrics")],
            [row["zstd"] / row["helenus"] for row in results["old-data-bytes"].values()])


def savings(results: Results) -> str:
    points, public, text = disk_ratios(results)
    return (f"The saving depends on the data. A tuned Cassandra takes {points:.1f} times the"
            f" space for these generated points,\n{span(public)} times for"
            f" [public time series](test/bench/closed-windows.md), and {span(text)} times"
            " for [text and JSON](test/bench/old-data.md).")


def cluster_parts(results: Results) -> str:
    return sizes(results, {
        "nodes for the disk, 85 % full": lambda each: each.nodes_for_disk,
        "busy cores": lambda each: number(each.busy_cores),
        "nodes for the CPU, half busy": lambda each: each.nodes_for_cpu,
        "nodes, at $0.04 a core-hour and $0.08 a GB-month": lambda each: f"${each.node_dollars:,.0f}",
        "traffic between zones, at $0.02 a GB": lambda each: f"${each.traffic_dollars:,.0f}",
    })


def latency(results: Results) -> str:
    columns = "p50", "p99", "p99.9", "worst"
    labels = {"requests": "request", "idle": "delay of an idle thread", "disk": "direct read of the disk"}
    return table(["milliseconds", *columns],
                 ([label, *(f"{results['tail'][name][each]:.3g}" for each in columns)]
                  for name, label in labels.items()))


def start(results: Results) -> str:
    return ("A new node serves its first query {first:.1f} s after launch, and an idle one uses"
            " {mebibytes:.0f} MiB of memory.".format(**results["start"]))


def durability_results() -> Results:
    return json.loads((HERE / "durability.json").read_text(encoding="utf-8"))


def durable(part: Callable[[Results], str]) -> Callable[[Results], str]:
    return lambda _: part(durability_results())


def durable_writes(measured: Results) -> str:
    def row(part: str, label: str) -> list[str]:
        ours, *theirs = (measured[part]["write"][name]["micros"]
                         for name in ("helenus", "cassandra", "cassandra-batch"))
        return [label, f"**{number(ours)}**",
                *(f"{number(each)} ({number(each / ours)} times)" for each in theirs)]

    return table(["server CPU for a small write, µs", "Helenus, on disk",
                  "Cassandra's default, not yet on disk", "Cassandra, on disk"],
                 (row(part, label) for part, label in zip(durability.CPU_PARTS, SETUPS.values())))


def headlines(results: Results) -> str:
    synced = [servers["cassandra"]["micros"] / servers["helenus"]["micros"]
              for part in durability.CPU_PARTS for shape, servers in durability_results()[part].items()
              if shape not in ("read", "lwt") and "cassandra" in servers]
    sent = [results["traffic"][name]["cassandra-all"] / results["traffic"][name]["helenus"]
            for name in TRAFFIC]
    _, public, text = disk_ratios(results)
    ours, theirs = clusters(results)
    tail = results["tail"]["requests"]
    return table(["benchmark", "result"], [
        ["[Durable writes](durability.md)",
         f"Cassandra, without a sync, takes {span(synced)} times the CPU of Helenus with one"],
        ["[Bytes between nodes](traffic.md)",
         f"Cassandra, with compression, sends {span(sent)} times as many"],
        ["[Public time series](closed-windows.md)", f"a tuned Cassandra takes {span(public)} times the disk"],
        ["[Text and JSON](old-data.md)", f"a tuned Cassandra takes {span(text)} times the disk"],
        ["[A year of metrics](sizing.md)", f"{ours.nodes} nodes instead of {theirs.nodes}, as calculated"],
        ["[Latency](tail.md)", f"p50 {tail['p50']:.3g} ms and p99.9 {tail['p99.9']:.3g} ms, on one node"],
    ], is_numeric=False)


PARTS: dict[str, Callable[[Results], str]] = {
    "run": run, "summary": summary, "shapes": shapes, "warm-medians": warm_medians,
    "applications": lambda results: shapes(results, APPLICATIONS),
    "applications-summary": lambda results: summary(results, APPLICATIONS),
    "medians-by-kind": medians_by_kind, "traffic": traffic, "windows": windows, "texts": texts,
    "density": density, "cluster": cluster, "savings": savings, "cluster-parts": cluster_parts,
    "headlines": headlines, "latency": latency, "start": start,
    "durable-writes": durable(durable_writes), "durable-cpu": durable(durability.cpu_table),
    "durable-device": durable(durability.device_table), "durable-latency": durable(durability.latency_table),
}


def generated_files(results: Results) -> dict[Path, str]:
    def generate(part: re.Match[str]) -> str:
        return f"{part[1]}\n{PARTS[part[2]](results)}\n\n"

    files = {page: GENERATED.sub(generate, page.read_text(encoding="utf-8"))
             for page in (*HERE.glob("*.md"), HERE.parents[1] / "README.md")}
    pairs = [(SHAPES[name], *pair(results["shapes"][name])) for name in CHARTED]
    bars = [(label, ours["micros"], theirs["micros"]) for label, ours, theirs in pairs]
    files[HERE / "server-cpu.svg"] = picture(bars, number)
    return files


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    action = parser.add_mutually_exclusive_group()
    action.add_argument("directory", nargs="?", type=Path, metavar="DIR")
    action.add_argument("--durability", type=Path, metavar="DIR")
    action.add_argument("--check", action="store_true")
    options = parser.parse_args()
    stored = HERE / "results.json"
    if options.directory:
        stored.write_text(json.dumps(collect(options.directory), indent=1) + "\n", encoding="utf-8")
        options.durability = max((options.directory / "durability").iterdir())  # the latest
    if options.durability:
        if not (measured := durability.summarize(options.durability)):
            sys.exit(f"{options.durability} has no results of durability.sh")
        (HERE / "durability.json").write_text(json.dumps(measured, indent=1) + "\n", encoding="utf-8")
    for file, text in generated_files(json.loads(stored.read_text(encoding="utf-8"))).items():
        if not options.check:
            file.write_text(text, encoding="utf-8")
        elif file.read_text(encoding="utf-8") != text:
            sys.exit(f"{file} differs from results.json; run {__file__}")


if __name__ == "__main__":
    main()
