package io.helenus.engine.query.processor;

import io.helenus.cql.shape.StatementShape;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.query.LiteralValues;
import io.helenus.engine.query.Tables;
import io.helenus.engine.query.statement.Statement;
import io.helenus.engine.query.statement.StatementBinder;
import io.helenus.engine.query.term.LiteralSlots;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.util.budget.Charge;
import io.helenus.engine.util.budget.MeasuringAccount;
import io.helenus.engine.util.shortcut.Shortcut;
import io.helenus.engine.util.shortcut.Shortcuts;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Binds unprepared statements with one cached plan for each [StatementShape]. Any thread.
///
/// It reports no errors of a statement: whatever does not fit is left to [StatementBinder]. The cache belongs to one schema,
/// is bounded by memory, and evicts with the clock algorithm.
final class SharedPlans {
    private static final long BYTES_MAX = 16 << 20;
    private static final int ENTRY_BYTES = 2048;
    private static final int SEEN_SLOTS = 4096;

    private record Key(@Nullable String keyspace, String shape) {}

    private static final class Entry {
        final Key key;

        /// Null if statements of this shape cannot share a plan.
        final Statement.@Nullable Bound plan;

        final LiteralSlots slots;
        final long bytes;
        volatile boolean isUsed;

        Entry(Key key, Statement.@Nullable Bound plan, LiteralSlots slots, long bytes) {
            this.key = key;
            this.plan = plan;
            this.slots = slots;
            this.bytes = bytes;
        }
    }

    private static final class Cache {
        final Schema schema;
        final Map<Key, Entry> entries = new ConcurrentHashMap<>();

        // Guarded by this.
        private final Queue<Entry> clock = new ArrayDeque<>();
        private long bytes;

        Cache(Schema schema) {
            this.schema = schema;
        }

        synchronized void add(Entry entry, long bytesMax) {
            if (entry.bytes > bytesMax / 4 || entries.putIfAbsent(entry.key, entry) != null) {
                return;
            }
            bytes += entry.bytes;
            for (int chances = clock.size(); bytes > bytesMax; chances--) {
                Entry oldest = clock.remove();
                if (oldest.isUsed && chances > 0) {
                    oldest.isUsed = false;
                    clock.add(oldest);
                } else {
                    entries.remove(oldest.key);
                    bytes -= oldest.bytes;
                }
            }
            clock.add(entry);
        }
    }

    private final Tables tables;
    private final Shortcuts shortcuts;
    private final long bytesMax;

    /// Hashes of recent misses. A shape is cached on its second miss, so that unique ones evict nothing. Races are harmless.
    private final int[] seen = new int[SEEN_SLOTS];

    private volatile @Nullable Cache current;

    SharedPlans(Tables tables, Shortcuts shortcuts, long bytesMax) {
        this.tables = tables;
        this.shortcuts = shortcuts;
        this.bytesMax = Math.min(bytesMax, BYTES_MAX);
    }

    /// @return null if the caller has to parse and bind the statement; then no memory stays charged
    Statement.@Nullable Bound bind(Schema schema, @Nullable String keyspace, String text) {
        if (!shortcuts.isEnabled(Shortcut.SHARED_PLANS)) {
            return null;
        }
        try (MeasuringAccount charged = new MeasuringAccount()) {
            StatementShape shape = StatementBinder.scan(text);
            if (shape != null) {
                Entry entry = entry(cacheOf(schema), new Key(keyspace, shape.key()), shape);
                LiteralValues literals = entry.plan == null ? null : entry.slots.serialize(shape);
                if (entry.plan != null && literals != null) {
                    return entry.plan.with(literals);
                }
            }
            Charge.refund(charged.bytes());
            return null;
        }
    }

    @SuppressWarnings("ReferenceEquality") // plans refer to the tables of this very schema
    private Cache cacheOf(Schema schema) {
        Cache cache = current;
        if (cache == null || cache.schema != schema) {
            cache = new Cache(schema);
            current = cache;
        }
        return cache;
    }

    private Entry entry(Cache cache, Key key, StatementShape shape) {
        Entry entry = cache.entries.get(key);
        if (entry != null) {
            if (!entry.isUsed) {
                entry.isUsed = true;
            }
            return entry;
        }
        entry = plan(cache.schema, key, shape);
        if (wasSeen(key)) {
            cache.add(entry, bytesMax);
        }
        return entry;
    }

    /// Each hash has two slots, so that two shapes that alternate do not keep each other out.
    private boolean wasSeen(Key key) {
        int hash = key.shape.hashCode();
        int slot = (hash ^ hash >>> 16) & (SEEN_SLOTS - 2);
        if (seen[slot] == hash || seen[slot + 1] == hash) {
            return true;
        }
        seen[slot + 1] = seen[slot];
        seen[slot] = hash;
        return false;
    }

    private Entry plan(Schema schema, Key key, StatementShape shape) {
        StatementShape.Template template = shape.template();
        LiteralSlots slots = new LiteralSlots(shape, template);
        try (MeasuringAccount size = new MeasuringAccount()) {
            Statement.Bound plan = null;
            try {
                Statement.Bound bound =
                        StatementBinder.bindTemplate(
                                schema, tables, key.keyspace, template.text(), slots);
                plan = slots.areShareable() && isOnStoredRows(bound.statement()) ? bound : null;
            } catch (CqlException e) {
                if (e.code() != ErrorCode.INVALID && e.code() != ErrorCode.SYNTAX_ERROR) {
                    throw e;
                }
            }
            int keyChars = key.shape.length() + (key.keyspace == null ? 0 : key.keyspace.length());
            return new Entry(key, plan, slots, ENTRY_BYTES + 2L * keyChars + size.bytes());
        }
    }

    private static boolean isOnStoredRows(Statement statement) {
        return statement instanceof Statement.Read
                || statement instanceof Statement.Write
                || statement instanceof Statement.Batch;
    }
}
