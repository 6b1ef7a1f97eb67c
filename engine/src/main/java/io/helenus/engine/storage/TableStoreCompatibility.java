package io.helenus.engine.storage;

import io.helenus.engine.storage.directory.ComponentDraft;
import io.helenus.engine.storage.lifecycle.View;
import io.helenus.engine.storage.manifest.Component;
import io.helenus.engine.storage.manifest.Manifest;
import io.helenus.engine.storage.manifest.MissingRanges;
import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.write.ReplayableWrites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/// The internals of [TableStore] that release 0.3 made public, kept for the programs that call them. The engine uses
/// the table's `Tracker` and [DamagedFiles] instead.
@SuppressWarnings("InlineMeSuggester") // the replacements are internal
public abstract sealed class TableStoreCompatibility permits TableStore {
    TableStoreCompatibility() {}

    private TableStore table() {
        return (TableStore) this;
    }

    @Deprecated
    public long activeBytes() {
        return table().tracker().view().active().bytes();
    }

    @Deprecated
    public Object fileLock() {
        return table().tracker().fileLock();
    }

    @Deprecated
    public Object viewLock() {
        return table().tracker().viewLock();
    }

    @Deprecated
    public CountedMemtable newMemtable() {
        return table().createMemtable();
    }

    @Deprecated
    public SnapshotWriter copies() {
        return table().snapshotWriter();
    }

    @Deprecated
    public void noteTruncation() {
        table().recordTruncationTime();
    }

    @Deprecated
    public Manifest manifest() {
        return table().tracker().manifest();
    }

    @Deprecated
    public View view() {
        return table().tracker().view();
    }

    @Deprecated
    public void setView(View changed) {
        table().tracker().setView(changed);
    }

    @Deprecated
    public ReplayableWrites replayable() {
        return table().tracker().replayable();
    }

    @Deprecated
    public void setReplayPosition(long position) throws IOException {
        table().tracker().setReplayPosition(position);
    }

    @Deprecated
    public void reportDamage(Path file, RuntimeException damage) {
        table().engine().listener().onDamage(table(), file, damage);
    }

    @Deprecated
    public void retire(SSTable sstable) throws IOException {
        table().damaged().retire(sstable);
    }

    @Deprecated
    public void restoreRanges(Collection<MissingRanges.Entry> restored) throws IOException {
        table().damaged().restoreRanges(restored);
    }

    @Deprecated
    public ComponentDraft newComponent(SSTable sstable, String kind, int id) throws IOException {
        return new ComponentDraft(table().engine().files(), sstable.path(), kind, id);
    }

    @Deprecated
    public void deleteComponents(SSTable sstable, List<Component> some) throws IOException {
        table().tracker().deleteComponents(sstable, some);
    }

    @Deprecated
    public static void closeUnused(SSTable sstable) {
        sstable.closeUnused();
    }
}
