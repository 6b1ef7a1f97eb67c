package io.helenus.testing;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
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
        boolean passed = true;
        for (String selector : selectors) {
            passed &= run(selector);
        }
        System.exit(passed ? 0 : 1);
    }

    private static boolean run(String selector) {
        List<String> parts = List.of(selector.split("#", 2));
        LauncherDiscoveryRequestBuilder request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClass(parts.getFirst()));
        if (parts.size() > 1) {
            PostDiscoveryFilter byName =
                    test -> FilterResult.includedIf(isMethod(test, parts.getLast()));
            request.filters(byName);
        } else if (!Boolean.getBoolean("helenus.thorough")) {
            request.filters(TagFilter.excludeTags("thorough"));
        }
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);
        TestExecutionSummary summary = listener.getSummary();
        var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        summary.printFailuresTo(out, STACK_FRAMES);
        out.println(
                selector.substring(selector.lastIndexOf('.') + 1)
                        + (": " + summary.getTestsSucceededCount() + " passed, ")
                        + (summary.getTotalFailureCount() + " failed in ")
                        + (summary.getTimeFinished() - summary.getTimeStarted() + " ms"));
        return summary.getTestsFoundCount() > 0 && summary.getTotalFailureCount() == 0;
    }

    private static boolean isMethod(TestDescriptor test, String name) {
        return test.getSource().orElse(null) instanceof MethodSource method
                && method.getMethodName().equals(name);
    }
}
