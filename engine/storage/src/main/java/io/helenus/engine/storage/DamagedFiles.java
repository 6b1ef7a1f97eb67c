package io.helenus.engine.storage;

import io.helenus.engine.storage.directory.OrphanFiles;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.index.IndexParts;
import io.helenus.engine.storage.manifest.Component;
import io.helenus.engine.storage.manifest.Manifest;
import io.helenus.engine.storage.manifest.ManifestEdit;
import io.helenus.engine.storage.manifest.MissingRanges;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.engine.util.IoAction;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.file.ColdReadException;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.SSTableMetadata;
import io.helenus.sstable.file.SSTableVerifier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Checks and discards the corrupt SSTables of a table, and records the token ranges that are missing as a result.
/// Called on any thread that may do I/O.
public final class DamagedFiles {
    /// Bounds of the tombstones and expiring cells of an SSTable.
    public record Deletions(long maxTimestamp, long minDropTime, boolean hasExpiring) {
        private static final Deletions UNKNOWN =
                new Deletions(Long.MAX_VALUE, Long.MIN_VALUE, true);

        public static Deletions of(SSTable sstable) {
            long maxTimestamp = sstable.file().maxTimestamp();
            if (!sstable.isOpen()) {
                return new Deletions(maxTimestamp, Long.MIN_VALUE, true);
            }
            SSTableMetadata content = sstable.reader().metadata();
            return new Deletions(maxTimestamp, content.minDropTime(), content.expiring() > 0);
        }
    }

    private final TableStore table;
    private final StorageFiles files;
    private final IndexParts parts;
    private final OrphanFiles remains;
    private final Map<MissingRanges.Entry, Deletions> discarded = new ConcurrentHashMap<>();

    DamagedFiles(TableStore table, StorageFiles files, IndexParts parts, OrphanFiles remains) {
        this.table = table;
        this.files = files;
        this.parts = parts;
        this.remains = remains;
    }

    void load() throws IOException {
        table.coverage().setMissing(MissingRanges.read(files, table.directory()));
    }

    /// Clears the directory of files that the manifest does not list, when the table opens. If the manifest has lost
    /// edits, healing or repair restores their rows.
    ///
    /// @return the new paths of unknown SSTables
    List<Path> recoverUnlisted() throws IOException {
        Manifest manifest = table.tracker().manifest();
        List<Long> lost = table.verification().aheadOfManifest();
        boolean mustLapse = !lost.isEmpty() || remains.mayHaveLostRows(manifest);
        for (long generation : lost) {
            var entry = new MissingRanges.Entry(generation, Long.MIN_VALUE, Long.MAX_VALUE);
            Path path = table.directory().resolve(entry.fileName());
            boolean isAnnounced = manifest.announced().contains(generation);
            // The manifest of a snapshot, which an operator may have put here, has no position.
            if (files.exists(path) && (isAnnounced || manifest.replayPosition() != 0)) {
                markMissing(entry);
                if (isAnnounced) {
                    remains.keepUnconfirmed(path);
                }
            }
        }
        if (mustLapse) { // after the loop, because it deletes the evidence
            table.verification().lapse();
        }
        return remains.tidy(manifest, table.engine().generations());
    }

    /// As [TableStore#recheck].
    @Nullable String recheck(SSTable sstable) throws IOException {
        if (!table.reserve(List.of(sstable))) {
            throw new IllegalArgumentException(
                    sstable + " is not in the table, or is being compacted");
        }
        try {
            SSTable fresh = SSTable.open(table, sstable.file());
            parts.open(fresh, fresh.file().components());
            String damage;
            try {
                damage = damage(fresh);
            } catch (ColdReadException e) {
                fresh.closeUnused();
                throw e;
            }
            if (damage != null) {
                noteDamage(sstable, fresh.damage());
            }
            if (damage != null || !exchange(sstable, fresh)) {
                fresh.closeUnused();
                return damage == null ? sstable + " is not in the table any more" : damage;
            }
        } finally {
            table.unreserve(List.of(sstable));
        }
        table.engine().filesChanged(table);
        return null;
    }

    /// Reads all of a pinned SSTable, which stays in service, and returns what is damaged; null if nothing is.
    /// The SSTable is not reserved, so an index build may change its components meanwhile: only
    /// a recheck can confirm damage.
    public @Nullable String verify(SSTable sstable) throws IOException {
        if (sstable.isCold() && !sstable.isDamaged()) {
            return verifyCold(sstable);
        }
        String suspected = damage(sstable);
        if (suspected == null || sstable.isDamaged()) {
            return suspected;
        }
        try {
            return recheck(sstable);
        } catch (IllegalArgumentException _) {
            return suspected
                    + " (unconfirmed: a compaction or an index build is using the SSTable)";
        }
    }

    /// Downloads no rows. An object that is missing is reported but not marked as damage: the cause may be a wrong
    /// `backup_location`, which healing would turn into a loss.
    private @Nullable String verifyCold(SSTable sstable) throws IOException {
        try {
            new SSTableVerifier(sstable.reader()).verifyIndex();
            files.checkColdObject(sstable.path());
            return damagedComponent(sstable);
        } catch (CorruptSSTableException e) {
            sstable.noteDamage(e);
            return e.getMessage();
        } catch (ColdReadException e) {
            return e.getMessage();
        }
    }

    /// So that it is compacted no more, and may be discarded.
    ///
    /// @param reported null if only a check of the whole file has found it
    private static void noteDamage(SSTable sstable, @Nullable RuntimeException reported) {
        if (reported == null) {
            sstable.noteDamage(
                    new CorruptSSTableException(sstable.path(), 0, "a recheck found damage"));
        } else {
            sstable.noteReported(reported);
        }
    }

