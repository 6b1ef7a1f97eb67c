"""Measures one node from outside, and checks that its use of each resource levels off."""

import os
import re
import statistics
import time
from contextlib import suppress
from pathlib import Path

from harness import run, say
from soaktest.model import require
from soaktest.nodes import HEAP_MIB, Node

MIB = 2**20
# How far the median of the run's last third may exceed that of its middle third. The first third is warm-up.
TOLERANCES = {"heap MiB": 4, "native MiB": 12, "threads": 8, "descriptors": 25, "disk MiB": 4}
# In a shorter run, caches and retention periods are still filling.
MIN_SECONDS, MIN_SAMPLES = 900, 12


def number(pattern: str, text: str) -> int:
    found = re.search(pattern, text)
    assert found, (pattern, text[-500:])
    return int(found[1])


def disk_bytes(data: Path) -> int:
    """Counts hard links once, and omits the logs, which rotate at a size that a run does not reach."""
    sizes = {}
    for directory, _, names in os.walk(data):
        for name in names if Path(directory) != data / "logs" else []:
            with suppress(FileNotFoundError):
                status = Path(directory, name).stat()
                sizes[status.st_ino] = status.st_size
    return sum(sizes.values())


def medians(values: list[float]) -> tuple[float, float]:
    third = len(values) // 3
    return statistics.median(values[third:-third]), statistics.median(values[-third:])


class Resources:
    def __init__(self, node: Node, work: Path) -> None:
        self.node, self.work, self.begin = node, work, time.monotonic()
        self.samples: list[dict[str, float]] = []

    def sample(self) -> None:
        """Keeps each class histogram, which shows what has grown if the check fails."""
        process = Path(f"/proc/{self.node.process.pid}")
        jcmd = (process / "exe").resolve().with_name("jcmd")
        histogram = run(jcmd, "-J-Dsun.tools.attach.attachTimeout=300000", process.name, "-f", "/dev/stdin",
                        stdin="GC.class_histogram\nSystem.trim_native_heap\n")  # the first collects garbage
        (self.work / f"heap-{len(self.samples) + 1}.txt").write_text(histogram)
        status = (process / "status").read_text()
        # The collector leaves some dead space in place, as filler arrays.
        filler = sum(map(int, re.findall(r"(\d+) +\S*jdk.internal.vm.Filler", histogram)))
        sample = {
            "heap MiB": (number(r"Total +\d+ +(\d+)", histogram) - filler) / MIB,
            "native MiB": number(r"RssAnon:\s+(\d+)", status) / 1024 - HEAP_MIB,
            "threads": number(r"Threads:\s+(\d+)", status),
            "descriptors": len(os.listdir(process / "fd")),
            "disk MiB": disk_bytes(self.node.data) / MIB,
        }
        self.samples.append(sample)
        say("  " + ", ".join(f"{name} {round(value, 1)}" for name, value in sample.items()))

    def check(self) -> None:
        if time.monotonic() - self.begin < MIN_SECONDS or len(self.samples) < MIN_SAMPLES:
            say(f"growth is not checked in less than {MIN_SECONDS} s or {MIN_SAMPLES} rounds")
            return
        growing = []
        for name, tolerance in TOLERANCES.items():
            middle, last = medians([sample[name] for sample in self.samples])
            say(f"{name}: median {middle:.1f} in the middle third, {last:.1f} in the last")
            if last > middle + tolerance:
                growing.append(name)
        require(not growing, f"still growing on {self.node.address}: {growing}")
