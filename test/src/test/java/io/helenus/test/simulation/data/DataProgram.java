package io.helenus.test.simulation.data;

import io.helenus.test.simulation.data.InjectedBug.SeededBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The command line of `test/simulate.sh data`. Exits with 1 if a scenario fails or an injected bug is not found.
final class DataProgram {
    private static final String USAGE =
            """
            test/simulate.sh data --seed N                        runs one scenario and prints its trace
            test/simulate.sh data [--first-seed N] [--seeds N]    runs many; by default 200, from seed 1
                                  [--file FILE]                   resumes after the seed saved in FILE, and saves
                                                                  its progress there
                                  [--kind KIND]                   only scenarios with constant crashes (crashes),
                                                                  topology changes (moves), replication changes
                                                                  (relocations) or many lost writes (differences)
            test/simulate.sh data --bug WORDS|all [--first-seed N] [--seeds N]
                                                                  checks the seed of each injected bug with WORDS
                                                                  in its name, and searches for a new one (by
                                                                  default in 2000 seeds) if it is no longer valid
            """;
    private static final int REPORT_EVERY = 100;
    private static final long SEEDS = 200;
    private static final long SEARCH_SEEDS = 2_000;

    private @Nullable Long seed;
    private long firstSeed = 1;
    private @Nullable Long seeds;
    private @Nullable Path file;
    private @Nullable String bug;
    private ScenarioKind kind = ScenarioKind.ALL;

    private DataProgram(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i += 2) {
            String option = arguments.get(i);
            if (i + 1 == arguments.size()) {
                throw new IllegalArgumentException(option + " needs a value");
            }
            String value = arguments.get(i + 1);
            switch (option) {
                case "--seed" -> seed = number(option, value);
                case "--first-seed" -> firstSeed = number(option, value);
                case "--seeds" -> seeds = number(option, value);
                case "--file" -> file = Path.of(value);
                case "--bug", "--mistake" -> bug = value;
                case "--kind" -> kind = kind(value);
                default -> throw new IllegalArgumentException("unknown option " + option);
            }
        }
    }

    private static ScenarioKind kind(String name) {
        for (ScenarioKind kind : ScenarioKind.values()) {
            if (kind.name().equalsIgnoreCase(name)) {
                return kind;
            }
        }
        throw new IllegalArgumentException(
                "--kind is one of %s, not ".formatted(List.of(ScenarioKind.values())) + name);
    }

    private static long number(String option, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException _) {
            throw new IllegalArgumentException(option + " is a number, not " + value);
        }
    }

    private boolean run() throws IOException {
        if (bug != null) {
            return find(bug);
        }
        return seed == null ? many() : tell(seed);
    }

    /// Tries the recorded seed of each bug first, and searches only if it no longer exposes the bug.
    private boolean find(String words) throws IOException {
        List<SeededBug> bugs =
                InjectedBug.seeded().stream()
                        .filter(each -> words.equals("all") || each.bug().name().contains(words))
                        .toList();
        if (bugs.isEmpty()) {
            System.out.printf(
                    "No injected bug has '%s' in its name: %s%n", words, InjectedBug.seeded());
            return false;
        }
        long count = seeds == null ? SEARCH_SEEDS : seeds;
        boolean areFound = true;
        for (SeededBug each : bugs) {
            BugInjector.Finding found =
                    BugInjector.find(each.bug(), ScenarioKind.ALL, each.seed(), 1);
            if (found != null) {
                System.out.printf(
                        "%s: seed %d is still valid: %s%n", each, found.seed(), found.failure());
                continue;
            }
            found = BugInjector.find(each.bug(), each.kind(), firstSeed, count);
            if (found == null) {
                areFound = false;
                System.out.printf("%s: not found in %d seeds from %d%n", each, count, firstSeed);
            } else {
                System.out.printf("%s: NEW SEED %d: %s%n", each, found.seed(), found.failure());
            }
        }
        return areFound;
    }

    /// That this process has used, whatever else the machine does.
    private static long processorMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
    }

    private static boolean tell(long seed) {
        DataScenario scenario = new DataScenario(seed, true);
        boolean isGood = false;
        String end;
        try {
            end = "passes, trace hash %016x".formatted(scenario.run());
            isGood = true;
        } catch (AssertionError | RuntimeException e) {
            end = e.toString();
        }
        System.out.println(scenario.told());
        System.out.printf("seed %d: %s%n", seed, end);
        return isGood;
    }

    private boolean many() throws IOException {
        Path notes = file;
        if (notes != null && Files.exists(notes)) {
            firstSeed = number(notes.toString(), Files.readString(notes).strip()) + 1;
        }
        DataScenarios scenarios = new DataScenarios(kind);
        long last = firstSeed + (seeds == null ? SEEDS : seeds) - 1;
        try {
            for (long from = firstSeed; from <= last; from += REPORT_EVERY) {
                long to = Math.min(last, from + REPORT_EVERY - 1);
                scenarios.run(from, to - from + 1, _ -> {});
                System.out.printf(
                        "seeds %d to %d pass, %d ms of CPU: %s%n",
                        firstSeed, to, processorMillis(), scenarios);
                if (notes != null) {
                    Files.writeString(notes, to + "\n");
                }
            }
            return true;
        } catch (AssertionError e) {
            System.out.println(e.getMessage());
            return false;
        }
    }

    public static void main(String[] arguments) throws IOException {
        DataProgram program;
        try {
            program = new DataProgram(List.of(arguments));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.print(USAGE);
            System.exit(2);
            return;
        }
        System.exit(program.run() ? 0 : 1);
    }
}