    private @Nullable String damage(SSTable fresh) throws IOException {
        RuntimeException known = fresh.damage();
        if (known != null) {
            return String.valueOf(known.getMessage());
        }
        List<SSTableVerifier.Damage> found = new SSTableVerifier(fresh.reader()).verify().damage();
        if (!found.isEmpty()) {
            return String.valueOf(found.getFirst());
        }
        String component = damagedComponent(fresh);
        if (component != null) {
            return component;
        }
        boolean isSame = files.checksum(fresh.path()) == fresh.file().checksum();
        return isSame ? null : "it is intact, but not the file that the manifest names";
    }

    private @Nullable String damagedComponent(SSTable sstable) throws IOException {
        for (Component component : sstable.file().components()) {
            Path path = sstable.path(component);
            if (!files.exists(path) || files.checksum(path) != component.checksum()) {
                return path + " is not the file that the manifest names";
            }
        }
        return null;
    }

    /// Puts the same file, opened anew, in the place of an SSTable.
    private boolean exchange(SSTable old, SSTable fresh) {
        synchronized (table.tracker().fileLock()) {
            if (table.isClosed() || !old.isLive()) {
                return false;
            }
            table.tracker().swap(List.of(), List.of(old), List.of(fresh));
            return true;
        }
    }

    /// As [TableStore#discard].
    ///
    /// @param becomesMissing whether its token range is recorded as missing
    void discard(SSTable sstable, boolean becomesMissing) throws IOException {
        remove(
                List.of(sstable),
                () -> {
                    if (becomesMissing) { // first: no crash and no read may find the range empty
                        MissingRanges.Entry entry = MissingRanges.Entry.of(sstable.file());
                        discarded.put(entry, Deletions.of(sstable));
                        markMissing(entry);
                        table.verification().noteLoss();
                    } else {
                        table.verification().lapse();
                    }
                });
    }

    /// Those of a discarded SSTable; the widest bounds if the node has restarted since.
    public Deletions deletions(MissingRanges.Entry entry) {
        return discarded.getOrDefault(entry, Deletions.UNKNOWN);
    }

    private void remove(List<SSTable> sstables, IoAction preparation) throws IOException {
        synchronized (table.tracker().fileLock()) {
            ManifestEdit edit = new ManifestEdit();
            for (SSTable sstable : sstables) {
                if (!table.tracker().holds(List.of(sstable))) {
                    throw new IllegalArgumentException(sstable + " is not in the table");
                }
                edit.discard(sstable.generation());
            }
            preparation.run();
            table.tracker().manifest().append(edit);
            table.tracker().swap(List.of(), sstables, List.of());
            for (SSTable sstable : sstables) {
                if (files.exists(sstable.path())) {
                    remains.putAside(sstable.path());
                }
                table.tracker().deleteComponents(sstable, sstable.file().components());
                table.tracker().manifest().forget(sstable.generation());
            }
        }
        table.engine().filesChanged(table);
    }

    /// Moves damaged files to `lost+found` atomically, after their content has been restored to the table. Only the
    /// verifications of some tokens lapse.
    public void retire(List<SSTable> sstables, List<VerifiedRange> unverified) throws IOException {
        remove(sstables, () -> table.verification().noteHealed(unverified));
    }

    /// Moves a finished SSTable that never entered the table to `lost+found`, under a name that `refresh` skips.
    public Path setAside(SSTable finished) throws IOException {
        return remains.putAside(finished.path(), OrphanFiles.UNCONFIRMED_ENDING);
    }

    /// Fails reads of an entry's tokens, durably, until they have been streamed from other replicas.
    public void markMissing(MissingRanges.Entry entry) throws IOException {
        changeMissing(entries -> {
            if (!entries.contains(entry)) {
                entries.add(entry);
            }
        });
        table.engine().healer().onDamage();
    }

    /// As [#markMissing], for tokens that may lack any tombstone. Their reads fail even if this throws, until the node restarts.
    ///
    /// @return false if the table has no other replicas, and nothing was marked
    public boolean markStale(RangeSet tokens) throws IOException {
        Healer healer = table.engine().healer();
        if (!healer.canHeal(table)) {
            return false;
        }
        try {
            changeMissing(entries -> {
                tokens.ranges().stream()
                        .map(range -> new MissingRanges.Entry(0, range.first(), range.right()))
                        .filter(entry -> !entries.contains(entry))
                        .forEachOrdered(entries::add);
                table.coverage().setMissing(new MissingRanges(table.directory(), entries));
            });
        } finally {
            healer.onDamage();
        }
        return true;
    }

    /// Serves missing ranges again, durably.
    public void restoreRanges(Collection<MissingRanges.Entry> restored) throws IOException {
        changeMissing(entries -> entries.removeAll(restored));
        restored.forEach(discarded::remove);
    }

    private void changeMissing(Consumer<List<MissingRanges.Entry>> change) throws IOException {
        synchronized (table.tracker().fileLock()) {
            if (!table.isClosed()) {
                MissingRanges known = table.missingRanges();
                List<MissingRanges.Entry> entries =
                        new ArrayList<>(known == null ? List.of() : known.entries());
                change.accept(entries);
                MissingRanges changed = new MissingRanges(table.directory(), entries);
                changed.write(files);
                table.coverage().setMissing(entries.isEmpty() ? null : changed);
            }
        }
    }
}
