package io.helenus.shell.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecretlessHistoryTest {
    @Test
    void omitsStringsWhoseColumnsAreUnknown() {
        SecretlessHistory history = new SecretlessHistory();
        List<String> kept =
                List.of("INSERT INTO users (name) VALUES ('ann');", "INSERT INTO t VALUES (1, 2);");
        kept.forEach(history::add);
        history.add("INSERT INTO users VALUES ('ann', 'hunter2');");
        history.add("insert ignore into app.`users`\nvalue(1, \"hunter2\");");
        history.add("USE app; REPLACE INTO users VALUES (1, $$hunter2$$);");
        List<String> saved = new ArrayList<>();
        history.forEach(entry -> saved.add(entry.line()));
        assertThat(saved).isEqualTo(kept);
    }
}
