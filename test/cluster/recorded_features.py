"""Uses the features of release 2.0 and later on a cluster that record_release.py records.

ReleasedClustersTest and RecordedItems have the same names and values, and check them.
"""

import sys
import uuid
from pathlib import Path
from typing import Any

from harness import ROOT, wait_until

sys.path.append(str(ROOT / "test/dynamodb"))
from endpoints import PORT, Endpoint, Json  # noqa: E402

KEY = ("recorded-key", "recorded-secret-of-the-key")
ROWS = 60
ITEMS = 20
DEFINITION: Json = {
    "BillingMode": "PAY_PER_REQUEST",
    "KeySchema": [{"AttributeName": "k", "KeyType": "HASH"}],
    "AttributeDefinitions": [{"AttributeName": "k", "AttributeType": "S"}],
}
SCHEMA = [
    "CREATE KEYSPACE grown",
    "CREATE TABLE grown.automatic (id int PRIMARY KEY, v int, dropped int)",
    "CREATE MATERIALIZED VIEW grown.by_v AS SELECT id, v FROM grown.automatic"
    " WHERE v IS NOT NULL AND id IS NOT NULL PRIMARY KEY (v, id)",
    "CREATE TABLE grown.placed (id int PRIMARY KEY, v int, dropped int)"
    " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}"
    " AND on_demand_throughput = {'max_write_request_units': 5000}"
    " AND compaction = {'class': 'LeveledCompactionStrategy', 'purge_within_seconds': 86400}",
    "CREATE TABLE grown.tenants (id text PRIMARY KEY)",
    "CREATE ROLE acme WITH ATTRIBUTES = {'tenant': 'acme'}",
    "GRANT SELECT ON grown.tenants TO acme WHERE PARTITION KEY LIKE '${attribute:tenant}#%'",
    f"CREATE ACCESS KEY '{KEY[0]}' FOR cassandra WITH SECRET = '{KEY[1]}'",
    "ALTER SYSTEM SET compaction_throughput = '7MiB/s'",
]


def settings(here: Path) -> list[str]:
    return ["handover_steps=4", f"dynamodb_port={PORT}",
            *(f"dynamodb_{job}_locations=file://{here}/lake" for job in ("export", "import"))]


class SdkEndpoint(Endpoint):
    """Identifies each call as an SDK does, so that the nodes store receipts."""

    def headers(self, target: str, body: bytes) -> dict[str, str]:
        return super().headers(target, body) | {"amz-sdk-invocation-id": str(uuid.uuid4())}


class Features:
    def __init__(self, session: Any, address: str, work: Path, facts: dict[str, object]) -> None:
        self.session, self.address, self.facts = session, address, facts
        self.table_arn = ""
        (work / "lake").mkdir()

    def call(self, operation: str, **request: object) -> Json:
        return SdkEndpoint(self.address, KEY).ok(operation, **request)

    def write_rows(self, keys: range) -> None:
        for table in "automatic", "placed":
            for key in keys:
                self.session.execute(f"INSERT INTO grown.{table} (id, v) VALUES ({key}, {key})")
            self.session.execute(f"DELETE FROM grown.{table} WHERE id = {keys[0]}")
        rows = self.session.execute("SELECT id, v FROM grown.placed")
        self.facts["grown"] = " ".join(f"{row.id}:{row.v}" for row in rows)

    def store_tables(self) -> None:
        for statement in SCHEMA:
            self.session.execute(statement)
        self.write_rows(range(ROWS))
        self.session.execute("UPDATE grown.placed SET dropped = 7 WHERE id = 1")
        self.session.execute("ALTER TABLE grown.placed DROP dropped")

    def store_items(self) -> None:
        table = {"TableName": "orders"}
        index = {"IndexName": "by-n", "Projection": {"ProjectionType": "ALL"},
                 "KeySchema": [{"AttributeName": "n", "KeyType": "HASH"}]}
        attributes = [*DEFINITION["AttributeDefinitions"], {"AttributeName": "n", "AttributeType": "N"}]
        self.table_arn = self.call(
            "CreateTable", **table, **DEFINITION | {"AttributeDefinitions": attributes},
            GlobalSecondaryIndexes=[index], OnDemandThroughput={"MaxWriteRequestUnits": 5000},
            StreamSpecification={"StreamEnabled": True, "StreamViewType": "NEW_AND_OLD_IMAGES"},
        )["TableDescription"]["TableArn"]
        self.call("UpdateTimeToLive", **table,
                  TimeToLiveSpecification={"Enabled": True, "AttributeName": "expires"})
        self.call("UpdateContinuousBackups", **table,
                  PointInTimeRecoverySpecification={"PointInTimeRecoveryEnabled": True})
        updates = [table | {"Key": {"k": {"S": f"item-{n}"}}, "UpdateExpression": "ADD n :one",
                            "ExpressionAttributeValues": {":one": {"N": "1"}}} for n in range(ITEMS)]
        for update in updates:
            self.call("UpdateItem", **update)
        self.call("TransactWriteItems", TransactItems=[{"Update": update} for update in updates])

    def await_job(self, kind: str, arn: str, status: str) -> None:
        def has_ended() -> bool:
            job = self.call(f"Describe{kind}", **{f"{kind}Arn": arn})
            description = next(iter(job.values()))
            found = description.get("BackupDetails", description)[f"{kind}Status"]
            assert found in (status, "IN_PROGRESS", "CREATING"), job
            return found == status

        wait_until(f"the {kind.lower()} ends", has_ended)

    def begin_export(self, prefix: str) -> str:
        """It waits for 10 s before it reads the archive."""
        export = self.call("ExportTableToPointInTime", TableArn=self.table_arn,
                           S3Bucket="lake", S3Prefix=prefix)
        return export["ExportDescription"]["ExportArn"]

    def run_jobs(self) -> None:
        backup = self.call("CreateBackup", TableName="orders", BackupName="recorded")["BackupDetails"]
        self.await_job("Backup", backup["BackupArn"], "AVAILABLE")
        export = self.begin_export("done")
        self.await_job("Export", export, "COMPLETED")
        files = f"done/AWSDynamoDB/{export.rpartition('/')[2]}/data/"
        imported = self.call("ImportTable", InputFormat="DYNAMODB_JSON", InputCompressionType="GZIP",
                             S3BucketSource={"S3Bucket": "lake", "S3KeyPrefix": files},
                             TableCreationParameters=DEFINITION | {"TableName": "imported-orders"})
        self.await_job("Import", imported["ImportTableDescription"]["ImportArn"], "COMPLETED")

    def leave_unfinished_work(self) -> None:
        """Call it during the handover, just before the kill."""
        self.write_rows(range(ROWS // 2, 2 * ROWS))
        self.begin_export("unfinished")
