package io.helenus.engine.server.transport;

import io.helenus.cql.PasswordRedaction;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler.BatchEntry;
import io.helenus.engine.query.RequestHandler.BatchMessage;
import io.helenus.engine.query.RequestHandler.Prepared;
import io.helenus.engine.query.RequestHandler.Submission;
import io.helenus.engine.query.RequestHandler.TextQuery;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Supplier;

/// Describes requests in Cassandra's words. A text is built only when it is shown. None of it needs the
/// bytes of the request any more.
final class RequestText {
    private static final int NO_PAGES = -1;

    private RequestText() {}

    static Supplier<String> of(Submission submission, Request request) {
        if (submission instanceof Prepared prepared) {
            return execute(prepared, request);
        }
        return submission instanceof BatchMessage batch
                ? batch(batch.entries(), request)
                : query(((TextQuery) submission).text(), request);
    }

    private static Supplier<String> query(String text, Request request) {
        int pageSize = request.pageSize > 0 ? request.pageSize : NO_PAGES;
        ConsistencyLevel consistency = request.consistency;
        return () ->
                "QUERY %s [pageSize = %s] at consistency %s"
                        .formatted(PasswordRedaction.redactBounded(text), pageSize, consistency);
    }

    static Supplier<String> prepare(String text) {
        return () -> "PREPARE " + PasswordRedaction.redactBounded(text);
    }

    private static Supplier<String> execute(Prepared prepared, Request request) {
        ConsistencyLevel consistency = request.consistency;
        return () ->
                "EXECUTE %s with %s values at consistency %s"
                        .formatted(id(prepared), prepared.markerCount(), consistency);
    }

    private static Supplier<String> batch(List<BatchEntry> entries, Request request) {
        ConsistencyLevel consistency = request.consistency;
        int[] values = new int[entries.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = entries.get(i).values().count();
        }
        return () -> {
            StringJoiner all = new StringJoiner(", ", "BATCH of [", "]");
            for (int i = 0; i < values.length; i++) {
                BatchEntry entry = entries.get(i);
                Prepared prepared = entry.prepared();
                all.add(
                        "%s with %s values"
                                .formatted(
                                        prepared == null
                                                ? PasswordRedaction.redactBounded(
                                                        String.valueOf(entry.text()))
                                                : id(prepared),
                                        values[i]));
            }
            return all + " at consistency " + consistency;
        };
    }

    private static String id(Prepared prepared) {
        return HexFormat.of().formatHex(prepared.id());
    }
}
