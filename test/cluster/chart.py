#!/usr/bin/python3
"""Runs the Helm chart under the real Kubernetes controllers, with a test kubelet and real nodes.

Needs openssl, iproute2, and micromamba to install Kubernetes and Helm. It runs in a private network.
"""

import argparse
import base64
import re
import socket
import ssl
import urllib.request
from collections.abc import Callable

import wire
from harness import ROOT, release_checkout, say, wait_until, workspace
from kube_control_plane import ControlPlane, install_programs
from kube_kubelet import Kubelet
from kube_release import CHART, PASSWORD, SECONDS, WAIT, Release
from private_network import enter_private_network

# As in the manual's example.
IMAGE = "registry.example.com/helenus:1"
ZONES = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
FIRST, SECOND, THIRD = (f"db-{zone}-0" for zone in ZONES)
OLD_IMAGE = "helenus:2.0"
NETWORK = "10.114.0."
MORE_VALUES = """
dynamodbPort: 8000
podAnnotations: {team: storage}
priorityClassName: database
extraVolumes: [{name: audit, emptyDir: {}}]
extraVolumeMounts: [{name: audit, mountPath: /mnt/audit}]
"""


def install_example(kubelet: Kubelet) -> Release:
    """The manual's example, with one node in each zone and backups to a directory."""
    page = (ROOT / "tools/manual/operate/kubernetes.md").read_text()
    file = kubelet.work / "values.yaml"
    file.write_text(page.split("```yaml")[1].split("```")[0] + MORE_VALUES)
    release = Release(kubelet, "example", has_own_secrets=True)
    release.kubectl("create", "priorityclass", "database", "--value=1000")
    release.install(f"--values={file}", f"--set=replicas=1,backup.location=file://{kubelet.work}/backups")
    return release


def values(release: Release) -> None:
    for options in ("replicas=1", "podMonitor.enabled=true,backup.credentialsSecret=s3",
                    "jobs.enabled=false,passwordSecret=a,clusterSecret=b"):
        release.api.command("helm", "lint", "--strict", CHART, f"--set={options}")
    pod = release.nodes()[FIRST]
    user = pod.spec["securityContext"]["runAsUser"]
    assert f"\nUSER {user}\n" in (ROOT / "tools/src/dist/Dockerfile").read_text()
    assert pod.spec["priority"] == 1000 and pod.metadata["annotations"]["team"] == "storage"
    assert (pod.root / "mnt/audit").is_dir()
    assert "8000/TCP" in release.kubectl("get", "service", "db-cql")
    socket.create_connection((pod.address, 8000)).close()
    assert re.search("INFO .*Contacting seeds", release.kubectl("logs", FIRST))
    assert release.cluster_name() == "db.example"
    assert sorted(re.findall(r"(?m)^UN .* (\S+) *$", release.nodetool(FIRST, "status"))) == ZONES


def bad_tag(release: Release) -> None:
    before = release.nodes()
    with release.load(ready_min=3):
        assert "pre-upgrade" in release.upgrade("--set=image=helenus:typo", "--timeout=15s", succeeds=False)
        release.helm("rollback", *WAIT)
        assert release.nodes() == before
    with release.load(ready_min=2):
        release.upgrade(f"--set=image=helenus:typo,jobs.checkSettings=false,jobs.image={IMAGE}")
        wait_until("the first pod has the tag", lambda: any(
            pod.container["image"] == "helenus:typo" for pod in release.nodes().values()), SECONDS)
        release.await_log("db-rollout", f"Waiting for {FIRST} to become ready; pods left to replace: 2")
        release.helm("rollback", *WAIT)
        assert [name for name, pod in release.ready().items() if pod is not before[name]] == [FIRST]


def bad_setting(release: Release) -> None:
    before = release.nodes()
    with release.load(ready_min=2):
        refusal = release.upgrade("--set=settings.num_tokenz=4", succeeds=False)
        assert "did you mean 'num_tokens'" in refusal, refusal
        assert release.ready() == before
        release.upgrade("--set=clusterName=other")  # only a node with data can find this mistake
        release.await_log(FIRST, "belongs to cluster 'db.example'")
    # A container that crashes meanwhile restarts with its own settings.
    before[SECOND].kill()
    wait_until("the container is back", lambda: before[SECOND].restarts and before[SECOND].is_ready, SECONDS)
    with release.load(ready_min=2):
        release.upgrade("--set=clusterName=,settings.tombstone_failure_threshold=10000000", *WAIT)
        assert len(set(release.ready().values()) - set(before.values())) == 3


def lost_volume(release: Release, pod: str = FIRST) -> None:
    with release.load(ready_min=2):
        release.lose_volume(pod)
        release.await_log(pod, "Replacing node")
        wait_until("the pod has replaced itself", lambda: pod in release.ready(), SECONDS)


