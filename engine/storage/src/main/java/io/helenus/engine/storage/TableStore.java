package io.helenus.engine.storage;

import io.helenus.engine.storage.coverage.Coverage;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.storage.directory.OrphanFiles;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.incarnation.Incarnation;
import io.helenus.engine.storage.index.IndexParts;
import io.helenus.engine.storage.index.TableIndexes;
import io.helenus.engine.storage.lifecycle.Tracker;
import io.helenus.engine.storage.lifecycle.View;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.manifest.Manifest;
import io.helenus.engine.storage.manifest.ManifestEdit;
import io.helenus.engine.storage.manifest.ManifestFile;
import io.helenus.engine.storage.manifest.MissingRanges;
import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.verification.TableVerification;
import io.helenus.engine.util.metrics.TableMetrics;
import io.helenus.sstable.file.SSTableOptions;
import io.helenus.sstable.file.SSTableVersionException;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.window.TimeWindows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One table's data on this node: the entry point for its reads, flushes, truncations and changes of files. Its [Tracker]
/// has the memtables and SSTables, and the locks under which they change. Any thread may read and write.
public final class TableStore {
    /// The log of a table's change feed. Any thread.
    public interface ChangeLog {
        /// @throws IllegalStateException if the log could not be opened
        TableStore store();

        boolean isOpen();

        /// Whether the table has no clustering columns, so that deleting a row is deleting its partition.
        boolean hasOneRowPerPartition();

        /// The mutation of the log that records a marked mutation of the table.
        ///
        /// @param mark the offset of the change mark, which reaches to `end`
        ByteWriter rowOf(byte[] mutation, int offset, int mark, int end);
    }

    // Constant after construction.
    private final StorageEngine engine;
    private final StorageFiles files;
    private final Manifest manifest;
    private final Tracker tracker;
    private final OrphanFiles remains;
    private final TableFlusher flusher;
    private final TableIndexes indexes;
    private final IndexParts parts;
    private final DamagedFiles damaged;
    private final Coverage coverage;
    private final SnapshotWriter copies;
    private final TableVerification verification;
    private final Incarnation incarnation;
    private final long idHigh;
    private final long idLow;

    private final TableMetrics metrics = new TableMetrics();
    private final Ingestion ingestion = new Ingestion(this);
    final Lookup<TableStore> asOpen = new Lookup.Open<>(this);

    private volatile long truncatedNanos; // valid if the next is true
    private volatile boolean isTruncated;
    private volatile TableName name;
    private volatile TableSettings settings;
    private volatile @Nullable AttachedViews followers;
    private volatile @Nullable ChangeLog changeLog;
    private volatile boolean mayHaveUnlogged; // since it was opened

    /// @param initial what the manifest says from the beginning, if there is none yet
    TableStore(StorageEngine engine, TableName name, TableSettings settings, ManifestEdit initial)
            throws IOException {
        this.engine = engine;
        this.name = name;
        this.settings = settings;
        mayHaveUnlogged = !settings.durableWrites();
        files = engine.files();
        Path directory = name.directoryIn(engine.options().dataDirectory());
        files.createDirectories(directory);
        remains = new OrphanFiles(files, directory);
        manifest = Manifest.open(files, directory, name.id(), initial);
        incarnation = new Incarnation(manifest.incarnation(), engine::nanoTime);
        idHigh = name.id().getMostSignificantBits();
        idLow = name.id().getLeastSignificantBits();
        TableEvents events = new TableEvents(this, engine);
        tracker =
                new Tracker(
                        engine.resources(),
                        directory,
                        manifest,
                        engine::mayAppendEdits,
                        events,
                        createMemtable());
        flusher = new TableFlusher(this);
        parts = new IndexParts(tracker, events);
        indexes = new TableIndexes(tracker, events, parts);
        coverage = new Coverage(tracker, name.id(), engine.coverage());
        damaged = new DamagedFiles(this, files, parts, remains);
        copies = new SnapshotWriter(this, files);
        verification =
                new TableVerification(
                        tracker, name.id(), flusher::isTruncating, engine::mayAppendEdits);
    }

