package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in the DynamoDB API.
final class DynamoBugs {
    private static final long SEED = 3_000_032_396L;

    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a DynamoDB transaction ignores its token",
                            SEED,
                            "dynamodb",
                            "dynamodb/item/ActionTransaction.java",
                            "token = given;",
                            "token = null;"),
                    KnownBug.of(
                            "a group ignores the receipts of its tokens",
                            SEED,
                            "dynamodb-token-races",
                            "replication/transaction/GroupEvaluation.java",
                            "storedReceipt(statement, services.wallMicros());",
                            "null;"),
                    KnownBug.of(
                            "a DynamoDB batch ignores its invocation id",
                            8_400_000_025L,
                            "dynamodb-retries",
                            "dynamodb/item/Batches.java",
                            "retries.write(action, capacity.isWanted())",
                            "retries.write(action, capacity.isWanted()).withInvocation(null)"),
                    KnownBug.of(
                            "two DynamoDB calls with one invocation id count as one",
                            8_400_000_025L,
                            "dynamodb-retries",
                            "replication/transaction/ClientAttempt.java",
                            "signature == stored.signature",
                            "true"),
                    KnownBug.of(
                            "a late first attempt of a DynamoDB call misses an evicted receipt",
                            8_400_000_036L,
                            "dynamodb-retries",
                            "replication/transaction/ReceiptFilter.java",
                            "date <= evictedDate",
                            "false"),
                    KnownBug.of(
                            "a DynamoDB stream skips the record after a full page",
                            SEED,
                            "dynamodb-stream",
                            "dynamodb/stream/RecordPage.java",
                            "isExpiry)) { return at;",
                            "isExpiry)) { return at.next();"),
                    KnownBug.of(
                            "a global table waits for the other regions",
                            8_000_010_126L,
                            "dynamodb-global region-cut",
                            "dynamodb/item/ActionTransaction.java",
                            "isRegional ? ConsistencyLevel.LOCAL_QUORUM",
                            "isRegional ? ConsistencyLevel.EACH_QUORUM"),
                    KnownBug.of(
                            "a global table sends its registers to the other regions",
                            8_000_002_379L,
                            "dynamodb-global",
                            "replication/paxos/RegisterRounds.java",
                            "isSplit ? replicas.local() : replicas",
                            "isSplit ? replicas : replicas"),
                    KnownBug.of(
                            "a global table ignores the timestamps of other regions",
                            8_000_001_411L,
                            "dynamodb-global region-skew",
                            "replication/transaction/TransactionSnapshot.java",
                            "!statement.transaction.knowsLatestTimestamp()",
                            "!statement.isRegional && !statement.transaction.knowsLatestTimestamp()"),
                    KnownBug.of(
                            "a global table changes its scope in one step",
                            8_000_024_182L,
                            "dynamodb-global scope-change",
                            "schema/options/DecisionScope.java",
                            "return regional ? REGION : LEAVING_REGION;",
                            "return regional ? REGION : CLUSTER;",
                            "schema/options/DecisionScope.java",
                            "return regional ? TO_REGION : TO_CLUSTER;",
                            "return regional ? REGION : CLUSTER;"),
                    KnownBug.of(
                            "a single-region table is written to its keyspace's replicas",
                            8_100_000_064L,
                            "mixed-regions",
                            "cluster/placement/ClusterReplicas.java",
                            "replications.getOrDefault(id, replications.get(keyspace))",
                            "replications.get(keyspace)"),
                    KnownBug.of(
                            "a new region of a table gets nothing streamed",
                            8_100_000_125L,
                            "mixed-regions replica-update",
                            "maintenance/topology/ReplicationPlan.java",
                            "if (group.isEmpty())",
                            "if (group.isEmpty() || group.owner() != null)"));

    private DynamoBugs() {}
}
