package io.helenus.test.simulation.cluster;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What a seed draws: features, and the times of operations and faults. Each draw depends only on the seed and its name,
/// so one can be omitted or added without changing the others.
public final class Plan {
    private static final int BURSTS = 3;

    /// An operation or a fault. Each occurrence runs on a thread of its own, and undoes its fault before it returns.
    @FunctionalInterface
    public interface Action {
        void run(Step step) throws Exception;
    }

    /// @param name the action's name and a number
    record Occurrence(String name, String kind, long time, Action action) {}

    public final long seed;

    /// Of the period with clients, operations and faults.
    public final long duration;

    /// All that could have been drawn: the rows and columns of the coverage table.
    public final Set<String> knownFeatures = new LinkedHashSet<>();

    public final Set<String> knownActions = new LinkedHashSet<>();

    /// Pairs of a feature and an action that the product refuses.
    public final Set<List<String>> refused = new LinkedHashSet<>();

    final Set<String> features = new LinkedHashSet<>();
    final List<Occurrence> occurrences = new ArrayList<>();

    private final Predicate<String> isOmitted;
    private final Set<String> traits = new HashSet<>();

    /// @param omitted names of features, actions and occurrences
    public Plan(long seed, Set<String> omitted) {
        this(seed, omitted::contains);
    }

    private Plan(long seed, Predicate<String> isOmitted) {
        this.seed = seed;
        this.isOmitted = isOmitted;
        duration = chance("duration").spread(10 * SECOND, 100 * SECOND);
    }

    /// Draws no feature and no action.
    static Plan empty(long seed) {
        return new Plan(seed, _ -> true);
    }

    public Chance chance(String purpose) {
        return Chance.of(seed, purpose);
    }

    /// Draws a feature. Pass 0 if it is impossible in this scenario.
    public boolean feature(String name, double probability) {
        knownFeatures.add(name);
        boolean isDrawn = chance(name).happens(probability) && !isOmitted.test(name);
        if (isDrawn) {
            features.add(name);
        }
        return isDrawn;
    }

    /// Draws whether an action occurs, and when. Half of all occurrences fall into a few bursts, so that they collide.
    public void action(String name, double probability, int timesMax, Action action) {
        knownActions.add(name);
        Chance chance = chance(name);
        int times =
                chance.happens(probability) && !isOmitted.test(name)
                        ? 1 + chance.nextInt(timesMax)
                        : 0;
        for (int i = 1; i <= times; i++) {
            long time =
                    chance.nextBoolean()
                            ? chance.nextLong(duration)
                            : chance("burst " + chance.nextInt(BURSTS)).nextLong(duration)
                                    + chance.spread(MILLI, 3 * SECOND);
            if (!isOmitted.test(name + "#" + i)) {
                occurrences.add(new Occurrence(name + "#" + i, name, time, action));
            }
        }
    }

    /// Draws an action of many commands, which occurs at most once and must call [Step#awaitOthers].
    public void procedure(String name, double probability, Action action) {

        action(name, probability, 1, action);
        trait("procedure", has(name));
    }

    public void refuses(String feature, String... actions) {
        for (String action : actions) {
            refused.add(List.of(feature, action));
        }
    }

    /// Names the outcome of another draw for `--needs`. A trait cannot be omitted, and is not in the coverage table.
    public boolean trait(String name, boolean holds) {
        if (holds) {
            traits.add(name);
        }
        return holds;
    }

    /// Whether a feature, a trait or an action was drawn.
    public boolean has(String name) {
        return features.contains(name) || traits.contains(name) || actions().contains(name);
    }

    boolean omits(String name) {
        return isOmitted.test(name);
    }

    public boolean hasFeature(String name) {
        return features.contains(name);
    }

    public boolean hasAny(String... names) {
        return Stream.of(names).anyMatch(this::has);
    }

    public List<String> actions() {
        return occurrences.stream().map(Occurrence::kind).distinct().toList();
    }

    /// Each drawn feature with each drawn action.
    public Stream<List<String>> pairs() {
        return actions().stream()
                .flatMap(action -> features.stream().map(feature -> List.of(feature, action)));
    }

    @Override
    public String toString() {
        return "seed %s, %s s: %s %s %s"
                .formatted(seed, duration / SECOND, features, new TreeSet<>(traits), actions());
    }

    /// The names that a shrinker may omit.
    public List<String> elements() {
        return Stream.concat(occurrences.stream().map(Occurrence::name), features.stream())
                .toList();
    }
}
