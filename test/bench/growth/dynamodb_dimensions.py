"""The dimensions of the DynamoDB API; see dimensions.py."""

import json
import time
from collections.abc import Callable
from itertools import islice

from feature import Dimension, Feature, Work, dynamo
from metered_node import Json, Node

SAME, TENFOLD = Work.SAME, Work.TENFOLD
ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/"
KEY = {"p": {"S": "p1"}, "c": {"N": "1"}}
STREAM = {"StreamEnabled": True, "StreamViewType": "NEW_AND_OLD_IMAGES"}
CAPS = {"MaxReadRequestUnits": 10 ** 6, "MaxWriteRequestUnits": 10 ** 6}


def feature(name: str, work: Work, run: Callable[[Node], object]) -> Feature:
    return Feature("dynamodb", name, work, run)


def definition(name: str) -> Json:
    return {"TableName": name, "BillingMode": "PAY_PER_REQUEST",
            "KeySchema": [{"AttributeName": "p", "KeyType": "HASH"},
                          {"AttributeName": "c", "KeyType": "RANGE"}],
            "AttributeDefinitions": [{"AttributeName": "p", "AttributeType": "S"},
                                     {"AttributeName": "c", "AttributeType": "N"}]}


def create(node: Node, name: str, **more: object) -> None:
    node.dynamo("CreateTable", **definition(name), **more)


def create_and_delete(node: Node) -> None:
    name = node.fresh()
    create(node, name)
    node.dynamo("DeleteTable", TableName=name)


def await_and_delete(node: Node, name: str) -> None:
    node.until(lambda: node.dynamo("DescribeTable", TableName=name)["Table"]["TableStatus"] == "ACTIVE")
    node.dynamo("DeleteTable", TableName=name)


def enable_recovery(node: Node, table: str) -> None:
    node.dynamo("UpdateContinuousBackups", TableName=table,
                PointInTimeRecoverySpecification={"PointInTimeRecoveryEnabled": True})


def back_up(node: Node, table: str) -> str:
    arn = node.dynamo("CreateBackup", TableName=table, BackupName=node.fresh())["BackupDetails"]["BackupArn"]
    node.until(lambda: node.dynamo("DescribeBackup", BackupArn=arn)
               ["BackupDescription"]["BackupDetails"]["BackupStatus"] == "AVAILABLE")
    return arn


def finish(node: Node, kind: str, started: Json) -> Json:
    """Waits for an export or an import."""
    job = started[f"{kind}Description" if kind == "Export" else "ImportTableDescription"]

    def has_ended() -> bool:
        job.update(*node.dynamo(f"Describe{kind}", **{f"{kind}Arn": job[f"{kind}Arn"]}).values())
        return "EndTime" in job

    node.until(has_ended)
    assert job[f"{kind}Status"] == "COMPLETED", job
    return job


def export(node: Node, table: str, **more: object) -> Json:
    """An export of the last 10 s waits for transactions, so all use the moment that `grow` has noted."""
    more = more or {"ExportTime": node.memory["moment"]}
    return finish(node, "Export", node.dynamo("ExportTableToPointInTime", TableArn=ARN + table,
                                              S3Bucket="lake", S3Prefix="out", **more))


def moment() -> float:
    """A time between two writes. The API has milliseconds."""
    time.sleep(0.01)
    now = time.time()
    time.sleep(0.01)
    return now


def begin_tables(node: Node) -> None:
    create(node, "first", StreamSpecification=STREAM, OnDemandThroughput=CAPS)


def add_tables(node: Node, added: range) -> None:
    for i in added:
        create(node, f"table{i}", StreamSpecification=STREAM, OnDemandThroughput=CAPS)


TABLES = Dimension("DynamoDB tables", 40, begin_tables, add_tables, [
    *(dynamo(SAME, operation, TableName="first")
      for operation in ("DescribeTable", "DescribeTimeToLive", "DescribeContinuousBackups", "ListStreams")),
    dynamo(SAME, "ListTables", "one page", Limit=10),
    dynamo(SAME, "ListStreams", "one page", Limit=10),
    feature("ListTables", TENFOLD, lambda node: node.pages(
        "ListTables", "LastEvaluatedTableName", "ExclusiveStartTableName", Limit=10)),
    feature("ListStreams all", TENFOLD, lambda node: node.pages(
        "ListStreams", "LastEvaluatedStreamArn", "ExclusiveStartStreamArn", Limit=10)),
    dynamo(SAME, "PutItem", "with a cap", TableName="first", Item=KEY),
    dynamo(SAME, "GetItem", "with a cap", TableName="first", Key=KEY),
    dynamo(SAME, "ExecuteStatement", Statement="SELECT * FROM first WHERE p = 'p1'"),
    feature("TagResource", SAME, lambda node: node.dynamo(
        "TagResource", ResourceArn=ARN + "first", Tags=[{"Key": "a", "Value": node.fresh()}])),
    feature("CreateTable", SAME, create_and_delete),
    feature("CreateBackup", SAME, lambda node: node.dynamo("DeleteBackup", BackupArn=back_up(node, "first"))),
])


