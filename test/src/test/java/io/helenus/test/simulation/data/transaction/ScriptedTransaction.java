package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;

import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.Reply;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A transaction that appends one value to some rows, with that value as its request token. Its client does not wait.
final class ScriptedTransaction implements Reply {
    private final Operator.Script script;
    private final List<ListRow> rows;
    private final int value;
    private boolean isAcknowledged;

    /// @param rows of different partitions
    ScriptedTransaction(Operator.Script script, List<ListRow> rows, int value) {
        this.script = script;
        this.rows = rows;
        this.value = value;
    }

    Query query() {
        return query(rows, value);
    }

    static Query query(List<ListRow> rows, int value) {
        return Query.of(
                QUORUM,
                rows.stream()
                        .map(row -> row.append(value) + "; ")
                        .collect(
                                Collectors.joining(
                                        "",
                                        "BEGIN TRANSACTION USING REQUEST TOKEN '%d' "
                                                .formatted(value),
                                        "COMMIT TRANSACTION")));
    }

    void send(DataNode coordinator) {
        script.cluster.ask(coordinator, query(), this);
    }

    boolean isAcknowledged() {
        return isAcknowledged;
    }

    /// The number of rows with the value, by scans, which neither wait for locks nor recover them.
    long appliedRows(DataNode reader) {
        return Stream.of(ListRow.WIDE, ListRow.NARROW)
                .map(table ->
                        script.client.read(reader, Query.of(QUORUM, "SELECT last FROM " + table)))
                .flatMap(answer -> answer.rows().stream())
                .filter(row -> row[0] == value)
                .count();
    }

    @Override
    public void answered(Answer answer) {
        isAcknowledged = true;
    }

    @Override
    public void failed(CqlException why) {
        // The rows show the outcome.
    }

    @Override
    public void lost() {
        // As for a failure.
    }
}