    /// Opens the files that the manifest names and puts aside those that it does not. If it fails, nothing
    /// stays open.
    ///
    /// @throws SSTableVersionException if a later release wrote one; nothing is changed then
    void load() throws IOException {
        List<SSTable> opened = new ArrayList<>();
        try {
            damaged.load();
            for (ManifestFile file : manifest.files()) {
                SSTable sstable = SSTable.open(this, file);
                opened.add(sstable);
                parts.open(sstable, file.components());
                if (sstable.damage() instanceof SSTableVersionException newer) {
                    throw newer;
                }
            }
            engine.registry().reportUnknown(name, damaged.recoverUnlisted());
            verification.load(opened);
        } catch (IOException | RuntimeException e) {
            opened.forEach(SSTable::closeUnused);
            manifest.close();
            throw e;
        }
        tracker.swap(List.of(), List.of(), opened);
    }

    // ---- What it is

    public TableName name() {
        return name;
    }

    /// The directory keeps the name with which the table was opened.
    public void rename(String table) {
        name = new TableName(name.id(), name.keyspace(), table);
    }

    public Path directory() {
        return tracker.directory();
    }

    public StorageEngine engine() {
        return engine;
    }

    public TableMetrics metrics() {
        return metrics;
    }

    public TableSettings settings() {
        return settings;
    }

    /// Takes effect with the next write and the next file.
    public void alter(TableSettings changed) {
        mayHaveUnlogged |= !changed.durableWrites();
        engine.flushScheduler().watch(this); // also before the first unlogged write
        settings = changed;
        engine.flushScheduler().watch(this);
    }

    /// What has to be written along with it; null if nothing has.
    public @Nullable AttachedViews followers() {
        return followers;
    }

    /// From now on writes are refused that were begun without these. What was applied before is in the table when a
    /// [#flush] that begins now has ended.
    ///
    /// @param changed null if nothing follows it any more
    public void followedBy(@Nullable AttachedViews changed) {
        followers = changed;
    }

    /// Null unless the table has a change feed.
    public @Nullable ChangeLog changeLog() {
        return changeLog;
    }

    /// From now on a mutation with a change mark is written together with its row in this log.
    public void logChangesTo(@Nullable ChangeLog log) {
        changeLog = log;
    }

    /// Has all of the table have parts of the indexes in its settings.
    public TableIndexes indexes() {
        return indexes;
    }

    /// Which of its data repair has verified.
    public TableVerification verification() {
        return verification;
    }

    boolean mayHaveUnlogged() {
        return mayHaveUnlogged;
    }

    long idHigh() {
        return idHigh;
    }

    long idLow() {
        return idLow;
    }

    public Tracker tracker() {
        return tracker;
    }

    public Coverage coverage() {
        return coverage;
    }

    public DamagedFiles damaged() {
        return damaged;
    }

    public TableFlusher flusher() {
        return flusher;
    }

    public boolean isClosed() {
        return tracker.isClosed();
    }

    @Override
    public String toString() {
        return name.toString();
    }

    // ---- Reading and writing

    /// Pins the table as it is now. The view is pooled in the context: close it, in its thread.
    public ReadView read(ReadContext context) {
        return context.open(this);
    }

    /// Enters the write group of the active memtable; who applies to it leaves that.
    Memtable enterWrite() {
        while (true) {
            if (isClosed()) {
                throw new IllegalStateException("Table " + name + " is closed");
            }
            Memtable active = tracker.view().active();
            if (active.group().enter()) {
                return active;
            }
            // It was closed after a new one had been put into the view.
            Thread.onSpinWait();
        }
    }

    /// Whether there is nothing unflushed, and nothing in the log that would be replayed.
    public boolean isClean() {
        View now = tracker.view();
        return now.memtables.length == 1
                && now.active().isEmpty()
                && tracker.replayable().isEmpty();
    }

    /// Bytes of all memtables.
    public long memtableBytes() {
        return tracker.view().memtableBytes();
    }

    /// Of all memtables; about right. One that several have counts several times.
    public long memtablePartitions() {
        return tracker.view().memtablePartitions();
    }

