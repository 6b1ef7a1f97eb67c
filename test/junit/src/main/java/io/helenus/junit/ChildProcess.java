package io.helenus.junit;

import io.helenus.junit.NodeProtocol.Operation;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The Java 25 process that runs all nodes of this JVM. It starts on first use, from jars that are resources of this
/// artifact, and ends with the JVM. Any thread.
final class ChildProcess {
    private static final long REQUEST_SECONDS = 300;
    private static final long EXIT_SECONDS = 30;
    private static final String JARS = "/META-INF/helenus/";

    /// Tests are short, so the JVM is tuned for a quick start. Standard output belongs to the protocol.
    private static final List<String> FLAGS =
            List.of(
                    "-Xmx1g",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+DisplayVMOutputToStderr",
                    "-Xlog:disable",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");

    /// These hold agents and flags for the application's Java version.
    private static final List<String> JVM_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static @Nullable ChildProcess running; // guarded by the class

    private final Path directory;
    private final Process process;
    private final DataOutputStream requests;
    private final DataInputStream responses;

    /// Exchanges one message at a time, so a test that is interrupted cannot leave half of one in a pipe.
    private final ExecutorService exchanges =
            Executors.newSingleThreadExecutor(task -> {
                Thread thread = new Thread(task, "helenus-junit");
                thread.setDaemon(true);
                return thread;
            });

    private ChildProcess(Path directory, Process process) {
        this.directory = directory;
        this.process = process;
        requests = new DataOutputStream(process.getOutputStream());
        responses = new DataInputStream(process.getInputStream());
    }

    static synchronized ChildProcess get() {
        if (running == null) {
            running = start(JavaFinder.find());
            Runtime.getRuntime().addShutdownHook(new Thread(running::stop, "helenus-junit-stop"));
        }
        return running;
    }

    private static ChildProcess start(Path java) {
        Path directory = null;
        try {
            directory = Files.createTempDirectory("helenus-test-");
            List<String> command = new ArrayList<>(List.of(java.toString()));
            command.addAll(FLAGS);
            command.add("-Djava.io.tmpdir=" + directory);
            command.addAll(List.of("-cp", extractJars(directory)));
            command.addAll(List.of("io.helenus.junit.NodeHost", directory.toString()));
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().keySet().removeAll(JVM_VARIABLES);
            return new ChildProcess(directory, builder.start());
        } catch (IOException e) {
            Directories.delete(directory);
            throw new UncheckedIOException("Cannot start the Helenus process with " + java, e);
        }
    }

    /// Returns their class path.
    private static String extractJars(Path directory) throws IOException {
        String index;
        try (InputStream in = resource("classpath.txt")) {
            index = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        List<String> classPath = new ArrayList<>();
        for (String entry : index.strip().split(",")) {
            Path jar = directory.resolve(Path.of(entry).getFileName());
            try (InputStream in = resource(entry)) {
                Files.copy(in, jar);
            }
            classPath.add(jar.toString());
        }
        return String.join(File.pathSeparator, classPath);
    }

    private static InputStream resource(String name) throws IOException {
        InputStream in = ChildProcess.class.getResourceAsStream(JARS + name);
        if (in == null) {
            throw new IOException("helenus-junit is incomplete: it lacks " + JARS + name);
        }
        return in;
    }

    /// Sends a request and waits for its results.
    ///
    /// @throws IllegalStateException if the node reports an error, or the process does not respond
    List<String> call(Operation operation, List<String> arguments) {
        List<String> response;
        try {
            response = send(operation, arguments).get(REQUEST_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the Helenus process", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "The Helenus process has ended; its messages are on standard error", e);
        } catch (TimeoutException e) {
            process.destroyForcibly();
            throw new IllegalStateException(
                    "The Helenus process did not respond to %s within %s s, and was killed"
                            .formatted(operation, REQUEST_SECONDS),
                    e);
        }
        if (response.get(0).equals(NodeProtocol.ERROR)) {
            throw new IllegalStateException(response.get(1));
        }
        return response.subList(1, response.size());
    }

    /// Sends a request without waiting. Requests are executed in order.
    CompletableFuture<List<String>> send(Operation operation, List<String> arguments) {
        List<String> request = new ArrayList<>(List.of(operation.name()));
        request.addAll(arguments);
        return CompletableFuture.supplyAsync(() -> exchange(request), exchanges);
    }

    private List<String> exchange(List<String> request) {
        try {
            NodeProtocol.write(requests, request);
            return NodeProtocol.read(responses);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The end of its input makes the process exit. It deletes its directory itself, unless it has to be killed.
    private void stop() {
        exchanges.execute(this::closeInput);
        try {
            if (!process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Directories.delete(directory);
    }

    private void closeInput() {
        try {
            requests.close();
        } catch (IOException e) {
            process.destroy();
        }
    }
}
