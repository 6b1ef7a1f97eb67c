package io.helenus.engine.replication.changefeed.capture;

import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeKind;
import io.helenus.engine.storage.changefeed.ChangeLogWriter;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.changefeed.ChangeMark.Details;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Appends unstamped change marks to the mutations of tables that have a change feed, and leaves the others alone.
public final class ChangeCapture {
    /// Older releases would reject a new kind, so the index tells the two causes of a `load` event apart.
    private static final int REWIND_INDEX = 1;

    private static final int AFTER_TRUNCATION_INDEX = 2;

    private static final Logger LOG = LoggerFactory.getLogger(ChangeCapture.class);

    /// Left free in a commit log record, for its header and a Paxos commit marker with the longest partition key.
    private static final int RECORD_RESERVE_BYTES = 66 << 10;

    /// Of the rows that the range and partition deletions of one request read for their images.
    private static final int COVERED_BYTES_MAX = 1 << 20;

    private ChangeCapture() {}

    /// Marks the only mutation of a request to a table without images.
    ///
    /// @throws CqlException if the mutation and its change do not fit into a commit log record
    public static void mark(ReplicatedTable table, ByteWriter mutation) {
        if (table.changeFeed().isEnabled()) {
            int deltaBytes = mutation.length();
            ChangeMark.append(mutation, 0, Details.WRITE.in(FeedScope.ofWrites(table), false));
            requireFits(
                    table, (long) deltaBytes + mutation.length() + ChangeLogWriter.OVERHEAD_BYTES);
        }
    }

    /// Marks the mutations of a request.
    ///
    /// @param reads opens the rows as they are before the request; called only for tables with images
    /// @param nowSeconds decides which cells of the images have expired
    /// @param transaction null if the request is none
    /// @param client receives at most one warning
    /// @throws CqlException if a read fails, or if the mutations and their changes do not fit into a commit log record
    public static void mark(
            MutationBatch batch,
            Function<ReadCommand, RowAccess> reads,
            long nowSeconds,
            @Nullable UUID transaction,
            Consumer<String> client) {
        int changes = 0;
        long writtenBytes = 0;
        for (int i = 0; i < batch.count(); i++) {
            changes += batch.table(i).changeFeed().isEnabled() ? 1 : 0;
            writtenBytes += batch.mutation(i).length();
        }
        if (changes == 0) {
            return;
        }
        long bytes = 0;
        long coveredBytes = 0;
        String warning = null;
        int index = 0;
        for (int i = 0; i < batch.count(); i++) {
            ReplicatedTable table = batch.table(i);
            ByteWriter mutation = batch.mutation(i);
            ChangeFeedOption feed = table.changeFeed();
            bytes += mutation.length();
            if (feed.isEnabled()) {
                RowImages images =
                        feed.hasImages()
                                ? RowImages.read(
                                        table,
                                        mutation,
                                        reads,
                                        nowSeconds,
                                        coveredBytesMax(table, writtenBytes) - coveredBytes)
                                : null;
                if (images != null) {
                    coveredBytes += images.coveredBytes();
                    warning = warning == null ? images.warning() : warning;
                }
                Details details =
                        new Details(
                                ChangeKind.WRITE,
                                transaction,
                                changes,
                                images != null ? images.before() : null,
                                images != null ? images.after() : null);
                ChangeMark.append(mutation, index++, details.in(FeedScope.ofWrites(table), false));
                bytes += mutation.length() + ChangeLogWriter.OVERHEAD_BYTES;
            }
            requireFits(table, bytes);
        }
        batch.mutationsChanged();
        if (warning != null) {
            LOG.warn("{}", warning);
            client.accept(warning);
        }
    }

    /// A small part of what the commit log record has left beside the writes and their copies.
    private static long coveredBytesMax(ReplicatedTable table, long writtenBytes) {
        return Math.min(
                COVERED_BYTES_MAX,
                (table.store().engine().recordBytesMax() - 2 * writtenBytes) / 8);
    }

