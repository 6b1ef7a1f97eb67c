package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.history.Operation.Append;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.transaction.ListRequest.Result;
import io.helenus.test.simulation.data.transaction.ListRequest.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Generates random requests on lists. Every appended value is new.
final class ListRequests {
    private static final Result WRITTEN = new Result(true, Map.of());
    private static final List<ConsistencyLevel> WRITE_LEVELS = List.of(ANY, ONE, QUORUM);
    private static final int STEPS_MAX = 3;

    private final Simulation simulation;
    private final Function<ListRow, Version> lastRead;
    private int lastValue;

    /// @param lastRead gives conditions a chance to hold
    ListRequests(Simulation simulation, Function<ListRow, Version> lastRead) {
        this.simulation = simulation;
        this.lastRead = lastRead;
    }

    /// The value of the latest append.
    int lastValue() {
        return lastValue;
    }

    ListRequest any(List<ListRow> rows) {
        return switch (simulation.random.nextInt(16)) {
            case 0, 1, 2 -> read(oneOf(rows));
            case 3 -> append(oneOf(rows));
            case 4 -> conditionalAppend(oneOf(rows));
            case 5 -> batch(some(rows, 2));
            case 6, 7, 8 -> transaction(some(rows, 2), List.of(), false, false);
            default ->
                    transaction(
                            some(rows, 0),
                            some(rows, 1),
                            simulation.happens(0.25),
                            simulation.happens(0.3));
        };
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(simulation.random.nextInt(choices.size()));
    }

    /// A row may occur twice.
    private List<ListRow> some(List<ListRow> rows, int least) {
        return Stream.generate(() -> oneOf(rows))
                .limit(simulation.between(least, STEPS_MAX + 1))
                .toList();
    }

    private ListRequest read(ListRow row) {
        return new ListRequest(
                Query.of(simulation.random.nextBoolean() ? ONE : QUORUM, row.select()),
                List.of(),
                false,
                answer -> new Result(true, Map.of(row, Version.of(answer, 0, 0))));
    }

    ListRequest append(ListRow row) {
        List<Append> appends = new ArrayList<>();
        Query query = Query.of(oneOf(WRITE_LEVELS), append(row, appends));
        return new ListRequest(query, appends, false, _ -> WRITTEN);
    }

    private String append(ListRow row, List<Append> appends) {
        appends.add(new Append(row.toString(), ++lastValue));
        return row.append(lastValue);
    }

    /// If it is applied, the row was as it was last read.
    private ListRequest conditionalAppend(ListRow row) {
        List<Append> appends = new ArrayList<>();
        Version expected = lastRead.apply(row);
        String text =
                append(row, appends)
                        + " IF last = "
                        + (expected.last() == Answer.NULL ? "null" : expected.last());
        return new ListRequest(
                Query.of(oneOf(WRITE_LEVELS), text),
                appends,
                false,
                answer ->
                        new Result(
                                answer.isApplied(),
                                answer.isApplied() ? Map.of(row, expected) : Map.of()));
    }

    private ListRequest batch(List<ListRow> rows) {
        List<Append> appends = new ArrayList<>();
        StringBuilder text = new StringBuilder("BEGIN BATCH ");
        rows.forEach(row -> text.append(append(row, appends)).append("; "));
        return new ListRequest(
                Query.of(QUORUM, text + "APPLY BATCH"), appends, false, _ -> WRITTEN);
    }

    /// @param isConditional whether it writes only if the first row that it reads is as it was last read
    ListRequest transaction(
            List<ListRow> reads, List<ListRow> writes, boolean isConditional, boolean hasToken) {
        StringBuilder text = new StringBuilder("BEGIN TRANSACTION ");
        if (hasToken) {
            text.append("USING REQUEST TOKEN 'r%d' ".formatted(lastValue));
        }
        List<String> selected = new ArrayList<>();
        for (int i = 0; i < reads.size(); i++) {
            text.append("LET r%d = (%s); ".formatted(i, reads.get(i).select()));
            selected.add("r%d.l, r%d.last".formatted(i, i));
        }
        String condition = isConditional ? condition(reads) : null;
        if (condition != null) {
            selected.add("applied()");
        }
        if (!selected.isEmpty()) {
            text.append("SELECT ").append(String.join(", ", selected)).append("; ");
        }
        List<Append> appends = new ArrayList<>();
        StringBuilder updates = new StringBuilder();
        writes.forEach(row -> updates.append(append(row, appends)).append("; "));
        text.append(
                condition == null ? updates : "IF %s THEN %sEND IF ".formatted(condition, updates));
        return new ListRequest(
                Query.of(QUORUM, text + "COMMIT TRANSACTION"),
                appends,
                hasToken,
                answer -> result(answer, reads, condition != null));
    }

    private @Nullable String condition(List<ListRow> reads) {
        if (reads.isEmpty()) {
            return null;
        }
        Version expected = lastRead.apply(reads.getFirst());
        return expected.last() == Answer.NULL ? "r0.last IS NULL" : "r0.last = " + expected.last();
    }

    private static Result result(Answer answer, List<ListRow> reads, boolean isConditional) {
        Map<ListRow, Version> versions = new LinkedHashMap<>();
        for (int i = 0; i < reads.size(); i++) {
            versions.put(reads.get(i), Version.of(answer, 0, 2 * i));
        }
        return new Result(
                !isConditional || answer.rows().getFirst()[2 * reads.size()] == 1, versions);
    }
}
