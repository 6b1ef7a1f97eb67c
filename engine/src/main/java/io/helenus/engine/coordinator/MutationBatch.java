package io.helenus.engine.coordinator;

import io.helenus.engine.storage.WriteBatch;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/// Mutations of several tables or partitions, of which after a crash all are there or none. Reused; one thread. Borrows
/// the bytes until the write call returns.
public final class MutationBatch {
    private final WriteBatch writes = new WriteBatch();
    private final List<ServedTable> tables = new ArrayList<>();
    private final List<ByteWriter> mutations = new ArrayList<>();

    public MutationBatch clear() {
        writes.clear();
        tables.clear();
        mutations.clear();
        return this;
    }

    public MutationBatch add(ServedTable table, ByteWriter mutation) {
        writes.add(table.store(), mutation);
        tables.add(table);
        mutations.add(mutation);
        return this;
    }

    public int count() {
        return writes.count();
    }

    ServedTable table(int part) {
        return tables.get(part);
    }

    ByteWriter mutation(int part) {
        return mutations.get(part);
    }

    /// Whether this node has all of it and no other has any.
    boolean isHereOnly() {
        for (int i = 0; i < tables.size(); i++) {
            if (!tables.get(i).replicas().areHereOnly()) {
                return false;
            }
        }
        return true;
    }

    /// The keyspaces of the mutations, each once. The list stays valid when the batch is reused.
    List<KeyspaceReplicas> keyspaces() {
        List<KeyspaceReplicas> keyspaces = new ArrayList<>(1);
        for (ServedTable table : tables) {
            if (!keyspaces.contains(table.replicas())) {
                keyspaces.add(table.replicas());
            }
        }
        return keyspaces;
    }

    WriteBatch writes() {
        return writes;
    }
}
