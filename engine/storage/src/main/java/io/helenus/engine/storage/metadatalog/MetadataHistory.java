package io.helenus.engine.storage.metadatalog;

import io.helenus.engine.error.NewerVersionException;
import io.helenus.engine.schema.InvalidSchemaBytesException;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaCodec;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.StoredSchema;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.metadatalog.MetadataRecord.Agreed;
import io.helenus.engine.storage.metadatalog.MetadataRecord.Change;
import io.helenus.engine.storage.metadatalog.MetadataRecord.Identity;
import io.helenus.engine.storage.metadatalog.MetadataRecord.SchemaSnapshot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The contents of a metadata log at the time when it was opened. Not thread-safe.
///
/// A version 1 log holds the schema changes of a single node. Later versions hold the cluster's consensus records,
/// which other packages decode.
public final class MetadataHistory {
    private final Collection<TableSchema> views;
    private final String file;
    private final List<AgreedRecords> agreed = new ArrayList<>();
    private final List<Dropped> dropped = new ArrayList<>();
    private final List<Altered> altered = new ArrayList<>();
    private @Nullable NodeIdentity identity;
    private Schema schema;

    /// A table that a change dropped, and its keyspace before that.
    public record Dropped(TableSchema table, KeyspaceSchema keyspace) {}

    /// A table and its keyspace before a change of its dropped columns.
    ///
    /// @param schemaEpoch of the change
    public record Altered(TableSchema table, KeyspaceSchema keyspace, long schemaEpoch) {}

    /// @param offset in the file
    public record AgreedRecords(long offset, List<ByteBuffer> records) {
        public AgreedRecords {
            records = List.copyOf(records);
        }
    }

    /// Takes the records of a log.
    ///
    /// @param views tables of `system_views`, which are code and not in the log
    /// @throws CorruptMetadataException if they make no sense: the node must not start
    public MetadataHistory(MetadataLog log, Collection<TableSchema> views) {
        this.views = List.copyOf(views);
        file = log.describe();
        schema = SystemSchema.initial(views);
        log.takeRecords().forEach(this::add);
    }

    private void add(MetadataLog.Located located) {
        try {
            switch (located.record()) {
                case SchemaSnapshot(ByteBuffer bytes) -> schema = StoredSchema.decode(bytes, views);
                case Change(long epoch, _, ByteBuffer bytes) -> {
                    if (epoch != schema.epoch() + 1) {
                        throw new IllegalStateException(
                                "epoch %s after %s".formatted(epoch, schema.epoch()));
                    }
                    Schema before = schema;
                    schema = before.apply(SchemaCodec.decode(bytes, before));
                    noteDropped(before, schema);
                }
                case Identity(NodeIdentity node) -> identity = node;
                case Agreed(List<ByteBuffer> records) ->
                        agreed.add(new AgreedRecords(located.offset(), records));
            }
        } catch (NewerVersionException e) {
            throw newer(located.offset(), e);
        } catch (InvalidSchemaBytesException | IllegalStateException e) {
            throw corrupt(
                    located.offset(),
                    "the record does not apply: " + String.valueOf(e.getMessage()));
        }
    }

    /// For those who read what was agreed.
    public CorruptMetadataException corrupt(long offset, String what) {
        return new CorruptMetadataException(file, offset, what);
    }

    /// For those who read what was agreed.
    public NewerVersionException newer(long offset, NewerVersionException found) {
        return found.of("%s: the schema at offset %s".formatted(file, offset));
    }

    /// Remembers the tables that are in the one and not in the other.
    public void noteDropped(Schema before, Schema after) {
        for (KeyspaceSchema keyspace : before.keyspacesNotIn(after)) {
            for (TableSchema table :
                    KeyspaceSchema.withChangeLogs(
                            keyspace.tablesNotIn(after.keyspace(keyspace.name())))) {
                if (after.table(table.id()) == null) {
                    dropped.add(new Dropped(table, keyspace));
                }
            }
        }
    }

    /// Remembers the tables whose dropped columns differ.
    public void noteAltered(Schema before, Schema after) {
        if (before.epoch() == after.epoch()) {
            return;
        }
        for (TableSchema now : after.tablesNotIn(before)) {
            TableSchema old = before.table(now.id());
            if (old != null && !old.dropped().equals(now.dropped())) {
                KeyspaceSchema keyspace = Objects.requireNonNull(before.keyspace(old.keyspace()));
                altered.add(new Altered(old, keyspace, after.epoch()));
            }
        }
    }

    /// Oldest first. A process may have ended before it had taken the snapshots of the dropped columns.
    public List<Altered> altered() {
        return List.copyOf(altered);
    }

    /// Tables that the log says were dropped, and that are not there again: a process may have ended
    /// before it had removed what they consist of.
    ///
    /// @param last that the log leads to
    public List<Dropped> dropped(Schema last) {
        Map<UUID, Dropped> found = new LinkedHashMap<>();
        dropped.forEach(each -> found.put(each.table().id(), each));
        found.keySet().removeIf(id -> last.table(id) != null);
        return List.copyOf(found.values());
    }

    /// Who the node is, or null if it was never said.
    public @Nullable NodeIdentity identity() {
        return identity;
    }

    /// What the node agreed on with others, or alone; empty for a log of version 1, and before the node
    /// is part of a cluster.
    public List<AgreedRecords> agreed() {
        return List.copyOf(agreed);
    }

    /// What a log of version 1 leads to.
    public Schema schema() {
        return schema;
    }
}
