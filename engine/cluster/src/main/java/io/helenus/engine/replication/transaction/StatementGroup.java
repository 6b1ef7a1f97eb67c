package io.helenus.engine.replication.transaction;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.paxos.PaxosKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Collects the waiting statements that one attempt can decide together. One thread.
final class StatementGroup {
    private static final int STATEMENTS_MAX = 256;
    private static final int PARTITIONS_MAX = 32;

    /// After a crash of the coordinator, each is a lock to recover.
    private static final int TOKEN_REGISTERS_MAX = 64;

    private final List<SerialStatement> statements = new ArrayList<>();
    private final Set<PaxosKey> partitions = new HashSet<>(); // never iterated
    private final Set<PaxosKey> tokens = new HashSet<>(); // never iterated
    private final int partitionsMax;
    private @Nullable ConsistencyLevel writeLevel;

    StatementGroup(SerialStatement first) {
        partitionsMax = first.isPlain ? 1 : PARTITIONS_MAX;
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
        boolean fits =
                statements.size() < STATEMENTS_MAX
                        && tokens.size() + next.tokenKeys().size() <= TOKEN_REGISTERS_MAX
                        && count <= partitionsMax;
        if (!fits
                || first.runsAlone
                || next.runsAlone
                || !Collections.disjoint(tokens, next.tokenKeys()) // a retry needs the receipt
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
        tokens.addAll(statement.tokenKeys());
        partitions.addAll(statement.participants.keySet());
        writeLevel = writeLevel == null ? statement.writeLevel : writeLevel;
    }
}
