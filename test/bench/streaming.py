"""What moving data costs: three nodes with three replicas get a fourth, and then one of them is replaced.

    streaming.sh [--servers NAME,...] [--mebibytes N] [--index] ...

servers  helenus, baseline (--baseline), cassandra, and mixed: the nodes that join are of this build, and the
         others of the baseline

Values do not compress, and no client runs meanwhile. SSTables end at 1/220 of a node's data, as they do on
a volume that is 85 % full. Memtables get 1/48 of it. Streaming and compaction are not throttled. Helenus is
repaired before the replacement, as automatic repair would have it. Cassandra has its profile "latest" with
shards of that file size, which lets it stream whole files by zero copy.

Prints a line of JSON for each operation:

written   by the new node for each byte that it keeps, until its compactions have finished
seconds   from its first file until it logs the end of its join
cpu       seconds for each GB that it keeps: of the new node until its compactions have finished, and of the
          sources until the end of streaming
warm      the same without the JIT compilers, whose work does not grow with the data
copy      the seconds and the CPU with which the files of the join are then copied over loopback, and fsynced
cleanup   the bytes that the old nodes write for each that they free

A scan through the new node then verifies all rows. Exits with 1 if one is lost or outdated."""

import argparse
import json
import os
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path

from density import ALL, Generator, Load, Result
from nodes import PEER, STEP_SECONDS, Cql, admin, cpu_seconds, harness, has_joined, workspace
from volumes import MIB, TableMeter

SERVERS = "helenus", "baseline", "mixed", "cassandra"
FILES = 220


class HelenusNode:
    END_OF_STREAMING = "This node has joined"

    def __init__(self, cluster: "Cluster", address: str, is_baseline: bool, replaced: str) -> None:
        options = cluster.options
        self.server = harness.Server(cluster.stack, cluster.work, address)
        self.address, self.data, self.log = address, self.server.data, self.server.data / "logs/helenus.log"
        settings = [f"admin_address={address}", "compaction_throughput=0/s", "auto_repair_enabled=false",
                    f"stream_throughput_outbound={options.rate}B/s", f"memtable_space={cluster.memtable}",
                    f"max_sstable_size={options.mebibytes * MIB // FILES}B"]
        if replaced:
            settings.append(f"replace_address={replaced}")
        if is_baseline:
            self.server.launcher = [f"{options.baseline}/tools/bin/helenus"]
        self.server.spawn("--seeds", options.address, *(f"--set={each}" for each in settings))

    def pid(self) -> int:
        return self.server.process.pid

    def has_failed(self) -> bool:
        return not self.server.is_running()

    def ready(self) -> None:
        """A node serves clients from the first step of its join."""
        self.server.ready(STEP_SECONDS)
        harness.wait_until("the join", lambda: has_joined(self.address), STEP_SECONDS)

    def command(self, name: str) -> None:
        if name == "cleanup":  # it is automatic
            harness.wait_until(name, lambda: not (self.data / "metadata/cleanup-pending").exists(), 3600)
        else:
            assert admin(self.address, name, {"keyspace": "moved"}).get("state", "completed") == "completed"

    def kill(self) -> None:
        self.server.kill()


class CassandraNode:
    END_OF_STREAMING = "All sessions completed"

    def __init__(self, cluster: "Cluster", address: str, replaced: str) -> None:
        self.address, self.data = address, cluster.work / address
        rate = f"{cluster.options.rate // 3}B/s"  # it limits each of the three sources
        settings = {"data_file_directories": f"[{self.data}/data]", "commitlog_directory": f"{self.data}/log",
                    "compaction_throughput": "0MiB/s", "stream_throughput_outbound": rate,
                    "entire_sstable_stream_throughput_outbound": rate, "write_request_timeout": "25s",
                    "allocate_tokens_for_local_replication_factor": "3"}
        flags = "-Dcassandra.ring_delay_ms=5000"
        if replaced:
            flags += f" -Dcassandra.replace_address={replaced} -Dcassandra.broadcast_interval_ms=5000"
        self.environment = os.environ | harness.USER_HOME | {
            "PEER_PROFILE": "latest", "PEER_HEAP": "1G", "PEER_NODE": f"streaming-{address}",
            "PEER_ADDR": address, "PEER_SEED": cluster.options.address, "PEER_SKIP_GOSSIP_WAIT": "0",
            "PEER_JMX_PORT": str(7400 + int(address.rpartition(".")[2])), "PEER_JVM_EXTRA": flags,
            "PEER_YAML_EXTRA": "\n".join(f"{name}: {value}" for name, value in settings.items())}
        self.home = Path(subprocess.check_output(["bash", "-c", '. "$0"; echo "$cass_home"', PEER / "env.sh"],
                                                 env=self.environment, text=True).strip())
        self.log = self.home / "logs/system.log"
        # The log of an earlier run has END_OF_STREAMING, and may be read before the script has cleared it.
        self.log.unlink(missing_ok=True)
        self.start = subprocess.Popen([PEER / "cassandra-start.sh", "--fresh"], env=self.environment,
                                      stdout=subprocess.DEVNULL)
        cluster.stack.callback(self.kill)

    def pid(self) -> int:
        return int((self.home / "pid").read_text())

    def has_failed(self) -> bool:
        return bool(self.start.poll())

    def ready(self) -> None:
        assert self.start.wait() == 0

    def command(self, name: str) -> None:
        if name != "repair":  # its replacement reads one replica, whatever the others have
            subprocess.run([PEER / "nodetool.sh", name, "moved"], env=self.environment, check=True)

    def kill(self) -> None:
        subprocess.run(["bash", "-c", '. "$0"; ! pid=$(peer_pid) || kill -9 "$pid"', PEER / "env.sh"],
                       env=self.environment, check=True)


