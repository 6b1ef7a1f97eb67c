package io.helenus.test.simulation.cluster.run;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.machine.Watchdog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/// Runs seeds. The main class of the simulated JVM.
public final class Campaign {
    private static final long SKIPPED_SEEDS_MAX = 1_000_000;

    /// After this many scenarios, every second one is chosen for the empty cells of the coverage table.
    private static final int UNGUIDED_SCENARIOS = 50;

    private static final int CANDIDATES = 300;

    private final Options options;
    private final Coverage coverage = new Coverage();

    /// Seeds that have passed without a bug. Many bugs share a seed.
    private final Set<Long> passed = new HashSet<>();

    private Campaign(Options options) {
        this.options = options;
    }

    /// @param arguments the directory of the compiled bugs, and the [Options]
    public static void main(String[] arguments) throws Exception {
        Options options =
                CommandLine.populateCommand(
                        new Options(), Arrays.copyOfRange(arguments, 1, arguments.length));
        if (options.runsRegressions) {
            options.listed.addAll(Options.regressions());
            options.keepsGoing = true;
        }
        Watchdog.start();
        Campaign campaign = new Campaign(options);
        boolean hasPassed = true;
        if (options.isDryRun) {
            campaign.seeds(options.defaultFirstSeed(), List.of())
                    .forEach(seed -> System.out.println(campaign.scenario(seed).plan));
        } else if (options.bugs == null) {
            hasPassed = campaign.runSeeds();
        } else {
            for (KnownBug bug : options.selectedBugs()) {
                hasPassed &= campaign.find(bug, Path.of(arguments[0]));
            }
        }
        Runtime.getRuntime().halt(hasPassed ? 0 : 1);
    }

    private Scenario scenario(long seed) {
        return new Scenario(
                new Plan(seed, options.omitted), options.traces ? System.out::println : null);
    }

    /// Lazily, because drawing a scenario ends the previous one's world.
    private Iterable<Long> seeds(long first, List<String> needed) {
        long start = System.nanoTime();
        return !options.listed.isEmpty()
                ? options.listed
                : () ->
                        Stream.iterate(
                                        next(
                                                options.firstSeed == null
                                                        ? first
                                                        : options.firstSeed,
                                                needed),
                                        seed -> after(seed, needed))
                                .takeWhile(_ ->
                                        options.minutes == 0
                                                || System.nanoTime() - start
                                                        < options.minutes * 60 * SECOND)
                                .limit(options.minutes == 0 ? options.scenarios() : Long.MAX_VALUE)
                                .iterator();
    }

    private long next(long from, List<String> needed) {
        for (long seed = from; seed < from + SKIPPED_SEEDS_MAX; seed++) {
            if (qualifies(scenario(seed), needed)) {
                return seed;
            }
        }
        throw new IllegalArgumentException("No seed draws all of " + needed + options.needed);
    }

    /// Two rare draws seldom meet by chance. Seeds are skipped, not altered, so each still repeats on its own.
    private long after(long previous, List<String> needed) {
        long best = next(previous + 1, needed);
        if (coverage.scenarios() < UNGUIDED_SCENARIOS
                || coverage.scenarios() % 2 == 1
                || !coverage.hasEmptyCells()) {
            return best;
        }
        double bestGain = 0;
        for (long seed = best, end = best + CANDIDATES; seed < end; seed++) {
            Scenario drawn = scenario(seed);
            double gain = qualifies(drawn, needed) ? coverage.gain(drawn.plan) : 0;
            if (gain > bestGain) {
                best = seed;
                bestGain = gain;
            }
        }
        return best;
    }

    private boolean qualifies(Scenario drawn, List<String> needed) {
        return !drawn.workloads.isEmpty()
                && Stream.concat(needed.stream(), options.needed.stream())
                        .allMatch(name ->
                                drawn.plan.has(name.replace("!", "")) != name.startsWith("!"));
    }

    private boolean runSeeds() throws IOException {
        int violations = 0;
        for (long seed : seeds(options.defaultFirstSeed(), List.of())) {
            Scenario scenario = scenario(seed);
            Violation violation = run(scenario);
            coverage.add(scenario);

            if (violation != null) {
                violations++;
            }
            if (violation != null && (options.keepsGoing || options.runsTwice)) {
                System.out.printf(
                        "seed %d %s: %s%n",
                        seed,
                        scenario.plan.actions(),
                        violation.getMessage().replaceAll("\\s+", " "));
            } else if (violation != null && (options.listed.isEmpty() || options.shrinks)) {
                System.out.println(Shrinker.shrink(scenario, violation, options));
                if (options.listed.isEmpty()) {
                    break;
                }
            } else if (!options.listed.isEmpty() && !options.keepsGoing) {
                System.out.printf(
                        "seed %d, trace %016x%n%s%n",
                        seed, scenario.world.traceHash(), scenario.events);
            }
        }
        if (options.listed.isEmpty()) {
            System.out.println(coverage.table());
            System.out.println(coverage.missingRoutes());
        }
        System.out.printf("%s, %d violations%n", coverage.summary(), violations);
        return violations == 0;
    }

    private @Nullable Violation run(Scenario scenario) {
        long start = System.nanoTime();
        Violation violation = options.runsTwice ? runTwice(scenario) : scenario.run();
        if (options.printsEvents) {
            System.out.printf(
                    "events of seed %s, %s ms, %s steps of threads%n%s%n",
                    scenario.plan.seed,
                    (System.nanoTime() - start) / MILLI,
                    scenario.world.events(),
                    scenario.events);
        }
        return violation;
    }

    /// Runs a seed twice. The second run fails where it departs from the first.
    private @Nullable Violation runTwice(Scenario first) {
        LongStream.Builder trace = LongStream.builder();
        first.world.observeTrace(trace);
        first.run();
        PrimitiveIterator.OfLong expected = trace.build().iterator();
        Scenario second = scenario(first.plan.seed);
        second.world.observeTrace(value -> {
            if (!expected.hasNext() || expected.nextLong() != value) {
                second.world.fail(
                        new Violation(
                                "not repeatable",
                                "at "
                                        + EventLog.time(second.world.now())
                                        + EventLog.describe(
                                                new Throwable(Thread.currentThread().getName()))));
            }
        });
        return second.run();
    }

    /// Looks for a seed that fails with the bug, and passes without it.
    private boolean find(KnownBug bug, Path compiled) throws Exception {
        int tried = 0;
        bug.inject(compiled, true);
        for (long seed : seeds(bug.seed(), bug.needs())) {
            tried++;
            Violation violation = run(scenario(seed));
            if (violation != null) {
                bug.inject(compiled, false);
                Violation without = passed.contains(seed) ? null : run(scenario(seed));
                if (without == null) {
                    passed.add(seed);
                    System.out.printf(
                            "found '%s' with seed %d, in scenario %d: %s%n",
                            bug,
                            seed,
                            tried,
                            violation.getMessage().lines().findFirst().orElseThrow());
                    return true;
                }
                System.out.printf(
                        "seed %d also fails without the bug: %s%n",
                        seed, EventLog.describe(without));
                bug.inject(compiled, true);
            }
        }
        bug.inject(compiled, false);
        System.out.printf("NOT FOUND: '%s' in %d scenarios%n", bug, tried);
        return false;
    }
}