def larger_volumes(release: Release) -> None:
    before = release.nodes()
    with release.load(ready_min=3):
        release.upgrade("--set=storage.size=20Gi", *WAIT)
        for kind in "pvc", "statefulsets":
            sizes = release.kubectl("get", kind, "-o=jsonpath={..requests.storage}")
            assert sizes.split() == ["20Gi"] * 3, sizes
        release.helm("rollback", *WAIT)
        assert release.ready() == before


def resize(release: Release) -> None:
    """At six nodes, a zone also loses both its volumes."""
    before = release.nodes().keys()
    with release.load(ready_min=3):
        release.upgrade("--set=replicas=2", *WAIT)
        for ordinal in 0, 1:
            release.lose_volume(f"db-{ZONES[1]}-{ordinal}")
        wait_until("both pods have replaced themselves", lambda: len(release.ready()) == 6, SECONDS)
        added = {name: pod for name, pod in release.ready().items() if name not in before}
        refusal = release.upgrade("--set=replicas=1", succeeds=False)
        assert "still own data" in refusal, refusal
        release.nodetool(FIRST, "decommission", *(pod.address for pod in added.values()))
        wait_until("the decommissioned pods are not ready", lambda: release.ready().keys() == before, SECONDS)
        release.upgrade("--set=replicas=1", *WAIT)
        release.kubectl("delete", "pvc", *(f"data-{name}" for name in added))
        wait_until("the pods are gone", lambda: release.nodes().keys() == before, SECONDS)


