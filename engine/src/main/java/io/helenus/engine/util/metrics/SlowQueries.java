package io.helenus.engine.util.metrics;

import io.helenus.engine.util.clock.MonotonicClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The slow query log. Writes each distinct slow statement to the node's log once for all its executions since the last
/// report, slowest first, and at most [#LINES_PER_MINUTE] lines per minute. It also keeps the latest [#RECENT_MAX]
/// distinct statements for the console. Any thread.
public final class SlowQueries {
    private static final Logger LOG = LoggerFactory.getLogger(SlowQueries.class);
    private static final int LINES_PER_MINUTE = 20;
    private static final int STATEMENTS_MAX = 200;
    private static final int RECENT_MAX = 100;
    private static final int TEXT_CHARS_MAX = 1_000;
    private static final double MICROS = TimeUnit.MILLISECONDS.toMicros(1);

    /// The slow executions of one statement.
    ///
    /// @param rows of the slowest one
    /// @param client of the slowest one
    /// @param ageMillis since the latest one
    public record Summary(
            String statement,
            long count,
            long maxMicros,
            int rows,
            String client,
            long ageMillis) {}

    /// Executions of one statement.
    private static final class Slow {
        long times;
        long slowestMicros;
        int rows;
        String client = "";
        long latestNanos;

        void add(String from, long micros, int rowCount) {
            times++;
            if (micros >= slowestMicros) {
                slowestMicros = micros;
                rows = rowCount;
                client = from;
            }
        }
    }

    private final long thresholdMicros;
    private final LineBudget lines;
    private final MonotonicClock nanoTime;

    // Guarded by this.
    private Map<String, Slow> statements = new LinkedHashMap<>();
    private long others;
    private final SequencedMap<String, Slow> recent = new LinkedHashMap<>();

    /// @param thresholdMicros that a statement may take; 0 for any time
    public SlowQueries(long thresholdMicros, MonotonicClock nanoTime) {
        this.thresholdMicros = thresholdMicros == 0 ? Long.MAX_VALUE : thresholdMicros;
        this.nanoTime = nanoTime;
        lines = new LineBudget(LINES_PER_MINUTE, nanoTime);
    }

    /// Whether that is too long.
    public boolean isSlow(long micros) {
        return micros >= thresholdMicros;
    }

    /// @param text without what must not be in a log
    /// @param rows that were returned or written
    public void add(String text, String client, long micros, int rows) {
        addLine(LogText.line(text, TEXT_CHARS_MAX), client, micros, rows);
    }

    private synchronized void addLine(String key, String client, long micros, int rows) {
        remember(key, client, micros, rows);
        Slow slow = statements.get(key);
        if (slow == null) {
            if (statements.size() >= STATEMENTS_MAX) {
                others++;
                return;
            }
            slow = new Slow();
            statements.put(key, slow);
        }
        slow.add(client, micros, rows);
    }

    private void remember(String key, String client, long micros, int rows) {
        Slow slow = recent.computeIfAbsent(key, _ -> new Slow());
        slow.add(client, micros, rows);
        slow.latestNanos = nanoTime.getAsLong();
        recent.putLast(key, slow);
        if (recent.size() > RECENT_MAX) {
            recent.pollFirstEntry();
        }
    }

    /// The latest first.
    public synchronized List<Summary> recent() {
        long now = nanoTime.getAsLong();
        List<Summary> summaries = new ArrayList<>();
        recent.reversed()
                .forEach((statement, slow) ->
                        summaries.add(
                                new Summary(
                                        statement,
                                        slow.times,
                                        slow.slowestMicros,
                                        slow.rows,
                                        slow.client,
                                        TimeUnit.NANOSECONDS.toMillis(now - slow.latestNanos))));
        return summaries;
    }

    /// 0 if no statement counts as slow.
    public long thresholdMicros() {
        return thresholdMicros == Long.MAX_VALUE ? 0 : thresholdMicros;
    }

    /// Writes what has come since the last call, as far as the budget allows; the rest waits. To be called
    /// every few seconds.
    public void tick() {
        List<Map.Entry<String, Slow>> told = take();
        for (Map.Entry<String, Slow> entry : told) {
            Slow slow = entry.getValue();
            LOG.info(
                    "Slow: {} ms, {} rows, client {}{}: {}",
                    String.format(Locale.ROOT, "%.1f", slow.slowestMicros / MICROS),
                    slow.rows,
                    slow.client,
                    slow.times == 1 ? "" : ", the slowest of " + slow.times,
                    UserText.statement(entry.getKey()));
        }
        long more = takeOthers();
        if (more > 0) {
            LOG.info("Slow: {} more distinct statements", more);
        }
    }

    // Nothing is written under the lock, which event loops take.

    private synchronized long takeOthers() {
        if (others == 0 || !lines.take()) {
            return 0;
        }
        long more = others;
        others = 0;
        return more;
    }

    private synchronized List<Map.Entry<String, Slow>> take() {
        if (statements.isEmpty()) {
            return List.of();
        }
        List<Map.Entry<String, Slow>> slowest = new ArrayList<>(statements.entrySet());
        slowest.sort(
                Comparator.comparingLong(
                                (Map.Entry<String, Slow> entry) -> entry.getValue().slowestMicros)
                        .reversed());
        List<Map.Entry<String, Slow>> told = new ArrayList<>();
        for (Map.Entry<String, Slow> entry : slowest) {
            if (!lines.take()) {
                break;
            }
            told.add(entry);
            statements.remove(entry.getKey());
        }
        return told;
    }
}
