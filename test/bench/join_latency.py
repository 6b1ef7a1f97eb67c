#!/usr/bin/env python3
"""Clients' latency before and during a join, at a third of the capacity of three nodes with three replicas.

`helenus bench mixed` first warms the nodes up, and finds that capacity in a closed loop. Another
process then sends a third of it twice, and latency counts from each request's scheduled start. The new nodes
start between those two runs. With --nice they have the lowest CPU priority, in place of their own machines.

Exits with 1 if a request fails, if the join ends before the measurement, or if p99 grows over fivefold."""

import argparse
import ipaddress
import json
import subprocess
import sys
from pathlib import Path
from typing import Any

from nodes import (LAUNCHER, STEP_SECONDS, admin, cpu_nanos, cpu_seconds, harness, has_joined, helenus,
                   workspace)

GROWTH_MAX = 5
WARMUP_SECONDS = 15
VALUE_BYTES = 200


def results(file: Path) -> list[Any]:
    text = file.read_text() if file.exists() else ""
    return [json.loads(line) for line in text.splitlines(keepends=True) if line.endswith("\n")]


def machine_ticks() -> tuple[int, int]:
    """The busy and the total time of all cores."""
    ticks = [int(each) for each in Path("/proc/stat").read_text().split()[1:9]]
    return sum(ticks) - ticks[3] - ticks[4], sum(ticks)


def print_busy_share(since: tuple[int, int]) -> None:
    busy, total = machine_ticks()
    print(f"         the cores were {(busy - since[0]) / (total - since[1]):.0%} busy", flush=True)


def describe(label: str, result: Any) -> None:
    latency = result["latency_ms"]
    print(f"{label:8} {result['ops_per_s']:6} requests a second  p50 {latency['p50']:.2f} ms  "
          f"p99 {latency['p99']:.2f} ms  {result['errors']} failed", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    add = parser.add_argument
    add("--rows", type=int, default=500_000, help="(default: %(default)s)")
    add("--seconds", type=int, default=40, help="of each measurement (default: %(default)s)")
    add("--joiners", type=int, default=1, help="(default: %(default)s)")
    add("--nice", action="store_true")
    add("--first-address", default="127.0.0.1")
    options = parser.parse_args()
    addresses = [str(ipaddress.ip_address(options.first_address) + i) for i in range(3 + options.joiners)]
    # A joiner gets at least half of the rows, so this rate makes its join outlast the measurement.
    kibibytes = options.rows * VALUE_BYTES // 2 // (options.seconds + WARMUP_SECONDS) >> 10
    with workspace(small_jvms=False) as (work, stack):
        def spawn(address: str, *prefix: str) -> harness.Server:
            node = harness.Server(stack, work, address)
            node.launcher = [*prefix, LAUNCHER]
            return node.spawn("--seeds", addresses[0], f"--set=admin_address={address}",
                              "--set=memory_total=1536MiB",
                              f"--set=stream_throughput_outbound={kibibytes}KiB/s")

        for address in addresses[:3]:
            spawn(address).ready(STEP_SECONDS)
        output = work / "results.jsonl"
        common = ["--host", addresses[0], "--replication=3", f"--rows={options.rows}", f"--output={output}",
                  f"--value-size={VALUE_BYTES}", f"--warmup={WARMUP_SECONDS}s"]
        helenus("bench", "load", *common)
        # At full speed, the requests would starve the JIT compilers.
        helenus("bench", "mixed", "--rate=1000", "--duration=30s", *common)
        helenus("bench", "mixed", "--duration=15s", *common)
        capacity = results(output)[-1]
        describe("capacity", capacity)
        for address in addresses[:3]:
            admin(address, "flush", {})
        output.unlink()
        paced = stack.enter_context(subprocess.Popen(
            [LAUNCHER, "bench", "mixed", "mixed", f"--rate={capacity['ops_per_s'] // 3}",
             f"--duration={options.seconds}s", *common], stdout=subprocess.DEVNULL))
        stack.callback(paced.kill)
        ticks = machine_ticks()
        harness.wait_until("the first run", lambda: results(output) or paced.poll(), STEP_SECONDS)
        describe("before", results(output)[0])
        print_busy_share(ticks)
        ticks, prefix = machine_ticks(), ["nice", "-n19"] if options.nice else []
        joiners = [spawn(address, *prefix).process.pid for address in addresses[3:]]
        paced.wait()
        before, during = results(output)
        describe("joining", during)
        print_busy_share(ticks)
        seconds = cpu_seconds(joiners)
        print(f"the new nodes took {seconds:.0f} CPU seconds, "
              f"{seconds - sum(cpu_nanos(joiners).values()) / 1e9:.0f} of them in their JIT compilers")
        print("p99 of each second:", *(f"{each['p99_ms']:.0f}" for each in during["intervals"]))
        if any(has_joined(address) for address in addresses[3:]):
            sys.exit("The join ended before the measurement")
    growth = during["latency_ms"]["p99"] / before["latency_ms"]["p99"]
    print(f"p99 grows {growth:.1f} times (limit {GROWTH_MAX})")
    sys.exit(0 if growth <= GROWTH_MAX and paced.returncode == 0 else 1)


if __name__ == "__main__":
    main()
