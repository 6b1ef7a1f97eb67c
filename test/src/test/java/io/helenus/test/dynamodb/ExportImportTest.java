package io.helenus.test.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.helenus.engine.dynamodb.api.Arns;
import io.helenus.engine.dynamodb.api.JsonTree;
import io.helenus.engine.dynamodb.table.ItemTables;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.ExportDescription;
import software.amazon.awssdk.services.dynamodb.model.ImportTableDescription;

/// Exports and imports by API on one node, with directories as buckets. `test/dynamodb/exports.py` uses S3 and three nodes.
@Tag("ci")
class ExportImportTest {
    private static final String ALL_TYPES =
            """
            {'p':{'S':'all'},'s':{'N':'1E+30'},'g':{'S':'\\u00e9\\n\\ud83d\\ude00'},'b':{'B':'AAH/'},'t':{'BOOL':true},'null':{'NULL':true},
            'l':{'L':[{'N':'-0.5'},{'M':{'a b':{'S':''}}},{'L':[]}]},'ss':{'SS':['x','y']},'ns':{'NS':['1','2.5']},'bs':{'BS':['AA==']}}
            """;
    private static final String DEFINITION =
            TableFixture.expand(
                    """
                    'BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[p:S, s:N, g:S],'KeySchema':[p:HASH, s:RANGE],
                    'GlobalSecondaryIndexes':[{'IndexName':'by-g','KeySchema':[g:HASH],'Projection':{'ProjectionType':'ALL'}}]
                    """);

    @SuppressWarnings("NullAway.Init")
    private static DynamoNode node;

    @SuppressWarnings("NullAway.Init")
    private static Path lake;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        lake = directory.resolve("lake");
        Files.createDirectories(lake.resolve("backups"));
        String allowed = "file://%s,file://%s/roles/{role}".formatted(lake, directory);
        node =
                new DynamoNode(
                        Map.of(
                                "backup_location", "file://" + lake + "/backups",
                                "dynamodb_export_locations", allowed,
                                "dynamodb_import_locations", allowed));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static TableFixture recoverable(String name) {
        TableFixture table = new TableFixture(node, name).create();
        table.ok(
                "UpdateContinuousBackups",
                "'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}");
        return table;
    }

    private static void put(TableFixture table, int key, String group) {
        table.ok("PutItem", "'Item':" + item(key, group));
    }

    private static String item(int key, String group) {
        return "{'g':{'S':'%s'},'p':{'S':'x'},'s':{'N':'%s'}}".formatted(group, key);
    }

    private static void delete(TableFixture table, int key) {
        table.ok("DeleteItem", "'Key':{'p':{'S':'x'},'s':{'N':'%s'}}".formatted(key));
    }

    private static Object items(String table) {
        return Objects.requireNonNull(new TableFixture(node, table).ok("Scan", "").get("Items"));
    }

    /// A time in seconds that is after all earlier writes, and before all later ones.
    private static BigDecimal boundary() throws IOException {
        long millis = System.currentTimeMillis() + 2;
        Waiting.until("later", () -> System.currentTimeMillis() > millis + 1 ? null : "not yet");
        return BigDecimal.valueOf(millis, 3);
    }

    private static String exportRequest(String table, String prefix, String members) {
        return "{'TableArn':'%s','S3Bucket':'lake','S3Prefix':'%s'%s}"
                .formatted(Arns.table("us-east-1", table), prefix, members);
    }

    private static String importRequest(String table, String prefix, String members) {
        return "{'S3BucketSource':{'S3Bucket':'lake','S3KeyPrefix':'%s'},'TableCreationParameters':{'TableName':'%s',%s},%s}"
                .formatted(prefix, table, DEFINITION, members);
    }

    private static String arn(Map<String, Object> response, String member) {
        return String.valueOf(((Map<?, ?>) response.values().iterator().next()).get(member));
    }

    private static ExportDescription export(String table, String prefix, String members)
            throws IOException {
        String arn =
                arn(
                        node.ok("ExportTableToPointInTime", exportRequest(table, prefix, members)),
                        "ExportArn");
        Supplier<ExportDescription> state =
                () -> node.client().describeExport(r -> r.exportArn(arn)).exportDescription();
        Waiting.until("ended", () -> state.get().endTime() != null ? null : "in progress");
        return state.get();
    }

