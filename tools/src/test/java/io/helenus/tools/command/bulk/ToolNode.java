package io.helenus.tools.command.bulk;

import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import io.helenus.engine.storage.TableStore;
import io.helenus.shell.ShellCommand;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.testing.Reserved;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/// A node in this process, and the tool beside it. One test thread.
final class ToolNode implements AutoCloseable {
    private final Helenus node;
    private final int storagePort;
    private String input = "";
    private String out = "";
    private String err = "";

    ToolNode(Path directory, String... statements) throws IOException {
        storagePort = Reserved.port();
        node =
                Helenus.embedded()
                        .dataDirectory(directory.resolve("node"))
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .set("storage_port", Integer.toString(storagePort))
                        .set("dynamic_data_masking_enabled", "true")
                        .start();
        for (String statement : statements) {
            var _ = session().execute(statement);
        }
    }

    EmbeddedSession session() {
        return node.session();
    }

    List<String> rows(String cql) {
        return session().execute(cql).rows().stream().map(Object::toString).toList();
    }

    /// @return the directory with the files
    Path snapshot(String keyspace, String table, String tag) throws IOException {
        for (TableStore store : node.storage().tables()) {
            if (store.name().keyspace().equals(keyspace) && store.name().table().equals(table)) {
                store.flush().join();
                return store.snapshot(tag, null);
            }
        }
        throw new AssertionError("No table " + table);
    }

    /// Where SSTables go.
    String host() {
        return "127.0.0.1:" + storagePort;
    }

    /// Where clients go.
    String client() {
        return "127.0.0.1:" + node.nativeAddress().orElseThrow().getPort();
    }

    /// @return the exit code
    int run(String... arguments) {
        return run(List.of(arguments), new StringWriter());
    }

    /// @param errText takes what it says to its standard error
    /// @return the exit code
    int run(List<String> arguments, StringWriter errText) {
        StringWriter outText = new StringWriter();
        int code =
                BulkTool.run(
                        arguments,
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        new PrintWriter(outText),
                        new PrintWriter(errText));
        out = outText.toString();
        err = errText.toString();
        return code;
    }

    /// Runs a command in the shell, and returns the exit code. [#err] has all its output.
    int shell(Path directory, String command) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ShellEnvironment environment =
                new ShellEnvironment(
                        InputStream.nullInputStream(),
                        output,
                        output,
                        Map.of(),
                        directory,
                        directory,
                        false,
                        false,
                        _ -> {
                            throw new IOException("there is no terminal");
                        },
                        System::nanoTime,
                        _ -> {});
        String[] address = client().split(":", -1);
        int code =
                new CommandLine(new ShellCommand(environment))
                        .execute("-e", command, address[0], address[1]);
        out = "";
        err = output.toString(StandardCharsets.UTF_8);
        return code;
    }

    /// Sets the standard input of the following runs.
    void input(String text) {
        input = text;
    }

    String out() {
        return out;
    }

    String err() {
        return err;
    }

    @Override
    public void close() {
        node.close();
    }
}
