package io.helenus.engine.coordinator.read;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.coordinator.request.ReplicaClient;
import io.helenus.engine.coordinator.request.ResponseWaiter;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.placement.ReplicaNode;
import io.helenus.engine.placement.ReplicaSet;
import io.helenus.engine.placement.ReplicatedTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs read repair: writes the rows that a read found missing on some replicas, and waits for the acknowledgements
/// before the read returns. Runs on the thread of the read.
///
/// @param level of the read
record BlockingReadRepair(
        ReplicaClient calls,
        ReplicatedTable table,
        ConsistencyLevel level,
        ResponseWaiter waiting) {
    private static final Logger LOG = LoggerFactory.getLogger(BlockingReadRepair.class);

    /// Pending replicas get the rows too: they were not read, and may have streamed from a replica that lacked them.
    ///
    /// @param responses how many replicas responded to the read
    void repair(List<ReplicaDiff.Missing> missing, ReplicaSet replicas, int responses) {
        List<ReplicaDiff.Missing> all = new ArrayList<>(missing);
        for (ReplicaNode pending : replicas.alivePending()) {
            for (ReplicaDiff.Missing each : missing) {
                all.add(new ReplicaDiff.Missing(pending, each.mutation()));
            }
        }
        RepairRound round = new RepairRound(calls, table.id(), all, waiting);
        while (round.beginStep()) {
            waiting.await(round::isOver);
            if (round.hasFailed()) {
                throw notRepaired(round.failures(), responses);
            }
        }
    }

    /// A read failure if a replica gave a reason, else a read timeout.
    private CqlException notRepaired(List<RepairRound.Failure> failures, int responses) {
        Map<ReplicaNode, RuntimeException> refusals = new LinkedHashMap<>();
        for (RepairRound.Failure each : failures) {
            String text =
                    "did not take rows of %s that it lacked: %s"
                            .formatted(table.store().name(), each.reason());
            if (calls.mayLog(each.replica() + " " + table.id())) {
                LOG.warn(
                        "Read repair failed, so the read fails: replica {} {}",
                        each.replica(),
                        text);
            }
            if (each.isRefusal()) {
                refusals.put(each.replica(), new IllegalStateException("it " + text));
            }
        }
        int received = Math.max(0, responses - failures.size());
        return refusals.isEmpty()
                ? calls.failures().readTimeout(level, received, responses)
                : calls.failures().readFailure(level, received, responses, refusals);
    }
}
