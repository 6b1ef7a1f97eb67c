package io.helenus.tools.command.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.EmbeddedResult;
import io.helenus.tools.lib.client.Cql;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// One node for a class of `bulk copy` tests. Each test has its own keyspace, and copies its table `a` to `b`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CopyFixture {
    ToolNode node;
    String keyspace;
    Path directory;
    private int tests;

    @BeforeAll
    void startNode(@TempDir Path temporary) throws IOException {
        directory = temporary;
        node = new ToolNode(directory);
    }

    @AfterAll
    void stopNode() {
        node.close();
    }

    @BeforeEach
    void createKeyspace() {
        keyspace = "k" + ++tests;
        cql(
                "CREATE KEYSPACE $ WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
    }

    /// `$` stands for the keyspace.
    void cql(String... statements) {
        for (String statement : statements) {
            var _ = node.session().execute(statement.replace("$", keyspace));
        }
    }

    /// Sorted, with the values as CQL literals.
    List<String> rows(String query) {
        EmbeddedResult result = node.session().execute(query.replace("$", keyspace));
        return result.rows().stream()
                .map(row ->
                        Cql.join(
                                result.columns(),
                                " ",
                                column -> column.type().format(row.bytes(column.name()))))
                .sorted()
                .toList();
    }

    Path work() {
        return directory.resolve(keyspace);
    }

    List<String> arguments(String... options) {
        return Stream.concat(
                        Stream.of(
                                "copy",
                                "--host",
                                node.client(),
                                "--from",
                                keyspace + ".a",
                                "--to",
                                keyspace + ".b",
                                "--work",
                                work().toString(),
                                "--memory",
                                "32m"),
                        Stream.of(options))
                .toList();
    }

    /// @return standard output and error
    String copy(int exitCode, String... options) {
        int code = node.run(arguments(options), new StringWriter());
        String output = node.out() + node.err();
        assertThat(code).as(output).isEqualTo(exitCode);
        return output;
    }
}