    /// As [#memtablePartitions], for rows and collection elements.
    public long memtableEntries() {
        return tracker.view().memtableEntries();
    }

    /// How many entries have been written since the last memtable switch.
    public long recentEntryWrites() {
        return tracker.view().active().entryWrites();
    }

    /// The log position up to which all is in SSTables.
    public long flushedPosition() {
        return manifest.replayPosition();
    }

    /// When it was truncated last, in microseconds; 0 for never.
    public long truncatedAtMicros() {
        return manifest.truncatedAtMicros();
    }

    /// The same for deciding by time whether a write predates a truncation. 0 once the table has an incarnation: a
    /// node that was down empties the table long after the `TRUNCATE`.
    public long legacyTruncatedAtMicros() {
        long micros = truncatedAtMicros();
        return hasEnded(0) ? 0 : micros;
    }

    /// Whether [#truncate] has emptied it within some time, as far as this process knows.
    public boolean isTruncatedWithin(long nanos) {
        return isTruncated && engine.nanoTime() - truncatedNanos <= nanos;
    }

    void recordTruncationTime() {
        truncatedNanos = engine.nanoTime();
        isTruncated = true;
    }

    /// Whether a truncation has been requested and has not completed.
    public boolean isTruncating() {
        return flusher.isTruncating();
    }

    // ---- Incarnations

    /// The incarnation of the stored rows. Take it before reading rows that are to be written elsewhere, and use it as
    /// the schema epoch of their mutations.
    public long incarnation() {
        return incarnation.stored();
    }

    /// Whether a schema epoch belongs to an earlier incarnation.
    public boolean hasEnded(long schemaEpoch) {
        return incarnation.hasEnded(schemaEpoch);
    }

    /// Whether a mutation belongs to an earlier incarnation, so that storage discards it.
    public boolean discards(byte[] mutation, int offset, int length) {
        return incarnation.discards(mutation, offset, length);
    }

    /// Whether it is discarded, and the `TRUNCATE` or `DROP` that ended its incarnation may have returned.
    boolean isStale(byte[] mutation, int offset, int length) {
        return incarnation.isStale(mutation, offset, length);
    }

    /// Ends the current incarnation: discards its mutations from now on, and removes its rows. Does not block. No
    /// mutation of the new incarnation may be written until the result is complete. If that fails, the old rows are
    /// still readable, and the caller must not serve them.
    public CompletableFuture<Void> beginIncarnation(long schemaEpoch) {
        incarnation.endBefore(schemaEpoch);
        return flusher.beginIncarnation(schemaEpoch, () -> incarnation.emptied(schemaEpoch));
    }

    public Ingestion ingestion() {
        return ingestion;
    }

    // ---- Flush, truncate

    /// Writes all that was applied before this call to an SSTable. Does not block: the work runs on
    /// the storage's executor.
    public CompletableFuture<Void> flush() {
        return flusher.flush();
    }

    /// Removes all that was applied before this call. What is applied later stays, also over a restart.
    /// Does not block.
    public CompletableFuture<Void> truncate() {
        return truncate(List.of());
    }

    /// The same, and notes durably that other tables are to be truncated, too, until [#endTruncations].
    public CompletableFuture<Void> truncate(List<UUID> others) {
        return flusher.truncate(others);
    }

    /// Those that were to be truncated, too, and may not have been when the last process ended.
    public List<UUID> truncationsToFollow() {
        return manifest.truncationsToFollow();
    }

    /// The other tables have been truncated.
    public void endTruncations() throws IOException {
        synchronized (tracker.fileLock()) {
            if (!isClosed()) {
                manifest.append(new ManifestEdit().truncationsToFollow(List.of()));
            }
        }
    }

    CountedMemtable createMemtable() {
        return engine.budgets().memtables().newMemtable(engine.nanoTime(), settings.indexes());
    }

    // ---- Files: for compaction, streaming, repair and tools

    /// Those that are in the table now, the ones with the newest data first. Read them through a
    /// [ReadView], which keeps them open.
    public List<SSTable> sstables() {
        return SSTable.listOf(tracker.view());
    }

