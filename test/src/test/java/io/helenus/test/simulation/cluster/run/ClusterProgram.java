package io.helenus.test.simulation.cluster.run;

import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.machine.SimulatedJvm;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/// Starts a [Campaign] in a simulated JVM.
public final class ClusterProgram {
    private ClusterProgram() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.exit(run(System.out, arguments));
    }

    /// Returns the exit code.
    public static int run(PrintStream out, String... arguments)
            throws IOException, InterruptedException {
        Options options = new Options();
        try {
            CommandLine.populateCommand(options, arguments);
        } catch (CommandLine.ParameterException e) {
            out.println(e.getMessage());
            return 2;
        }
        if (options.showsHelp) {
            CommandLine.usage(options, out);
            return 0;
        }
        if (!options.share.matches("[1-9]/[1-9]")) {
            out.println("--share is " + options.share + ", must be like 1/4");
            return 2;
        }
        List<KnownBug> bugs = options.selectedBugs();
        if (options.bugs != null && bugs.isEmpty()) {
            out.println("No injected bug matches " + options.bugs);
            return 2;
        }
        Path directory = Files.createTempDirectory("helenus-simulation");
        try {
            for (KnownBug bug : bugs) {
                bug.compile(directory);
            }
            List<String> all =
                    Stream.concat(Stream.of(directory.toString()), Stream.of(arguments)).toList();
            Process jvm =
                    SimulatedJvm.command(directory, options.isLong(), Campaign.class, all)
                            .redirectErrorStream(true)
                            .start();
            try {
                jvm.getInputStream().transferTo(out);
                return Math.min(1, jvm.waitFor());
            } finally {
                jvm.destroy();
            }
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }
}
