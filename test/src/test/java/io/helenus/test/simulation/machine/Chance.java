package io.helenus.test.simulation.machine;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A seeded source of choices.
public final class Chance implements RandomGenerator {
    private final SplittableRandom random;

    public Chance(long seed) {
        random = new SplittableRandom(seed);
    }

    /// One of many independent sources of a seed, so that a new or omitted choice leaves the others unchanged.
    public static Chance of(long seed, String purpose) {
        return new Chance(new Chance(new Chance(seed).nextLong() + purpose.hashCode()).nextLong());
    }

    @Override
    public long nextLong() {
        return random.nextLong();
    }

    public Chance split() {
        return new Chance(nextLong());
    }

    public boolean happens(double probability) {
        return probability > 0 && nextDouble() < probability;
    }

    /// Between the bounds; each order of magnitude is as likely as another.
    public long spread(long from, long to) {
        return (long) (from * StrictMath.pow((double) to / from, nextDouble()));
    }

    public <T> T pick(List<T> choices) {
        return choices.get(nextInt(choices.size()));
    }

    @SafeVarargs
    public final <T> T oneOf(T... choices) {
        return choices[nextInt(choices.length)];
    }
}
