"""A test kubelet, volume provisioner and DNS. Each pod is a process in a new network namespace.

There are no containers: a mount is a directory, whose path replaces the mount path in arguments, variables
and files. Only a pod's first container runs, and only its readiness is probed.
"""

import base64
import itertools
import os
import re
import ssl
import subprocess
import threading
import time
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from harness import HTTP
from kube_control_plane import PORT, ApiError, ControlPlane
from private_network import Host

LOG_PORT = 10250
RESTART_SECONDS = 10


class Pod:
    def __init__(self, kubelet: "Kubelet", pod: Any, address: str) -> None:
        self.kubelet, self.api, self.address = kubelet, kubelet.api, address
        self.metadata, self.spec, self.container = pod["metadata"], pod["spec"], pod["spec"]["containers"][0]
        self.name, self.namespace = self.metadata["name"], self.metadata["namespace"]
        self.prefix = f"/api/v1/namespaces/{self.namespace}"
        self.root = kubelet.work / "pods" / f"{self.namespace}_{self.name}_{address}"
        self.root.mkdir(parents=True)
        self.output = self.root / "output"
        self.output.touch()
        self.mounts = self.container.get("volumeMounts", [])
        self.cleanup = ExitStack()
        self.host = Host(self.cleanup, address)
        self.process: subprocess.Popen[bytes] | None = None
        self.phase, self.is_ready = "Pending", False
        self.reported: object = None
        self.restarts = self.failed_probes = 0
        self.start_at = self.probe_at = self.kill_at = 0.0

    def relocate(self, text: str) -> str:
        paths = "|".join(re.escape(mount["mountPath"]) for mount in self.mounts)
        return re.sub(paths, lambda path: f"{self.root}{path[0]}", text) if paths else text

    def field(self, path: str) -> str:
        fields = {f"metadata.annotations['{key}']": value
                  for key, value in self.metadata.get("annotations", {}).items()}
        return (fields | {"metadata.name": self.name, "metadata.namespace": self.namespace,
                          "status.podIP": self.address})[path]

    def files(self, volume: Any) -> dict[str, str]:
        match volume:
            case {"configMap": {"name": name}}:
                return self.api.send("GET", f"{self.prefix}/configmaps/{name}")["data"]
            case {"secret": {"secretName": name}}:
                data = self.api.send("GET", f"{self.prefix}/secrets/{name}")["data"]
                return {key: base64.b64decode(value).decode() for key, value in data.items()}
            case {"downwardAPI": {"items": items}}:
                return {item["path"]: self.field(item["fieldRef"]["fieldPath"]) for item in items}
            case {"serviceAccountToken": {"path": path}}:
                account = f"{self.prefix}/serviceaccounts/{self.spec['serviceAccountName']}"
                return {path: self.api.send("POST", f"{account}/token", {"spec": {}})["status"]["token"]}
            case {"projected": {"sources": sources}}:
                return {name: text for source in sources for name, text in self.files(source).items()}
        assert "emptyDir" in volume, volume
        return {}

    def mount(self) -> None:
        volumes = {volume["name"]: volume for volume in self.spec.get("volumes", [])}
        for mount in self.mounts:
            volume, directory = volumes[mount["name"]], Path(f"{self.root}{mount['mountPath']}")
            directory.parent.mkdir(parents=True, exist_ok=True)
            if "persistentVolumeClaim" not in volume:
                directory.mkdir(exist_ok=True)
                for name, text in self.files(volume).items():
                    (directory / name).write_text(self.relocate(text))
            elif not directory.exists():
                name = volume["persistentVolumeClaim"]["claimName"]
                claim = self.api.send("GET", f"{self.prefix}/persistentvolumeclaims/{name}")
                directory.symlink_to(self.kubelet.work / "volumes" / claim["spec"]["volumeName"])

    def variables(self) -> dict[str, str]:
        values = self.kubelet.environment(self.namespace)
        values["PATH"] = f"{self.kubelet.images[self.container['image']]}/tools/bin:{values['PATH']}"
        for each in self.container.get("env", []):
            value: str | None
            match each.get("valueFrom"):
                case {"fieldRef": {"fieldPath": path}}:
                    value = self.field(path)
                case {"secretKeyRef": {"name": name, "key": key}}:
                    value = self.files({"secret": {"secretName": name}})[key]
                case {"configMapKeyRef": {"name": name, "key": key, "optional": True}}:
                    value = self.files({"configMap": {"name": name}}).get(key)
                case _:
                    value = re.sub(r"\$\((\w+)\)", lambda reference: values[reference[1]], each["value"])
            if value is not None:
                values[each["name"]] = self.relocate(value)
        return values

    def start(self) -> None:
        self.mount()
        self.environment = self.variables()
        with self.output.open("a") as output:
            self.process = subprocess.Popen([*self.host.enter, *map(self.relocate, self.container["args"])],
                                            cwd=self.root, env=self.environment, stdin=subprocess.DEVNULL,
                                            stdout=output, stderr=output)
        self.phase = "Running"

    def execute(self, *command: str) -> str:
        """As "kubectl exec" does."""
        done = subprocess.run([*self.host.enter, *map(self.relocate, command)], env=self.environment,
                              capture_output=True, text=True, timeout=400)
        assert done.returncode == 0, done
        return done.stdout

    def probe(self, probe: Any) -> None:
        self.probe_at = time.monotonic() + (probe["periodSeconds"] if self.is_ready else 0)
        ports = {port["name"]: port["containerPort"] for port in self.container["ports"]}
        request = probe["httpGet"]
        try:
            HTTP.open(f"http://{self.address}:{ports[request['port']]}{request['path']}", timeout=20).close()
            self.is_ready, self.failed_probes = True, 0
        except OSError:
            self.failed_probes += 1
            self.is_ready &= self.failed_probes < probe["failureThreshold"]

    def exited(self, code: int) -> None:
        self.process, self.is_ready = None, False
        if self.spec["restartPolicy"] == "Always" or (code and self.spec["restartPolicy"] == "OnFailure"):
            self.start_at = time.monotonic() + RESTART_SECONDS * 2 ** min(self.restarts, 2)
            self.restarts += 1
        else:
            self.phase = "Failed" if code else "Succeeded"

    def sync(self, metadata: Any) -> None:
        now, process = time.monotonic(), self.process
        if process and process.poll() is not None:
            self.exited(process.returncode)
        elif "deletionTimestamp" in metadata:
            if not process:
                options = {"gracePeriodSeconds": 0, "preconditions": {"uid": metadata["uid"]}}
                self.api.send("DELETE", f"{self.prefix}/pods/{self.name}", options)
                return
            if not self.kill_at:
                self.kill_at = now + metadata["deletionGracePeriodSeconds"]
                process.terminate()
            elif now >= self.kill_at:
                process.kill()
        elif process:
            if "readinessProbe" in self.container and now >= self.probe_at:
                self.probe(self.container["readinessProbe"])
        elif self.phase in ("Pending", "Running") and now >= self.start_at:
            if self.container["image"] in self.kubelet.images:  # any other cannot be pulled
                self.start()
        self.report()

    def report(self) -> None:
        if self.reported != (self.phase, self.is_ready):
            ready = {"type": "Ready", "status": str(self.is_ready),
                     "lastTransitionTime": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())}
            self.api.send("PATCH", f"{self.prefix}/pods/{self.name}/status", {
                "metadata": {"uid": self.metadata["uid"]},
                "status": {"phase": self.phase, "podIP": self.address, "conditions": [ready]}})
            self.reported = self.phase, self.is_ready

    def kill(self) -> None:
        if process := self.process:
            process.kill()
            process.wait()

    def remove(self) -> None:
        self.kill()
        self.cleanup.close()


