package io.helenus.engine;

import io.helenus.engine.query.PrefetchQueue;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.util.budget.Charge;
import io.helenus.engine.util.budget.RequestAccount;
import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Charges the requests of the embedding application to the node's budget, as the ports do for theirs. Any thread.
record ChargedRequests(RequestHandler handler, RequestBudget budget) implements RequestHandler {
    @Override
    public Outcome query(
            String text, Request request, ByteWriter body, boolean ioAllowed, Completion later) {
        return attempt(new TextQuery(text), request, body, ioAllowed, later);
    }

    @Override
    public Prepared prepare(String text, Request request, ByteWriter body) {
        return charged(request, () -> handler.prepare(text, request, body));
    }

    @Override
    public @Nullable Prepared prepared(byte[] array, int offset, int length) {
        return handler.prepared(array, offset, length);
    }

    @Override
    public Outcome execute(
            Prepared statement,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        return attempt(statement, request, body, ioAllowed, later);
    }

    @Override
    public Outcome batch(
            BatchKind kind,
            List<BatchEntry> entries,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        return attempt(new BatchMessage(kind, entries), request, body, ioAllowed, later);
    }

    @Override
    public boolean prefetch(PrefetchQueue queue) {
        return handler.prefetch(queue);
    }

    @Override
    public Outcome attempt(
            Submission submission,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        Supplier<Outcome> work = () -> handler.attempt(submission, request, body, ioAllowed, later);
        if (ioAllowed) {
            return charged(request, work);
        }
        request.budget = budget;
        return Charge.onLoop(work);
    }

    private <T> T charged(Request request, Supplier<T> work) {
        request.budget = budget;
        try (RequestAccount account = request.openAccount()) {
            return account.run(work);
        }
    }
}
