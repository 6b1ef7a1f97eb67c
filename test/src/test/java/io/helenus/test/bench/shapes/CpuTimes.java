package io.helenus.test.bench.shapes;

import io.helenus.test.bench.ProcessCpu;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The CPU time that some processes and their threads have used so far, from Linux's `/proc`.
final class CpuTimes {
    /// A process's user and system times are each rounded to a tick of 10 ms.
    private static final double ROUNDING_NANOS = 2e7;

    private static final Pattern THREAD_NUMBER = Pattern.compile("[-#:_\\s\\d]+$");

    /// @param nanos without the JIT compiler
    /// @param busiest the kinds of thread that used most, with their percentages
    record Usage(double nanos, double jitNanos, String busiest) {
        double jitPercent() {
            return 100 * jitNanos / (nanos + jitNanos);
        }
    }

    private record ThreadTime(String kind, long nanos) {}

    private final Map<Path, ThreadTime> threads = new HashMap<>();
    private final int processes;
    private double processNanos;

    CpuTimes(List<String> pids) throws IOException {
        processes = pids.size();
        for (String pid : pids) {
            processNanos += 1e9 * ProcessCpu.seconds(Long.parseLong(pid));
            try (Stream<Path> tasks = Files.list(Path.of("/proc", pid, "task"))) {
                tasks.forEach(this::readThread);
            }
        }
    }

    private void readThread(Path task) {
        try {
            String name = Files.readString(task.resolve("comm"));
            String times = Files.readString(task.resolve("schedstat"));
            long nanos = Long.parseLong(times.substring(0, times.indexOf(' ')));
            threads.put(task, new ThreadTime(THREAD_NUMBER.matcher(name).replaceFirst(""), nanos));
        } catch (IOException _) {
            // The thread has ended, and its process's time includes it.
        }
    }

    /// Thread times are exact, but omit threads that have ended. The process times count where they prove that.
    Usage since(CpuTimes earlier) {
        Map<String, Long> byKind = new HashMap<>();
        long all = 0;
        long jit = 0;
        for (Map.Entry<Path, ThreadTime> thread : threads.entrySet()) {
            ThreadTime before = earlier.threads.get(thread.getKey());
            long nanos = thread.getValue().nanos() - (before == null ? 0 : before.nanos());
            all += nanos;
            if (thread.getValue().kind().contains("CompilerThre")) {
                jit += nanos;
            } else {
                byKind.merge(thread.getValue().kind(), nanos, Long::sum);
            }
        }
        double used =
                Math.max(
                                (double) all,
                                processNanos - earlier.processNanos - processes * ROUNDING_NANOS)
                        - jit;
        String busiest =
                byKind.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(3)
                        .map(kind -> kind.getKey() + " " + Math.round(100 * kind.getValue() / used))
                        .collect(Collectors.joining(", "));
        return new Usage(used, (double) jit, busiest);
    }
}