def item(i: int) -> Json:
    """A tenth of the items are in the partition p0."""
    return {"p": {"S": f"p{i if i % 10 else 0}"}, "c": {"N": str(i)},
            "note": {"S": f"note {i * 2654435761 % 2 ** 32:x} " * 4}}


def begin_items(node: Node) -> None:
    create(node, "items", StreamSpecification=STREAM)
    enable_recovery(node, "items")


def add_items(node: Node, added: range) -> None:
    requests = ({"PutRequest": {"Item": item(i)}} for i in added)
    while some := list(islice(requests, 25)):
        assert not node.dynamo("BatchWriteItem", RequestItems={"items": some})["UnprocessedItems"]
    (node.work / "lake/in.json").write_text(
        "".join(json.dumps({"Item": item(i)}) + "\n" for i in range(added.stop)))
    node.memory["backup"] = back_up(node, "items")
    node.memory["since"] = moment()
    for i in (1, 2):
        node.dynamo("PutItem", TableName="items", Item=item(i) | {"changed": {"N": str(node.size)}})
    node.memory["moment"] = moment()


def export_two_changes(node: Node) -> None:
    period = {"ExportFromTime": node.memory["since"], "ExportToTime": node.memory["moment"]}
    job = export(node, "items", ExportType="INCREMENTAL_EXPORT", IncrementalExportSpecification=period)
    assert job["ItemCount"] == 2, job["ItemCount"]


def import_table(node: Node) -> None:
    name = node.fresh()
    finish(node, "Import", node.dynamo(
        "ImportTable", S3BucketSource={"S3Bucket": "lake", "S3KeyPrefix": "in.json"},
        InputFormat="DYNAMODB_JSON", TableCreationParameters=definition(name)))
    await_and_delete(node, name)


def restore(node: Node, operation: str, **source: object) -> None:
    name = node.fresh()
    node.dynamo(operation, TargetTableName=name, **source)
    await_and_delete(node, name)


def read_stream(node: Node, pages: int) -> None:
    arn = node.dynamo("DescribeTable", TableName="items")["Table"]["LatestStreamArn"]
    for shard in node.dynamo("DescribeStream", StreamArn=arn)["StreamDescription"]["Shards"]:
        page = {"NextShardIterator": node.dynamo("GetShardIterator", StreamArn=arn, ShardId=shard["ShardId"],
                                                 ShardIteratorType="TRIM_HORIZON")["ShardIterator"]}
        for _ in range(pages):
            page = node.dynamo("GetRecords", ShardIterator=page["NextShardIterator"], Limit=50)
            if not page["Records"]:
                break


QUERY: Json = {"TableName": "items", "KeyConditionExpression": "p = :p", "Limit": 100,
               "ExpressionAttributeValues": {":p": {"S": "p0"}}}

ITEMS = Dimension("items", 2_000, begin_items, add_items, [
    dynamo(SAME, "GetItem", TableName="items", Key=KEY),
    dynamo(SAME, "DescribeTable", TableName="items"),
    dynamo(SAME, "Query", "one page", **QUERY),
    dynamo(SAME, "Scan", "one page", TableName="items", Limit=100),
    feature("Query", TENFOLD,
            lambda node: node.pages("Query", "LastEvaluatedKey", "ExclusiveStartKey", **QUERY)),
    feature("Scan", TENFOLD, lambda node: node.pages(
        "Scan", "LastEvaluatedKey", "ExclusiveStartKey", TableName="items", Limit=100)),
    feature("ExecuteStatement", TENFOLD, lambda node: node.pages(
        "ExecuteStatement", "NextToken", "NextToken", Statement="SELECT * FROM items", Limit=100)),
    feature("GetRecords one page", SAME, lambda node: read_stream(node, 1)),
    feature("GetRecords", TENFOLD, lambda node: read_stream(node, node.size)),
    Feature("trigger", "all records", TENFOLD, lambda node: node.trigger("dynamodb.items")),
    feature("CreateBackup", TENFOLD,
            lambda node: node.dynamo("DeleteBackup", BackupArn=back_up(node, "items"))),
    feature("RestoreTableFromBackup", TENFOLD,
            lambda node: restore(node, "RestoreTableFromBackup", BackupArn=node.memory["backup"])),
    feature("RestoreTableToPointInTime", TENFOLD, lambda node: restore(
        node, "RestoreTableToPointInTime", SourceTableName="items", RestoreDateTime=node.memory["moment"])),
    feature("Export", TENFOLD, lambda node: export(node, "items")),
    feature("Export of two changes", SAME, export_two_changes),
    feature("ImportTable", TENFOLD, import_table),
], has_archive=True)