def define_pod_monitors(release: Release) -> None:
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    name = "podmonitors.monitoring.coreos.com"
    release.api.send("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
        "metadata": {"name": name},
        "spec": {"group": "monitoring.coreos.com", "scope": "Namespaced",
                 "names": {"plural": "podmonitors", "kind": "PodMonitor"},
                 "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}]}})
    release.kubectl("wait", "--for=condition=Established", f"crd/{name}")


def assert_closed(release: Release) -> None:
    for pod in release.nodes().values():
        assert "HELENUS_ALLOW_UNAUTHENTICATED_ACCESS" not in pod.environment
        assert wire.Connection(pod.address).query("SELECT * FROM system.local").error is not None
        with socket.create_connection((pod.address, 9180)) as scraper:
            scraper.sendall(b"GET /metrics HTTP/1.0\r\n\r\n")
            assert b" 401 " in scraper.makefile("rb").readline()


def credentials(release: Release) -> None:
    """The defaults are closed, and what they generate outlives everything but the volumes."""
    define_pod_monitors(release)
    options = f"--set=image={IMAGE},replicas=1,podMonitor.enabled=true"
    release.install(options)
    assert_closed(release)
    assert "db-credentials" in release.api.command("helm", "-n", release.namespace, "get", "notes", "db")
    assert "\nUN " in release.nodetool("db-0", "status")
    pod = release.nodes()["db-0"]
    context = ssl.create_default_context(cadata=pod.execute("cat", "/var/lib/helenus/ca.pem"))
    context.wrap_socket(socket.create_connection((pod.address, 9042)), server_hostname="db-cql").close()
    keys = release.kubectl("get", "podmonitor", "db", "-o=jsonpath={..username.key} {..password.key}")
    login = base64.b64encode(":".join(map(release.generated, keys.split())).encode()).decode()
    scraper = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                          urllib.request.HTTPSHandler(context=context))
    scraper.addheaders = [("Authorization", f"Basic {login}")]
    assert b"helenus_" in scraper.open(f"https://{pod.address}:9180/metrics").read()

    generated = release.generated("password"), release.generated("cluster-secret")
    assert "kind: Secret" not in release.helm("template", CHART, options)
    release.upgrade("--set=serviceAnnotations.a=b", *WAIT)
    release.helm("rollback", *WAIT)
    release.uninstall()
    wait_until("the pod is gone", lambda: not release.nodes())
    release.install(options)
    assert (release.generated("password"), release.generated("cluster-secret")) == generated
    assert release.cluster_name() == "db.credentials"
    release.kubectl("delete", "secret", "db-credentials")
    assert "db-credentials is missing" in release.upgrade(succeeds=False)


def closing(release: Release) -> None:
    """An open release refuses to close at once, and closes in three steps under load."""
    release.install(f"--set=image={IMAGE},access=open")
    before, release.login = release.nodes(), ("app", PASSWORD)
    with release.load(ready_min=2):
        refusal = release.upgrade("--set=access=closed", succeeds=False)
        assert "access=open" in refusal and "access=closing-1" in refusal, refusal
        assert release.ready() == before
        release.upgrade("--set=access=closing-1", *WAIT)
        release.nodes()["db-0"].execute("cqlsh", "-e", f"""
            CREATE ROLE app WITH LOGIN = true AND PASSWORD = '{PASSWORD}';
            GRANT ALL PERMISSIONS ON KEYSPACE ks TO app""")
        release.upgrade("--set=access=closing-2", *WAIT)
        release.upgrade("--set=access=closed", *WAIT)
    assert_closed(release)


def single_seed(release: Release) -> None:
    release.install(f"--set=image={IMAGE},replicas=1")
    release.upgrade("--set=podAnnotations.restarted=1", *WAIT)
    release.lose_volume("db-0")
    release.await_log("db-0", "Refusing to found an empty cluster")
    assert not release.ready()
    release.uninstall()
    release.install(f"--set=image={IMAGE},replicas=1")


def one_zone(release: Release) -> None:
    """Also fixes an installation whose pods have never started."""
    release.helm("install", CHART, f"--set=image=helenus:typo,zones={{{ZONES[0]}}}")
    wait_until("the pods are scheduled", lambda: len(release.nodes()) == 3, SECONDS)
    release.upgrade(f"--set=image={IMAGE}", *WAIT)
    lost_volume(release)


def upgrade(release: Release) -> None:
    release.install(f"--set=image={OLD_IMAGE},access=open,replicas=1,zones={{{','.join(ZONES)}}}",
                    chart=release.kubelet.images[OLD_IMAGE] / "conf/deploy/helm")
    claims, name = release.kubectl("get", "pvc", "-o=jsonpath={..uid}"), release.cluster_name()
    with release.load(ready_min=2):
        release.helm("upgrade", CHART, "--reset-then-reuse-values", f"--set=image={IMAGE},access=open", *WAIT)
    assert [pod.container["image"] for pod in release.ready().values()] == [IMAGE] * 3
    assert release.kubectl("get", "pvc", "-o=jsonpath={..uid}") == claims
    assert release.cluster_name() == name
    lost_volume(release, THIRD)


def old_image(release: Release) -> None:
    """Holds an upgrade, without the defaults of the chart's new values, and returns to the old image."""
    release.install(f"--set=image={OLD_IMAGE},access=open,replicas=1",
                    chart=release.kubelet.images[OLD_IMAGE] / "conf/deploy/helm")
    release.upgrade(f"--set=image={IMAGE},access=open,settings.hold_feature_level=10", *WAIT)
    assert release.ready()["db-0"].container["image"] == IMAGE
    release.helm("upgrade", CHART, "--reset-then-reuse-values", *WAIT,
                 f"--set=image={OLD_IMAGE},jobs.image={IMAGE},settings.hold_feature_level=null")
    assert release.ready()["db-0"].container["image"] == OLD_IMAGE


def rendered(release: Release) -> None:
    """Upgrades with manifests from "helm template", which cannot look up the release."""
    manifests, names = release.kubelet.work / "manifests.yaml", set()
    for image, chart in (OLD_IMAGE, release.kubelet.images[OLD_IMAGE] / "conf/deploy/helm"), (IMAGE, CHART):
        options = f"--set=image={image},replicas=1,access=open"
        manifests.write_text(release.helm("template", chart, "--no-hooks", options))
        release.kubectl("apply", f"--filename={manifests}")
        wait_until(f"{image} is ready", lambda: any(
            pod.container["image"] == image for pod in release.ready().values()), SECONDS)
        names.add(release.cluster_name())
    assert len(names) == 1, names
    release.kubectl("delete", f"--filename={manifests}")


Scenario = Callable[[Release], None]
ON_EXAMPLE: list[Scenario] = [values, bad_tag, bad_setting, lost_volume, larger_volumes, resize]
ON_THEIR_OWN: list[Scenario] = [credentials, closing, single_seed, one_zone, upgrade, old_image, rendered]


def name_of(scenario: Scenario) -> str:
    return scenario.__name__.replace("_", "-")


def check(release: Release, scenarios: list[Scenario]) -> None:
    try:
        for scenario in scenarios:
            scenario(release)
            say(f"{name_of(scenario)} passed")
    except Exception:
        print(release.kubectl("get", "statefulsets,jobs,pods,pvc"))
        for name, pod in release.kubelet.pods_in(release.namespace).items():
            print(f"==> {name}", *pod.output.read_text().splitlines()[-10:], sep="\n")
        raise
    release.uninstall()


def main() -> None:
    names = list(map(name_of, ON_EXAMPLE + ON_THEIR_OWN))
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scenarios", nargs="*", default=names, help=f"default: {' '.join(names)}")
    options = parser.parse_args()
    if unknown := set(options.scenarios) - set(names):
        parser.error(f"unknown scenarios: {' '.join(unknown)}")
    images = {IMAGE: ROOT}
    if {"upgrade", "old-image", "rendered"} & set(options.scenarios):
        images[OLD_IMAGE] = release_checkout("2.0")
    install_programs()
    enter_private_network(NETWORK)
    with workspace(keep_on_failure=True) as (work, cleanup):
        api = ControlPlane(cleanup, work, NETWORK + "254")
        kubelet = Kubelet(cleanup, api, NETWORK, ZONES, images)
        if shared := [each for each in ON_EXAMPLE if name_of(each) in options.scenarios]:
            check(install_example(kubelet), shared)
        for each in ON_THEIR_OWN:
            if name_of(each) in options.scenarios:
                check(Release(kubelet, name_of(each)), [each])


main()
