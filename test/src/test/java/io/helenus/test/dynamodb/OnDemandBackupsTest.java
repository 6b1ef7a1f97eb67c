package io.helenus.test.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.BackupDescription;
import software.amazon.awssdk.services.dynamodb.model.BackupSummary;
import software.amazon.awssdk.services.dynamodb.model.ListBackupsRequest;

/// The requests for on-demand backups, on one encrypted node. `ItemBackupTest` in the simulation has the failures.
@Tag("ci")
class OnDemandBackupsTest {
    private static final String RESTORE = "RestoreTableFromBackup";
    private static final String UNKNOWN =
            "arn:aws:dynamodb:us-east-1:000000000000:table/absent/backup/01893456000000-73d8d5bc";

    @TempDir private static Path store;

    @SuppressWarnings("NullAway.Init")
    private static DynamoNode node;

    @BeforeAll
    static void start(@TempDir Path keys) throws IOException {
        Path key = Files.writeString(keys.resolve("key"), "5a".repeat(32));
        node =
                new DynamoNode(
                        Map.of(
                                "backup_location",
                                store.toUri().toString(),
                                "archive_retention",
                                "0s",
                                "transparent_data_encryption_options.enabled",
                                "true",
                                "transparent_data_encryption_options.key_file",
                                key.toString()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void namesTheMissingSetting() {
        DynamoNode plain = DynamoNode.shared();
        TableFixture table = new TableFixture(plain, "no_location").create();

        assertThat(table.error("CreateBackup", "'BackupName':'daily'"))
                .contains("ValidationException", "backup_location");
        assertThat(plain.client().listBackups().backupSummaries()).isEmpty();
        assertThat(plain.call("DescribeBackup", "{'BackupArn':'%s'}".formatted(UNKNOWN)).type())
                .isEqualTo("BackupNotFoundException");
    }

    @Test
    void describesAndRestoresTheTableAsItWas() throws IOException {
        new TableFixture(node, "neighbour").create().put();
        TableFixture table = new TableFixture(node, "prod-orders." + "x".repeat(200)).create();
        table.put();
        table.ok(
                "UpdateTable",
                "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}");
        table.ok(
                "UpdateTimeToLive",
                "'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'e'}");
        table.ok("UpdateTable", "'OnDemandThroughput':{'MaxWriteRequestUnits':900}");
        table.ok("UpdateTable", "'SSESpecification':{'Enabled':true}");
        String arn = backUp(table);
        table.ok("UpdateTable", "'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'by-g'}}]");
        table.ok("DeleteTable", "");

        BackupDescription backup = describe(arn);
        assertThat(backup.backupDetails().backupName()).isEqualTo("daily");
        assertThat(backup.backupDetails().backupSizeBytes()).isPositive();
        assertThat(backup.sourceTableDetails().tableName()).isEqualTo(table.name());
        assertThat(backup.sourceTableDetails().itemCount()).isOne();
        assertThat(backup.sourceTableDetails().onDemandThroughput().maxWriteRequestUnits())
                .isEqualTo(900);
        assertThat(backup.sourceTableFeatureDetails().sseDescription().statusAsString())
                .isEqualTo("ENABLED");
        assertThat(backup.sourceTableDetails().keySchema()).hasSize(2);
        assertThat(backup.sourceTableFeatureDetails().toString())
                .contains(
                        "IndexName=local",
                        "IndexName=by-g",
                        "StreamViewType=KEYS_ONLY",
                        "AttributeName=e");
        try (Stream<Path> files = Files.walk(store.resolve("manifests"))) {
            for (Path file : files.filter(each -> each.endsWith("node.json")).toList()) {
                assertThat(Files.readString(file)).doesNotContain("neighbour");
            }
        }

        assertThat(restore(arn, "same-orders", "")).isEmpty();
        TableFixture same = new TableFixture(node, "same-orders");
        same.awaitActive("TableStatus");
        assertThat(same.count("'IndexName':'by-g'")).isOne();
        assertThat(same.count("'IndexName':'local'")).isOne();
        assertThat(same.described())
                .contains("MaxWriteRequestUnits=900", "SSEDescription")
                .doesNotContain("Stream");
        String summarized = same.described("RestoreSummary", "SourceBackupArn");
        assertThat(describe(summarized).backupDetails().backupArn()).isEqualTo(arn);

        String overrides =
                """
                ,'BillingModeOverride':'PROVISIONED','ProvisionedThroughputOverride':{'ReadCapacityUnits':1,'WriteCapacityUnits':2},
                'LocalSecondaryIndexOverride':[],'GlobalSecondaryIndexOverride':[],'SSESpecificationOverride':{'Enabled':false}
                """;
        assertThat(restore(arn, "other-orders", overrides)).isEmpty();
        TableFixture other = new TableFixture(node, "other-orders");
        other.awaitActive("TableStatus");
        assertThat(other.described())
                .contains("WriteCapacityUnits=2")
                .doesNotContain("IndexName", "SSEDescription", "MaxWrite");
        assertThat(other.count("")).isOne();

        assertThat(
                        node.client()
                                .deleteBackup(r -> r.backupArn(arn))
                                .backupDescription()
                                .backupDetails()
                                .backupStatusAsString())
                .isEqualTo("DELETED");
        assertThat(restore(arn, "third", "")).contains("BackupNotFoundException");
        assertThat(list(r -> r.tableName(table.name()))).isEmpty();
    }

    @Test
    void listsInPagesAndFilters() throws IOException {
        TableFixture table = new TableFixture(node, "listed").create();
        List<String> arns = List.of(backUp(table), backUp(table), backUp(table));
        String other = backUp(new TableFixture(node, "listed-too").create());
        Instant second = describe(arns.get(1)).backupDetails().backupCreationDateTime();

        var page = node.client().listBackups(r -> r.tableName("listed").limit(2));
        assertThat(page.backupSummaries())
                .map(BackupSummary::backupArn)
                .isEqualTo(arns.subList(0, 2));
        var rest =
                node.client()
                        .listBackups(r ->
                                r.tableName(table.described("TableArn"))
                                        .limit(1)
                                        .exclusiveStartBackupArn(page.lastEvaluatedBackupArn()));
        assertThat(rest.backupSummaries())
                .map(BackupSummary::backupArn)
                .containsExactly(arns.getLast());
        assertThat(rest.lastEvaluatedBackupArn()).isNull();
        assertThat(list(r -> r.tableName("listed").timeRangeLowerBound(second)))
                .isEqualTo(arns.subList(1, 3));
        assertThat(list(r -> r.tableName("listed").timeRangeUpperBound(second)))
                .isEqualTo(arns.subList(0, 1));
        assertThat(list(r -> r.backupType("ALL"))).containsAll(arns).contains(other);
        assertThat(list(r -> r.backupType("SYSTEM"))).isEmpty();

        String first =
                node.client()
                        .listBackups(r -> r.tableName("listed").limit(1))
                        .lastEvaluatedBackupArn();
        String added = backUp(table);
        assertThat(list(r -> r.tableName("listed").exclusiveStartBackupArn(first)))
                .containsExactly(arns.get(1), arns.get(2), added);
    }

    @Test
    void rejectsBadRequests() throws IOException {
        String arn = backUp(new TableFixture(node, "refused").create());
        """
        CreateBackup; 'TableName':'absent','BackupName':'daily'; TableNotFoundException
        CreateBackup; 'TableName':'refused'; backupName
        CreateBackup; 'TableName':'refused','BackupName':'a/b'; backupName
        DescribeBackup; 'BackupArn':'$A/../x'; Invalid Backup ARN
        DescribeBackup; 'BackupArn':'$A0'; BackupNotFoundException
        DeleteBackup; 'BackupArn':'$U'; BackupNotFoundException
        ListBackups; 'Limit':101; limit
        ListBackups; 'BackupType':'OTHER'; backupType
        ListBackups; 'TimeRangeLowerBound':'now'; TimeRangeLowerBound
        $R; 'TargetTableName':'copy'; backupArn
        $R; 'BackupArn':'$A','TargetTableName':'refused'; TableAlreadyExistsException
        $R; 'BackupArn':'$A','TargetTableName':'copy','VectorIndexOverride':[]; VectorIndexOverride is not supported
        $R; 'BackupArn':'$A','TargetTableName':'copy','BillingModeOverride':'PROVISIONED'; must be specified
        """
                .replace("$A", arn)
                .replace("$U", UNKNOWN)
                .replace("$R", RESTORE)
                .lines()
                .map(line -> line.split("; ", -1))
                .forEach(parts ->
                        assertThat(node.call(parts[0], "{" + parts[1] + "}").body())
                                .contains("__type", parts[2]));
    }

    private static String backUp(TableFixture table) throws IOException {
        String arn =
                node.client()
                        .createBackup(r -> r.tableName(table.name()).backupName("daily"))
                        .backupDetails()
                        .backupArn();
        Waiting.until(
                "available",
                () ->
                        describe(arn).backupDetails().backupStatusAsString().equals("AVAILABLE")
                                ? null
                                : arn);
        return arn;
    }

    private static BackupDescription describe(String arn) {
        return node.client().describeBackup(r -> r.backupArn(arn)).backupDescription();
    }

    private static List<String> list(Consumer<ListBackupsRequest.Builder> request) {
        return node.client().listBackups(request).backupSummaries().stream()
                .map(BackupSummary::backupArn)
                .toList();
    }

    /// The error; empty on success.
    private static String restore(String arn, String target, String members) {
        var reply =
                node.call(
                        RESTORE,
                        "{'BackupArn':'%s','TargetTableName':'%s'%s}"
                                .formatted(arn, target, members));
        return reply.type() + reply.message();
    }
}
