"""The devices of all nodes lose power while writes are in flight, and every acknowledged write must remain.

The nodes keep running until a write fails, so an acknowledgement that does not wait for the device is a loss.
On file systems without a device of their own, the nodes are only killed."""

import itertools
import os
import threading
from collections import defaultdict
from collections.abc import Collection, Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest
from harness import Server, admin, helenus, say, wait_until, workspace
from power_volumes import mount_volume, why_unavailable
from power_writes import DYNAMODB_PORT, KINDS, Clients, create_schema, dynamodb_client

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster
from cassandra.policies import FallthroughRetryPolicy, RoundRobinPolicy

NODES = [f"127.0.204.{number}" for number in (101, 102, 103)]
LOGIN = "cassandra", "test password"
ENCRYPTION = "transparent_data_encryption_options"
# A request must not time out before the cut, however busy the host is.
SETTINGS = [f"dynamodb_port={DYNAMODB_PORT}", f"seeds={NODES[0]}", "cas_contention_timeout=60s",
            *(f"{name}_request_timeout=60s" for name in ("write", "counter_write", "read", "range"))]
WRITERS_PER_KIND, WRITES_PER_PHASE, BULK_ROWS = 2, 20, 5_000
# The longest that nodes outlive their devices.
UNPOWERED_SECONDS = 2


class Site:
    """Nodes that share a power supply, and the writes that they have acknowledged. Several have passwords."""

    def __init__(self, cleanup: ExitStack, work: Path, file_system: str, nodes: int) -> None:
        self.work, self.settings = work, list(SETTINGS)
        self.volumes = [mount_volume(cleanup, work / address, file_system) for address in NODES[:nodes]]
        self.nodes = [Server(cleanup, work, address) for address in NODES[:nodes]]
        self.connected = cleanup.enter_context(ExitStack())
        self.login = LOGIN if nodes > 1 else None
        self.access_key = "any", "any"
        if self.login:
            self.settings += ["authenticator=PasswordAuthenticator", "authorizer=CassandraAuthorizer"]
        self.numbers = itertools.count()
        self.acknowledged: dict[str, set[int]] = defaultdict(set)
        self.loaded: set[int] = set()

    def create(self, replicas: int, *settings: str) -> None:
        self.settings += settings
        self.start()
        if self.login:
            key = self.clients.cql.execute(f"CREATE ACCESS KEY FOR {LOGIN[0]}").one()
            self.access_key = key.access_key_id, key.secret_access_key
            self.clients.dynamodb = dynamodb_client(NODES[0], *self.access_key)
        create_schema(self.clients, replicas)

    def start(self) -> None:
        for node in self.nodes:
            node.spawn(*(f"--set={each}" for each in self.settings), HELENUS_SUPERUSER_PASSWORD=LOGIN[1])
        for node in self.nodes:
            node.ready()
        self.await_live_nodes(self.nodes)
        self.connect(self.nodes)

    def await_live_nodes(self, live: list[Server]) -> None:
        def is_seen_by(node: Server) -> bool:
            ring = admin(node.address, self.login, "ring")["datacenters"]
            return len(live) == sum(each["status"] == "UP" for dc in ring for each in dc["nodes"])

        wait_until(f"{len(live)} nodes are up", lambda: all(map(is_seen_by, live)))

    def connect(self, live: list[Server]) -> None:
        self.connected.close()
        cluster = Cluster([node.address for node in live], protocol_version=4, schema_metadata_enabled=False,
                          auth_provider=PlainTextAuthProvider(*LOGIN), connect_timeout=60,
                          control_connection_timeout=60, load_balancing_policy=RoundRobinPolicy(),
                          default_retry_policy=FallthroughRetryPolicy(), prepare_on_all_hosts=False)
        session = self.connected.enter_context(cluster).connect(wait_for_all_pools=True)
        session.default_timeout, session.default_consistency_level = 90, ConsistencyLevel.QUORUM
        self.clients = Clients(session, dynamodb_client(NODES[0], *self.access_key))

    def stop_last_node(self) -> None:
        self.nodes[-1].stop()
        self.await_live_nodes(self.nodes[:-1])
        self.connect(self.nodes[:-1])

    def cut_under_load(self, kinds: Collection[str] = KINDS.keys(), with_bulk_load: bool = True) -> None:
        """Then starts all nodes again, and checks the writes of this cut and the earlier ones."""
        is_cut = threading.Event()
        with ThreadPoolExecutor(WRITERS_PER_KIND * len(kinds)) as pool:
            writers = [pool.submit(self.write, kind, is_cut) for kind in list(kinds) * WRITERS_PER_KIND]
            try:
                self.await_writes(kinds, writers)
                admin(NODES[0], self.login, "flush?keyspace=k", {})
                self.await_writes(kinds, writers)
                if with_bulk_load:
                    self.bulk_load()  # last, so that its files have no time to be written back
                is_cut.set()
                for volume in self.volumes:
                    volume.cut_power()
                if self.volumes[0].can_lose_power:
                    wait(writers, UNPOWERED_SECONDS, FIRST_COMPLETED)
            finally:
                is_cut.set()
                for node in self.nodes:
                    node.kill()
        for writer in writers:
            writer.result()
        say(f"cut after { {kind: len(self.acknowledged[kind]) for kind in kinds} }")
        self.connected.close()
        for volume in self.volumes:
            volume.restore_power()
        self.start()
        self.check()

    def write(self, kind: str, is_cut: threading.Event) -> None:
        try:
            for number in self.numbers:
                KINDS[kind].write(self.clients, number)
                self.acknowledged[kind].add(number)
        except Exception:
            if not is_cut.is_set():
                raise

    def await_writes(self, kinds: Collection[str], writers: list[Future[None]]) -> None:
        goals = {kind: len(self.acknowledged[kind]) + WRITES_PER_PHASE for kind in kinds}

        def are_reached() -> bool:
            for writer in filter(Future.done, writers):
                writer.result()
            return all(len(self.acknowledged[kind]) >= goal for kind, goal in goals.items())

        wait_until("writes of each kind are acknowledged", are_reached)

    def bulk_load(self) -> None:
        ids, file = range(len(self.loaded), len(self.loaded) + BULK_ROWS), self.work / "rows.csv"
        file.write_text("".join(f"{line}\n" for line in ("id", *ids)))
        login = dict(zip(("HELENUS_USERNAME", "HELENUS_PASSWORD"), self.login or ()))
        helenus("bulk", "import", "--host", NODES[0], "--table", "k.loaded", "--input", file, code=0, **login)
        self.loaded.update(ids)

    def missing(self, kind: str) -> set[int]:
        return self.acknowledged[kind] - KINDS[kind].stored(self.clients)

    def check(self) -> None:
        lost = {kind: len(self.missing(kind)) for kind in self.acknowledged if not KINDS[kind].is_eventual}
        lost["bulk load"] = len(self.loaded - self.clients.ids("k.loaded"))
        assert not any(lost.values()), f"acknowledged writes were lost: {lost}"
        for kind in self.acknowledged.keys() - lost.keys():
            wait_until(f"all acknowledged writes arrive: {kind}", lambda: not self.missing(kind))