def begin_backups(node: Node) -> None:
    create(node, "first")
    create(node, "other")
    node.memory["backup"] = back_up(node, "first")


def add_backups(node: Node, added: range) -> None:
    for _ in added:
        back_up(node, "other")


BACKUPS = Dimension("backups", 8, begin_backups, add_backups, [
    dynamo(SAME, "ListBackups", "one page", Limit=5),
    dynamo(SAME, "ListBackups", "of one table", TableName="first"),
    feature("ListBackups", TENFOLD, lambda node: node.pages(
        "ListBackups", "LastEvaluatedBackupArn", "ExclusiveStartBackupArn", Limit=2)),
    feature("DescribeBackup", SAME,
            lambda node: node.dynamo("DescribeBackup", BackupArn=node.memory["backup"])),
    feature("CreateBackup", SAME, lambda node: node.dynamo("DeleteBackup", BackupArn=back_up(node, "first"))),
    Feature("admin", "GET backups", TENFOLD, lambda node: node.get("backups")),
])


def begin_exports(node: Node) -> None:
    create(node, "first")
    enable_recovery(node, "first")
    node.memory["moment"] = moment()
    node.memory["export"] = export(node, "first")["ExportArn"]


EXPORTS = Dimension("exports", 3, begin_exports, lambda node, added: [export(node, "first") for _ in added], [
    dynamo(SAME, "ListExports", "one page", MaxResults=2),
    feature("ListExports", TENFOLD,
            lambda node: node.pages("ListExports", "NextToken", "NextToken", MaxResults=2)),
    dynamo(SAME, "ListImports"),
    feature("DescribeExport", SAME,
            lambda node: node.dynamo("DescribeExport", ExportArn=node.memory["export"])),
    feature("Export", SAME, lambda node: export(node, "first")),
], has_archive=True)


def sized(operation: str, detail: str, request: Callable[[range], Json]) -> Feature:
    """A request that grows with the dimension."""
    return feature(f"{operation} {detail}".strip(), TENFOLD,
                   lambda node: node.dynamo(operation, **request(range(node.size))))


def key(i: int) -> Json:
    return {"p": {"S": f"p{i}"}, "c": {"N": "0"}}


ONE_ITEM = {"TableName": "first", "Key": KEY}

REQUESTS = Dimension("DynamoDB request size", 10, begin_tables, lambda *_: None, [
    sized("PutItem", "attributes", lambda n: {
        "TableName": "first", "Item": KEY | {f"a{i}": {"N": str(i)} for i in range(30 * len(n))}}),
    dynamo(TENFOLD, "GetItem", "attributes", **ONE_ITEM),
    sized("GetItem", "projection",
          lambda n: ONE_ITEM | {"ProjectionExpression": ",".join(f"a{i}" for i in n)}),
    sized("UpdateItem", "actions", lambda n: ONE_ITEM | {
        "UpdateExpression": "SET " + ",".join(f"a{i}=:v" for i in n),
        "ExpressionAttributeValues": {":v": {"N": "1"}}}),
    sized("UpdateItem", "set", lambda n: {
        "TableName": "first", "Key": key(-1), "UpdateExpression": "ADD s :v",
        "ExpressionAttributeValues": {":v": {"SS": [f"e{i}" for i in range(30 * len(n))]}}}),
    sized("BatchWriteItem", "", lambda n: {
        "RequestItems": {"first": [{"PutRequest": {"Item": key(i)}} for i in n[::5]]}}),
    sized("BatchGetItem", "", lambda n: {"RequestItems": {"first": {"Keys": list(map(key, n))}}}),
    sized("TransactWriteItems", "", lambda n: {
        "TransactItems": [{"Put": {"TableName": "first", "Item": key(i)}} for i in n]}),
    sized("TransactGetItems", "", lambda n: {
        "TransactItems": [{"Get": {"TableName": "first", "Key": key(i)}} for i in n]}),
    sized("BatchExecuteStatement", "", lambda n: {
        "Statements": [{"Statement": f"SELECT * FROM first WHERE p = 'p{i}' AND c = 0"} for i in n[::5]]}),
])

DIMENSIONS = [TABLES, ITEMS, BACKUPS, EXPORTS, REQUESTS]
