"""Runs a Kafka broker, a Connect worker with the connector's archive, and a consumer, from Maven artifacts.
They run on the `java` of the PATH, which must be 17 or later."""

import json
import os
import subprocess
import urllib.error
import urllib.request
import zipfile
from collections import defaultdict
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any

from harness import HTTP, ROOT, USER_HOME, wait_until

CLASSPATH = ROOT / "test/kafka/target/classpath"
UUID = "50554d6e-29bb-11e5-b345-feff819cdc9f"
# CQL type and value; Connect's schema name or type, and the JSON converter's value.
TYPES: list[tuple[str, str, str, object]] = [
    ("boolean", "true", "boolean", True),
    ("tinyint", "-128", "int8", -128),
    ("smallint", "2", "int16", 2),
    ("int", "blobAsInt(0x)", "int32", None),
    ("bigint", "9223372036854775807", "int64", 2**63 - 1),
    ("float", "1.5", "float", 1.5),
    ("double", "0.1", "double", 0.1),
    ("ascii", "''", "string", ""),
    ("text", "'née 😀'", "string", "née 😀"),
    ("inet", "'10.0.0.1'", "string", "10.0.0.1"),
    ("varint", str(10**30), "string", str(10**30)),
    ("decimal", "1.230", "string", "1.230"),
    ("duration", "1mo2d3ns", "string", "1mo2d3ns"),
    ("uuid", UUID, "io.debezium.data.Uuid", UUID),
    ("timeuuid", UUID, "io.debezium.data.Uuid", UUID),
    ("timestamp", "-1", "org.apache.kafka.connect.data.Timestamp", -1),
    ("date", "'1969-12-31'", "org.apache.kafka.connect.data.Date", -1),
    ("time", "'00:00:01.000000001'", "io.debezium.time.NanoTime", 10**9 + 1),
    ("blob", "0x00ff", "bytes", "AP8="),
    ("list<frozen<set<date>>>", "[{'1970-01-02'}, {}]", "array", [[1], []]),
    ("vector<float, 2>", "[1.5, 2]", "array", [1.5, 2]),
    ("map<text, int>", "{'a': 1}", "map", {"a": 1}),
    ("map<int, frozen<tuple<int, text>>>", "{1: (2, null)}", "map", [[1, {"_1": 2, "_2": None}]]),
    ("list<frozen<point>>", "[{x: 1}]", "array", [{"x": 1, "tags": None}]),
]


def maven(*arguments: str) -> None:
    subprocess.run(["mvn", "-q", *arguments], cwd=ROOT, env=os.environ | USER_HOME, check=True, timeout=900)


def build_kafka(version: str | None = None) -> None:
    """Builds the connector's archive and resolves Kafka's libraries, which may need the network."""
    maven("-Pdist", "-pl", "tools/kafka", "package")
    maven("-f", "test/kafka", "dependency:build-classpath", f"-Dmdep.outputFile={CLASSPATH}",
          *([f"-Dkafka.version={version}"] if version else []))


class Kafka:
    """Call build_kafka first."""

    def __init__(self, cleanup: ExitStack, work: Path, address: str) -> None:
        self.cleanup, self.work, self.address = cleanup, work, address
        self.classpath = CLASSPATH.read_text()
        archive = max((ROOT / "tools/kafka/target").glob("*.zip"), key=os.path.getmtime)
        with zipfile.ZipFile(archive) as plugin:
            plugin.extractall(work / "plugins")
        cleanup.push(self.print_logs)
        self.start_broker()
        self.start_worker()
        self.java("consumer", ROOT / "test/kafka/Tail.java", f"{address}:9092", "prod.*")
        self.output = cleanup.enter_context(open(work / "consumer.out", "rb"))
        self.partial_line = b""
        self.topics: dict[str, list[Any]] = defaultdict(list)

    def print_logs(self, failure: object, *_: object) -> None:
        for log in self.work.glob("*.err") if failure else []:
            lines = [line[:400] for line in log.read_text().splitlines() if not line.startswith("\t")]
            print(f"==> {log}", *lines[-20:], sep="\n")

    def java(self, name: str, *arguments: str | Path) -> subprocess.Popen[bytes]:
        with open(self.work / f"{name}.out", "ab") as out, open(self.work / f"{name}.err", "ab") as err:
            process = subprocess.Popen(
                ["java", "-Xms256m", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                 "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8",
                 "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                 "-cp", self.classpath, *arguments], stdout=out, stderr=err)
        self.cleanup.enter_context(process)
        self.cleanup.callback(process.kill)
        return process

    def start_broker(self) -> None:
        settings = self.work / "broker.properties"
        settings.write_text(f"""
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://{self.address}:9092,CONTROLLER://{self.address}:9093
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@{self.address}:9093
            log.dirs={self.work}/broker
            log.cleaner.dedupe.buffer.size=4000000
            num.partitions=3
            group.initial.rebalance.delay.ms=0
            offsets.topic.num.partitions=1
            offsets.topic.replication.factor=1
            transaction.state.log.num.partitions=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1""")
        assert self.java("broker", "kafka.tools.StorageTool", "format", "-t", "helenus-test-cluster-A",
                         "-c", settings).wait(120) == 0
        self.java("broker", "kafka.Kafka", settings)

    def start_worker(self) -> None:
        settings = self.work / "worker.properties"
        settings.write_text(f"""
            bootstrap.servers={self.address}:9092
            listeners=http://{self.address}:8083
            group.id=connect
            plugin.path={self.work}/plugins
            plugin.discovery=service_load
            exactly.once.source.support=enabled
            key.converter=org.apache.kafka.connect.json.JsonConverter
            value.converter=org.apache.kafka.connect.json.JsonConverter
            session.timeout.ms=6000
            heartbeat.interval.ms=1000
            scheduled.rebalance.max.delay.ms=0
            offset.storage.partitions=1
            status.storage.partitions=1""" + "".join(f"""
            {kind}.storage.topic=connect-{kind}
            {kind}.storage.replication.factor=1""" for kind in ("config", "offset", "status")))
        self.worker = self.java("worker", "org.apache.kafka.connect.cli.ConnectDistributed", settings)

    def await_worker(self) -> None:
        def is_ready() -> bool:
            assert self.worker.poll() is None, "the worker exited"
            with suppress(OSError):
                return self.request("GET", "health")[0] == 200
            return False

        wait_until("the worker is ready", is_ready)

    def crash_worker(self) -> None:
        self.worker.kill()
        self.worker.wait()
        self.start_worker()

    def request(self, method: str, path: str, body: object = None) -> tuple[int, str]:
        request = urllib.request.Request(
            f"http://{self.address}:8083/{path}", None if body is None else json.dumps(body).encode(),
            {"Content-Type": "application/json"}, method=method)
        try:
            with HTTP.open(request, timeout=120) as response:
                return response.status, response.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()

    def connector(self, method: str, path: str, body: object = None) -> Any:
        """A request that must succeed. Connect responds with 409 until a rebalance has ended."""
        status, text = 409, ""

        def is_accepted() -> bool:
            nonlocal status, text
            status, text = self.request(method, "connectors/" + path, body)
            return status != 409

        wait_until("the end of a rebalance", is_accepted)
        assert status < 300, (path, text)
        return json.loads(text or "null")

    def records(self, topic: str) -> list[Any]:
        """The keys and values so far, each with `schema` and `payload`."""
        *lines, self.partial_line = (self.partial_line + self.output.read()).split(b"\n")
        for name, key, value in map(json.loads, lines):
            self.topics[name].append((key, value))
        return self.topics[topic]