Node = HelenusNode | CassandraNode


def cpu_of(nodes: list[Node]) -> dict[str, float]:
    compilers = 0.0
    for node in nodes:
        for thread in Path(f"/proc/{node.pid()}/task").iterdir():
            with suppress(OSError):
                if "Compiler" in (thread / "comm").read_text():
                    compilers += int((thread / "schedstat").read_text().split()[0]) / 1e9
    total = cpu_seconds(node.pid() for node in nodes)
    return {"cpu": total, "warm": total - compilers}


class Cluster:
    def __init__(self, stack: ExitStack, work: Path, options: argparse.Namespace, server: str) -> None:
        self.stack, self.work, self.options, self.server = stack, work, options, server
        self.memtable = f"{max(4, options.mebibytes // 48)}MiB"
        self.nodes: list[Node] = []
        self.started = 0
        for _ in range(3):
            self.nodes.append(self.spawn(server != "helenus"))
            self.nodes[-1].ready()
        self.create_table()
        self.generator = Generator(stack, options, "moved.rows", Load("append", options.value_bytes))
        assert not self.generator.run("append", options.mebibytes * MIB // options.value_bytes, 0, 0)["stuck"]
        self.run_on(self.nodes, "flush")

    def create_table(self) -> None:
        size = max(1, self.options.mebibytes // FILES)
        shards = {"class": "UnifiedCompactionStrategy", "scaling_parameters": "T4", "sstable_growth": "0",
                  "target_sstable_size": f"{size}MiB", "min_sstable_size": f"{size * 100}KiB"}
        cql = Cql(self.options.address)
        cql.query("CREATE KEYSPACE moved WITH durable_writes = false AND replication ="
                  " {'class': 'SimpleStrategy', 'replication_factor': 3}", ALL)
        cql.query("CREATE TABLE moved.rows (id int PRIMARY KEY, tag int, v blob)"
                  + (f" WITH compaction = {shards}" if self.server == "cassandra" else ""), ALL)
        if self.options.index:
            cql.query("CREATE INDEX ON moved.rows (tag) USING 'sai'", ALL)
        cql.connection.close()

    def spawn(self, is_baseline: bool, replaced: str = "") -> Node:
        network, _, first = self.options.address.rpartition(".")
        address = f"{network}.{int(first) + self.started}"
        self.started += 1
        if self.server == "cassandra":
            return CassandraNode(self, address, replaced)
        return HelenusNode(self, address, is_baseline, replaced)

    @staticmethod
    def directory(node: Node) -> Path:
        return next(node.data.glob("data/moved/rows-*"))

    def run_on(self, nodes: list[Node], command: str, first: Callable[[], None] = lambda: None) -> int:
        """Returns the bytes that the nodes write until their compactions have finished."""
        def run(node: Node) -> int:
            with ExitStack() as stack:
                meter = TableMeter(stack, self.directory(node))
                meter.restart()
                first()
                node.command(command)
                meter.settle(3, STEP_SECONDS)
            return meter.restart().written

        with ThreadPoolExecutor() as threads:
            return sum(threads.map(run, nodes))

    def files(self, *nodes: Node) -> list[Path]:
        return [each for node in nodes for each in self.directory(node).iterdir() if each.is_file()]

    def size(self, *nodes: Node) -> int:
        return sum(each.stat().st_size for each in self.files(*nodes))

    def add(self, replaced: str = "") -> Result:
        os.sync()
        node = self.spawn(self.server == "baseline", replaced)
        while not any(node.data.glob("data/moved/rows-*/*.[sd][sb]*")):
            assert not node.has_failed(), node.log.read_text()
            time.sleep(0.02)
        begin, own, theirs = time.monotonic(), cpu_of([node]), cpu_of(self.nodes)
        with ExitStack() as stack, ThreadPoolExecutor(1) as thread:
            meter = TableMeter(stack, self.directory(node))
            cleanup = None if replaced else thread.submit(self.clean_up, node)
            while node.END_OF_STREAMING not in node.log.read_text():
                assert not node.has_failed(), node.log.read_text()
                time.sleep(0.05)
            result: Result = {"seconds": time.monotonic() - begin}
            used = {f"{kind}_sources": now - theirs[kind] for kind, now in cpu_of(self.nodes).items()}
            meter.settle(3, STEP_SECONDS)
            used |= {f"{kind}_receiver": now - own[kind] for kind, now in cpu_of([node]).items()}
            node.ready()
            if cleanup:
                result["cleanup"] = cleanup.result()
            meter.settle(1, STEP_SECONDS)
            result |= {"kept_mib": meter.size / MIB, "written": meter.restart().written / meter.size}
        self.nodes.append(node)
        return result | {name: seconds / (meter.size / 1e9) for name, seconds in used.items()}

    def clean_up(self, joiner: Node) -> float:
        before = self.size(*self.nodes)
        return self.run_on(self.nodes, "cleanup", joiner.ready) / (before - self.size(*self.nodes))

    def replace(self) -> Result:
        for node in [] if self.options.unrepaired else self.nodes[:2]:  # which have every range
            node.command("repair")
        dead = self.nodes.pop(2)
        dead.kill()
        shutil.rmtree(self.directory(dead))
        return self.add(dead.address)

    def copy(self) -> Result:
        """Copies the files of the newest node."""
        files, gigabytes = self.files(self.nodes[-1]), self.size(self.nodes[-1]) / 1e9
        copies = self.work / "copies"
        copies.mkdir()
        os.sync()
        with socket.create_server((self.options.address, 0)) as server, ThreadPoolExecutor(1) as thread:
            begin, cpu = time.monotonic(), time.thread_time()
            sent = thread.submit(send, server.getsockname(), files)
            with server.accept()[0] as connection:
                for file in files:
                    receive(connection, copies / file.name, file.stat().st_size)
            result = {"copy_seconds": time.monotonic() - begin, "copy_sources": sent.result() / gigabytes,
                      "copy_receiver": (time.thread_time() - cpu) / gigabytes}
        shutil.rmtree(copies)
        return result


def send(address: tuple[str, int], files: list[Path]) -> float:
    """Returns the CPU seconds of its thread."""
    with socket.create_connection(address) as connection:
        for path in files:
            with path.open("rb") as file:
                connection.sendfile(file)
    return time.thread_time()


def receive(connection: socket.socket, path: Path, size: int) -> None:
    buffer = memoryview(bytearray(MIB))
    with path.open("wb", buffering=0) as file:
        while size:
            count = connection.recv_into(buffer, min(size, MIB))
            assert count, f"{path} is incomplete"
            size -= file.write(buffer[:count])
        os.fsync(file.fileno())


def measure(work: Path, options: argparse.Namespace, server: str) -> bool:
    """Returns whether all rows were right."""
    is_right = True
    with ExitStack() as stack:
        work.mkdir()
        stack.callback(shutil.rmtree, work)
        cluster = Cluster(stack, work, options, server)
        for name in "join", "replace":
            measured = cluster.add() | cluster.copy() if name == "join" else cluster.replace()
            result = {"server": server, "operation": name, "mebibytes": options.mebibytes,
                      "index": options.index, **measured,
                      **cluster.generator.run("verify", cluster.nodes[-1].address, 20 * options.index)}
            is_right &= not result["lost"] and not result["unexpected"]
            print(json.dumps({key: round(value, 2) if isinstance(value, float) else value
                              for key, value in result.items()}), flush=True)
    return is_right


def parse_options(parser: argparse.ArgumentParser, mebibytes: int) -> argparse.Namespace:
    parser.set_defaults(rate=0)
    add = parser.add_argument
    add("--servers", type=lambda text: text.split(","), default=["helenus", "baseline", "cassandra"])
    add("--mebibytes", type=int, default=mebibytes, help="of each of the three nodes")
    add("--value-bytes", type=int, default=4096)
    add("--index", action="store_true", help="with a secondary index")
    add("--unrepaired", action="store_true", help="no repair before the replacement")
    add("--baseline", default="1.3", help="a release, a commit or a checkout")
    add("--address", default="127.0.0.21", help="of the first node")
    add("--java", required=True, help=argparse.SUPPRESS)
    add("--class-path", required=True, help=argparse.SUPPRESS)
    options = parser.parse_args()
    if unknown := set(options.servers) - set(SERVERS):
        parser.error(f"unknown server {min(unknown)}; must be one of {', '.join(SERVERS)}")
    if {"baseline", "mixed"} & set(options.servers):
        options.baseline = str(harness.release_checkout(options.baseline))
    return options


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    options = parse_options(parser, mebibytes=4096)
    with workspace(small_jvms=False) as (work, _):
        outcomes = [measure(work / "run", options, server) for server in options.servers]
    sys.exit(0 if all(outcomes) else 1)


if __name__ == "__main__":
    main()
