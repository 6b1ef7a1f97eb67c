package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Names and values reach the output of the commands as visible escapes.
class UsersTextTest {
    private static final String TEXT = "a\nb\u001b[2J\u009b";
    private static final String SHOWN = "a\\nb\\x1b[2J\\u009b";

    @Test
    void bulkWriteAndSstableDumpPrintEscapes(@TempDir Path folder) throws IOException {
        Path schema = folder.resolve("schema.cql");
        Files.writeString(schema, "CREATE TABLE ks.t (k text PRIMARY KEY, n int)");
        Path input = folder.resolve("in.csv");
        Files.writeString(input, "k,n,\"X\"\n\"X\",1,\nx,\"X\",\n".replace("X", TEXT));
        String tables = folder.resolve("out").toString();

        Console bulk = new Console();
        assertThat(
                        bulk.run(
                                "bulk",
                                "write",
                                "--schema",
                                schema.toString(),
                                "--table",
                                "ks.t",
                                "--input",
                                input.toString(),
                                "--output",
                                tables))
                .isEqualTo(1);
        assertThat(bulk.out()).contains("Skipped        " + SHOWN, "int from '" + SHOWN + "'");

        Console failed = new Console();
        assertThat(
                        failed.run(
                                "bulk",
                                "write",
                                "--schema",
                                schema.toString(),
                                "--table",
                                "ks.t",
                                "--input",
                                input.toString(),
                                "--output",
                                tables + "2",
                                "--max-errors",
                                "0"))
                .isEqualTo(1);
        assertThat(failed.err()).contains(SHOWN).hasLineCount(1);

        Console dump = new Console();
        assertThat(dump.run("sstable", "dump", tables)).isZero();
        assertThat(dump.out()).contains("partition k = '" + SHOWN + "'");

        Console json = new Console();
        assertThat(json.run("sstable", "dump", "--json", tables)).isZero();
        assertThat(json.out()).contains("a\\nb\\u001b[2J\\u009b");
    }
}
