"""What `helenus upgradecheck` reports for nodes of release 1.3: open, with only passwords, and fully secured.

All addresses exist only in a network namespace of this test.
"""

import json
import os
import socket
import sys
from contextlib import ExitStack
from pathlib import Path
from urllib.request import Request

import pytest
from harness import HTTP, Server, admin, helenus, release_launcher, run, wait_until, workspace

pytestmark = pytest.mark.extended

OPEN = {"10.35.0.1": "east", "10.35.0.2": "east", "10.35.0.3": "west"}
PUBLIC, SECURED = "11.0.0.1", "10.35.0.4"
PASSWORD = "Upgrade-Check-27"
Findings = dict[str, list[str]]


def test_the_breaks_of_each_cluster_are_listed() -> None:
    helenus("version")  # builds may need the real network
    run("unshare", "--map-root-user", "--net", sys.executable, __file__, release_launcher("1.3"), seconds=900)


def check(*options: object, code: int) -> Findings:
    report = json.loads(helenus("upgradecheck", "--json", *options, code=code))
    return {each["name"]: each["affects"] for each in report["findings"]}


def expect(found: Findings, expected: Findings) -> None:
    differences = {name: (found.get(name), expected.get(name)) for name in found | expected
                   if found.get(name) != expected.get(name)}
    assert not differences, json.dumps(differences, indent=1)


def old_node(cleanup: ExitStack, work: Path, address: str) -> Server:
    node = Server(cleanup, work, address)
    node.launcher = [sys.argv[1]]
    return node


def old_shell(address: str, statements: str, *options: str) -> None:
    run(sys.argv[1], "shell", address, "--request-timeout", 60, *options, "-e", statements)


def create_table(address: str, name: str, **options: object) -> None:
    body = dict(TableName=name, BillingMode="PAY_PER_REQUEST", **options,
                KeySchema=[{"AttributeName": "k", "KeyType": "HASH"}],
                AttributeDefinitions=[{"AttributeName": "k", "AttributeType": "S"}])
    headers = {"Content-Type": "application/x-amz-json-1.0", "X-Amz-Target": "DynamoDB_20120810.CreateTable",
               "X-Amz-Date": "20300101T000000Z",
               "Authorization": "AWS4-HMAC-SHA256 Credential=test/20300101/east/dynamodb/aws4_request,"
                                " SignedHeaders=host;x-amz-date, Signature=" + "0" * 64}
    HTTP.open(Request(f"http://{address}:8000/", json.dumps(body).encode(), headers), timeout=60).close()


# Statements as the statistics record them. Each ? is run as 1.
AFFECTED = {
    "future-timestamps": ["INSERT INTO k.t (p, c) VALUES (?, ?) USING TIMESTAMP ?"],
    "counter-deletion": ["DELETE n FROM k.counts WHERE p = ?"],
    "overflow": ["SELECT c * n FROM k.t", "SELECT sum(n) FROM k.t"],
    "early-dates": ["SELECT to_date(now()) FROM k.t"],
    "conditional-sums": ["BEGIN TRANSACTION UPDATE k.accounts SET n += ? WHERE p = ?; COMMIT TRANSACTION"],
    "constraints": ["ALTER TABLE k.t ALTER n CHECK n > ?"],
    "aggregates": ["SELECT n, count(*) FROM k.t WHERE p = ?"],
    "view-builds": ["CREATE MATERIALIZED VIEW k.v AS SELECT p FROM k.keys WHERE p > ? PRIMARY KEY (p)"],
    "truncation": ["TRUNCATE k.counts"],
    "column-snapshots": ["ALTER TABLE k.t DROP old"],
}
UNAFFECTED = """
    SELECT * FROM k.t; SELECT p, max(n) FROM k.t GROUP BY p; DELETE n FROM k.t WHERE p = 1 AND c = 1;
    UPDATE k.counts SET n += 1 WHERE p = 2; ALTER TABLE k.t ALTER n DROP CHECK;
    UPDATE k.accounts SET tags += {1} WHERE p = 1 IF EXISTS;"""


