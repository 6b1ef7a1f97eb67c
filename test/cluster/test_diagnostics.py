"""`helenus diagnostics` and the certificate metric, on three secure nodes."""

import json
import os
import re
import time
import zipfile
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from cassandra import InvalidRequest
from cassandra.protocol import SyntaxException

from harness import ROOT, SecureCluster, helenus, run, wait_until, workspace

NODES = [f"127.0.103.{number}" for number in (11, 12, 13)]
FILES = ["metrics.txt", "node.json", "redacted.log", "ring.json", "schema.cql", "settings.txt", "threads.txt"]
PASSWORD, KEY_ID, SECRET = "plantedpassword", "PLANTEDKEYID", "plantedsecretaccesskey"
VALUE, NUMBER = "plantedvalue", "4111111111111111"
EXPIRY = "helenus_tls_certificate_expiry_timestamp_seconds"


@pytest.fixture(scope="module")
def cluster() -> Iterator[SecureCluster]:
    with workspace() as (work, cleanup):
        arguments = f" -Dinnocent={PASSWORD} -Dpin={NUMBER} -XX:ErrorFile={work}/{SECRET}"
        os.environ["HELENUS_JVM_OPTS"] += arguments
        os.environ["AWS_SECRET_ACCESS_KEY"] = SECRET
        yield SecureCluster(
            cleanup, work / "cluster", NODES, f"backup_location=file://{work}/{SECRET}",
            "slow_query_log_timeout=1ms", "tombstone_warn_threshold=1",
            "items_per_collection_warn_threshold=1",
            "local_read_size_warn_threshold=1KiB", "user_defined_functions_enabled=true",
            "dynamic_data_masking_enabled=true", f"client_encryption_options.truststore_password={PASSWORD}")


def plant(session: Any) -> None:
    for statement in [
        f"CREATE ROLE app WITH LOGIN = true AND PASSWORD = '{PASSWORD}'",
        f"CREATE ACCESS KEY '{KEY_ID}' FOR app WITH SECRET = '{SECRET}'",
        "CREATE KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
        f"CREATE TABLE ks.t (k text, caching bigint, s set<text>, v text MASKED WITH mask_replace('{VALUE}'),"
        f" n bigint CHECK n != {NUMBER}, e vector<float, 3>, PRIMARY KEY (k, caching))"
        f" WITH comment = 'it''s; WITH caching = {VALUE}'",
        f"CREATE TABLE ks.old (k int PRIMARY KEY, v int) WITH COMPACT STORAGE AND comment = '*/ {VALUE}'",
        f"COMMENT ON COLUMN ks.t.v IS '{VALUE}'",
        f"CREATE MATERIALIZED VIEW ks.mv AS SELECT k, caching FROM ks.t WHERE k = '{VALUE}'"
        f" AND caching = {NUMBER} PRIMARY KEY (caching, k)",
        "CREATE FUNCTION ks.f(a text) CALLED ON NULL INPUT RETURNS text LANGUAGE java"
        f" AS $$return \"{SECRET}\";$$",
        "INSERT INTO ks.t (k, caching, s, v)"
        f" VALUES ('{VALUE}', {NUMBER}, {{'a', '{VALUE}'}}, '{VALUE * 200}')",
        f"DELETE FROM ks.t WHERE k = '{VALUE}' AND caching IN (1, 2, 3)",
        *[f"SELECT * FROM ks.t WHERE k = '{VALUE}' AND caching <= {NUMBER}"] * 3,
    ]:
        session.execute(statement)
    for wrong in [f"SELECT {VALUE} FROM ks.t", f"ALTER ROLE app WITH PASSWORD {PASSWORD}"]:
        with suppress(InvalidRequest, SyntaxException):
            session.execute(wrong)


def collect(archive: Path, expected: str) -> dict[str, str]:
    assert expected in helenus("diagnostics", "--host", NODES[0], "--ssl", "--output", archive)
    with zipfile.ZipFile(archive) as opened:
        return {name: opened.read(name).decode() for name in opened.namelist()}


