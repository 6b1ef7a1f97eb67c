package io.helenus.shell.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ErrorPositionTest {
    private static final String STATEMENT = "SELECT a\n\tFORM t;";

    @Test
    void thePlaceIsMarkedUnderItsLine() {
        assertThat(ErrorPosition.marked(STATEMENT, "line 1:7 no viable alternative"))
                .containsExactly("  SELECT a", "         ^");
    }

    @Test
    void tabsStayTabsSoThatTheMarkStaysBelow() {
        assertThat(ErrorPosition.marked(STATEMENT, "line 2:1 no viable alternative"))
                .containsExactly("  \tFORM t;", "  \t^");
    }

    @Test
    void theEndOfTheStatementCanBeMarked() {
        assertThat(ErrorPosition.marked("SELECT", "line 1:6 mismatched input '<EOF>'"))
                .containsExactly("  SELECT", "        ^");
    }

    @Test
    void messagesWithoutAPlaceMarkNothing() {
        assertThat(ErrorPosition.marked(STATEMENT, "table t does not exist")).isEmpty();
        assertThat(ErrorPosition.marked(STATEMENT, "line 9:7 far away")).isEmpty();
        assertThat(ErrorPosition.marked(STATEMENT, "line 1:70 far away")).isEmpty();
    }
}
