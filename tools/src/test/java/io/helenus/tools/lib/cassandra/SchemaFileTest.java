package io.helenus.tools.lib.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.cql.CqlWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Names and texts in a `schema.cql` are never taken for syntax.
final class SchemaFileTest {
    private static final String COMPACT =
            "/*\nWarning: Table ks.t omitted\n(this should not be used to reproduce this schema)\n%s;\n*/";

    @TempDir Path directory;

    private List<String> rewritten(String script) throws IOException {
        Path file = Files.writeString(directory.resolve(SchemaFile.NAME), script);
        SchemaRewriter rewriter = new SchemaRewriter("t", new TableName("other", "t"), _ -> {});
        return SchemaFile.read(file, "t").statements().stream()
                .map(each -> String.valueOf(rewriter.rewrite(each)))
                .toList();
    }

    @Test
    void aCommentIsKeptWhateverItContains() throws IOException {
        for (String comment :
                List.of("\n*/ ALTER TABLE t DROP v; /*", COMPACT, "\n AND ID = tid:1\n")) {
            String table =
                    "CREATE TABLE other.t (k int PRIMARY KEY) WITH comment = "
                            + CqlWords.string(comment);
            assertThat(rewritten(table)).containsExactly(table);
            assertThat(rewritten(COMPACT.formatted(table))).containsExactly(table);
            assertThat(rewritten(COMPACT.formatted(table.replace("*/", "*\\/"))))
                    .containsExactly(table);
        }
    }

    @Test
    void aColumnNameDoesNotRedirectAView() throws IOException {
        String view =
                "CREATE MATERIALIZED VIEW IF NOT EXISTS %1$s.v AS SELECT \"a from b\" FROM %1$s.t WHERE k IS NOT NULL PRIMARY KEY (k)";
        assertThat(rewritten(view.formatted("ks"))).containsExactly(view.formatted("other"));
    }
}