def check_open_cluster(cleanup: ExitStack, work: Path) -> None:
    first, second, third = OPEN
    nodes = [old_node(cleanup, work, address) for address in OPEN]
    for node in nodes:
        settings = [f"admin_address={node.address}", "dynamodb_port=8000", "auto_repair_enabled=false"]
        if node.address == third:
            settings += ["commitlog_sync=periodic", "auto_snapshot_ttl=0s", "backup_retention=3d"]
        node.spawn("--dc", OPEN[node.address], "--seeds", f"{first},{second}",
                   *(f"--set={each}" for each in settings)).ready()
    old_shell(first, """
        CREATE KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2, 'west': 1};
        CREATE KEYSPACE dynamodb WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2};
        CREATE TABLE k.t (p int, c int, n int, old int, v text, PRIMARY KEY (p, c));
        CREATE TABLE k.counts (p int PRIMARY KEY, n counter);
        CREATE TABLE k.keys (p int PRIMARY KEY);
        CREATE TABLE k.compact (p int PRIMARY KEY, n int) WITH COMPACT STORAGE;
        CREATE TABLE k.accounts (p int PRIMARY KEY, n int, tags set<int>)
          WITH transactional_mode = 'full' AND cdc = {'enabled': true};
        CREATE TABLE k.series (p int PRIMARY KEY) WITH default_time_to_live = 60
          AND compaction = {'class': 'TimeWindowCompactionStrategy'};""")
    create_table(first, "capped-orders", OnDemandThroughput={"MaxWriteRequestUnits": 5},
                 SSESpecification={"Enabled": True},
                 GlobalSecondaryIndexes=[{"IndexName": "by-k", "Projection": {"ProjectionType": "ALL"},
                                          "KeySchema": [{"AttributeName": "k", "KeyType": "HASH"}]}])
    create_table(first, "plain")
    # Through another node than the one that the check contacts.
    old_shell(second, "".join(text.replace("?", "1") + ";" for each in AFFECTED.values() for text in each)
              + UNAFFECTED + """
        SELECT * FROM k.t WHERE v LIKE 'a%b' ALLOW FILTERING;
        BEGIN BATCH DELETE FROM k.t WHERE p = 1; INSERT INTO k.t (p, c) VALUES (1, 1); APPLY BATCH;""")

    found = check("--host", first, code=1)
    capped = found["protections"][0].split()[0]
    assert capped.startswith("dynamodb.capped")
    openings = ("login (listen_address, rpc_address, admin_address, metrics_address)",
                "mutual TLS of other nodes")
    expect(found, AFFECTED | {
        "open-node": [f"{address} requires no {what}" for address in OPEN for what in openings],
        "backup-settings": [f"backup_retention is '3d' on {third}, '7d' on {first}, '7d' on {second}"],
        "dynamodb-endpoint": [f"{third} is in west, where dynamodb has no replicas"],
        "durable-writes": [first, second],
        "snapshot-expiry": [first, second],
        "time-windows": ["k.series"],
        "local-quorum": ["dynamodb has replication factor 0 in west, whose node count is 1"],
        "throughput-caps": [f"{capped} has max_writes of 5 units a second"],
        "dynamodb-regions": list(OPEN),
        "seeds": list(OPEN),
        "protections": [f"{capped} has an SSESpecification"],
        "batch-order": ["BEGIN BATCH DELETE FROM k.t WHERE p = ?; … APPLY BATCH"],
        "like-patterns": ["SELECT * FROM k.t WHERE v LIKE ? ALLOW FILTERING"],
        "export-ttls": ["k.series"],
        "partial-rows": ["k.accounts"],
    })
    handled = "--ignore", "open-node,backup-settings,dynamodb-endpoint"
    assert "No finding stops the upgrade" in helenus("upgradecheck", "--host", first, *handled)

    nodes[2].kill()
    wait_until("the third node is down", lambda: "DOWN" in json.dumps(admin(first, None, "status")))
    found = check("--host", first, *handled, code=1)
    assert found["topology"] == [f"{third} is DOWN and NORMAL"], found
    assert found["incomplete"][0].startswith(f"{third} has not sent its settings"), found


