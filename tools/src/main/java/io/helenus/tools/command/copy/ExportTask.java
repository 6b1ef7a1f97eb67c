package io.helenus.tools.command.copy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.engine.util.background.Backoff;
import io.helenus.shell.copy.CopyConsole;
import io.helenus.shell.copy.CopyRequest;
import io.helenus.tools.command.copy.CopyColumn.Kind;
import io.helenus.tools.command.copy.OrderedOutput.Rows;
import io.helenus.tools.lib.client.Retries;
import io.helenus.tools.lib.client.TableState;
import io.helenus.tools.lib.scan.Parallel;
import io.helenus.tools.lib.scan.Partitioner;
import io.helenus.tools.lib.scan.RangeScan;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// COPY TO. Reads the table's first page, and estimates the table's size from the last token in it. A small table is
/// read sequentially; a larger one is read by token range on several threads.
final class ExportTask {
    private static final int PAGES_PER_RANGE = 4;
    private static final int RANGES_MAX = 1 << 16;
    private static final Backoff BACKOFF = Backoff.ofMillis(1_000, 32_000);
    private static final String SYSTEM = "system";

    private final CqlSession session;
    private final CopyRequest request;
    private final CopyConsole console;
    private final CopyOptions options;
    private final CopyTable table;
    private final List<CopyColumn> columns;
    private final String select;
    private final String token;
    private final RateMeter meter;
    private final FieldWriter writer;
    private final AtomicInteger rangesDone = new AtomicInteger();

    /// Tokens after `from` up to `to`; null has no limit.
    private record Range(@Nullable Long from, @Nullable Long to) {}

    ExportTask(
            CopyRequest request,
            CopyConsole console,
            CopyOptions options,
            CopyTable table,
            List<CopyColumn> columns)
            throws CopyFailure {
        this.session = request.session();
        this.request = request;
        this.console = console;
        this.options = options;
        this.table = table;
        this.columns = columns;
        token =
                table.columns().stream()
                        .filter(column -> column.kind() == Kind.PARTITION_KEY)
                        .map(column -> CopyTable.quoted(column.name()))
                        .collect(Collectors.joining(", ", "token(", ")"));
        List<String> selectors = new ArrayList<>();
        for (CopyColumn column : columns) {
            selectors.add(column.selector(table));
        }
        select = "SELECT " + String.join(", ", selectors);
        meter = new RateMeter(console, options, request.file() == null);
        writer =
                new FieldWriter(
                        options,
                        options.format(request.file()),
                        columns,
                        request.file() == null && console.isTerminal());
    }

    void run() throws CopyFailure, IOException, InterruptedException {
        String name = request.file();
        Path file = name == null ? null : console.path(name);
        if (file == null && options.fileRowsMax > 0) {
            console.error(
                    "WARNING: maxoutputsize %s ignored when writing to STDOUT"
                            .formatted(options.fileRowsMax));
        }
        TableState.Reader states =
                new TableState.Reader(
                        session,
                        new Retries(options.attemptsMax - 1, console::warn),
                        table.keyspace(),
                        table.name(),
                        columns.stream().map(CopyColumn::name).toList());
        TableState state = states.read();
        state.maskWarning().ifPresent(console::warn);
        OrderedOutput out;
        try {
            out =
                    new OrderedOutput(
                            file,
                            console.standardOutput(),
                            options.encoding,
                            options.writesByteOrderMark,
                            options.fileRowsMax == 0 ? -1 : options.fileRowsMax);
        } catch (IOException e) {
            throw new CopyFailure("Can't open '%s' for writing: %s".formatted(name, e), e);
        }
        boolean isComplete;
        try (out) {
            if (name != null) {
                CsvCopier.greet(console, table, columns);
            }
            out.header(writer.header());
            isComplete = export(out);
        } finally {
            meter.end();
        }
        if (name != null) {
            console.say(
                    "%s rows exported to %s files in %s."
                            .formatted(meter.rows(), out.files(), meter.elapsed()));
        }
        reportAmbiguities(out);
        if (isComplete && !state.equals(states.read())) {
            throw new CopyFailure(
                    "%s.%s was replaced, or its columns or masks changed during the export; export it again"
                            .formatted(table.keyspace(), table.name()));
        }
    }

    /// Warns if an import would give other rows. The export is as requested, so it does not fail.
    private void reportAmbiguities(OrderedOutput out) {
        for (String column : writer.ambiguousColumns()) {
            console.warn(
                    "Warning: column %s has the value %s, which is also the null marker and would be imported as null: set another NULL"
                            .formatted(column, options.nullMarker));
        }
        Path stale = out.staleFile();
        if (stale != null) {
            console.warn(
                    "Warning: %s is not part of this export, but looks like its next file: move it and those with higher numbers away"
                            .formatted(stale));
        }
    }

    /// Returns whether all ranges were read.
    private boolean export(OrderedOutput out) throws IOException, InterruptedException {
        List<Range> ranges = ranges();
        int threads = Math.min(ranges.size(), Math.min(options.threads + 1, options.requestsMax));
        Parallel.export(
                ranges.size(),
                threads,
                i -> {
                    try {
                        export(i, ranges.get(i), out);
                        out.end(i);
                    } catch (IOException | RuntimeException | Error e) {
                        out.abort(); // later ranges may be waiting for this one
                        throw e;
                    }
                });
        if (rangesDone.get() < ranges.size()) {
            console.error(
                    "Exported %s ranges out of %s total ranges, some records might be missing"
                            .formatted(rangesDone.get(), ranges.size()));
        }
        return rangesDone.get() == ranges.size();
    }