    private static ImportTableDescription load(String table, String prefix, String members)
            throws IOException {
        String arn =
                arn(node.ok("ImportTable", importRequest(table, prefix, members)), "ImportArn");
        Supplier<ImportTableDescription> state =
                () -> node.client().describeImport(r -> r.importArn(arn)).importTableDescription();
        Waiting.until("ended", () -> state.get().endTime() != null ? null : "in progress");
        return state.get();
    }

    /// Follows the manifests to the records, and checks their counts and checksums.
    private static List<String> records(ExportDescription export) throws Exception {
        assertThat(export.exportStatusAsString()).as("%s", export).isEqualTo("COMPLETED");
        var summary = JsonTree.parse(Files.readAllBytes(lake.resolve(export.exportManifest())));
        List<String> records = new ArrayList<>();
        Path manifest = lake.resolve(String.valueOf(summary.get("manifestFilesS3Key")));
        for (String line : Files.readAllLines(manifest)) {
            Map<String, Object> entry = DynamoNode.json(line);
            Path file = lake.resolve(String.valueOf(entry.get("dataFileS3Key")));
            byte[] md5 = MessageDigest.getInstance("MD5").digest(Files.readAllBytes(file));
            assertThat(entry).containsEntry("md5Checksum", Base64.getEncoder().encodeToString(md5));
            try (var in = new GZIPInputStream(Files.newInputStream(file))) {
                records.addAll(
                        new String(in.readAllBytes(), UTF_8).replace('"', '\'').lines().toList());
            }
        }
        assertThat(summary).containsEntry("itemCount", BigDecimal.valueOf(records.size()));
        assertThat(export.itemCount()).isEqualTo(records.size());
        return records;
    }

    private static void write(String key, byte[] content) throws IOException {
        Files.createDirectories(lake.resolve(key).resolveSibling(""));
        Files.write(lake.resolve(key), content);
    }

    private static void write(String key, String text) throws IOException {
        write(key, text.replace('\'', '"').getBytes(UTF_8));
    }

    private static String error(String operation, String request) {
        DynamoNode.Reply reply = node.call(operation, request);
        return reply.type() + ": " + reply.message();
    }

    @Test
    @Tag("extended") // each export waits 10 s for transactions
    void anExportImportsAsTheTableWasAtItsTime() throws Exception {
        TableFixture table = recoverable("round-trip");
        table.ok("PutItem", "'Item':" + ALL_TYPES);
        IntStream.range(0, 5).forEach(key -> put(table, key, "old"));
        delete(table, 1);
        table.cql("DELETE FROM dynamodb.\"round-trip\" WHERE pk = 'x' AND sk > 3");
        Object expected = items("round-trip");
        BigDecimal time = boundary();
        put(table, 0, "new");
        table.cql("TRUNCATE dynamodb.\"round-trip\"");

        for (String format : List.of("DYNAMODB_JSON", "ION")) {
            String members = ",'ExportTime':%s,'ExportFormat':'%s'".formatted(time, format);
            ExportDescription export = export("round-trip", "full/", members);
            assertThat(records(export))
                    .hasSize(4)
                    .contains(
                            format.equals("ION")
                                    ? "$ion_1_0 {Item:{g:'old',p:'x',s:2.}}"
                                    : "{'Item':" + item(2, "old") + "}");
            var imported =
                    load(
                            "copy-" + format,
                            export.exportManifest().replace("manifest-summary.json", "data/"),
                            "'InputCompressionType':'GZIP','InputFormat':'%s'".formatted(format));
            assertThat(imported.importStatusAsString()).as("%s", imported).isEqualTo("COMPLETED");
            assertThat(items("copy-" + format)).isEqualTo(expected);
            assertThat(new TableFixture(node, "copy-" + format).count("'IndexName':'by-g'"))
                    .isEqualTo(4);
        }
        assertThat(records(export("round-trip", "full", ""))).isEmpty();
        String arn = table.described("TableArn");
        assertThat(
                        node
                                .client()
                                .listExportsPaginator(r -> r.tableArn(arn).maxResults(2))
                                .stream()
                                .map(page -> page.exportSummaries().size()))
                .containsExactly(2, 1);
    }

