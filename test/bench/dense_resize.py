"""Three nearly full nodes with three replicas become six under load, and three again. Needs root.

    dense-resize.sh [--share PERCENT] [--volume MiB] [--grow-only] ...

Each node has a volume of its own, filled as in density.py. One client overwrites and deletes those rows at
ALL, or with --append adds rows. "Without the join" is then the fullest volume at the start of the phase
plus the bytes that have been added since, which leaves out the space that compaction needs.

Each node that stays also coordinates 200 QUORUM requests a second to a small table, whose latency is
measured as in pacing.py. The three new nodes join at once. After the cleanup, one old node and two new
ones leave at once.

Exits with 1 if a request fails, or if a row is lost or outdated."""

import argparse
import shutil
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from density import ALL, DELETED_SHARE, Generator, Load
from nodes import Cql, harness, has_joined, workspace
from pacing import Period, p99_during, repeat
from volumes import MIB, mount

VALUE_BYTES = 8 << 10
ROW_BYTES = VALUE_BYTES + 50
OVERWRITES_PER_SECOND = 32
SMALL_ROWS = 10_000
STEP_SECONDS = 300


class Resize:
    def __init__(self, stack: ExitStack, work: Path, options: argparse.Namespace) -> None:
        self.stack, self.work, self.options = stack, work, options
        self.fullest = self.excess = 0.0
        self.nodes = [self.spawn(number).ready() for number in range(3)]
        cql = Cql(options.address)
        cql.query("CREATE KEYSPACE bench WITH replication ="
                  " {'class': 'SimpleStrategy', 'replication_factor': 3}", ALL)
        cql.query("CREATE TABLE bench.t (k bigint PRIMARY KEY, v text)", ALL)
        cql.query("CREATE TABLE bench.rows (id int PRIMARY KEY, tag int, v blob)", ALL)
        self.generator = Generator(stack, options, "bench.rows", Load("large", VALUE_BYTES))
        self.rows = round(options.share / 100 * options.volume * MIB / ROW_BYTES / (1 - DELETED_SHARE))
        self.replies = [self.generator.run("append", self.rows, 0, 0)]

    def spawn(self, number: int) -> harness.Server:
        network, _, first = self.options.address.rpartition(".")
        address, volume = f"{network}.{int(first) + number}", self.options.volume
        mount(self.stack, self.work / address, volume, self.options.file_system)
        settings = [f"admin_address={address}", f"commitlog_directory={self.work}/{address}.log",
                    "commitlog_total_space=128MiB", "memory_total=768MiB",
                    f"min_free_space_per_drive={volume // 100}MiB", f"memtable_space={volume // 48}MiB"]
        return harness.Server(self.stack, self.work, address).spawn(
            "--seeds", self.options.address, *(f"--set={each}" for each in settings + self.options.set))

    def used_shares(self) -> list[float]:
        return [1 - each.free / each.total for each in (shutil.disk_usage(node.data) for node in self.nodes)]

    def write_until(self, done: threading.Event) -> None:
        self.fullest = self.excess = 0.0
        without_join = max(self.used_shares())
        while not done.is_set():
            if self.options.append:
                self.replies.append(self.generator.run("append", 1, 0, 0))
                without_join += ROW_BYTES / MIB / self.options.volume
            else:
                self.replies.append(self.generator.run("overwrite", 1, 0))
            used = max(self.used_shares())
            self.fullest, self.excess = max(self.fullest, used), max(self.excess, used - without_join)
            done.wait(1 / (self.options.append or OVERWRITES_PER_SECOND))

    def await_log(self, nodes: list[harness.Server], text: str) -> None:
        for node in nodes:
            log = node.data / "logs/helenus.log"
            harness.wait_until(f"{node.address} logs '{text}'",
                               lambda: log.exists() and text in log.read_text(), STEP_SECONDS)

    def grow(self) -> Period:
        """The period leaves out the start of the JVMs, which would have machines of their own."""
        joiners = [self.spawn(number) for number in range(3, 6)]
        self.await_log(joiners[:1], "streaming about")
        begin = time.monotonic()
        self.nodes += [node.ready(STEP_SECONDS) for node in joiners]
        harness.wait_until("the join", lambda: all(has_joined(node.address) for node in joiners),
                           STEP_SECONDS)
        harness.wait_until("cleanup", lambda: not any(self.work.glob("*/metadata/cleanup-pending")),
                           STEP_SECONDS)
        return begin, time.monotonic()

    def shrink(self) -> Period:
        begin, leaving = time.monotonic(), self.nodes[2:5]
        harness.admin(self.options.address, None, "decommission/group",
                      {"nodes": [node.address for node in leaving]}, STEP_SECONDS)
        self.nodes = [node for node in self.nodes if node not in leaving]
        return begin, time.monotonic()

    def churn(self) -> None:
        self.replies.append(self.generator.run("overwrite", self.rows * self.options.churn // 100, 0))

    def idle(self) -> Period:
        return repeat(self.options.seconds, lambda: time.sleep(1))

    def run(self) -> bool:
        phases = {"warm-up": self.idle, "three": self.idle, "growing": self.grow}
        if not self.options.grow_only:
            phases |= {"six": self.idle, "shrinking": self.shrink}
        for label, work in phases.items():
            if label == "six":
                self.churn()
            staying = self.nodes[:2] + self.nodes[-1:]
            done = threading.Event()
            with ThreadPoolExecutor(1) as thread, ExitStack() as stack:
                stack.callback(thread.submit(self.write_until, done).result)
                stack.callback(done.set)
                p99_during(label, [node.address for node in staying], SMALL_ROWS, work)
            print("  volumes used:", *(f"{each:.0%}" for each in self.used_shares()),
                  f"(at most {self.fullest:.1%})")
            if self.options.append:
                print(f"  at most {self.excess:.1%} of a volume fuller than without the join")
        scans = [self.generator.run("verify", node.address, 0) for node in self.nodes]
        errors = [each["error"] for each in self.replies if each["rejected"]]
        wrong = sum(each["lost"] + each["unexpected"] for each in scans)
        print(f"{len(errors)} of {len(self.replies)} writes failed; {wrong} rows are wrong", *errors[:1])
        return not errors and not wrong


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    add = parser.add_argument
    add("--share", type=int, default=85, help="live data in percent of the volume")
    add("--volume", type=int, default=1024, help="MiB")
    add("--file-system", choices=["tmpfs", "ext4", "xfs"], default="tmpfs")
    add("--churn", type=int, default=0, help="percent of the rows overwritten before the nodes leave")
    add("--append", type=int, default=0, metavar="ROWS", help="a second, instead of the overwrites")
    add("--grow-only", action="store_true")
    add("--seconds", type=int, default=20, help="of each phase without streaming")
    add("--set", action="append", default=[], metavar="NAME=VALUE", help="a setting")
    add("--address", default="127.0.0.21", help="of the first node")
    add("--java", required=True, help=argparse.SUPPRESS)
    add("--class-path", required=True, help=argparse.SUPPRESS)
    options = parser.parse_args()
    with workspace(small_jvms=False) as (work, stack):
        has_passed = Resize(stack, work, options).run()
    sys.exit(0 if has_passed else 1)


if __name__ == "__main__":
    main()