def check_passwords_only(cleanup: ExitStack, work: Path) -> None:
    file = work / "cassandra.yaml"
    file.write_text("""
        partitioner: org.apache.cassandra.dht.Murmur3Partitioner
        authenticator: PasswordAuthenticator
        dynamic_data_masking_enabled: true
        commitlog_sync: periodic
        commitlog_sync_period: 10000ms
        maximum_timestamp_fail_threshold: 1h
        inter_dc_stream_throughput_outbound: 5MiB/s
        hinted_handoff_disabled_datacenters: ["a,b"]
        cidr_authorizer: AllowAllCIDRAuthorizer
        """)
    old_node(cleanup, work, PUBLIC).spawn("--config", str(file), f"--set=metrics_address={PUBLIC}",
                                          f"--set=backup_location=file://{work}/backups",
                                          "--set=password_policy.length_warn=72",
                                          HELENUS_SUPERUSER_PASSWORD=PASSWORD).ready()
    old_shell(PUBLIC, f"""
        CREATE KEYSPACE k; CREATE TABLE k.t (p int PRIMARY KEY, v text MASKED WITH DEFAULT);
        CREATE TABLE k.locks (p int PRIMARY KEY); CREATE TABLE k.base (p int PRIMARY KEY);
        CREATE MATERIALIZED VIEW k.v AS SELECT p FROM k.base WHERE p IS NOT NULL PRIMARY KEY (p);
        CREATE ROLE readers; GRANT SELECT ON k.t TO readers; GRANT SELECT ON k.base TO readers;
        GRANT MODIFY ON k.locks TO readers; GRANT MODIFY ON k.base TO readers;
        CREATE ROLE app WITH LOGIN = true AND PASSWORD = '{PASSWORD}'
          AND ACCESS TO DATACENTERS {{'datacenter1'}};
        CREATE ROLE idle WITH LOGIN = true; GRANT readers TO app;
        SELECT * FROM system.prepared_statements""", "-u", "cassandra")
    old_shell(PUBLIC, """
        USE k; INSERT INTO t (p) VALUES (1); SELECT * FROM t; INSERT INTO locks (p) VALUES (1) IF NOT EXISTS;
        INSERT INTO base (p) VALUES (1); SELECT * FROM v""", "-u", "app")
    cleanup.enter_context(socket.create_connection((PUBLIC, 9042))).sendall(b"\4\0\0\0\5\0\0\0\0")  # OPTIONS

    login = "--host", PUBLIC, "-u", "cassandra"
    assert check(*login, code=1)["stock-sync"] == [PUBLIC]
    found = check(*login, "--config", file, code=1)
    in_force, in_file = found.pop("refused-settings")
    assert "inter_dc_stream_throughput_outbound" in in_file
    assert in_force == f"{PUBLIC}: password_policy.length_warn is 72, must be at most 71"
    assert found.pop("cleartext-logins")[0].endswith(f"from {PUBLIC}")
    assert found.pop("view-builds")[0].startswith("cassandra: CREATE MATERIALIZED VIEW k.v")
    assert found.pop("new-passwords")[0].startswith("cassandra: CREATE ROLE app")
    expect(found, {
        "open-node": [f"{PUBLIC} requires no mutual TLS of other nodes"],
        "missing-grants": [*(f"app lacks {what}, which it uses" for what in (
            "MODIFY on k.t", "MODIFY on k.v", "SELECT on k.locks")), "idle has no permissions"],
        "durable-writes": [str(file)],
        "permissions": ["app"],
        "masks": ["k.t"],
        "access-limits": ["app is limited to the data centres [datacenter1]"],
        "unenforced-rules": [f"{PUBLIC}: cidr_authorizer is AllowAllCIDRAuthorizer"],
        "list-elements": [f"{file}: hinted_handoff_disabled_datacenters"],
        "prepared-statements": ["cassandra: SELECT * FROM system.prepared_statements"],
        "metrics-login": [PUBLIC],
        "timestamp-guardrails": [f"{file}: maximum_timestamp_fail_threshold is 1h"],
        "snapshot-expiry": [PUBLIC],
        "private-files": [PUBLIC],
        "export-masks": ["k.t"],
    })
    assert "Failed to connect" in helenus("upgradecheck", *login, code=1, HELENUS_PASSWORD="wrong")


def check_secured_node(cleanup: ExitStack, work: Path) -> None:
    security = work / "security"
    run(sys.argv[1], "security", "init", "--dir", security, "--hosts", SECURED)
    settings = "--config", str(security / f"{SECURED}.yaml")
    node = old_node(cleanup, work, SECURED).spawn(*settings, HELENUS_SUPERUSER_PASSWORD=PASSWORD).ready()
    login = "--cqlshrc", str(security / "cqlshrc")
    expect(check(*login, *settings, code=0), {"durable-writes": [SECURED], "snapshot-expiry": [SECURED]})

    old_shell(SECURED, f"""CREATE ROLE monitor WITH LOGIN = true AND PASSWORD = '{PASSWORD}';
                           GRANT SELECT ON ALL MBEANS TO monitor""", *login)
    assert "the roles cannot be read" in check(*login, "-u", "monitor", code=1)["incomplete"][0]

    # Nothing was required, so the new release must start as it is.
    node.stop()
    Server(cleanup, work, SECURED).spawn(*settings).ready()
    wait_until("the level rises", lambda: "its upgrade is complete" in helenus("upgradecheck", *login))


def check_held_upgrade(cleanup: ExitStack, work: Path) -> None:
    old_node(cleanup, work, "127.0.0.1").spawn("--set=hold_feature_level=8").ready()
    assert list(check(code=1)) == ["feature-level"]


def main() -> None:
    os.environ.update(HELENUS_BUILDING="1", HELENUS_PASSWORD=PASSWORD,
                      PATH=os.environ["PATH"] + ":/usr/sbin:/sbin")
    run("ip", "link", "set", "lo", "up")
    for address in *OPEN, PUBLIC, SECURED:
        run("ip", "address", "add", f"{address}/32", "dev", "lo")
    for scenario in check_held_upgrade, check_secured_node, check_passwords_only, check_open_cluster:
        with workspace() as (work, cleanup):
            scenario(cleanup, work)


if __name__ == "__main__":
    main()
