package io.helenus.test.simulation.cluster.run;

import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;

/// Looks for seeds that fail with an injected bug and pass without it. Each job takes the next bug that no other has, and
/// at the end joins the searches that are still running.
final class BugSearch {
    /// Some bugs need many requests, so one of this many attempts is large.
    private static final int LARGE_PERIOD = 20;

    /// A recorded seed that is large comes after small ones, which cost less together.
    private static final int RECORDED_LARGE_ATTEMPT = 8;

    private final Job job;
    private final Options options;
    private final SharedDirectory shared;

    BugSearch(Job job) {
        this.job = job;
        options = job.options();
        shared = job.shared();
    }

    static String compiledFlag(KnownBug bug) {
        return "compiled " + bug;
    }

    static String foundFlag(KnownBug bug) {
        return "found " + bug;
    }

    void run() throws Exception {
        for (KnownBug bug : options.selectedBugs()) {
            if (shared.claim("begun " + bug)) {
                search(bug);
            }
        }
        for (KnownBug bug : options.selectedBugs()) {
            if (!hasEnded(bug)) {
                search(bug);
            }
        }
    }

    private boolean hasEnded(KnownBug bug) {
        return shared.has(foundFlag(bug)) || shared.has("exhausted " + bug);
    }

    private void search(KnownBug bug) throws Exception {
        while (!shared.has(compiledFlag(bug))) {
            if (System.in.read() < 0) {
                throw new IOException("The program has ended before it compiled '" + bug + "'");
            }
        }
        long start = System.nanoTime();
        // Lower seeds may not draw what it needs.
        long first = Math.max(Plan.FIRST_MIXED_SEED, bug.seed() + 1);
        Seeds seeds = new Seeds(options, bug.needs(), _ -> true, first);
        bug.inject(shared.path(), true);
        for (int attempt = 1; !hasEnded(bug); attempt++) {
            if (attempt > options.scenariosMax() || options.isTimeUp(start)) {
                if (shared.claim("exhausted " + bug)) {
                    System.out.printf(
                            "no more seeds for '%s' after %d scenarios and %s%n",
                            bug, attempt - 1, elapsed(bug));
                }
                break;
            }
            long seed = seedFor(bug, attempt, seeds);
            if (shared.claim(seed + " " + bug)) {
                attempt(bug, seed, attempt);
            }
        }
        bug.inject(shared.path(), false);
    }

    private long seedFor(KnownBug bug, int attempt, Seeds seeds) {
        if (!options.listed.isEmpty()) {
            return options.listed.get(attempt - 1);
        }
        long recordedAt =
                Plan.isSmall(bug.seed())
                        ? 1
                        : Math.min(RECORDED_LARGE_ATTEMPT, options.scenariosMax());
        return options.firstSeed == null && attempt == recordedAt
                ? bug.seed()
                : seeds.next(attempt % LARGE_PERIOD != 0);
    }

    private void attempt(KnownBug bug, long seed, int number) throws Exception {
        Scenario scenario = job.scenario(seed);
        Violation violation = job.run(scenario);
        if (violation == null
                || shared.has(foundFlag(bug))
                || !passesWithout(bug, seed)
                || !shared.claim(foundFlag(bug))) {
            return;
        }
        System.out.printf(
                "found '%s' with seed %d, in scenario %d, after %s: %s%n",
                bug,
                seed,
                number,
                elapsed(bug),
                violation.getMessage().lines().findFirst().orElseThrow());
        if (options.shrinks) {
            System.out.println(
                    Shrinker.shrink(scenario, violation, options) + " --bug \"" + bug + "\"");
        }
    }

    private boolean passesWithout(KnownBug bug, long seed) throws Exception {
        String passed = "passed " + seed; // many bugs share a seed
        if (shared.has(passed)) {
            return true;
        }
        bug.inject(shared.path(), false);
        Violation violation = job.run(job.scenario(seed));
        bug.inject(shared.path(), true);
        if (violation == null) {
            shared.claim(passed);
        } else {
            System.out.printf(
                    "seed %d also fails without the bug: %s%n", seed, EventLog.describe(violation));
        }
        return violation == null;
    }

    /// Since the first job began the search.
    private String elapsed(KnownBug bug) throws IOException {
        long begun = Files.getLastModifiedTime(shared.path().resolve("begun " + bug)).toMillis();
        return String.format(Locale.ROOT, "%.1f s", (System.currentTimeMillis() - begun) / 1000.0);
    }
}