    @Test
    void anIncrementalExportHasTheNetChangesOfItsPeriod() throws Exception {
        TableFixture table = recoverable("changes");
        IntStream.of(0, 1, 2).forEach(key -> put(table, key, "old"));
        BigDecimal from = boundary();
        IntStream.of(1, 3, 4).forEach(key -> put(table, key, "new"));
        IntStream.of(2, 4).forEach(key -> delete(table, key));
        BigDecimal to = boundary();
        put(table, 0, "late");
        String period =
                ",'ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':{'ExportFromTime':%s,'ExportToTime':%s%s}";

        List<String> records = records(export("changes", "", period.formatted(from, to, "")));

        String keys = "'Keys':{'p':{'S':'x'},'s':{'N':'%s'}},";
        assertThat(records.stream().map(each -> each.replaceFirst("^.*?}},(.*)}$", "$1")))
                .containsExactly(
                        keys.formatted(1)
                                + "'OldImage':"
                                + item(1, "old")
                                + ",'NewImage':"
                                + item(1, "new"),
                        keys.formatted(2) + "'OldImage':" + item(2, "old"),
                        keys.formatted(3) + "'NewImage':" + item(3, "new"));
        assertThat(
                        records.stream()
                                .map(each ->
                                        new BigDecimal(each.split("'", -1)[7]).movePointLeft(6)))
                .allSatisfy(written -> assertThat(written).isBetween(from, to));
        String onlyNew = period.formatted(from, to, ",'ExportViewType':'NEW_IMAGE'");
        assertThat(records(export("changes", "", onlyNew + ",'ExportFormat':'ION'")))
                .hasSize(3)
                .allMatch(each ->
                        each.startsWith("$ion_1_0 {Record:{Keys:") && !each.contains("Old"));
        assertThat(lake.resolve("AWSDynamoDB/data")).isNotEmptyDirectory();
        for (String invalid :
                List.of(period.formatted(to, from, ""), period.formatted(1, to, ""))) {
            assertThat(error("ExportTableToPointInTime", exportRequest("changes", "", invalid)))
                    .startsWith("InvalidExportTimeException");
        }
    }

    @Test
    @Tag("extended") // each export waits 10 s for transactions
    void anIncrementalExportFindsItsPartitionsInTheLogAndInSSTables() throws Exception {
        write(
                "many/a.csv",
                "p,s\n"
                        + IntStream.range(0, 300)
                                .mapToObj("p%d,1\n"::formatted)
                                .collect(Collectors.joining()));
        assertThat(load("sparse", "many/", "'InputFormat':'CSV'").importedItemCount())
                .isEqualTo(300);
        TableFixture table = new TableFixture(node, "sparse");
        var session = node.helenus().session();
        node.helenus().storage().tables().forEach(store -> store.flush().join());
        table.ok(
                "UpdateContinuousBackups",
                "'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}");
        table.ok("PutItem", "'Item':{'p':{'S':'early'},'s':{'N':'1'}}");
        BigDecimal start = boundary();
        table.ok("PutItem", "'Item':{'p':{'S':'p7'},'s':{'N':'1'},'g':{'S':'new'}}");
        session.execute("DELETE FROM dynamodb.sparse WHERE pk = 'p8'");
        BigDecimal written = boundary();
        session.execute("TRUNCATE dynamodb.sparse");
        BigDecimal truncated = boundary();
        String period =
                ",'ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':{'ExportFromTime':%s,'ExportToTime':%s}";

        assertThat(records(export("sparse", "", period.formatted(start, written))))
                .satisfiesExactlyInAnyOrder(
                        put -> assertThat(put).contains("'p7'", "OldImage", "NewImage"),
                        deleted ->
                                assertThat(deleted)
                                        .contains("'p8'", "OldImage")
                                        .doesNotContain("NewImage"));
        assertThat(records(export("sparse", "", period.formatted(written, truncated))))
                .hasSize(300)
                .noneMatch(each -> each.contains("NewImage"));
    }

