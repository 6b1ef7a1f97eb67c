package io.helenus.engine.maintenance.failover;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.replication.changefeed.capture.ChangeCapture;
import io.helenus.engine.replication.relay.FeedLane;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.changefeed.ChangeLogWriter;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.changefeed.RegionTag;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Restores the change log of a table that is global, or that only the returning data centre stores. The rows keep their ids, so
/// several copies and repeated merges add each change once, and the positions of that data centre's consumers stay valid. Its
/// methods block.
///
/// @param source the table in the copy
/// @param target the table in the cluster, which has a change log
record FeedMerge(
        CopyMerge.Environment node,
        SSTableMerge merge,
        Copy copy,
        TableSchema source,
        TableSchema target) {
    /// @param files of the copy's log; null if it lacks them
    /// @param rows what was merged into the table
    /// @param newestMicros the highest timestamp among these rows
    void restore(@Nullable List<Path> files, SSTableMerge.Source rows, long newestMicros)
            throws IOException {
        TableSchema log = source.changeLog();
        // In a copy of an older level, the relay has moved past the changes that it lacks.
        boolean isUsable =
                rows.isOnlyCopy()
                        || copy.state().featureLevel() >= FeatureLevel.MERGEABLE_CHANGE_LOGS;
        if (files == null || log == null || !log.id().equals(log().id()) || !isUsable) {
            reportGap(false);
            return;
        }
        SSTableMerge.Mutations more =
                sink -> {
                    rows.unfinished()
                            .forEach(mutation -> {
                                int mark = ChangeMark.find(mutation, 0, mutation.length);
                                if (mark != ChangeMark.NONE
                                        && ChangeMark.time(mutation, mark)
                                                != ChangeMark.UNSTAMPED) {
                                    sink.accept(rowOf(mutation, mark));
                                }
                            });
                    if (!rows.isOnlyCopy() && newestMicros > oldestMicros()) {
                        for (ByteWriter row :
                                FeedLane.timestampFloor(
                                        merge.open(target),
                                        merge.open(log),
                                        node.datacenter(),
                                        newestMicros)) {
                            sink.accept(row.toArray());
                        }
                    }
                };
        if (write(log, files, rows.ranges(), more).damage() != null) {
            reportGap(false);
        }
    }

    /// Makes consumers read the table again, when the data centre is back.
    ///
    /// @param isOwnFeedOnly whether only the consumers in this region have to, because its feed has writes that were not merged
    void reportGap(boolean isOwnFeedOnly) throws IOException {
        MutationBatch event = ChangeCapture.rewindEvent(merge.open(target));
        long now = node.storage().wallMicros();
        SSTableMerge.Mutations rows =
                sink -> {
                    for (int i = 0; i < event.count(); i++) {
                        if (isOwnFeedOnly) {
                            ChangeMark.relay(event.mutation(i), RegionTag.of(node.datacenter()));
                        }
                        byte[] mutation = event.mutation(i).toArray();
                        int mark = ChangeMark.find(mutation, 0, mutation.length);
                        ChangeMark.stamp(
                                mutation, mark, now, copy.hostId().getLeastSignificantBits());
                        sink.accept(rowOf(mutation, mark));
                    }
                };
        var _ = write(log(), List.of(), RangeSet.ALL, rows);
    }

    private TableSchema log() {
        return Objects.requireNonNull(target.changeLog());
    }

    private byte[] rowOf(byte[] mutation, int mark) {
        return new ChangeLogWriter(target, null)
                .rowOf(mutation, 0, mark, mutation.length)
                .toArray();
    }

    private long oldestMicros() {
        return node.storage().wallMicros()
                - TimeUnit.SECONDS.toMicros(target.options().changeFeed().storedSeconds());
    }

    private SSTableMerge.Outcome write(
            TableSchema log, List<Path> files, RangeSet ranges, SSTableMerge.Mutations more)
            throws IOException {
        return merge.write(
                new SSTableMerge.Source(log, files, ranges, more, this::oldestMicros, false),
                log(),
                node.cluster().state().schema().epoch());
    }
}