    /// Whether it has so many small SSTables that they are no longer split by time window. Files that have ended at the size limit do
    /// not count, because no merge would make them fewer.
    public boolean hasTooManySmallFiles() {
        View view = tracker.view();
        long small = engine.budgets().volume().fileBytes() / 8;
        return view.sstables.length >= TimeWindows.SSTABLES_MAX
                && sstables().stream().filter(file -> file.bytesAsRows() < small).count()
                        >= TimeWindows.SSTABLES_MAX;
    }

    /// Reserves files for one compaction, all or none: if one is reserved, or no longer in the table,
    /// nothing happens. They stay open until they are given back.
    public boolean reserve(Collection<SSTable> wanted) {
        return tracker.reserve(wanted);
    }

    public void unreserve(Collection<SSTable> given) {
        tracker.unreserve(given);
    }

    /// Keeps files open that are in the table now, until [SSTable#release].
    ///
    /// @return those of `wanted` that still are
    public List<SSTable> retain(Collection<SSTable> wanted) {
        return tracker.retain(wanted);
    }

    public boolean isPurgingSuspended() {
        return !coverage.permits(Purpose.PURGE);
    }

    public boolean isReserved(SSTable sstable) {
        return tracker.isReserved(sstable);
    }

    /// A number for a new file.
    long takeGeneration() {
        synchronized (manifest) { // or it could fall into the unit of a FragmentSet
            return manifest.takeGeneration(engine.generations().next(manifest.nextGeneration()));
        }
    }

    /// Starts a new file of this table.
    public SSTableDraft newDraft(SSTableOptions options) throws IOException {
        return new SSTableDraft(this, files, takeGeneration(), options);
    }

    /// Takes files of a snapshot, a backup or another cluster into the table.
    public TableImport importer() {
        return new TableImport(this, files);
    }

    /// Begins to take in a file that comes from elsewhere.
    public IncomingFile receive() throws IOException {
        return new IncomingFile(this, files, takeGeneration());
    }

    /// Starts a new file that may have to wait for others before it comes into the table: should the
    /// node end meanwhile, it is deleted at the next start.
    public SSTableDraft newAnnouncedDraft(SSTableOptions options) throws IOException {
        return announce(takeGeneration(), options);
    }

    SSTableDraft announce(long generation, SSTableOptions options) throws IOException {
        manifest.append(new ManifestEdit().announce(generation));
        return new SSTableDraft(this, files, generation, options);
    }

    /// Exchanges files for others, durably and at once.
    ///
    /// @param gone are in the table; with none, this is an import
    /// @param added finished drafts
    /// @throws IllegalStateException if one of `gone` is no longer there, because of a truncation; the
    ///     added files are then given up
    public void replace(Collection<SSTable> gone, Collection<SSTable> added) throws IOException {
        if (gone.isEmpty() && !added.isEmpty()) {
            boolean _ = ingestion.ingest(added, Ingestion.Origin.IMPORT, () -> false);
        } else {
            replace(gone, added, false);
        }
    }

    /// As [#replace], for files that have been merged from those of the table.
    public void replaceCompacted(Collection<SSTable> gone, Collection<SSTable> added)
            throws IOException {
        replace(gone, added, gone.stream().noneMatch(SSTable::isDamaged));
    }

    private void replace(Collection<SSTable> gone, Collection<SSTable> added, boolean keepsRows)
            throws IOException {
        assert !gone.isEmpty() || added.isEmpty() : "Foreign SSTables enter through Ingestion";
        synchronized (tracker.fileLock()) {
            if (!tracker.holds(gone)) {
                giveUp(added);
                throw new IllegalStateException(
                        "SSTables of %s were removed concurrently".formatted(name));
            }
            if (gone.stream().anyMatch(SSTable::isDamaged)) {
                verification.lapse();
            }
            tracker.replace(gone, added, keepsRows);
        }
        engine.filesChanged(this);
    }

    /// Bytes that can still be written to where the table lies.
    public long usableBytes() throws IOException {
        return files.usableBytes(directory());
    }

