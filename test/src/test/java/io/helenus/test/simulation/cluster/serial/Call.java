package io.helenus.test.simulation.cluster.serial;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Access;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One request with its retries. [Statements] composes it, and [ListWorkload] records its outcome.
final class Call {
    /// Of all attempts together. Its level is the one at which the rows are written.
    final Access access;

    final StringBuilder text = new StringBuilder();
    final List<@Nullable Object> values = new ArrayList<>();

    /// All that it reads or writes.
    final List<ListRow> rows = new ArrayList<>();

    /// By value.
    final Map<Integer, ListRow> appends = new LinkedHashMap<>();

    final Map<ListRow, Version> reads = new LinkedHashMap<>();

    /// What it has read if it is applied, even if the client gets no response.
    final Map<ListRow, Version> condition = new LinkedHashMap<>();

    /// Whether it has found each expired.
    final Map<Lease, Boolean> leases = new LinkedHashMap<>();

    /// Fills [#reads] from the rows of a response, and returns whether the appends were applied.
    Predicate<List<Map<String, @Nullable Object>>> decoder = _ -> true;

    ConsistencyLevel level;
    ConsistencyLevel serialLevel = ConsistencyLevel.SERIAL;
    @Nullable Long timestamp;
    boolean hasToken;

    /// Of a call to the DynamoDB API; null if its client sends none.
    @Nullable String invocationId;

    /// Of its coordinators, on a global table; null to choose by its rows.
    @Nullable String region;

    /// Whether it is a plain write to a table that does not accept transactions yet.
    boolean isEarly;

    /// Whether its only attempt has ended with `CAS_WRITE_UNKNOWN`.
    boolean isInDoubt;

    /// Of the appends.
    Outcome outcome = Outcome.UNKNOWN;

    Call(ConsistencyLevel level) {
        this.level = level;
        access = new Access(level, () -> text + " " + values);
    }

    void add(String cql, @Nullable Object... bound) {
        text.append(cql);
        Collections.addAll(values, bound);
    }

    Query query() {
        Query query = new Query(level, text.toString(), values.toArray()).serialLevel(serialLevel);
        return timestamp == null ? query : query.timestamp(timestamp);
    }

    boolean isRetried() {
        return hasToken || invocationId != null;
    }

    /// A request token, and below feature level 11 an invocation id, is forgotten once all its tables are wiped.
    boolean mayApplyAgain() {
        return isRetried() && rows.stream().allMatch(row -> row.table().isWipedDuring(access));
    }

    @Override
    public String toString() {
        return access.toString();
    }
}