    @Test
    void csvHasTypedKeysAndTheLastRecordOfAKeyWins() throws IOException {
        write("csv/a.csv", "\ufeffp,s,g,note\r\nx,1,first,7\r\nx,2,,'a,\n''b'''\r\n");
        write("csv/b.csv", "s,p,g\n1.0,x,last\n");
        write("csv/_SUCCESS", "");
        write("plain.zst", Zstd.compress("x;3\n".getBytes(UTF_8)));

        assertThat(load("from-csv", "csv/", "'InputFormat':'CSV'").importedItemCount())
                .isEqualTo(3);
        assertThat(items("from-csv"))
                .hasToString(
                        "[{g={S=last}, p={S=x}, s={N=1}}, {note={S=a,\n\"b\"}, p={S=x}, s={N=2}}]");
        assertThat(new TableFixture(node, "from-csv").count("'IndexName':'by-g'")).isOne();

        String options =
                "'InputFormat':'CSV','InputCompressionType':'ZSTD','InputFormatOptions':{'Csv':{'Delimiter':';','HeaderList':['p','s']}}";
        assertThat(load("headless", "plain", options).errorCount()).isZero();
        assertThat(items("headless")).hasToString("[{p={S=x}, s={N=3}}]");
        assertThat(
                        node.client().listImportsPaginator(r -> r.pageSize(1)).stream()
                                .flatMap(page -> page.importSummaryList().stream())
                                .map(each -> ItemTables.nameOf(each.tableArn())))
                .containsSubsequence("headless", "from-csv");
    }

    @Test
    void invalidRecordsAreCountedAndTheOthersImported() throws IOException {
        String good = "{'Item':" + item(1, "a") + "}\n";
        String huge = "x".repeat(5 << 20);
        write(
                "bad/json",
                "\n{'Item':{'p':{'S':'x'}}}\nnot JSON\n%s\n{'Item':%s}\n%s"
                        .formatted(huge, item(2, "y".repeat(500_000)), good));
        write(
                "bad/ion-1",
                "[{Item:{p:'x',s:1e0}},{Item:{p:'x',s:1,v:$dynamodb_SS::[1.]}},5,{Item:{p:'x',s:1}}] {Item:{p:'"
                        + huge);
        write("bad/ion-2", "{Item:{v:" + "[".repeat(100_000));
        write("bad/csv-1", "p,s\nx\nx,one\nx,1\nx,'" + huge);
        write("bad/csv-2", new byte[] {'p', ',', 's', '\n', (byte) 0xFF, ',', '1'});

        Map.of("json", 4L, "ion", 5L, "csv", 4L)
                .forEach((name, errors) ->
                        assertPartlyImported(
                                name,
                                name.equals("json")
                                        ? "DYNAMODB_JSON"
                                        : name.toUpperCase(Locale.ROOT),
                                errors));

        var unreadable =
                load("none", "bad/json", "'InputFormat':'ION','InputCompressionType':'GZIP'");
        assertThat(unreadable.failureMessage()).contains("bad/json, record 1", "GZIP");
        assertThat(load("none", "absent", "'InputFormat':'CSV'").failureCode())
                .isEqualTo("S3NoSuchKey");
        assertThat(new TableFixture(node, "none").error("DescribeTable", "")).contains("NotFound");
    }

