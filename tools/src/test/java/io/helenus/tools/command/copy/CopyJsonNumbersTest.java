package io.helenus.tools.command.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// JSON numbers have one syntax, whatever separators a cqlshrc or a command sets for CSV.
@Tag("ci")
class CopyJsonNumbersTest {
    @Test
    void separatorsDoNotChangeThem(@TempDir Path directory) throws IOException {
        try (CopyShell shell = new CopyShell(directory)) {
            shell.execute(
                    "CREATE TABLE ks.t (k int PRIMARY KEY, d double, l list<double>, m map<double, int>)",
                    "INSERT INTO ks.t (k, d, l, m) VALUES (1, 1.234, [2.125], {3.125: 1})");
            List<String> before = shell.rows("SELECT * FROM ks.t");
            String file = " 't.json' WITH DECIMALSEP = ',' AND THOUSANDSSEP = '.'";
            assertThat(shell.run("COPY ks.t TO" + file)).as(shell.err).isZero();
            shell.write(
                    "t.json", shell.read("t.json") + "{\"k\":2,\"d\":\"1.234,5\",\"l\":[1,5]}\n");
            shell.execute("DELETE FROM ks.t WHERE k = 1");
            assertThat(shell.run("COPY ks.t FROM" + file)).as(shell.err).isZero();
            assertThat(shell.rows("SELECT * FROM ks.t"))
                    .containsExactly(before.getFirst(), "[k=2, d=1234.5, l=[1.0, 5.0], m=null]");
        }
    }
}
