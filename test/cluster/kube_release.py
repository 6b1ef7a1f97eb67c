"""A Helm release named db in a namespace of its own, and a client that checks it at QUORUM."""

import base64
import ssl
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster

from harness import ROOT, say, wait_until
from kube_control_plane import self_signed
from kube_kubelet import Kubelet, Pod

CHART = ROOT / "conf/deploy/helm"
PASSWORD = "From the Secret 27"
SECONDS = 600
WAIT = "--wait", "--wait-for-jobs", "--timeout=15m"


class Release:
    def __init__(self, kubelet: Kubelet, namespace: str, has_own_secrets: bool = False) -> None:
        self.kubelet, self.api, self.namespace = kubelet, kubelet.api, namespace
        self.has_own_secrets = has_own_secrets
        self.domain = f"db.{namespace}.svc.cluster.local"
        self.certificate = kubelet.work / f"{namespace}.crt"
        self.login: tuple[str, str] | None = None  # in place of the superuser's
        self.written: list[int] = []
        self.api.send("POST", "/api/v1/namespaces", {
            "metadata": {"name": namespace, "labels": {"pod-security.kubernetes.io/enforce": "restricted"}}})
        if has_own_secrets:
            key = self.certificate.with_suffix(".key")
            self_signed(key, self.certificate, f"DNS:*.{self.domain},DNS:localhost")
            self.kubectl("create", "secret", "generic", "db-tls", f"--from-file=tls.key={key}",
                         f"--from-file=tls.crt={self.certificate}", f"--from-file=ca.crt={self.certificate}")
            self.kubectl("create", "secret", "generic", "db-superuser", f"--from-literal=password={PASSWORD}")

    def kubectl(self, *arguments: str) -> str:
        return self.api.command("kubectl", "-n", self.namespace, *arguments)

    def helm(self, command: str, *arguments: object, succeeds: bool = True) -> str:
        return self.api.command("helm", "-n", self.namespace, command, "db", *arguments, succeeds=succeeds)

    def install(self, *options: str, chart: Path = CHART) -> None:
        # The nodes share their CPUs with the control plane and other tests.
        timeouts = "--set=settings.read_request_timeout=10s,settings.write_request_timeout=10s"
        self.helm("install", chart, timeouts, *options, *WAIT)
        say(f"{self.namespace}: installed {sorted(self.nodes())}")

    def upgrade(self, *options: str, succeeds: bool = True) -> str:
        return self.helm("upgrade", CHART, "--reuse-values", *options, succeeds=succeeds)

    def uninstall(self) -> None:
        self.helm("uninstall", "--ignore-not-found")
        self.kubectl("delete", "pods", "--all", "--force", "--wait=false")

    def nodes(self) -> dict[str, Pod]:
        pods = self.kubelet.pods_in(self.namespace)
        return {name: pod for name, pod in pods.items() if "subdomain" in pod.spec}

    def ready(self) -> dict[str, Pod]:
        return {name: pod for name, pod in self.nodes().items() if pod.is_ready and not pod.kill_at}

    def await_log(self, prefix: str, text: str) -> None:
        wait_until(f"{prefix} logs '{text}'", lambda: any(
            name.startswith(prefix) and text in pod.output.read_text()
            for name, pod in self.kubelet.pods_in(self.namespace).items()), SECONDS)

    def nodetool(self, pod: str, *arguments: str) -> str:
        return self.nodes()[pod].execute("nodetool", *arguments)

    def generated(self, key: str) -> str:
        encoded = self.kubectl("get", "secret", "db-credentials", f"-o=jsonpath={{.data.{key}}}")
        return base64.b64decode(encoded).decode()

    def lose_volume(self, name: str) -> None:
        """Kills the node, as the loss of its host does, and returns once the pod has a successor."""
        lost = self.nodes()[name]
        self.kubectl("delete", "pvc", f"data-{name}", "--wait=false")
        lost.kill()
        self.kubectl("delete", "pod", name)
        wait_until(f"{name} is recreated", lambda: self.nodes().get(name, lost) is not lost, SECONDS)

    @contextmanager
    def session(self) -> Iterator[Any]:
        options: dict[str, object] = {}
        if self.has_own_secrets:
            context = ssl.create_default_context(cafile=self.certificate)
            context.check_hostname = False
            options["ssl_context"] = context
        password = next(iter(self.ready().values())).environment.get("HELENUS_SUPERUSER_PASSWORD")
        if self.login or password:
            options["auth_provider"] = PlainTextAuthProvider(*self.login or ("cassandra", password))
        with Cluster([pod.address for pod in self.ready().values()], protocol_version=4, connect_timeout=60,
                     control_connection_timeout=60, **options) as cluster:
            session = cluster.connect(wait_for_all_pools=True)
            session.default_timeout, session.default_consistency_level = 60, ConsistencyLevel.QUORUM
            yield session

    def cluster_name(self) -> str:
        with self.session() as session:
            return session.execute("SELECT cluster_name FROM system.local").one()[0]

    @contextmanager
    def load(self, ready_min: int) -> Iterator[None]:
        """Fails if a request fails with the driver's default policies, or if a write is lost."""
        failures: list[object] = []
        stopping = threading.Event()

        def write_and_read(session: Any) -> None:
            while not stopping.wait(0.1):
                key = len(self.written)
                try:
                    session.execute("INSERT INTO ks.t (k) VALUES (%s)", [key])
                    self.written.append(key)
                    assert session.execute("SELECT k FROM ks.t WHERE k = %s", [key // 2]).one(), key // 2
                    assert len(self.ready()) >= ready_min, f"only {list(self.ready())} are ready"
                except Exception as error:
                    failures.append(error)
                    if len(failures) == 1:
                        say(f"the first failure: {error!r}")

        before = len(self.written)
        with self.session() as session:
            session.execute("CREATE KEYSPACE IF NOT EXISTS ks"
                            " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}")
            session.execute("CREATE TABLE IF NOT EXISTS ks.t (k int PRIMARY KEY)")
            client = threading.Thread(target=write_and_read, args=[session])
            client.start()
            try:
                wait_until("the client writes", lambda: len(self.written) >= before + 20)
                yield
            finally:
                stopping.set()
                client.join()
            assert not failures, (len(failures), failures[:5])
            assert sorted(row.k for row in session.execute("SELECT k FROM ks.t")) == self.written
            assert len(list(session.execute("SELECT peer FROM system.peers"))) == len(self.nodes()) - 1
        say(f"{len(self.written) - before} writes and as many reads; none failed, and no write is lost")
