package io.helenus.test.arch;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.cql.CqlFormatter;
import io.helenus.cql.CqlParser;
import io.helenus.cql.ast.Relation;
import io.helenus.cql.ast.Select;
import io.helenus.engine.Helenus;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableSettings;
import io.helenus.engine.storage.TableStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Calls members of release 0.3 that the engine itself does not use. [EmbeddedApiTest] checks only signatures, and not
/// those that name internal types.
@SuppressWarnings("deprecation")
class ReleasedMembersTest {
    @TempDir Path directory;

    @Test
    void earlierConstructorsBuildWhatTheParserBuilds() {
        String text = "SELECT * FROM k.t WHERE a IN (1, 2) AND (b, c) IN ? LIMIT 3";
        Select parsed = (Select) CqlParser.parse(text);
        var in = (Relation.In) parsed.where().getFirst();
        var tuple = (Relation.InTuple) parsed.where().getLast();
        List<Relation> where =
                List.of(
                        new Relation.In(in.column(), in.values()),
                        new Relation.InTuple(tuple.columns(), tuple.values()));

        Select built =
                new Select(
                        false,
                        false,
                        parsed.selection(),
                        parsed.table(),
                        where,
                        List.of(),
                        List.of(),
                        null,
                        parsed.limit(),
                        false);

        assertThat(built).isEqualTo(parsed);
        assertThat(CqlFormatter.format(built)).isEqualTo(text);
        assertThat(CqlFormatter.format(built.table())).isEqualTo("k.t");
    }

    @Test
    void aProgramDerivesTheSettingsOfATable() {
        TableSettings base = TableSettings.defaults();
        var options = base.sstable().withFilterFpChance(0.5);

        assertThat(
                        base.withDurableWrites(false)
                                .withFlushPeriodMillis(7)
                                .withSSTable(options)
                                .withBackup(base.backup()))
                .isEqualTo(
                        new TableSettings(
                                options,
                                base.schemaHeader(),
                                null,
                                false,
                                7,
                                base.backup(),
                                List.of(),
                                false));
    }

    @Test
    void aProgramInspectsAndVerifiesATable() throws IOException {
        try (Helenus node = Helenus.embedded().dataDirectory(directory).start()) {
            node.session()
                    .execute(
                            "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            node.session().execute("CREATE TABLE k.t (k int PRIMARY KEY)");
            node.session().execute("INSERT INTO k.t (k) VALUES (1)");
            TableStore table =
                    node.storage().tables().stream()
                            .filter(each -> each.name().keyspace().equals("k"))
                            .findFirst()
                            .orElseThrow();
            assertThat(table.view().active().isEmpty()).isFalse();
            table.flush().join();
            SSTable sstable = table.sstables().getFirst();

            assertThat(table.manifest().files()).containsExactly(sstable.file());
            assertThat(table.copies().snapshot("tag", null)).isNotEmptyDirectory();
            assertThat(table.verify(sstable)).isNull();
            Files.write(sstable.path(), new byte[64], StandardOpenOption.WRITE);
            assertThat(table.verify(sstable)).isNotNull();
        }
    }
}
