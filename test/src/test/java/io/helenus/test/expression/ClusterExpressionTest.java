package io.helenus.test.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.expression.ExpressionProgram.Subject;
import io.helenus.test.node.InEveryLayout;
import io.helenus.test.node.Layout;
import io.helenus.test.node.QueryCluster;
import io.helenus.test.where.Answer;
import io.helenus.test.where.Question;
import io.helenus.test.where.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// Random expressions, groups and nested types have the same results on a cluster as on a single node.
@Tag("ci")
final class ClusterExpressionTest {
    private static final int STATEMENTS = Layout.isFullRun() ? 400 : 100;

    @InEveryLayout
    void randomStatementsMatchASingleNode(Layout layout, QueryCluster cluster) throws IOException {
        List<String> different = new ArrayList<>();
        try (Server ours = Server.of(cluster, layout);
                Server single = new Server(cluster.reference().nativeAddress().orElseThrow())) {
            OwnFunctions.create(ours);
            OwnFunctions.create(single);
            for (long seed : layout.seeds()) {
                for (Subject subject : Subject.values()) {
                    compare(seed, subject, ours, single, different);
                }
            }
        }
        assertThat(different).isEmpty();
    }

    private static void compare(
            long seed, Subject subject, Server ours, Server single, List<String> different)
            throws IOException {
        List<Question> questions =
                new ArrayList<>(ExpressionProgram.questions(seed, subject, STATEMENTS));
        questions.add(new Question("DROP TABLE " + ExpressionProgram.table(seed)));
        List<Answer> expected = ExpressionTrial.ask(single, questions);
        List<Answer> actual = ExpressionTrial.ask(ours, questions);
        for (int i = 0; i < questions.size(); i++) {
            if (!Comparison.isIdentical(actual.get(i), expected.get(i))) {
                different.add(
                        "seed %d, %s: %s%n  of %s%n  cluster %s%n  single node %s"
                                .formatted(
                                        seed,
                                        subject,
                                        questions.get(i),
                                        questions.getFirst(),
                                        actual.get(i),
                                        expected.get(i)));
            }
        }
    }
}
