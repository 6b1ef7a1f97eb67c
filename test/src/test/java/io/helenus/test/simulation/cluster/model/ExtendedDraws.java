package io.helenus.test.simulation.cluster.model;

import io.helenus.test.simulation.cluster.Plan;

/// The draws that only higher seeds make, so that the recorded seeds below them keep their scenarios.
public final class ExtendedDraws {
    public static final long FIRST_SEED = 4_000_000_000L;

    /// From here on, tables may have a replication of their own.
    public static final long FIRST_TABLE_REPLICATION_SEED = 8_100_000_000L;

    /// From here on, ring changes may take several steps.
    public static final long FIRST_HANDOVER_SEED = 8_200_000_000L;

    /// From here on, factors may be automatic, and some scenarios grow and shrink a cluster.
    public static final long FIRST_GROWTH_SEED = 8_300_000_000L;

    /// From here on, DynamoDB clients may send invocation ids, with late and repeated attempts.
    public static final long FIRST_RETRY_SEED = 8_400_000_000L;

    private ExtendedDraws() {}

    public static boolean applyTo(Plan plan) {
        return plan.seed >= FIRST_SEED;
    }
}
