package io.helenus.test.simulation.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stories outside of a test, for `test/simulate.sh data`: one with all that happens in it, or many. Ends with 1 if
/// one fails.
final class DataProgram {
    private static final String USAGE =
            """
            test/simulate.sh data --seed N                        tells one story in full
            test/simulate.sh data [--first-seed N] [--seeds N]    runs many, of 1 and 200 if not said otherwise
                                  [--file FILE]                   goes on behind the seeds that are noted there,
                                                                  and notes its own
                                  [--kind KIND]                   only those in which nodes crash all the time
                                                                  (crashes), or join and leave (moves), or the
                                                                  keyspace gets other replicas (relocations), or
                                                                  replicas miss many writes (differences)
            test/simulate.sh data --mistake WORDS [--first-seed N]
                                                                  looks for planted mistakes that have WORDS in
                                                                  their names
            """;
    private static final int REPORT_EVERY = 100;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private @Nullable Long seed;
    private long firstSeed = 1;
    private long seeds = 200;
    private @Nullable Path file;
    private @Nullable String mistake;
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
                case "--mistake" -> mistake = value;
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
        if (mistake != null) {
            return find(mistake);
        }
        return seed == null ? many() : tell(seed);
    }

    private boolean find(String words) throws IOException {
        boolean areFound = true;
        for (InjectedBug each : InjectedBug.all()) {
            if (each.name().contains(words)) {
                long start = System.nanoTime();
                String found = BugInjector.find(each, firstSeed);
                areFound &= found != null;
                System.out.printf(
                        "%s: %s, %d ms%n",
                        each,
                        found == null
                                ? "not found with %d seeds".formatted(each.seedsMax())
                                : found,
                        (System.nanoTime() - start) / NANOS_PER_MILLI);
            }
        }
        return areFound;
    }

    /// That this process has used, whatever else the machine does.
    private static long processorMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
    }

    private static boolean tell(long seed) {
        DataScenario story = new DataScenario(seed, true);
        boolean isGood = false;
        String end;
        try {
            end = "ends well, trace hash %016x".formatted(story.run());
            isGood = true;
        } catch (AssertionError | RuntimeException e) {
            end = e.toString();
        }
        System.out.println(story.told());
        System.out.printf("seed %d: %s%n", seed, end);
        return isGood;
    }

    private boolean many() throws IOException {
        Path notes = file;
        if (notes != null && Files.exists(notes)) {
            firstSeed = number(notes.toString(), Files.readString(notes).strip()) + 1;
        }
        DataScenarios stories = new DataScenarios(kind);
        long last = firstSeed + seeds - 1;
        try {
            for (long from = firstSeed; from <= last; from += REPORT_EVERY) {
                long to = Math.min(last, from + REPORT_EVERY - 1);
                stories.run(from, to - from + 1, _ -> {});
                System.out.printf(
                        "seeds %d to %d end well, %d ms of processors: %s%n",
                        firstSeed, to, processorMillis(), stories);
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