class Kubelet:
    """Stands for one Kubernetes node in each zone. `images` maps an image to a built checkout."""

    def __init__(self, cleanup: ExitStack, api: ControlPlane, network: str, zones: list[str],
                 images: dict[str, Path]) -> None:
        self.api, self.work, self.images = api, api.work, images
        self.addresses = itertools.cycle(f"{network}{number}" for number in range(1, 254))
        self.pods: dict[str, Pod] = {}  # by uid; replaced as a whole, because other threads read it
        api.send("POST", "/apis/storage.k8s.io/v1/storageclasses", {
            "metadata": {"name": "test",
                         "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
            "provisioner": "helenus.test/directory", "allowVolumeExpansion": True})
        for zone in zones:
            labels = {"topology.kubernetes.io/zone": zone, "kubernetes.io/hostname": zone}
            api.send("POST", "/api/v1/nodes", {"metadata": {"name": zone, "labels": labels}, "status": {
                "capacity": {"cpu": "64", "memory": "256Gi", "pods": "110"},
                "addresses": [{"type": "InternalIP", "address": api.address}],
                "daemonEndpoints": {"kubeletEndpoint": {"Port": LOG_PORT}}}})
        self.serve_logs(cleanup)
        self.stopping = threading.Event()
        self.thread = threading.Thread(target=self.run)
        self.thread.start()
        cleanup.callback(self.thread.join)
        cleanup.callback(self.stopping.set)

    def environment(self, namespace: str) -> dict[str, str]:
        inherited = "PATH", "HOME", "JAVA_HOME", "HELENUS_JAVA_HOME", "HELENUS_BUILDING"
        hosts = f"-Djdk.net.hosts.file={self.work}/{namespace}.hosts"
        return {name: os.environ[name] for name in inherited if name in os.environ} | {
            "HELENUS_CONTAINER": "true", "HELENUS_JVM_OPTS": f"{os.environ['HELENUS_JVM_OPTS']} {hosts}",
            "KUBERNETES_SERVICE_HOST": self.api.address, "KUBERNETES_SERVICE_PORT": str(PORT)}

    def pods_in(self, namespace: str) -> dict[str, Pod]:
        assert self.thread.is_alive(), "the kubelet has failed"
        return {pod.name: pod for pod in self.pods.values() if pod.namespace == namespace}

    def serve_logs(self, cleanup: ExitStack) -> None:
        kubelet = self

        class Logs(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                namespace, name = self.path.split("/")[2:4]
                text = kubelet.pods_in(namespace)[name].output.read_bytes()
                self.send_response_only(200)
                self.send_header("Content-Length", str(len(text)))
                self.end_headers()
                self.wfile.write(text)

        server = cleanup.enter_context(ThreadingHTTPServer((self.api.address, LOG_PORT), Logs))
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.api.certificate, self.api.key)
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever).start()
        cleanup.callback(server.shutdown)

    def run(self) -> None:
        try:
            while not self.stopping.wait(1):
                for claim in self.api.send("GET", "/api/v1/persistentvolumeclaims")["items"]:
                    self.provision(claim)
                self.sync()
        finally:
            for pod in self.pods.values():
                pod.remove()

    def provision(self, claim: Any) -> None:
        metadata, size = claim["metadata"], claim["spec"]["resources"]["requests"]
        directory = self.work / "volumes" / metadata["uid"]
        if not directory.exists():
            directory.mkdir(parents=True)
            self.api.send("POST", "/api/v1/persistentvolumes", {
                "metadata": {"name": metadata["uid"]},
                "spec": {"capacity": size, "accessModes": ["ReadWriteOnce"], "storageClassName": "test",
                         "hostPath": {"path": str(directory)},
                         "claimRef": {key: metadata[key] for key in ("namespace", "name", "uid")}}})

    def sync(self) -> None:
        listed = {pod["metadata"]["uid"]: pod for pod in self.api.send("GET", "/api/v1/pods")["items"]
                  if "nodeName" in pod["spec"]}
        if listed.keys() != self.pods.keys():
            for uid in self.pods.keys() - listed.keys():
                self.pods[uid].remove()
            self.pods = {uid: self.pods.get(uid) or Pod(self, pod, next(self.addresses))
                         for uid, pod in listed.items()}
            self.publish_names()
        for uid, pod in self.pods.items():
            try:
                pod.sync(listed[uid]["metadata"])
            except ApiError as error:
                # The pod, or an object that it mounts, was deleted or replaced after the listing.
                if error.status not in (404, 409) and "metadata.uid" not in str(error):
                    raise

    def publish_names(self) -> None:
        for namespace in {pod.namespace for pod in self.pods.values()}:
            lines = ["127.0.0.1 localhost\n"]
            for pod in self.pods_in(namespace).values():
                if "subdomain" in pod.spec:
                    name = f"{pod.name}.{pod.spec['subdomain']}"
                    lines.append(f"{pod.address} {name}.{namespace}.svc.cluster.local {name}\n")
            (self.work / "hosts").write_text("".join(lines))
            (self.work / "hosts").rename(self.work / f"{namespace}.hosts")