    /// As in cqlsh, a range that fails is reported and the others continue.
    private void export(int number, Range range, OrderedOutput out)
            throws IOException, InterruptedException {
        RangeRetries retries = new RangeRetries(range);
        RangeScan scan = RangeScan.fixed(session, statement(range, select), retries);
        long rows = 0;
        try {
            while (scan.hasNext()) {
                if (out.isClosed()) {
                    return;
                }
                rows +=
                        scan.readPage(page -> {
                            Rows text = text(page);
                            if (out.add(number, text)) {
                                meter.add(text.count());
                            }
                            return 0;
                        });
            }
            rangesDone.incrementAndGet();
        } catch (RuntimeException e) {
            console.error(
                    "%s (permanently given up after %s rows and %s attempts)"
                            .formatted(problem(range, e), rows, retries.attempt));
        }
    }

    /// Retries a page after any failure, up to `MAXATTEMPTS`.
    private final class RangeRetries implements RangeScan.RetryPolicy {
        private final Range range;
        private int attempt;

        RangeRetries(Range range) {
            this.range = range;
        }

        @Override
        public AsyncResultSet run(Retries.Attempt<AsyncResultSet> page)
                throws InterruptedException {
            for (attempt = 1; ; attempt++) {
                try {
                    return page.run(attempt - 1);
                } catch (RuntimeException e) {
                    if (attempt >= options.attemptsMax) {
                        throw e;
                    }
                    console.warn(
                            "%s (will try again later attempt %s of %s)"
                                    .formatted(problem(range, e), attempt, options.attemptsMax));
                    Thread.sleep(BACKOFF.millis(attempt - 1));
                }
            }
        }
    }

    private String problem(Range range, RuntimeException failure) {
        Throwable cause =
                failure.getCause() instanceof ExecutionException wrapper
                        ? Objects.requireNonNullElse(wrapper.getCause(), wrapper)
                        : failure;
        return "Error for (%s, %s): %s".formatted(range.from, range.to, console.explain(cause));
    }

    private Rows text(AsyncResultSet page) throws IOException {
        StringBuilder text = new StringBuilder(page.remaining() * 64);
        int[] ends = new int[page.remaining()];
        int row = 0;
        for (Row values : page.currentPage()) {
            writer.row(values, text);
            ends[row++] = text.length();
        }
        return new Rows(text.toString(), row == ends.length ? ends : Arrays.copyOf(ends, row));
    }

    // ---- Ranges

    private SimpleStatement statement(Range range, String selected) {
        StringBuilder query = new StringBuilder(selected).append(" FROM ").append(table.cqlName());
        query.append(range.from == null && range.to == null ? "" : " WHERE ");
        if (range.from != null) {
            query.append(token).append(" > ").append(range.from);
        }
        query.append(range.from != null && range.to != null ? " AND " : "");
        if (range.to != null) {
            query.append(token).append(" <= ").append(range.to);
        }
        return SimpleStatement.newInstance(query.toString())
                .setConsistencyLevel(request.consistency())
                .setPageSize(options.pageRows)
                .setTimeout(Duration.ofSeconds(options.pageSeconds))
                .setIdempotent(true);
    }

    /// One if the table has little more than a page, or its tokens are no numbers.
    private List<Range> ranges() throws InterruptedException {
        Range all = new Range(options.beginToken, options.endToken);
        if (table.keyspace().startsWith(SYSTEM) || options.requestsMax == 1) {
            return List.of(all);
        }
        Object last = null;
        int rows = 0;
        try {
            AsyncResultSet page =
                    session.executeAsync(statement(all, "SELECT " + token))
                            .toCompletableFuture()
                            .get();
            if (!page.hasMorePages()) {
                return List.of(all);
            }
            for (Row row : page.currentPage()) {
                last = row.getObject(0);
                rows++;
            }
        } catch (ExecutionException _) {
            return List.of(all); // what is wrong will be said when it is read
        }
        if (!(last instanceof Long lastToken)) {
            return List.of(all);
        }
        long from = all.from == null ? Long.MIN_VALUE : all.from;
        long to = all.to == null ? Long.MAX_VALUE : all.to;
        double total = rows * ((double) to - from) / Math.max(1, lastToken - (double) from);
        int count =
                (int)
                        Math.clamp(
                                total / ((double) PAGES_PER_RANGE * options.pageRows),
                                1,
                                RANGES_MAX);
        return ranges(all, BigInteger.valueOf(from), BigInteger.valueOf(to), count);
    }

    private static List<Range> ranges(Range all, BigInteger from, BigInteger to, int count) {
        List<Range> ranges = new ArrayList<>(count);
        Long begin = all.from;
        for (int i = 1; i < count; i++) {
            long end = Partitioner.boundary(from, to, i, count).longValueExact();
            ranges.add(new Range(begin, end));
            begin = end;
        }
        ranges.add(new Range(begin, all.to));
        return ranges;
    }
}
