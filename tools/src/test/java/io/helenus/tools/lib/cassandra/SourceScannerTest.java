package io.helenus.tools.lib.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.tools.lib.cassandra.SourceScanner.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The scanner judges by names, so the files are empty.
@SuppressWarnings("NullAway.Init")
class SourceScannerTest {
    private static final String ID = "-ac5543c0010511f296aef39fbd5196c9";
    private static final Selection EVERYTHING = new Selection(null, null, null, false);
    private static final Selection INTO_USERS =
            new Selection(null, null, new TableName("shop", "users"), false);

    @TempDir Path root;
    private final List<String> notices = new ArrayList<>();

    private Path withSSTable(String path) throws IOException {
        Path directory = Files.createDirectories(root.resolve(path));
        Files.createFile(directory.resolve("nb-1-big-Data.db"));
        return directory;
    }

    private List<SourceTable> scan(Selection selection, Path... sources) throws IOException {
        return SourceScanner.scan(List.of(sources), selection, notices::add);
    }

    @Test
    void theSnapshotOfATruncatedTableIsLoadedOnlyIfItIsNamed() throws IOException {
        String tag = "truncated-1700000000000-users";
        Path snapshot = withSSTable("shop/users" + ID + "/snapshots/" + tag);

        assertThat(scan(EVERYTHING, root)).isEmpty();
        assertThat(notices).singleElement().asString().startsWith("Skipping the snapshot '" + tag);
        assertThat(scan(EVERYTHING, snapshot)).hasSize(1);
        assertThat(scan(new Selection(tag, null, null, false), root)).hasSize(1);
    }

    @Test
    void differentTablesAreNotMerged() throws IOException {
        Path users = withSSTable("shop/users" + ID);
        Path others = withSSTable("test/users" + ID);

        assertThatThrownBy(() -> scan(new Selection(null, "all", null, false), root))
                .hasMessageContaining("both shop.users and test.users would be loaded into");
        assertThatThrownBy(() -> scan(INTO_USERS, users, others))
                .hasMessageContaining("would be loaded into shop.users");
    }

    @Test
    void theFilesOfSeveralNodesAreMergedAndAnEmptySourceIsReported() throws IOException {
        Path empty = Files.createDirectory(root.resolve("node3"));

        List<SourceTable> tables =
                scan(INTO_USERS, withSSTable("node1"), withSSTable("node2"), empty);

        assertThat(tables)
                .singleElement()
                .satisfies(table -> assertThat(table.dataFiles()).hasSize(2));
        assertThat(notices).singleElement().asString().startsWith("Skipping " + empty);
    }

    @Test
    void aBackupOfScyllaManagerNamesItsTables() throws IOException {
        withSSTable("node/a/keyspace/shop/table/users/" + ID.substring(1));
        withSSTable("node/b/keyspace/shop/table/users/" + ID.substring(1));
        withSSTable("node/b/keyspace/system_schema/table/tables/" + ID.substring(1));

        assertThat(scan(EVERYTHING, root))
                .singleElement()
                .satisfies(table -> {
                    assertThat(table.target()).isEqualTo(new TableName("shop", "users"));
                    assertThat(table.dataFiles()).hasSize(2);
                });
    }

    @Test
    void cassandra6HasMoreSystemKeyspacesAndShortTableIds() throws IOException {
        withSSTable("data/system_accord/journal" + ID);
        withSSTable("data/system_cluster_metadata/distributed_metadata_log" + ID);
        Files.writeString(
                withSSTable("data/shop/users" + ID).resolve(SchemaFile.NAME),
                "CREATE TABLE shop.users (k int PRIMARY KEY) WITH COMPACT STORAGE\n    AND ID = tid:a1\n    AND comment = '';");

        assertThat(scan(EVERYTHING, root))
                .extracting(table -> table.schemas.getFirst().keyNames())
                .containsExactly(List.of("k"));
    }

    private SourceTable withIndex(String statement) throws IOException {
        withSSTable("shop/t" + ID);
        Files.writeString(
                withSSTable("shop/i_index" + ID).resolve(SchemaFile.NAME), statement + ";");
        List<SourceTable> tables = scan(EVERYTHING, root);
        assertThat(tables).hasSize(1);
        return tables.getFirst();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "(v) | (v)",
                "((k, l),v) | (v)",
                "(keys(m)) WITH comment = '(x)' AND gc_grace_seconds = 1 | (keys(m))"
            })
    void anIndexOfScyllaDbBelongsToItsTable(String written, String created) throws IOException {
        assertThat(withIndex("CREATE INDEX i ON shop.t" + written).views)
                .flatExtracting(SchemaFile::statements)
                .extracting(SchemaFile.Statement::text)
                .containsExactly("CREATE INDEX i ON shop.t" + created);
    }

    @Test
    void anIndexWithUnknownSyntaxIsReported() throws IOException {
        assertThat(withIndex("CREATE INDEX i ON shop.t(v) INCLUDE w").views).isEmpty();
        assertThat(notices).last().asString().startsWith("Leaving out the index");
    }
}
