package io.helenus.tools.command.bench.run;

import io.helenus.tools.lib.cli.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The CPU time, user and system, of server processes on this machine. A process that has exited keeps its last reading.
public final class ServerCpu {
    /// HotSpot names its JIT threads `C1 CompilerThread0` and so on; Linux keeps 15 characters.
    private static final Pattern COMPILER_THREAD = Pattern.compile("C[12] CompilerThre\\s*");

    /// @param jitNanos the part of `totalNanos` that JIT compiler threads used; 0 without Linux's `/proc`
    record Reading(long totalNanos, long jitNanos) {
        Reading since(Reading earlier) {
            return new Reading(totalNanos - earlier.totalNanos, jitNanos - earlier.jitNanos);
        }
    }

    private final List<ProcessHandle> processes = new ArrayList<>();
    private final Map<Long, Long> processNanos = new HashMap<>();

    /// HotSpot ends idle compiler threads, so their last readings are kept.
    private final Map<Path, Long> compilerNanos = new HashMap<>();

    private Set<Path> otherThreads = new HashSet<>();

    /// @throws CommandFailure if a process does not exist, or hides its CPU time
    public ServerCpu(Collection<Long> pids) {
        for (long pid : pids) {
            processes.add(
                    ProcessHandle.of(pid)
                            .filter(process -> process.info().totalCpuDuration().isPresent())
                            .orElseThrow(() ->
                                    new CommandFailure(
                                            "--server-pid %s: there is no such process on this machine, or its CPU time is not readable"
                                                    .formatted(pid))));
        }
    }

    Reading read() {
        Set<Path> others = new HashSet<>();
        for (ProcessHandle process : processes) {
            process.info()
                    .totalCpuDuration()
                    .ifPresent(
                            time -> processNanos.merge(process.pid(), time.toNanos(), Math::max));
            try (Stream<Path> threads =
                    Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
                threads.filter(thread -> otherThreads.contains(thread) || !readIfCompiler(thread))
                        .forEach(others::add);
            } catch (IOException | UncheckedIOException _) {
                // not Linux, or the process has exited
            }
        }
        otherThreads = others;
        return new Reading(sum(processNanos.values()), sum(compilerNanos.values()));
    }

    private boolean readIfCompiler(Path thread) {
        try {
            String name = Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1);
            if (!COMPILER_THREAD.matcher(name).matches()) {
                return false;
            }
            String statistics = Files.readString(thread.resolve("schedstat"));
            compilerNanos.merge(thread, Long.parseLong(statistics.split(" ")[0]), Math::max);
            return true;
        } catch (IOException _) {
            return false; // the thread has ended
        }
    }

    private static long sum(Collection<Long> values) {
        return values.stream().mapToLong(Long::longValue).sum();
    }
}
