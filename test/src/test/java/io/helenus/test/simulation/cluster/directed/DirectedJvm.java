package io.helenus.test.simulation.cluster.directed;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.machine.SimulatedJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The simulated JVM that all directed tests of this JVM share, one at a time.
final class DirectedJvm {
    /// The [Watchdog] ends an idle JVM, which frees its memory. One that is close to that is not reused.
    private static final long IDLE_NANOS_MAX = 100 * SECOND;

    private static final int SMALL_CLUSTER_NODES_MAX = 50;
    private static final int MIB_PER_NODE = 40;

    private static @Nullable Process process;
    private static long lastUsed;

    private DirectedJvm() {}

    /// Returns the test's failure, or an empty string.
    static synchronized String run(
            Class<?> tests, String method, List<Object> arguments, @Nullable KnownBug bug)
            throws IOException {
        Path directory = Files.createTempDirectory("helenus-directed");
        try {
            if (process == null
                    || !process.isAlive()
                    || System.nanoTime() - lastUsed > IDLE_NANOS_MAX) {
                restart(directory);
            }
            if (bug != null) {
                bug.compile(directory);
            }
            ObjectOutputStream out = new ObjectOutputStream(process.getOutputStream());
            out.writeObject(
                    new DirectedRunner.Request(
                            tests,
                            method,
                            new ArrayList<>(arguments),
                            bug == null ? null : bug.name(),
                            directory.toString()));
            out.flush();
            return awaitResult();
        } finally {
            lastUsed = System.nanoTime();
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void restart(Path directory) throws IOException {
        if (process != null) {
            process.destroy();
        }
        int nodes = Integer.getInteger("helenus.directed.nodes", 0);
        boolean isLarge = nodes > SMALL_CLUSTER_NODES_MAX;
        ProcessBuilder builder =
                SimulatedJvm.command(directory, isLarge, DirectedRunner.class, List.of());
        if (isLarge) {
            builder.command()
                    .replaceAll(option ->
                            option.startsWith("-Xmx")
                                    ? "-Xmx" + nodes * MIB_PER_NODE + "m"
                                    : option);
        }
        for (String name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith("helenus.")) {
                builder.command().add(1, "-D" + name + "=" + System.getProperty(name));
            }
        }
        process = builder.redirectErrorStream(true).start();
    }

    private static String awaitResult() throws IOException {
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            int at = line.indexOf(DirectedRunner.RESULT);
            if (at >= 0) {
                return URLDecoder.decode(
                        line.substring(at + DirectedRunner.RESULT.length()),
                        StandardCharsets.UTF_8);
            }
            System.out.println(line);
        }
        process = null;
        throw new IOException("The simulated JVM has exited; see the test's output");
    }
}
