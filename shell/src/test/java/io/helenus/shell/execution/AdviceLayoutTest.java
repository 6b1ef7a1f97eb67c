package io.helenus.shell.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.cql.advice.Advice;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdviceLayoutTest {
    private final AdviceLayout layout = new AdviceLayout(40, false);

    private List<String> marked(String before, String marked, String after) {
        return layout.lines(new Advice(new Advice.Excerpt(1, 0, before, marked, after), List.of()));
    }

    @Test
    void theMarkerAllowsForWideAndEscapedCharacters() {
        assertThat(marked("'日\u001b'\t", "FORM", " t"))
                .containsExactly("  '日\\x1b' FORM t", " ".repeat(11) + "^^^^");
        assertThat(marked("SELECT", "", "")).containsExactly("  SELECT", "        ^");
    }

    @Test
    void aLongLineIsCutAroundTheMarker() {
        List<String> lines = marked("a".repeat(99), "FORM", "b".repeat(99));
        assertThat(lines.getFirst()).hasSize(39).startsWith("  ...a").endsWith("b...");
        assertThat(lines.getLast().indexOf('^')).isEqualTo(lines.getFirst().indexOf('F'));
    }

    @Test
    void explanationsAreWrappedButStatementsAreNot() {
        String cql = "SELECT a_long_name, another_long_name FROM t WHERE a = 'x";
        var suggestion =
                new Advice.Suggestion(
                        "An index serves this query, once it is built:",
                        List.of(cql + "\ny\u001b';"),
                        List.of());
        assertThat(layout.lines(new Advice(null, List.of(suggestion))))
                .containsExactly(
                        "Hint: An index serves this query, once",
                        "it is built:",
                        "  " + cql,
                        "y\\x1b';");
    }
}
