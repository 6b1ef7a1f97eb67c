package io.helenus.cql.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.cql.advice.Advice.Excerpt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Advice that needs no schema. `BeginnerStatementsTest` of the tools runs the rest on a node.
class AdvisorTest {
    private static Advice advise(String cql, String message) {
        return Advisor.advise(cql, 0x2000, message, null, _ -> List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE ROLE a WITH PASSWORD = \"secret\"",
                "CRATE USER a WITH PASWORD secret",
                "CREATE USER a IDENTIFIED BY 'secret'",
                "UPDATE logins SET passwd = secret WHERE id = 1",
                "SET PASSWORD FOR a = 'secret'",
                "INSERT INTO logins (name, password) VALUES ('a', \"secret\")"
            })
    void passwordsAreNotRepeated(String cql) {
        assertThat(advise(cql, "line 1:0 no viable alternative")).isEqualTo(Advice.NONE);
    }

    @Test
    void aTimeoutGetsNoAdvice() {
        assertThat(Advisor.advise("SHOW TABLES", 0x1200, "", null, _ -> List.of()))
                .isEqualTo(Advice.NONE);
    }

    @Test
    void theExcerptIsTheLineOfTheError() {
        assertThat(advise("SELECT '😀'\r\n\tFORM t\r\nLIMIT 1", "line 2:1 x").excerpt())
                .isEqualTo(new Excerpt(2, 14, "\t", "FORM", " t"));
        assertThat(advise("SELECT", "line 1:6 x").excerpt())
                .isEqualTo(new Excerpt(1, 6, "SELECT", "", ""));
        assertThat(advise("SELECT", "line 9:1 x")).isEqualTo(Advice.NONE);
        assertThat(advise("SELECT", "line 1:70 x")).isEqualTo(Advice.NONE);
    }

    @Test
    void aHugeStatementGetsOnlyAShortExcerpt() {
        String start = "SELECT " + "a, ".repeat(100_000) + "b ";
        Advice advice = advise(start + "FORM t", "line 1:" + start.length() + " x");
        String before = "..." + start.substring(start.length() - 160);
        assertThat(advice)
                .isEqualTo(
                        new Advice(
                                new Excerpt(1, start.length(), before, "FORM", " t"), List.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"DELETE FROM t WHRE", "DELETE FROM t WHERE 1 = 1", "DELETE FROM t LIMIT 1"})
    void anUnfinishedDeleteDoesNotBecomeATruncate(String cql) {
        assertThat(advise(cql, "").toString()).doesNotContain("TRUNCATE");
    }

    @Test
    void aServerWithoutAnExtensionGetsCassandrasSpelling() {
        assertThat(
                        advise("ALTER TABLE t ADD COLUMN c int", "line 1:27 mismatched input")
                                .suggestions()
                                .getFirst()
                                .statements())
                .containsExactly("ALTER TABLE t ADD c int;");
    }

    @Test
    void theManualsFunctionsAreKnown() throws IOException {
        String page =
                Files.readString(
                        Path.of(
                                System.getProperty("helenus.root"),
                                "tools/manual/cql/functions.md"));
        assertThat(
                        Pattern.compile("`([a-z_0-9]+)\\(")
                                .matcher(page)
                                .results()
                                .map(each -> each.group(1))
                                .filter(name -> !name.contains("_as_")))
                .isNotEmpty()
                .isSubsetOf(FunctionRules.BUILT_IN);
    }
}