def test_a_renewed_certificate_replaces_its_series(cluster: SecureCluster) -> None:
    def days_left() -> list[int]:
        [metric] = cluster.admin(NODES[0], f"metrics?prefix={EXPIRY}")["metrics"]
        return sorted(round((series["value"] - time.time()) / 86400) for series in metric["series"])

    before = days_left()
    assert before[:2] == [730, 730] and before[-1] > 3600
    helenus("security", "renew", "--dir", cluster.directory / "security", "--days", 5)
    cluster.admin(NODES[0], "tls/reload", {})
    assert days_left() == [5, 5, *before[2:]]


def test_the_alert_fires_in_the_last_two_weeks(tmp_path: Path) -> None:
    series = [{"series": f'{EXPIRY}{{subject="{days}"}}', "values": f"{days * 86400}+0x10"}
              for days in (0, 13, 15)]
    firing = 'ALERTS{alertname="HelenusCertificateExpiring", alertstate="firing"}'
    check = {"expr": f"count by (subject) ({firing})", "eval_time": "9m",
             "exp_samples": [{"labels": f'{{subject="{days}"}}', "value": 1} for days in (0, 13)]}
    (tmp_path / "test.yaml").write_text(json.dumps({
        "rule_files": [str(ROOT / "conf/monitoring/alerts.yaml")],
        "tests": [{"interval": "1m", "input_series": series, "promql_expr_test": [check]}]}))
    run("promtool", "test", "rules", tmp_path / "test.yaml")


def test_the_archive_has_each_live_node_and_nothing_planted(cluster: SecureCluster, tmp_path: Path) -> None:
    plant(cluster.connect())
    for node in NODES:
        cluster.admin(node, "flush", {})
    refused = tmp_path / "refused.zip"
    helenus("diagnostics", "--host", NODES[0], "-u", PASSWORD, "-pw", "swapped", "-o", refused, code=1)
    assert not refused.exists()

    files = collect(tmp_path / "all.zip", "with 3 of 3 nodes")
    assert sorted(files) == [f"{node}_7000/{name}" for node in NODES for name in FILES] + ["summary.txt"]
    full_logs = "".join(log.read_text() for log in cluster.directory.glob("*/logs/helenus.log"))
    assert SECRET in full_logs  # in the path of backup_location
    for name, text in files.items():
        assert "Not collected" not in text, name
        for absent in ("planted", b"planted".hex(), NUMBER, cluster.superuser[1], "PRIVATE KEY"):
            assert not re.findall(f"(?im)^.*{re.escape(absent)}", text), name
    for name, parts in {
        "node.json": ["-Dinnocent=?", "-Xmx256m"],
        "settings.txt": ["\ntombstone_warn_threshold: 1\n", "PasswordAuthenticator", "file://<REDACTED>"],
        "schema.cql": ["'dc1': '2'", "vector<float, 3>", "comment = ?", "= 864000", "TABLE ks.old"],
        "ring.json": NODES,
        "metrics.txt": [EXPIRY],
        "threads.txt": ["helenus-admin"],
        "redacted.log": [f"Node {NODES[0]}:7000 is up"],
    }.items():
        for part in parts:
            assert part in files[f"{NODES[1]}_7000/{name}"]
    assert "Table ks.t: flushed" in "".join(files.values())
    assert "exists" in helenus("diagnostics", "--host", NODES[0], "-o", tmp_path / "all.zip", code=1)

    cluster.command("kill", NODES[2])
    wait_until("the node is down", lambda: "DOWN" in str(cluster.admin(NODES[0], "status")))
    files = collect(tmp_path / "two.zip", "with 2 of 3 nodes")
    assert f"{NODES[2]}_7000: missing, status DOWN" in files["summary.txt"]
    assert len(files) == 2 * len(FILES) + 1