    private static void assertPartlyImported(String name, String format, long errors) {
        try {
            var result = load("bad-" + name, "bad/" + name, "'InputFormat':'%s'".formatted(format));
            assertThat(result.importStatusAsString()).isEqualTo("FAILED");
            assertThat(result.failureCode()).as("%s", result).isEqualTo("ItemValidationError");
            assertThat(result.failureMessage()).contains("bad/" + name, "record 1");
            assertThat(result.errorCount()).as(name).isEqualTo(errors);
            assertThat(new TableFixture(node, "bad-" + name).count("")).isOne();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void onlyAllowedLocationsAreReached(@TempDir Path outside) throws IOException {
        var _ = recoverable("guarded");
        String csv = "'InputFormat':'CSV'";
        for (String prefix :
                List.of(
                        "../x",
                        "a/../backups",
                        "/etc",
                        "a//b",
                        ".uploads",
                        "a/..",
                        "a\\\\b",
                        "a\\n")) {
            assertThat(error("ImportTable", importRequest("reached", prefix, csv)))
                    .contains("Invalid S3 prefix");
            assertThat(error("ExportTableToPointInTime", exportRequest("guarded", prefix, "")))
                    .contains("Invalid S3 prefix");
        }
        for (String prefix : List.of("", "back", "backups", "backups/archive/")) {
            assertThat(error("ImportTable", importRequest("reached", prefix, csv)))
                    .contains("AccessDenied", "backup_location");
        }
        assertThat(error("ExportTableToPointInTime", exportRequest("guarded", "backups", "")))
                .contains("AccessDenied", "backup_location");
        for (String bucket : List.of("other", "roles")) {
            assertThat(
                            error(
                                    "ImportTable",
                                    importRequest("reached", "a", csv).replace("lake", bucket)))
                    .contains("AccessDenied", "dynamodb_import_locations");
        }
        assertThat(
                        DynamoNode.shared()
                                .call("ImportTable", importRequest("reached", "a", csv))
                                .type())
                .isEqualTo("AccessDeniedException");

        Files.writeString(outside.resolve("secret"), "p,s\nx,1\n");
        Files.createSymbolicLink(lake.resolve("link"), outside);
        for (String prefix : List.of("link", "link/secret")) {
            assertThat(load("reached", prefix, csv).failureMessage()).contains("symbolic link");
        }
        assertThat(export("guarded", "link", "").failureMessage()).contains("symbolic link");
        assertThat(outside.toFile().list()).containsExactly("secret");
        write("odd/a\\b.csv", "p,s\nx,1\n");
        assertThat(load("reached", "odd/", csv).failureMessage()).contains("a\\b.csv");
        assertThat(load("reached", "n".repeat(300) + "/", csv).failureCode())
                .isEqualTo("S3InvalidObject");
        assertThat(error("ExportTableToPointInTime", exportRequest("guarded", "a b", "")))
                .contains("Invalid S3 prefix");
    }

    @Test
    void keysAndPrefixesOfAnImportMayHaveAnyPrintableCharacters() throws IOException {
        write("Q1 & Q2/my file (1).csv", "p,s\nx,1\n");
        write("Q1 & Q2/at=10:00/100%+?#.csv", "p,s\nx,2\n");

        String csv = "'InputFormat':'CSV'";
        assertThat(load("odd-folder", "Q1 & Q2/", csv).importedItemCount()).isEqualTo(2);
        assertThat(load("odd-file", "Q1 & Q2/my file (1).csv", csv).errorCount()).isZero();
        assertThat(items("odd-file")).hasToString("[{p={S=x}, s={N=1}}]");
    }

    @Test
    @Tag("extended") // each export waits 10 s for transactions
    void aTokenRepeatsItsJobAndOtherRequestsAreRefusedByName() throws IOException {
        var _ = recoverable("refusing");
        String token = ",'ClientToken':'t'";
        String arn = export("refusing", "t", token).exportArn();
        assertThat(export("refusing", "t", token).exportArn()).isEqualTo(arn);
        write("once", "p,s\nx,1\n");
        String csv = "'InputFormat':'CSV'";
        assertThat(load("once", "once", csv + token)).isEqualTo(load("once", "once", csv + token));
        assertThat(error("ImportTable", importRequest("twice", "once", csv + token)))
                .startsWith("ImportConflictException");
        assertThat(error("ImportTable", importRequest("once", "once", csv)))
                .startsWith("ResourceInUseException");

        Map.of(
                        token,
                        "ExportConflictException",
                        ",'S3BucketOwner':'123456789012'",
                        "S3BucketOwner is not supported",
                        ",'FilterSpecification':{}",
                        "FilterSpecification is not supported",
                        ",'S3SseAlgorithm':'KMS'",
                        "S3SseAlgorithm is not supported",
                        ",'ExportType':'INCREMENTAL_EXPORT'",
                        "ExportFromTime",
                        ",'ExportTime':99999999999",
                        "InvalidExportTimeException")
                .forEach((members, expected) ->
                        assertThat(
                                        error(
                                                "ExportTableToPointInTime",
                                                exportRequest("refusing", "u", members)))
                                .contains(expected));
        assertThat(error("ExportTableToPointInTime", exportRequest("once", "u", "")))
                .startsWith("PointInTimeRecoveryUnavailableException");
        assertThat(error("ExportTableToPointInTime", exportRequest("absent", "u", "")))
                .startsWith("TableNotFoundException");
        assertThatThrownBy(() -> node.client().describeExport(r -> r.exportArn(arn + "0")))
                .hasMessageContaining("Export not found");
    }
}
