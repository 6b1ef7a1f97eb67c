package io.helenus.engine.replication.transaction;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.paxos.PaxosKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Collects the waiting statements that one attempt can decide together. One thread.
final class StatementGroup {
    private static final int STATEMENTS_MAX = 256;
    private static final int PARTITIONS_MAX = 32;

    private final List<SerialStatement> statements = new ArrayList<>();
    private final Set<PaxosKey> partitions = new HashSet<>(); // never iterated
    private @Nullable ConsistencyLevel writeLevel;

    StatementGroup(SerialStatement first) {
        add(first);
    }

    List<SerialStatement> statements() {
        return statements;
    }

    /// @return whether it has been added
    boolean tryAdd(SerialStatement next) {
        SerialStatement first = statements.getFirst();
        long count =
                partitions.size()
                        + next.participants.keySet().stream()
                                .filter(key -> !partitions.contains(key))
                                .count();
        // A commit record has one mutation for a partition, and a mutation is one change.
        boolean fits =
                statements.size() < STATEMENTS_MAX
                        && count <= (first.hasChangeFeed || first.isPlain ? 1 : PARTITIONS_MAX);
        if (!fits
                || first.runsAlone
                || next.runsAlone
                || next.transaction.groupEpoch() != first.transaction.groupEpoch()
                || next.level != first.level
                || writeLevel != null && next.writeLevel != null && next.writeLevel != writeLevel
                || !next.tables.keySet().equals(first.tables.keySet())) {
            return false;
        }
        add(next);
        return true;
    }

    private void add(SerialStatement statement) {
        statements.add(statement);
        partitions.addAll(statement.participants.keySet());
        writeLevel = writeLevel == null ? statement.writeLevel : writeLevel;
    }
}