@contextmanager
def site_on(file_system: str, nodes: int) -> Iterator[Site]:
    if reason := why_unavailable(file_system):
        pytest.skip(reason)
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    with workspace() as (work, cleanup):
        yield Site(cleanup, work, file_system, nodes)


def extended(*values: object) -> object:
    return pytest.param(*values, marks=pytest.mark.extended)


@pytest.mark.parametrize("file_system", [extended("ext4"), "xfs", extended("tmpfs"), extended("overlay")])
def test_one_node(file_system: str) -> None:
    with site_on(file_system, 1) as site:
        site.create(1)
        site.cut_under_load()
        site.cut_under_load(with_bulk_load=False)  # with a log that was replayed


@pytest.mark.parametrize("file_system", ["ext4", extended("xfs")])
def test_three_replicas_of_which_one_is_down(file_system: str) -> None:
    with site_on(file_system, 3) as site:
        site.create(3)
        site.stop_last_node()
        site.cut_under_load(with_bulk_load=False)


@pytest.mark.extended
@pytest.mark.parametrize("file_system, replicas", [("ext4", 2), ("xfs", 3)])
def test_three_nodes(file_system: str, replicas: int) -> None:
    with site_on(file_system, 3) as site:
        site.create(replicas)
        site.cut_under_load()
        site.cut_under_load()


@pytest.mark.extended
@pytest.mark.parametrize("nodes", [1, 3])
def test_each_kind_alone(nodes: int) -> None:
    """Among other writes, one that starts no sync would share theirs."""
    with site_on("ext4", nodes) as site:
        site.create(nodes)
        for kind in KINDS:
            site.cut_under_load([kind], with_bulk_load=False)


@pytest.mark.extended
@pytest.mark.parametrize("file_system, nodes", [("ext4", 1), ("xfs", 3)])
def test_with_encryption_and_an_archive(file_system: str, nodes: int) -> None:
    with site_on(file_system, nodes) as site:
        helenus("encryption", "keygen", site.work / "key")
        site.create(nodes, f"{ENCRYPTION}.enabled=true", f"{ENCRYPTION}.key_file={site.work / 'key'}",
                    f"backup_location=file://{site.work / 'store'}", "archive_upload_interval=1s",
                    "commitlog_segment_size=4MiB")
        site.cut_under_load()
        site.cut_under_load()
        session = site.clients.cql
        session.execute("RESTORE TABLE k.restored FROM TABLE k.plain")
        wait_until("the restore completes", lambda: all(
            ("completed",) in list(session.execute("SELECT status FROM system_views.restores", host=host))
            for host in session.cluster.metadata.all_hosts()))
        assert not site.acknowledged["plain"] - site.clients.ids("k.restored")
