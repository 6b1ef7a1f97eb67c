package io.helenus.test.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.node.TestNode;
import io.helenus.test.where.Answer;
import io.helenus.test.where.Question;
import io.helenus.test.where.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No statement and no value ends in a server error or in the connection's end, whatever is wrong with it.
final class MistakenInputTest {
    private static final int SEEDS = 8;
    private static final int STATEMENTS = 300;

    @TempDir Path directory;

    @Test
    void everyMistakeHasItsError() throws IOException {
        List<Path> scripts = MistakenStatements.scripts();
        ask(List.of(scripts.getFirst(), scripts.getLast()), 1);
    }

    @Tag("thorough")
    @Test
    void manyMistakesHaveTheirErrors() throws IOException {
        ask(MistakenStatements.scripts(), SEEDS);
    }

    private void ask(List<Path> scripts, int seeds) throws IOException {
        List<String> failed = new ArrayList<>();
        try (TestNode node = TestNode.start(directory)) {
            for (Path script : scripts) {
                for (int seed = 0; seed < seeds; seed++) {
                    try (Server server = new Server(node.address())) {
                        ask(server, new MistakenStatements(seed, script), failed);
                    }
                }
            }
        }
        assertThat(failed).isEmpty();
    }

    static void ask(Server server, MistakenStatements statements, List<String> failed)
            throws IOException {
        server.createKeyspace("mistakes");
        server.ask(new Question("USE mistakes"));
        for (Question definition : statements.definitions()) {
            server.ask(definition);
        }
        for (int i = 0; i < STATEMENTS; i++) {
            Question question = statements.next();
            Answer answer = server.ask(question);
            if (answer.errorCode() == Answer.SERVER_ERROR) {
                failed.add("%s: %s".formatted(question, answer));
            }
        }
    }
}
