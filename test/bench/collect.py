"""Reads the logs that all.sh has written for the published tables. Each log contributes its last run."""

import csv
import os
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
WARM_JIT_PERCENT = 10
PRODUCT = ("*/src/main/*", "conf", "pom.xml", "tools/bin")
Results = dict[str, Any]


def shapes(log: str) -> Results:
    """For each shape and server, the round with the least CPU."""
    best: Results = {}
    rounds = re.findall(r"(?m)^(\S+) +(\S+) +([\d.]+) us +\d+/s +JIT +(\d+)%", log)
    for shape, server, micros, jit in rounds:
        servers = best.setdefault(shape, {})
        if server not in servers or float(micros) < servers[server]["micros"]:
            servers[server] = {"micros": float(micros), "warm": int(jit) <= WARM_JIT_PERCENT}
    return best


def traffic(log: str) -> Results:
    lines = log.split("Bytes per request:")[1].strip().split("\n\n")[0].replace(",", "").splitlines()
    header, _, *rows = (line.strip("| ").split(" | ") for line in lines)
    return {request: dict(zip(header[2:], map(float, sizes), strict=True)) for request, _, *sizes in rows}


def bytes_per_row(log: str) -> Results:
    lines = log.split("bytes per row")[1].split("mean share")[0].strip().splitlines()
    header, *rows = map(str.split, lines)
    return {name: dict(zip(header, map(float, values), strict=True)) for name, *values in rows}


def tail(log: str) -> Results:
    """The first run, and the probes beside it."""
    def numbers(label: str) -> dict[str, float]:
        line = re.findall(label + ": (.*)", log)[0].replace("max", "worst")
        return {name: float(value) for name, value in map(str.split, line.split(", "))}

    return {"requests": numbers("in ms"), "idle": numbers("idle thread"), "disk": numbers("of the disk")}


def start(log: str) -> Results:
    medians = map(float, re.findall(r"median ([\d.]+)", log))
    return dict(zip(("first", "restart", "mebibytes"), medians, strict=True))


READERS: dict[str, Callable[[str], Results]] = {
    "shapes": shapes, "shapes-three": shapes, "traffic": traffic, "closed-windows": bytes_per_row,
    "old-data-bytes": bytes_per_row, "tail": tail, "start": start,
}


def only_build(directory: Path) -> str:
    """Returns the measured commit. Commits between the tables may change anything but the product."""
    with (directory / "runs.tsv").open(encoding="utf-8") as file:
        commits = {run["table"]: run["commit"] for run in csv.DictReader(file, delimiter="\t")}
    for table in (*READERS, "durability"):
        if table not in commits:
            sys.exit(f"{directory} has no run of {table}; run all.sh published")
        if commits[table].endswith("-dirty"):
            sys.exit(f"{table} was measured with uncommitted changes; measure it again")
        if subprocess.run(["git", "diff", "--quiet", commits["shapes"], commits[table], "--", *PRODUCT],
                          cwd=ROOT).returncode:
            sys.exit(f"{table} measured {commits[table]}, but shapes measured {commits['shapes']}")
    return commits["shapes"]


def collect(directory: Path) -> Results:
    """Must run on the machine that measured."""
    processor = re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text(encoding="utf-8"))
    commit = only_build(directory)
    pom = subprocess.check_output(["git", "show", f"{commit}:pom.xml"], cwd=ROOT, text=True)
    results: Results = {"run": {
        "commit": commit,
        "version": re.findall("<version>(.*)</version>", pom)[0],
        "processor": re.sub(r"\((R|TM)\)| Processor| CPU", "", processor[0]) if processor else "unknown CPU",
        "cores": os.cpu_count(),
        "gibibytes": round(os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30),
    }}
    for table, read in READERS.items():
        results[table] = read((directory / f"{table}.log").read_text(encoding="utf-8").split("#### ")[-1])
    return results
