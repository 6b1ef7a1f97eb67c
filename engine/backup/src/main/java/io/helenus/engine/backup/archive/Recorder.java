package io.helenus.engine.backup.archive;

import io.helenus.commitlog.CommitLog;
import io.helenus.engine.backup.archive.format.ArchiveEvent;
import io.helenus.engine.backup.archive.format.ArchiveEvent.Cleanup;
import io.helenus.engine.backup.archive.format.ArchiveEvent.Downtime;
import io.helenus.engine.backup.archive.format.ArchiveEvent.FileSet;
import io.helenus.engine.backup.archive.format.ArchiveEvent.TableGap;
import io.helenus.engine.backup.archive.format.Catalog;
import io.helenus.engine.backup.archive.format.TimelineId;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.UnloggedChanges;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.write.ArrivalMarks;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records what happens on the node in its current [Timeline], and begins a new timeline when that cannot go on. Any
/// thread; does local I/O only. Locks are taken in this order: a table's file lock, the recorder, the timeline.
final class Recorder implements UnloggedChanges {
    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);

    private final ArchiveEnvironment environment;
    private final ArchiveDirectory directory;
    private final CommitLog log;
    private final LongAdder gaps = new LongAdder();

    /// Tables whose last import may not have reached their manifest before a crash.
    private final Set<UUID> doubtful = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Timeline timeline; // null until the node is in a cluster
    private volatile @Nullable ClusterState state;
    private ArchiveDirectory.@Nullable Saved saved;
    private @Nullable Timeline interrupted; // the last process's, if it cannot be continued
    private String startCause = "the node was not archiving";
    private long startPosition; // of the last timeline that this process has begun
    private boolean isRunning;

    /// Before the log is replayed, so that it keeps what the last process had not uploaded.
    Recorder(ArchiveEnvironment environment, CommitLog log) {
        this.environment = environment;
        this.log = log;
        directory =
                new ArchiveDirectory(
                        environment.storage().files(),
                        environment.directory(),
                        () -> hasLevel(FeatureLevel.APPENDED_EDITS));
        try {
            saved = directory.load();
        } catch (IOException | RuntimeException e) {
            LOG.error("Cannot read the archive's local state; the archive will have a gap", e);
            startCause = "the archive's local state was unreadable";
        }
        if (saved != null) {
            log.retainFrom(saved.progress().position());
        }
    }

    /// After the replay, and before any write.
    synchronized void start() {
        isRunning = true;
        ArchiveDirectory.Saved last = saved;
        saved = null;
        ClusterState known = state;
        if (last != null) {
            Timeline previous =
                    new Timeline(environment, directory, last.catalog(), last.progress());
            String obstacle = whyNotResumable(last, known);
            if (obstacle == null) {
                resume(previous);
            } else {
                LOG.warn("The archive has a gap: {}", obstacle);
                startCause = obstacle;
                interrupted = previous;
            }
        }
        if (known != null) {
            follow(known);
        }
    }

    private @Nullable String whyNotResumable(
            ArchiveDirectory.Saved last, @Nullable ClusterState known) {
        if (!last.location().equals(environment.store().location())) {
            return "the node archived to another location";
        }
        if (!last.catalog().timeline().host().equals(environment.hostId())
                || !log.isReadableFrom(last.progress().position())) {
            return "commit log segments were lost before their upload";
        }
        return known != null && MetadataEvents.contradicts(last.catalog(), known)
                ? "the metadata was replaced by an older copy"
                : null;
    }

    private void resume(Timeline resumed) {
        timeline = resumed;
        TableStatus.of(resumed.catalog())
                .forEach((id, status) -> {
                    TableStore table =
                            switch (environment.storage().lookup(id)) {
                                case Lookup.Open(TableStore open) -> open;
                                // The start that opens the table repeats this check.
                                case Lookup.Ended(_),
                                        Lookup.NotYetKnown(_),
                                        Lookup.Unavailable(_) ->
                                        null;
                            };
                    FileSet base = status.base();
                    long truncatedAt = table == null ? 0 : table.truncatedAtMicros() / 1_000;
                    if (table != null && base != null && base.truncatedAt() != truncatedAt) {
                        // The last process ended between a truncation and its event.
                        resumed.recordFiles(
                                FileSet.Kind.RESET,
                                table,
                                table.sstables(),
                                table.flushedPosition(),
                                truncatedAt);
                    }
                });
        resumed.pending().stream()
                .filter(set -> !set.isBase())
                .forEach(set -> doubtful.add(set.table()));
        long since = resumed.latestTime();
        resumed.record(time -> List.of(new Downtime(time, since)));
    }

    @Nullable Timeline timeline() {
        return timeline;
    }

    /// Release 1.2 could not finish such a base after a rollback.
    boolean mayReleaseLinks() {
        return hasLevel(FeatureLevel.RELEASED_ARCHIVE_LINKS);
    }

    boolean mayRotateHead() {
        return hasLevel(FeatureLevel.ARCHIVE_HEAD_ROTATION);
    }

    private boolean hasLevel(int level) {
        ClusterState known = state;
        return known != null && known.featureLevel() >= level;
    }

    boolean isMember(UUID host) {
        ClusterState known = state;
        return known == null
                || (known.node(host) != null && !known.operations().lost().contains(host));
    }

    boolean isDoubtful(UUID table) {
        return doubtful.contains(table);
    }

    long gaps() {
        return gaps.sum();
    }

    /// Takes a cluster state, before the node's tables change accordingly.
    synchronized void follow(ClusterState latest) {
        ClusterState known = state;
        if (known != null
                && known.clusterId().equals(latest.clusterId())
                && known.epoch() > latest.epoch()) {
            return;
        }
        state = latest;
        if (!isRunning) {
            return;
        }
        Timeline current = timeline;
        if (current == null || !current.id().cluster().equals(latest.clusterId())) {
            begin(latest, startCause, false);
        } else {
            current.record(time -> MetadataEvents.between(current.catalog(), latest, time));
        }
    }

    /// Ends a timeline where its uploads have ended, unless that has happened, and releases all that it holds.
    void restart(Timeline broken, String cause) {
        restart(broken, cause, false);
    }

    /// The same for a timeline that is behind what this node has archived.
    void fork(Timeline stale) {
        restart(stale, "the data directory was replaced by an older copy", true);
    }

    private synchronized void restart(Timeline broken, String cause, boolean isRollback) {
        if (isRunning && broken.equals(timeline)) {
            LOG.warn("The archive has a gap until new bases are uploaded: {}", cause);
            gaps.increment();
            begin(Objects.requireNonNull(state), cause, isRollback);
        }
    }

    private void begin(ClusterState latest, String cause, boolean isRollback) {
        Timeline previous = timeline == null ? interrupted : timeline;
        interrupted = null;
        if (previous != null) {
            previous.end();
        }
        long position = log.position();
        long now = environment.nowMillis();
        TimelineId id =
                new TimelineId(latest.clusterId(), environment.hostId(), environment.newId());
        List<ArchiveEvent> parent =
                previous != null
                                && previous.id().cluster().equals(id.cluster())
                                && previous.id().host().equals(id.host())
                                && latest.featureLevel() >= FeatureLevel.ARCHIVE_HISTORIES
                        ? List.of(previous.asParent(now, isRollback))
                        : List.of();
        Timeline next =
                new Timeline(
                        environment,
                        directory,
                        new Catalog(id, 0, now, cause, parent),
                        new Progress(position, position, now, 0));
        next.record(time -> MetadataEvents.between(next.catalog(), latest, time));
        timeline = next;
        startPosition = position;
        releaseLog(next);
    }

    /// Lets the commit log recycle what a timeline has read.
    synchronized void releaseLog(Timeline reader) {
        if (reader.equals(timeline)) {
            log.retainFrom(reader.progress().position());
            ArrivalMarks.release(log, reader.progress().position());
        }
    }

    /// Makes a table unrestorable from now until its next base, which becomes due.
    void recordGap(Timeline owner, UUID table, String cause) {
        LOG.warn(
                "The archive of table {} has a gap until a new base is uploaded: {}", table, cause);
        gaps.increment();
        owner.record(time -> List.of(new TableGap(time, table, cause)));
    }

    /// Gives up the upload of a file set.
    void abandon(Timeline owner, FileSet set, String cause) {
        if (!set.isSnapshot()) {
            gaps.increment();
        }
        owner.replace(set, Timeline.withoutFiles(set, cause));
    }

    @Override
    public synchronized void reset(TableStore table) {
        Timeline current = timeline;
        // A truncation that began in the previous timeline is covered by this one's first snapshot.
        if (current != null
                && statusOf(current, table) != null
                && table.flushedPosition() >= startPosition) {
            current.recordFiles(
                    FileSet.Kind.RESET,
                    table,
                    table.sstables(),
                    table.flushedPosition(),
                    Long.MAX_VALUE);
        }
    }

    @Override
    public synchronized void importing(TableStore table, Collection<SSTable> added) {
        Timeline current = timeline;
        TableStatus status = current == null ? null : statusOf(current, table);
        if (current != null && status != null && status.base() != null) {
            current.recordFiles(FileSet.Kind.IMPORT, table, added, 0, Long.MAX_VALUE);
        }
    }

    /// The ranges are computed under the lock, so an import for a range that is pending by now comes after the event.
    @Override
    public synchronized void cleaning(TableStore table, Supplier<List<TokenRange>> kept) {
        Timeline current = timeline;
        ClusterState known = state;
        if (current == null
                || known == null
                || known.featureLevel() < FeatureLevel.CLUSTER_ARCHIVE
                || statusOf(current, table) == null) {
            return;
        }
        long position = log.position();
        RangeSet removed = new RangeSet(kept.get()).complement();
        if (!removed.isEmpty()) {
            current.record(
                    time -> List.of(new Cleanup(time, table.name().id(), position, removed)));
        }
    }

    /// Records a table's SSTables as its new base, in the place of one that is still pending.
    ///
    /// @param flushedTo a position of the timeline up to which the table has been flushed
    void snapshot(Timeline owner, TableStore table, long flushedTo) {
        synchronized (table.tracker().fileLock()) {
            synchronized (this) {
                if (!table.isClosed() && statusOf(owner, table) != null) {
                    long position = Math.max(flushedTo, table.flushedPosition());
                    owner.pending().stream()
                            .filter(set ->
                                    set.isSnapshot() && set.table().equals(table.name().id()))
                            .forEach(stuck -> owner.replace(stuck, List.of()));
                    owner.recordFiles(
                            FileSet.Kind.SNAPSHOT,
                            table,
                            table.sstables(),
                            position,
                            Long.MAX_VALUE);
                    doubtful.remove(table.name().id());
                }
            }
        }
    }

    private static @Nullable TableStatus statusOf(Timeline timeline, TableStore table) {
        return TableStatus.of(timeline.catalog()).get(table.name().id());
    }

    /// Nothing is written to the data directory afterwards.
    synchronized void close() {
        isRunning = false;
        Timeline current = timeline;
        if (current != null) {
            current.end();
        }
    }
}
