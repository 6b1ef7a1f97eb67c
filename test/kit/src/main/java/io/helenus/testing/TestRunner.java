package io.helenus.testing;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// Runs tests for `test/run.sh`. Exits with 1 if a test fails, or if an argument selects none.
public final class TestRunner {
    private static final int STACK_FRAMES = 25;

    private TestRunner() {}

    /// @param selectors qualified class names, each with an optional `#method`
    public static void main(String[] selectors) {
        var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        Launcher launcher = LauncherFactory.create();
        long passed = 0;
        long failed = 0;
        for (String selector : selectors) {
            TestPlan plan = launcher.discover(request(selector));
            if (!plan.containsTests()) {
                // With this property, CI passes all classes of a folder, whatever their tags are.
                if (System.getProperty("helenus.slow-only") == null) {
                    out.println(selector + " selects no test");
                    failed++;
                }
                continue;
            }
            long cpu = cpuMillis();
            var listener = new SummaryGeneratingListener();
            launcher.execute(plan, listener);
            TestExecutionSummary summary = listener.getSummary();
            summary.printFailuresTo(out, STACK_FRAMES);
            out.printf(
                    Locale.ROOT,
                    "%-6s %6.1f s %6.1f s of CPU  %s%n",
                    summary.getTotalFailureCount() == 0 ? "ok" : "FAILED",
                    (summary.getTimeFinished() - summary.getTimeStarted()) / 1e3,
                    (cpuMillis() - cpu) / 1e3,
                    selector);
            // The summary of .ci/run repeats only the lines that start with FAILED.
            for (TestExecutionSummary.Failure failure : summary.getFailures()) {
                out.printf(
                        "FAILED %s: %.500s%n",
                        failure.getTestIdentifier().getLegacyReportingName(),
                        failure.getException().toString().replaceAll("\\s+", " "));
            }
            passed += summary.getTestsSucceededCount();
            failed += summary.getTotalFailureCount();
        }
        out.println(passed + " passed, " + failed + " failed");
        System.exit(failed == 0 ? 0 : 1);
    }

    private static LauncherDiscoveryRequest request(String selector) {
        List<String> parts = List.of(selector.split("#", 2));
        LauncherDiscoveryRequestBuilder request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClass(parts.getFirst()));
        if (parts.size() > 1) {
            PostDiscoveryFilter byName =
                    test -> FilterResult.includedIf(isMethod(test, parts.getLast()));
            request.filters(byName);
        } else if (!Boolean.getBoolean("helenus.thorough")) {
            request.filters(
                    TagFilter.excludeTags(
                            System.getProperty("test.excluded", "thorough").split(",")));
        }
        return request.build();
    }

    /// Of this process and its descendants.
    private static long cpuMillis() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis()
                                + endedChildrenMillis(process))
                .sum();
    }

    private static long endedChildrenMillis(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return 10 * (Long.parseLong(fields[13]) + Long.parseLong(fields[14])); // cutime, cstime
        } catch (IOException _) {
            return 0; // the process has ended, or this is not Linux
        }
    }

    private static boolean isMethod(TestDescriptor test, String name) {
        return test.getSource().orElse(null) instanceof MethodSource method
                && method.getMethodName().equals(name);
    }
}
