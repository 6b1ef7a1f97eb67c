package io.helenus.test.simulation.cluster.run;

import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Violation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Omits steps and features of a failing scenario for as long as the same check fails.
final class Shrinker {
    private static final int RUNS_MAX = 60;

    private Shrinker() {}

    /// Returns the event log of the smallest failure, and the command that repeats it.
    static String shrink(Scenario failed, Violation violation, Set<String> omittedBefore) {
        long seed = failed.plan.seed;
        Set<String> omitted = new TreeSet<>(omittedBefore);
        List<String> left = failed.plan.elements();
        String events = failed.events.toString();
        int runs = 0;
        for (int chunk = Math.max(1, left.size() / 3); chunk > 0; chunk /= 2) {
            for (int from = 0; from < left.size() && runs < RUNS_MAX; runs++) {
                Set<String> more = new TreeSet<>(omitted);
                more.addAll(left.subList(from, Math.min(from + chunk, left.size())));
                Scenario smaller = new Scenario(new Plan(seed, more), null);
                Violation found = smaller.workloads.isEmpty() ? null : smaller.run();
                if (found != null && found.kind.equals(violation.kind)) {
                    omitted = more;
                    left = smaller.plan.elements();
                    events = smaller.events.toString();
                } else {
                    from += chunk;
                }
            }
        }
        return "%s%nRepeat it with: test/simulate.sh cluster --trace --seed %d%s%n"
                .formatted(
                        events,
                        seed,
                        omitted.isEmpty() ? "" : " --without " + String.join(",", omitted));
    }
}