    /// Has finished files that never came into the table deleted.
    public void giveUp(Collection<SSTable> finished) {
        for (SSTable sstable : finished) {
            sstable.remove();
            sstable.closeUnused();
        }
    }

    /// Gives files that are in the table another level, all at once.
    ///
    /// @throws IllegalStateException if one is no longer there
    public void setLevel(Collection<SSTable> moved, int level) throws IOException {
        synchronized (tracker.fileLock()) {
            if (!tracker.holds(moved)) {
                throw new IllegalStateException(
                        "SSTables of %s were removed concurrently".formatted(name));
            }
            ManifestEdit edit = new ManifestEdit();
            moved.forEach(sstable -> edit.add(sstable.file().withLevel(level)));
            manifest.append(edit);
            moved.forEach(sstable -> sstable.setFile(sstable.file().withLevel(level)));
        }
        engine.filesChanged(this);
    }

    /// Opens a file again and reads all of it: for one that was found damaged, after the disk answers
    /// again or the operator has put a sound copy in its place. If it is sound, it takes its old place.
    ///
    /// @return what is damaged; null if nothing is
    /// @throws IllegalArgumentException if it is not in the table, or being compacted
    public @Nullable String recheck(SSTable sstable) throws IOException {
        return damaged.recheck(sstable);
    }

    /// Gives a damaged file up: it leaves the table and is kept in `lost+found`. If other replicas can restore its
    /// token range, that is [missing][#missingRanges] until they have. Otherwise its rows are lost, and so are its
    /// deletions: what they deleted may come back.
    public void discard(SSTable sstable) throws IOException {
        damaged.discard(sstable, engine.healer().canHeal(this));
    }

    /// The token ranges that reads must not treat as empty; null if there are none.
    public @Nullable MissingRanges missingRanges() {
        return coverage.missing();
    }

    /// Links the files of this moment into `snapshots/<tag>`. Flush before if what is in memory shall
    /// be in it.
    ///
    /// @param timeToLive null for ever
    /// @return the directory
    /// @throws IllegalStateException if the table is closed
    public Path snapshot(String tag, @Nullable Duration timeToLive) throws IOException {
        return copies.snapshot(tag, timeToLive);
    }

    SnapshotWriter snapshotWriter() {
        return copies;
    }

    // ---- The end

    /// Closes all files once their readers have left. Nothing is flushed.
    void close() throws IOException {
        synchronized (tracker.fileLock()) {
            if (isClosed()) {
                return;
            }
            verification.saveIfPossible();
            tracker.close(createMemtable());
        }
    }

    /// Takes the snapshot for [#drop], if the table has automatic ones.
    void snapshotBeforeDrop() throws IOException {
        synchronized (tracker.fileLock()) {
            List<SSTable> kept = settings.backup().snapshotBeforeRemoval() ? present() : List.of();
            if (!kept.isEmpty()) {
                copies.beforeRemoval("dropped", kept);
            }
        }
    }

    /// Removes all of it but snapshots, backups and `lost+found`. The schema no longer knows the table.
    void drop() throws IOException {
        synchronized (tracker.fileLock()) {
            remains.deleteUnlisted(manifest);
            // The manifest goes before the live files, which stay while they are read: without it
            // nothing opens them, or misses one.
            verification.lapse();
            files.delete(directory().resolve(Manifest.FILE_NAME));
            if (missingRanges() != null) {
                files.delete(directory().resolve(MissingRanges.FILE_NAME));
            }
            for (SSTable sstable : sstables()) {
                tracker.leaving().add(sstable.generation());
                sstable.remove();
            }
            close();
            flusher.tableDropped();
        }
        remains.deleteIfEmpty();
    }

    /// Its files, but for those that are missing: a process may have ended while it dropped the table.
    private List<SSTable> present() throws IOException {
        List<SSTable> found = new ArrayList<>();
        for (SSTable sstable : sstables()) {
            if (files.exists(sstable.path())) {
                found.add(sstable);
            }
        }
        return found;
    }
}
