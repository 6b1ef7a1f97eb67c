package io.helenus.tools.command.copy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.helenus.engine.util.background.Backoff;
import io.helenus.shell.copy.CopyConsole;
import io.helenus.shell.copy.CopyRequest;
import io.helenus.tools.lib.client.DriverFailures;
import io.helenus.tools.lib.records.RawRow;
import io.helenus.tools.lib.values.BadRowException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// COPY FROM. The shell's thread splits the input into chunks of records. Workers convert them to statements and send
/// batches, as many at a time as [InFlight] allows. The driver's thread records the outcome of each.
final class ImportTask {
    private static final List<RawRow> END = List.of(); // no other chunk is empty
    private static final int CHUNK_CHARS_MAX = 1 << 18;

    /// Servers refuse batches of more than 50 KiB.
    private static final int BATCH_BYTES_MAX = 24 << 10;

    private static final Backoff BACKOFF = Backoff.ofMillis(1_000, 32_000);
    private static final double NANOS_PER_SECOND = 1e9;

    /// What is sent at once.
    private record Batch(List<BoundRow> rows, int bytes, int attempt) {
        List<RawRow> records() {
            return rows.stream().map(BoundRow::record).toList();
        }
    }

    /// @param size of its values
    private record BoundRow(RawRow record, BoundStatement statement, int size) {}

    private final CqlSession session;
    private final CopyRequest request;
    private final CopyConsole console;
    private final CopyOptions options;
    private final CopyTable table;
    private final List<CopyColumn> columns;
    private final ImportStatements statements;
    private final boolean keepsSiblings;
    private final FailedRows failedRows;
    private final RateMeter meter;
    private final InFlight<Batch> inFlight;
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    ImportTask(
            CopyRequest request,
            CopyConsole console,
            CopyOptions options,
            CopyTable table,
            List<CopyColumn> columns)
            throws CopyFailure {
        session = request.session();
        this.request = request;
        this.console = console;
        this.options = options;
        this.table = table;
        this.columns = columns;
        statements = new ImportStatements(request, options, table, columns);
        keepsSiblings = table.keepsSiblings(session);
        failedRows = new FailedRows(console, options, table);
        meter = new RateMeter(console, options, false);
        inFlight = new InFlight<>(options.inFlightMax);
    }

    void run() throws CopyFailure, IOException, InterruptedException {
        try (RecordSource source =
                        new RecordSource(
                                console,
                                options,
                                request.file(),
                                columns,
                                request.columns().isEmpty());
                failedRows) {
            CsvCopier.greet(
                    console,
                    table,
                    columns.stream()
                            .filter(column -> !options.columnsSkipped.contains(column.name()))
                            .toList());
            if (statements.addsOften()) {
                console.warn(
                        "Every record adds to the static counters of its partition, however many it has");
            }
            if (request.file() == null) {
                console.say("[Use \\. on a line by itself to end input]");
            }
            try {
                copy(source);
            } finally {
                meter.end(); // also if it was interrupted: so many rows are there
            }
            failedRows.end();
            console.say(
                    "%s rows imported from %s files in %s (%s skipped)."
                            .formatted(
                                    meter.rows(),
                                    source.files(),
                                    meter.elapsed(),
                                    options.rowsSkipped));
        }
    }

