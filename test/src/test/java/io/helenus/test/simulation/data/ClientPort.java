package io.helenus.test.simulation.data;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler.Completion;
import io.helenus.engine.query.RequestHandler.Outcome;
import io.helenus.engine.query.RequestHandler.Prepared;
import io.helenus.engine.query.processor.QueryProcessor;
import io.helenus.engine.replication.read.AsyncRead;
import io.helenus.sstable.model.ByteWriter;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Takes the requests of clients as the native protocol does: each is tried where it arrives, and again on a thread of
/// its own if it has to wait.
public final class ClientPort {
    /// A process forgets what was prepared.
    static final QueryProcessor.PreparedStore NOT_SAVED =
            new QueryProcessor.PreparedStore() {
                @Override
                public void save(byte[] id, @Nullable String keyspace, String text, byte[] known) {}

                @Override
                public void forget(byte[] id) {}

                @Override
                public byte @Nullable [] knownMetadata(byte[] id) {
                    return null;
                }
            };

    private static final int PROTOCOL_VERSION = 5;

    private final NodeProcess process;
    private final QueryProcessor queries;
    private final Executor threads;
    private final ClientState client = new ClientState("client");
    private final Map<String, Prepared> prepared = new HashMap<>(); // asked, never iterated
    private final Set<Pending> open = new LinkedHashSet<>();

    ClientPort(NodeProcess process, QueryProcessor queries, Executor threads) {
        this.process = process;
        this.queries = queries;
        this.threads = threads;
        client.useKeyspace(DataCluster.KEYSPACE);
    }

    public void ask(Query query, Reply reply) {
        Pending pending = new Pending(reply);
        open.add(pending);
        process.later(0, () -> attempt(query, request(query), false, pending));
    }

    private void attempt(Query query, Request request, boolean mayWait, Pending pending) {
        ByteWriter body = new ByteWriter();
        try {
            Outcome outcome =
                    query.values().length == 0
                            ? queries.query(query.text(), request, body, mayWait, pending)
                            : queries.execute(
                                    prepare(query.text()), request, body, mayWait, pending);
            switch (outcome) {
                case DONE -> pending.done(body.toArray(), List.of());
                case NEEDS_IO ->
                        threads.execute(() -> attempt(query, request(query), true, pending));
                case ASKED -> {
                    AsyncRead asked = request.asked;
                    if (asked == null) {
                        throw new IllegalStateException("Nobody was asked");
                    }
                    asked.whenAnswered(
                            () -> process.later(0, () -> attempt(query, request, false, pending)));
                }
                case LATER -> {}
            }
        } catch (CqlException e) {
            pending.failed(e);
        } catch (RuntimeException e) { // a client would get a server error
            process.later(0, () -> process.fail(query + " throws an unexpected exception", e));
        }
    }

    private Request request(Query query) {
        Request request = new Request().reset(PROTOCOL_VERSION, client);
        request.consistency = query.level();
        request.defaultTimestamp = query.timestamp();
        request.pageSize = query.pageSize();
        request.pagingState = query.page();
        ByteWriter bytes = new ByteWriter();
        for (int value : query.values()) {
            bytes.writeInt(value);
        }
        request.values.reset(bytes.toArray());
        for (int i = 0; i < query.values().length; i++) {
            request.values.add(i * Integer.BYTES, Integer.BYTES);
        }
        return request;
    }

    private Prepared prepare(String text) {
        Prepared known = prepared.get(text);
        if (known == null) {
            known =
                    queries.prepare(
                            text, new Request().reset(PROTOCOL_VERSION, client), new ByteWriter());
            prepared.put(text, known);
        }
        return known;
    }

    boolean isIdle() {
        return open.isEmpty();
    }

    /// The process has ended.
    void close() {
        List<Pending> left = List.copyOf(open);
        open.clear();
        left.forEach(each -> each.reply.lost());
    }

    private final class Pending implements Completion {
        private final Reply reply;

        Pending(Reply reply) {
            this.reply = reply;
        }

        @Override
        public void done(byte[] body, List<String> warnings) {
            end(() -> reply.answered(Answer.decode(body)));
        }

        @Override
        public void failed(CqlException error) {
            end(() -> reply.failed(error));
        }

        @Override
        public Executor loop() {
            return step -> process.later(0, step);
        }

        /// The client hears of it if the process lives long enough to say it.
        private void end(Runnable told) {
            process.later(
                    0,
                    () -> {
                        if (!open.remove(this)) {
                            throw new IllegalStateException("A request ends twice");
                        }
                        told.run();
                    });
        }
    }
}
