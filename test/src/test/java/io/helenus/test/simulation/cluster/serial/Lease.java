package io.helenus.test.simulation.cluster.serial;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.history.Operation;
import io.helenus.test.history.Operation.Append;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.history.Operation.Read;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.model.Access;
import java.util.List;

/// A cell with a TTL, which is written once. For the checker it is an empty list to which its expiry appends a value, so all
/// requests must agree on one moment of expiry.
///
/// @param write has been acknowledged
record Lease(ListRow row, Access write, int ttlSeconds, boolean isTransactional) {
    private static final int EXPIRED = 1;

    /// Whether a request has to agree with the others. On a node that is alone, a plain table follows the clock even backwards.
    boolean isComparable(Scenario scenario, Access request) {
        return !row.table().history().mayBeWiped(request, write)
                && (isTransactional
                        || scenario.cluster.leastReplicas() > 1
                        || scenario.health.clockError() == 0);
    }

    Read read(boolean isExpired) {
        return new Read(key(), isExpired ? List.of(EXPIRED) : List.of());
    }

    /// Expiry times are whole seconds, and the clocks of the writer and of a reader may both be wrong.
    Operation expiry(long clockError) {
        long margin = SECOND + 2 * clockError;
        return new Operation(
                "the expiry of " + key(),
                write.begin() + ttlSeconds * SECOND - margin,
                write.end() + ttlSeconds * SECOND + margin,
                Outcome.COMMITTED,
                List.of(),
                List.of(new Append(key(), EXPIRED)));
    }

    private String key() {
        return "lease " + row;
    }
}
