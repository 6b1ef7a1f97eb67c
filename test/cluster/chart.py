#!/usr/bin/python3
"""Checks the Helm chart without Kubernetes.

Lints and renders it with the default values and with the manual's example. Then runs the first pod of each
zone as a local node, with the rendered settings, variables and mounts. Needs Debian's python3-yaml, openssl,
and helm or micromamba to install it.

    test/cluster/chart.py [ADDRESS_PREFIX]      (default: 127.0.74.)
"""

import importlib
import os
import re
import shutil
import sys
from pathlib import Path
from typing import Any

from harness import HELENUS, ROOT, USER_HOME, Server, run, say, workspace

CHART = ROOT / "conf/deploy/helm"
PREFIX = sys.argv[1] if len(sys.argv) > 1 else "127.0.74."
DOMAIN = "db.default.svc.cluster.local"
PASSWORD = "from the secret"
yaml = importlib.import_module("yaml")  # mypy would demand its stubs


def helm() -> str:
    home = Path(USER_HOME["HOME"], ".cache/helenus-helm")
    if not shutil.which("helm") and not (home / "bin/helm").exists():
        run("env", f"HOME={USER_HOME['HOME']}", "micromamba", "create", "-y", "-q", "-p", home,
            "-c", "conda-forge", "kubernetes-helm=4.2.0")
    return shutil.which("helm") or str(home / "bin/helm")


def render(*options: str) -> tuple[list[Any], str]:
    """Returns the StatefulSets and the settings file."""
    run(helm(), "lint", "--strict", CHART, *options)
    objects = list(yaml.safe_load_all(run(helm(), "template", "db", CHART, *options)))
    sets = [each for each in objects if each["kind"] == "StatefulSet"]
    for each in sets:
        check_restricted(each["spec"]["template"]["spec"])
    return sets, next(each["data"]["helenus.yaml"] for each in objects if each["kind"] == "ConfigMap")


def check_restricted(pod: Any) -> None:
    context = pod["securityContext"]
    assert context["runAsNonRoot"] and context["seccompProfile"] == {"type": "RuntimeDefault"}, context
    assert f"\nUSER {context['runAsUser']}\n" in (ROOT / "tools/src/dist/Dockerfile").read_text()
    assert all(set(volume) <= {"name", "configMap", "secret"} for volume in pod["volumes"]), pod["volumes"]
    unprivileged = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
    assert all(container["securityContext"] == unprivileged for container in pod["containers"])


def mount_volumes(work: Path, container: Any, settings: str) -> None:
    mounts = {mount["name"]: Path(f"{work}{mount['mountPath']}") for mount in container["volumeMounts"]}
    for directory in mounts.values():
        directory.mkdir(parents=True)
    (mounts["settings"] / "helenus.yaml").write_text(settings)
    tls = mounts["tls"]
    run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=db",
        "-addext", f"subjectAltName=DNS:*.{DOMAIN}", "-keyout", tls / "tls.key", "-out", tls / "tls.crt")
    os.environ["SSL_CERTFILE"] = str(shutil.copy(tls / "tls.crt", tls / "ca.crt"))


def start_pod(node: Server, work: Path, container: Any) -> Server:
    references = {"fieldRef": node.address, "secretKeyRef": PASSWORD}
    variables = {each["name"]: each.get("value") or references[next(iter(each["valueFrom"]))]
                 for each in container["env"]}
    return node.spawn("--config", f"{work}{container['args'][-1]}", f"--set=metrics_address={node.address}",
                      HELENUS_CONTAINER="true", **variables)


def main() -> None:
    with workspace() as (work, cleanup):
        sets, settings = render()
        assert len(sets) == 1 and yaml.safe_load(settings)["seeds"] == ["db-0.db", "db-1.db", "db-2.db"]
        page = (ROOT / "tools/manual/operate/kubernetes.md").read_text()
        example = page.split("```yaml")[1].split("```")[0]
        (work / "values.yaml").write_text(example + "settings: {tombstone_failure_threshold: 10000000}")
        sets, settings = render(f"--values={work}/values.yaml", "--set=podMonitor.enabled=true",
                                f"--set=backup.location=file://{work}/backups,backup.credentialsSecret=s3")
        say("helm lints and renders the chart")

        pods = {f"{PREFIX}{number}": each["metadata"]["name"] + "-0" for number, each in enumerate(sets, 1)}
        (work / "hosts").write_text("".join(f"{ip} {pod}.{DOMAIN} {pod}.db\n" for ip, pod in pods.items()))
        options = f"{os.environ.get('HELENUS_JVM_OPTS', '')} -Djdk.net.hosts.file={work}/hosts"
        os.environ.update(HELENUS_JVM_OPTS=options, HELENUS_USERNAME="cassandra", HELENUS_PASSWORD=PASSWORD)
        containers = [each["spec"]["template"]["spec"]["containers"][0] for each in sets]
        mount_volumes(work, containers[0], settings)
        for node in [start_pod(Server(cleanup, work, ip), work, each) for ip, each in zip(pods, containers)]:
            node.ready()
        status = run(HELENUS, "node", "--ssl", "-h", f"{pods[PREFIX + '1']}.{DOMAIN}", "status")
        racks = re.findall(rf"(?m)^\w\w +{PREFIX}.* (\S+) *$", status)
        assert sorted(racks) == yaml.safe_load(example)["zones"], status
        say("three nodes with TLS and a password form one cluster, with zones as racks")


main()
