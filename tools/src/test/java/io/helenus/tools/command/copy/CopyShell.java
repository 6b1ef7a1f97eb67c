package io.helenus.tools.command.copy;

import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import io.helenus.shell.ShellCommand;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.testing.Reserved;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/// A node, and the shell on it, with a folder that is its home and its working directory.
final class CopyShell implements AutoCloseable {
    final Map<String, String> variables = new HashMap<>();
    String out = "";
    String err = "";
    private final Path folder;
    private final Helenus node;

    CopyShell(Path directory) throws IOException {
        this(directory, Helenus.embedded());
    }

    CopyShell(Path directory, Helenus.Builder builder) throws IOException {
        folder = Files.createDirectories(directory.resolve("shell"));
        int storagePort = Reserved.port();
        node =
                builder.dataDirectory(directory.resolve("node"))
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .set("storage_port", Integer.toString(storagePort))
                        .set("dynamic_data_masking_enabled", "true")
                        .start();
        execute(
                "CREATE KEYSPACE ks WITH replication ="
                        + " {'class': 'SimpleStrategy', 'replication_factor': 1}");
    }

    EmbeddedSession session() {
        return node.session();
    }

    void execute(String... statements) {
        for (String statement : statements) {
            var _ = session().execute(statement);
        }
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    String read(String name) throws IOException {
        return Files.readString(file(name));
    }

    void write(String name, String text) throws IOException {
        Files.createDirectories(file(name).toAbsolutePath().getParent());
        Files.writeString(file(name), text);
    }

    /// Runs statements; the exit code.
    int run(String cql) {
        return run("", "-e", cql);
    }

    int run(String input, String... options) {
        return run(new ByteArrayOutputStream(), input, options);
    }

    int run(ByteArrayOutputStream outBytes, String input, String... options) {
        ByteArrayOutputStream errBytes = new ByteArrayOutputStream();
        ShellEnvironment environment =
                new ShellEnvironment(
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        outBytes,
                        errBytes,
                        variables,
                        folder,
                        folder,
                        false,
                        false,
                        _ -> {
                            throw new IOException("there is no terminal");
                        },
                        System::nanoTime,
                        _ -> {});
        InetSocketAddress address = node.nativeAddress().orElseThrow();
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add(address.getAddress().getHostAddress());
        arguments.add(String.valueOf(address.getPort()));
        int code =
                new CommandLine(new ShellCommand(environment))
                        .execute(arguments.toArray(String[]::new));
        out = outBytes.toString(StandardCharsets.UTF_8);
        err = errBytes.toString(StandardCharsets.UTF_8);
        return code;
    }

    /// The rows of a query as text, in their order.
    List<String> rows(String cql) {
        return session().execute(cql).rows().stream().map(Object::toString).toList();
    }

    @Override
    public void close() {
        node.close();
    }
}
