#!/usr/bin/env python3
"""Measures how long safepoints wait for compression.

For each compressor, one node flushes 4 MB of small rows and two values of 4 MB, and reads the values back.
Its JVM requests a safepoint every 20 ms, and `-Xlog:safepoint` reports how long each took to stop all
threads. Run it on an idle machine, because a thread that waits for a processor delays a safepoint, too.
Exits with 1 if one has waited for more than 10 ms.
"""

import argparse
import os
import random
import re
import sys
import time
from contextlib import ExitStack

from nodes import EXECUTE, LAUNCHER, Cql, admin, start_node, workspace
from wire import int32, options

ADDRESS = "127.0.119.1"
MILLIS_MAX = 10
COMPRESSORS = [
    "'LZ4Compressor'", "'LZ4Compressor', 'lz4_compressor_type': 'high', 'lz4_high_compressor_level': 17",
    "'DeflateCompressor'",
    *(f"'{name}', 'compression_level': {level}"
      for name in ("ZstdCompressor", "ZstdDictionaryCompressor") for level in (3, 22))]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--launcher", default=LAUNCHER)
    launcher = parser.parse_args().launcher
    draw = random.Random(1)
    words = [draw.randbytes(4).hex().encode() for _ in range(5000)]
    values = [b"".join(draw.choices(words, k=size // 8)) for size in [1000] * 4000 + [4_000_000] * 2]
    worst = 0.0
    with workspace(small_jvms=False) as (work, _), ExitStack() as stack:
        log = work / "safepoints.log"
        os.environ["HELENUS_JVM_OPTS"] = (
            f"-Xmx1g -Xlog:safepoint:file={log}::filecount=0 -XX:+UnlockDiagnosticVMOptions "
            "-XX:+SafepointALot -XX:GuaranteedSafepointInterval=20")
        start_node(stack, launcher, work, ADDRESS, ADDRESS)
        cql = Cql(ADDRESS)
        cql.query("CREATE KEYSPACE k")
        print("| compression | flush and reads, s | safepoints | longest wait, ms |\n|---|--:|--:|--:|")
        for number, compressor in enumerate(COMPRESSORS):
            cql.query(f"CREATE TABLE k.t{number} (k int PRIMARY KEY, v blob) "
                      f"WITH compression = {{'class': {compressor}}}")
            insert = cql.prepare(f"INSERT INTO k.t{number} (k, v) VALUES (?, ?)")
            for first in range(0, len(values), 100):
                cql.call(EXECUTE, [insert + options([int32(k), value])
                                   for k, value in enumerate(values[first:first + 100], first)])
            known, begun = log.stat().st_size, time.monotonic()
            admin(ADDRESS, "flush", {"keyspace": "k"})
            for k in (len(values) - 2, len(values) - 1):
                assert values[k] in cql.query(f"SELECT v FROM k.t{number} WHERE k = {k}")
            logged = re.findall(r"Reaching safepoint: (\d+) ns", log.read_text()[known:])
            waits = [int(nanos) / 1e6 for nanos in logged]
            print(f"| {compressor} | {time.monotonic() - begun:.1f} | {len(waits)} | {max(waits):.1f} |",
                  flush=True)
            worst = max(worst, *waits)
    sys.exit(worst > MILLIS_MAX)


if __name__ == "__main__":
    main()
