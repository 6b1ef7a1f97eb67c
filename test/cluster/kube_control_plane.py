"""A real Kubernetes control plane on one address, with programs from conda-forge."""

import http.client
import json
import os
import secrets
import ssl
import subprocess
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from harness import USER_HOME, run, wait_until

PACKAGES = ["etcd=3.4.16", "kubernetes-server=1.34.3", "kubernetes-client=1.34.3", "kubernetes-helm=4.2.0"]
CACHE = Path(os.environ.get("XDG_CACHE_HOME", f"{USER_HOME['HOME']}/.cache"))
PROGRAMS = CACHE / "helenus/kubernetes-1.34/bin"
# The controllers of endpoints are missing, because nothing here routes to services.
CONTROLLERS = ("statefulset,job,disruption,garbagecollector,serviceaccount,root-ca-cert-publisher,"
               "persistentvolume-binder,pvc-protection")
PORT = 6443


class ApiError(Exception):
    def __init__(self, status: int, text: str) -> None:
        super().__init__(text)
        self.status = status


def install_programs() -> None:
    if not (PROGRAMS / "helm").exists():
        run("micromamba", "create", "-y", "-q", "-p", PROGRAMS.parent, "--override-channels", "-c",
            "conda-forge", *PACKAGES)


def self_signed(key: Path, certificate: Path, names: str) -> None:
    run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=test", "-days", "365",
        "-addext", f"subjectAltName={names}", "-keyout", key, "-out", certificate)


class ControlPlane:
    """etcd, the API server with RBAC, the controllers and the scheduler."""

    def __init__(self, cleanup: ExitStack, work: Path, address: str) -> None:
        self.cleanup, self.work, self.address = cleanup, work, address
        self.key, self.certificate, config = work / "api.key", work / "api.crt", work / "kubeconfig"
        self.token = secrets.token_hex(16)
        # Nothing is inherited, so no program can find another cluster of the caller.
        self.environment = {"HOME": str(work), "KUBECONFIG": str(config)}
        self_signed(self.key, self.certificate, f"IP:{address}")
        (work / "tokens").write_text(f"{self.token},admin,admin,system:masters\n")
        cluster = {"server": f"https://{address}:{PORT}", "certificate-authority": str(self.certificate)}
        config.write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "test",
            "clusters": [{"name": "test", "cluster": cluster}],
            "users": [{"name": "test", "user": {"token": self.token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}))
        clients, peers = f"http://{address}:2379", f"http://{address}:2380"
        self.spawn("etcd", f"--data-dir={work}/etcd", f"--initial-cluster=default={peers}",
                   f"--listen-client-urls={clients}", f"--advertise-client-urls={clients}",
                   f"--listen-peer-urls={peers}", f"--initial-advertise-peer-urls={peers}")
        server = self.spawn(
            "kube-apiserver", f"--etcd-servers={clients}", f"--bind-address={address}",
            f"--advertise-address={address}", f"--secure-port={PORT}", "--endpoint-reconciler-type=none",
            f"--tls-cert-file={self.certificate}", f"--tls-private-key-file={self.key}",
            f"--service-account-key-file={self.key}", f"--service-account-signing-key-file={self.key}",
            f"--service-account-issuer={cluster['server']}", f"--token-auth-file={work}/tokens",
            "--authorization-mode=RBAC", "--disable-admission-plugins=TaintNodesByCondition",
            "--service-cluster-ip-range=10.96.0.0/24")
        wait_until("the API server is ready", lambda: self.is_ready(server), 300)
        common = f"--kubeconfig={config}", "--leader-elect=false", "--secure-port=0"
        self.spawn("kube-controller-manager", *common, f"--controllers={CONTROLLERS}",
                   f"--root-ca-file={self.certificate}", f"--flex-volume-plugin-dir={work}/plugins")
        self.spawn("kube-scheduler", *common)

    def spawn(self, program: str, *options: str) -> subprocess.Popen[bytes]:
        with (self.work / f"{program}.out").open("w") as output:
            process = subprocess.Popen([PROGRAMS / program, *options], env=self.environment,
                                       stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.cleanup.enter_context(process)
        self.cleanup.callback(process.kill)
        return process

    def is_ready(self, server: subprocess.Popen[bytes]) -> bool:
        assert server.poll() is None, (self.work / "kube-apiserver.out").read_text()[-2000:]
        try:
            return bool(self.send("GET", "/api/v1/namespaces/default/services/kubernetes"))
        except (OSError, ApiError):
            return False

    def send(self, method: str, path: str, body: object = None) -> Any:
        connection = http.client.HTTPSConnection(
            self.address, PORT, timeout=90, context=ssl.create_default_context(cafile=self.certificate))
        kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        connection.request(method, path, None if body is None else json.dumps(body),
                           {"Authorization": f"Bearer {self.token}", "Content-Type": kind})
        response = connection.getresponse()
        text = response.read().decode()
        connection.close()
        if response.status >= 300:
            raise ApiError(response.status, f"{method} {path}: {text}")
        return json.loads(text)

    def command(self, program: str, *arguments: object, succeeds: bool = True) -> str:
        """Runs helm or kubectl, and returns its output."""
        done = subprocess.run([PROGRAMS / program, *map(str, arguments)], env=self.environment, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=1200)
        assert (done.returncode == 0) == succeeds, (arguments, done.stdout)
        return done.stdout
