package io.helenus.testing;

/// Scales the number of tries of a randomized test to the build that runs it, and picks its seed.
public final class Effort {
    private static final boolean THOROUGH = Boolean.getBoolean("helenus.thorough");
    static final boolean CI = THOROUGH || Boolean.getBoolean("helenus.ci");
    private static final boolean FRESH_SEEDS =
            THOROUGH || Boolean.getBoolean("helenus.fresh-seeds");
    private static final int DEFAULT_SHARE = 10;
    private static final long FIXED_SEED = 1;

    private Effort() {}

    /// @param full the number of tries in CI
    public static int tries(int full) {
        return CI ? full : Math.ceilDiv(full, DEFAULT_SHARE);
    }

    /// @param full the number of tries in CI
    /// @param thorough the number with `-Pthorough`
    public static int tries(int full, int thorough) {
        return THOROUGH ? thorough : tries(full);
    }

    /// The step of a loop that visits every position in CI. It is prime, so that a sample does not fall into step
    /// with the layout of a file.
    public static int stride() {
        return CI ? 1 : 7;
    }

    /// The seed that a system property names; otherwise a fixed one, or a fresh one with `helenus.fresh-seeds`. The
    /// test must print it when it fails.
    public static long seed(String property) {
        return Long.getLong(property, FRESH_SEEDS ? System.nanoTime() : FIXED_SEED);
    }
}
