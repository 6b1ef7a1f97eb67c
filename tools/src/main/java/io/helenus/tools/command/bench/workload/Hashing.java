package io.helenus.tools.command.bench.workload;

import java.util.UUID;

/// The hash function from which all generated values are derived. Changing it makes loaded data fail its checks.
public final class Hashing {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private Hashing() {}

    /// Element `index` of the SplitMix64 sequence that starts at `seed`. For one seed, distinct indexes give distinct
    /// results.
    public static long hash(long seed, long index) {
        long x = seed + (index + 1) * GOLDEN_GAMMA;
        x = (x ^ (x >>> 30)) * 0xbf58476d1ce4e5b9L;
        x = (x ^ (x >>> 27)) * 0x94d049bb133111ebL;
        return x ^ (x >>> 31);
    }

    /// A version 4 UUID; distinct for distinct numbers below 2^62.
    public static UUID uuid(long number) {
        long high = hash(0, number) & ~0xf000L | 0x4000L;
        return new UUID(high, number * GOLDEN_GAMMA & (-1L >>> 2) | Long.MIN_VALUE);
    }
}
