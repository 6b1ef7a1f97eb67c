package io.helenus.tools.command.bulk;

import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import io.helenus.testing.Reserved;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// Runs the command line of `helenus bulk` in this process, against a node in this process.
abstract class BulkToolFixture {
    static final String KEYSPACE =
            "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}";
    static final String CITIES =
            "CREATE TABLE ks.cities (country text, name text, population bigint, tags set<text>,"
                    + " PRIMARY KEY (country, name))";

    @TempDir Path directory;
    @Nullable Helenus node;
    int port;
    InputStream in = InputStream.nullInputStream();
    String out = "";
    String err = "";

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
    }

    int run(String... arguments) {
        StringWriter outText = new StringWriter();
        StringWriter errText = new StringWriter();
        int code =
                BulkTool.run(
                        List.of(arguments), in, new PrintWriter(outText), new PrintWriter(errText));
        out = outText.toString();
        err = errText.toString();
        return code;
    }

    EmbeddedSession start(Map<String, String> settings, String... statements) throws IOException {
        if (port == 0) {
            port = Reserved.port();
        }
        Helenus.Builder builder =
                Helenus.embedded()
                        .dataDirectory(directory.resolve("node"))
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .set("storage_port", Integer.toString(port));
        settings.forEach(builder::set);
        Helenus started = builder.start();
        node = started;
        EmbeddedSession session = started.session();
        for (String statement : statements) {
            var _ = session.execute(statement);
        }
        return session;
    }

    EmbeddedSession session() {
        return Objects.requireNonNull(node).session();
    }

    List<String> rows(String cql) {
        return session().execute(cql).rows().stream().map(Object::toString).toList();
    }

    String file(String name, String text) throws IOException {
        Path path = directory.resolve(name);
        Files.writeString(path, text);
        return path.toString();
    }

    String path(String name) {
        return directory.resolve(name).toString();
    }

    String host() {
        return "127.0.0.1:" + port;
    }

    int write(String schema, String input, String... more) {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "write",
                                "--schema",
                                schema,
                                "--table",
                                "ks.cities",
                                "--output",
                                path("out")));
        arguments.addAll(List.of(more));
        arguments.addAll(List.of("--input", input));
        return run(arguments.toArray(String[]::new));
    }

    String client() {
        return "127.0.0.1:" + Objects.requireNonNull(node).nativeAddress().orElseThrow().getPort();
    }

    static String[] with(String[] first, String... more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
    }
}