    private void copy(RecordSource source) throws IOException, InterruptedException {
        BlockingQueue<List<RawRow>> chunks =
                new ArrayBlockingQueue<>(Math.min(options.pendingChunksMax, 2 * options.threads));
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < options.threads; i++) {
            workers.add(
                    Thread.ofPlatform()
                            .daemon()
                            .name("helenus-copy-from-" + i)
                            .start(() -> work(chunks)));
        }
        try {
            read(source, chunks);
            for (Thread _ : workers) {
                chunks.put(END);
            }
            for (Thread worker : workers) {
                worker.join();
            }
            for (Batch again = inFlight.awaitAll(); again != null; again = inFlight.awaitAll()) {
                transmit(again);
            }
        } finally {
            workers.forEach(Thread::interrupt);
        }
        Throwable failed = failure.get();
        if (failed instanceof IOException problem) {
            throw problem;
        }
        if (failed != null) {
            throw new IOException(failed);
        }
    }

    private boolean isEnded() {
        return failure.get() != null || failedRows.isTooMany();
    }

    private void read(RecordSource source, BlockingQueue<List<RawRow>> chunks)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        long rows = 0;
        List<RawRow> chunk = new ArrayList<>();
        int chars = 0;
        for (RawRow row = source.next(); row != null && !isEnded(); row = source.next()) {
            chunk.add(row);
            chars += row.text().length();
            if (chunk.size() == options.chunkRows || chars >= CHUNK_CHARS_MAX) {
                rows += chunk.size();
                chunks.put(chunk);
                chunk = new ArrayList<>();
                chars = 0;
                double due = rows / (double) options.ingestRate;
                double passed = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
                if (due > passed) {
                    Thread.sleep((long) (1000 * (due - passed)));
                }
            }
        }
        if (!chunk.isEmpty()) {
            chunks.put(chunk);
        }
    }

    private void work(BlockingQueue<List<RawRow>> chunks) {
        RowBinder binder = new RowBinder(options, statements, options.newReader(console.zone()));
        try {
            for (List<RawRow> chunk = chunks.take(); !chunk.isEmpty(); chunk = chunks.take()) {
                if (!isEnded()) {
                    send(chunk, binder);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failure.compareAndSet(null, e);
            drain(chunks);
        }
    }

    /// Lets the thread that reads go on until it sees that there was a failure.
    private static void drain(BlockingQueue<List<RawRow>> chunks) {
        try {
            List<RawRow> chunk = chunks.take();
            while (!chunk.isEmpty()) {
                chunk = chunks.take();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Rows of one partition go together, which costs a server much less.
    private void send(List<RawRow> chunk, RowBinder binder)
            throws IOException, InterruptedException {
        Map<String, List<RawRow>> unread = new LinkedHashMap<>();
        Map<ByteBuffer, List<BoundRow>> partitions = new LinkedHashMap<>();
        for (RawRow row : chunk) {
            try {
                BoundStatement statement = binder.bind(row);
                partitions
                        .computeIfAbsent(binder.partition(), _ -> new ArrayList<>())
                        .add(new BoundRow(row, statement, binder.size()));
            } catch (BadRowException e) {
                unread.computeIfAbsent(String.valueOf(e.getMessage()), _ -> new ArrayList<>())
                        .add(row);
            }
        }
        List<BoundRow> batch = new ArrayList<>();
        int bytes = 0;
        for (List<BoundRow> partition : partitions.values()) {
            for (BoundRow row : partition) {
                boolean isFull =
                        keepsSiblings
                                || batch.size() == options.batchRowsMax
                                || bytes + row.size > BATCH_BYTES_MAX;
                if (isFull && !batch.isEmpty()) {
                    send(new Batch(batch, bytes, 1));
                    batch = new ArrayList<>();
                    bytes = 0;
                }
                batch.add(row);
                bytes += row.size;
            }
        }
        if (!batch.isEmpty()) {
            send(new Batch(batch, bytes, 1));
        }
        for (Map.Entry<String, List<RawRow>> each : unread.entrySet()) {
            failedRows.addUnread(each.getValue(), each.getKey());
        }
    }

    /// What failed before goes first, so that there is never more of it than may be on its way.
    private void send(Batch batch) throws InterruptedException {
        for (Batch again = inFlight.again(); again != null; again = inFlight.again()) {
            transmit(again);
        }
        transmit(batch);
    }

    private void transmit(Batch batch) throws InterruptedException {
        inFlight.begin(batch.bytes);
        session.executeAsync(statement(batch))
                .whenComplete((_, error) -> {
                    if (error == null) {
                        meter.add(batch.rows.size());
                        inFlight.end(batch.bytes, List.of());
                    } else {
                        inFlight.end(batch.bytes, afterFailure(batch, error));
                    }
                });
    }

    private Statement<?> statement(Batch batch) {
        Duration timeout = Duration.ofSeconds(options.requestSeconds);
        if (batch.rows.size() == 1) {
            return batch.rows.getFirst().statement.setTimeout(timeout);
        }
        List<BatchableStatement<?>> all = new ArrayList<>(batch.rows.size());
        for (BoundRow row : batch.rows) {
            all.add(row.statement);
        }
        return BatchStatement.newInstance(
                        statements.hasCounters()
                                ? DefaultBatchType.COUNTER
                                : DefaultBatchType.UNLOGGED,
                        all)
                .setConsistencyLevel(request.consistency())
                .setTimeout(timeout);
    }

    /// What is to be sent again: the same, or each row alone if the server refuses one of them.
    private List<Batch> afterFailure(Batch batch, Throwable error) {
        boolean isRefused = error instanceof QueryValidationException;
        if (isRefused && batch.rows.size() > 1) {
            return batch.rows.stream().map(row -> new Batch(List.of(row), row.size, 1)).toList();
        }
        String reason = console.explain(error).replaceFirst(": ", " - ");
        // A retry could count them twice, or add a second sibling.
        boolean isUnknown =
                !isRefused
                        && (statements.hasCounters() || keepsSiblings)
                        && DriverFailures.mayBeApplied(error);
        if (isUnknown) {
            reason +=
                    keepsSiblings
                            ? ", and may have been added as siblings"
                            : ", and may have been added to their counters";
        }
        if (isRefused || isUnknown || batch.attempt >= options.attemptsMax) {
            try {
                failedRows.addRefused(batch.records(), reason, batch.attempt);
            } catch (IOException e) {
                failure.compareAndSet(null, e);
            }
            return List.of();
        }
        if (inFlight.pause(BACKOFF.millis(batch.attempt - 1))) {
            console.warn(
                    "Failed to import %s rows: %s,  will retry later, attempt %s of %s"
                            .formatted(
                                    batch.rows.size(), reason, batch.attempt, options.attemptsMax));
        }
        return List.of(new Batch(batch.rows, batch.bytes, batch.attempt + 1));
    }
}
