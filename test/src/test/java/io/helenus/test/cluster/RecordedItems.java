package io.helenus.test.cluster;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.http.auth.spi.scheme.AuthSchemeOption;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.auth.scheme.DynamoDbAuthSchemeProvider;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ExportStatus;
import software.amazon.awssdk.services.dynamodb.model.ExportSummary;
import software.amazon.awssdk.services.dynamodb.model.ImportStatus;
import software.amazon.awssdk.services.dynamodb.model.ImportSummary;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/// Checks the DynamoDB tables, backup and jobs that `test/cluster/recorded_features.py` has stored.
final class RecordedItems implements AutoCloseable {
    private static final Map<String, String> ITEMS =
            IntStream.range(0, 20).boxed().collect(toMap(n -> "item-" + n, _ -> "2"));

    private final DynamoDbClient client;

    /// @param clock of the nodes, which refuse a signature of another time
    RecordedItems(URI endpoint, Clock clock) {
        var key = AwsBasicCredentials.create("recorded-key", "recorded-secret-of-the-key");
        DynamoDbAuthSchemeProvider schemes = DynamoDbAuthSchemeProvider.defaultProvider();
        client =
                DynamoDbClient.builder()
                        .httpClient(UrlConnectionHttpClient.create())
                        .endpointOverride(endpoint)
                        .region(Region.US_EAST_1)
                        .defaultsMode(DefaultsMode.LEGACY)
                        .credentialsProvider(StaticCredentialsProvider.create(key))
                        .authSchemeProvider(
                                request -> withClock(schemes.resolveAuthScheme(request), clock))
                        .build();
    }

    private static List<AuthSchemeOption> withClock(List<AuthSchemeOption> schemes, Clock clock) {
        return schemes.stream()
                .map(each ->
                        each.toBuilder().putSignerProperty(HttpSigner.SIGNING_CLOCK, clock).build())
                .toList();
    }

    void checkTables() {
        assertThat(scan("orders", null)).isEqualTo(ITEMS);
        assertThat(scan("orders", "by-n")).isEqualTo(ITEMS);
        assertThat(scan("imported-orders", null)).isEqualTo(ITEMS);
    }

    /// One of the two exports was running at the kill.
    void checkJobs() throws IOException {
        assertThat(client.listImports(_ -> {}).importSummaryList())
                .extracting(ImportSummary::importStatus)
                .containsExactly(ImportStatus.COMPLETED);
        Waiting.until(
                "exported",
                () ->
                        exports().stream()
                                        .anyMatch(each ->
                                                each.exportStatus() == ExportStatus.IN_PROGRESS)
                                ? exports().toString()
                                : null);
        assertThat(exports()).hasSize(2);
        for (ExportSummary each : exports()) {
            var export =
                    client.describeExport(request -> request.exportArn(each.exportArn()))
                            .exportDescription();
            assertThat(export.exportStatus())
                    .as(export::toString)
                    .isEqualTo(ExportStatus.COMPLETED);
            assertThat(export.itemCount()).isEqualTo(ITEMS.size());
        }
    }

    private List<ExportSummary> exports() {
        return client.listExports(_ -> {}).exportSummaries();
    }

    void checkBackup() throws IOException {
        String backup = client.listBackups().backupSummaries().getFirst().backupArn();
        var _ =
                client.restoreTableFromBackup(
                        request -> request.backupArn(backup).targetTableName("restored"));
        Waiting.until(
                "restored",
                () -> {
                    var table =
                            client.describeTable(request -> request.tableName("restored")).table();
                    return table.tableStatus() == TableStatus.ACTIVE ? null : table.toString();
                });
        assertThat(scan("restored", null)).isEqualTo(ITEMS);
    }

    /// The item's register has the receipt of an earlier update.
    void checkUpdate() {
        var updated =
                client.updateItem(request ->
                        request.tableName("orders")
                                .key(Map.of("k", AttributeValue.fromS("item-0")))
                                .updateExpression("ADD n :one")
                                .expressionAttributeValues(
                                        Map.of(":one", AttributeValue.fromN("1")))
                                .returnValues(ReturnValue.ALL_NEW));
        assertThat(updated.attributes()).containsEntry("n", AttributeValue.fromN("3"));
    }

    private Map<String, String> scan(String table, String index) {
        return client
                .scanPaginator(request ->
                        request.tableName(table).indexName(index).consistentRead(index == null))
                .items()
                .stream()
                .collect(toMap(item -> item.get("k").s(), item -> item.get("n").n()));
    }

    @Override
    public void close() {
        client.close();
    }
}
