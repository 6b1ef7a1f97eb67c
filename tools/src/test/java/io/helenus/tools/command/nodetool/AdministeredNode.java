package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A node in this process, and `nodetool` on it.
final class AdministeredNode implements AutoCloseable {
    private final Helenus node;

    AdministeredNode(Path directory) throws IOException {
        this(directory, Helenus.embedded());
    }

    AdministeredNode(Path directory, Helenus.Builder builder) throws IOException {
        node =
                builder.dataDirectory(directory)
                        .set("start_admin", "true")
                        .set("admin_port", "0")
                        .start();
    }

    EmbeddedSession session() {
        return node.session();
    }

    /// @return what was printed
    String run(int exitCode, String... arguments) {
        List<String> all = new ArrayList<>(List.of("-p"));
        all.add(Integer.toString(node.adminAddress().orElseThrow().getPort()));
        all.addAll(List.of(arguments));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        assertThat(NodeTool.run(all, out, out)).as(text::toString).isEqualTo(exitCode);
        return text.toString().replace(System.lineSeparator(), "\n");
    }

    @Override
    public void close() {
        node.close();
    }
}