    /// A replica that could not write the record would fail every replay of a hint or an accepted Paxos proposal.
    static void requireFits(ReplicatedTable table, long bytes) {
        int recordBytes = table.store().engine().recordBytesMax();
        int limit = recordBytes - Math.min(RECORD_RESERVE_BYTES, recordBytes / 8);
        if (bytes > limit) {
            throw CqlException.invalid(
                    "The write to %s takes at least %s bytes with its copy and row images in the change feed, but the limit is %s"
                            .formatted(table.store(), bytes, limit));
        }
    }

    /// The mutations that record an event. They have the same index, so a consumer sees it once. They name no column, so the
    /// incarnation serves as their epoch.
    public static MutationBatch event(ReplicatedTable table, ChangeKind kind) {
        return event(new MutationBatch(), table, kind, 0);
    }

    /// A `truncate` event, and a `load` event that makes consumers read the rows that were written since the truncation.
    public static MutationBatch lateTruncation(ReplicatedTable table) {
        return event(
                event(table, ChangeKind.TRUNCATE), table, ChangeKind.LOAD, AFTER_TRUNCATION_INDEX);
    }

    /// The `load` event that says that consumers may have missed changes, as after a rewind of the change clock.
    public static MutationBatch rewindEvent(ReplicatedTable table) {
        return event(new MutationBatch(), table, ChangeKind.LOAD, REWIND_INDEX);
    }

    /// What makes up for an event that a consumer has missed.
    public static MutationBatch repeatedEvent(ReplicatedTable table, ChangeKind kind, ChangeId id) {
        return kind == ChangeKind.TRUNCATE
                ? lateTruncation(table)
                : event(new MutationBatch(), table, kind, id.index());
    }

    /// An event of this class for the consumers in this region only, which no other region relays.
    ///
    /// @param tokens of the consumers that have to see it
    public static MutationBatch relayed(MutationBatch event, TokenRange tokens) {
        MutationBatch relayed = new MutationBatch();
        for (int i = 0; i < event.count(); i++) {
            ByteWriter mutation = event.mutation(i);
            if (tokens.contains(ChangeMark.token(mutation.array(), 0, mutation.length()))) {
                ChangeMark.relay(mutation, FeedScope.ofReads(event.table(i)));
                relayed.add(event.table(i), mutation);
            }
        }
        return relayed;
    }

    public static boolean isRewindEvent(ChangeKind kind, ChangeId id) {
        return kind == ChangeKind.LOAD && id.index() == REWIND_INDEX;
    }

    private static MutationBatch event(
            MutationBatch batch, ReplicatedTable table, ChangeKind kind, int index) {
        for (long token : eventTokens(table.replicas())) {
            byte[] key = ChangeStreams.partitionKey(token);
            ByteWriter mutation =
                    new MutationWriter(new ByteWriter())
                            .begin(table.incarnation(), token, key, 0, key.length)
                            .finish();
            ChangeMark.append(
                    mutation, index, Details.of(kind).in(FeedScope.ofWrites(table), false));
            batch.add(table, mutation);
        }
        return batch;
    }

    /// One token in each bucket, so that a consumer of any token range sees the event, and one of each replica set, so that
    /// the event is ordered with the writes of every partition whatever the clocks are.
    private static Set<Long> eventTokens(TableReplicas placement) {
        Set<Long> tokens = new TreeSet<>();
        for (int bucket = 0; bucket < ChangeStreams.BUCKETS; bucket++) {
            tokens.add(ChangeStreams.endOfBucket(bucket));
        }
        if (!placement.areHereOnly()) {
            Set<ReplicaSet> reached = new HashSet<>(); // never iterated
            tokens.forEach(token -> reached.add(placement.of(token)));
            placement.segments((replicas, lastToken) -> {
                if (reached.add(replicas)) {
                    tokens.add(lastToken);
                }
            });
        }
        return tokens;
    }
}
