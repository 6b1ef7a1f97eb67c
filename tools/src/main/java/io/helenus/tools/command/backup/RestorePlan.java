package io.helenus.tools.command.backup;

import io.helenus.engine.backup.BackupException;
import io.helenus.engine.backup.BackupManifest;
import io.helenus.engine.backup.BackupRepository;
import io.helenus.engine.backup.CompleteBackup;
import io.helenus.engine.backup.NodeManifest;
import io.helenus.engine.backup.objects.StoredObject;
import io.helenus.engine.backup.restore.cluster.RestoreSelection;
import io.helenus.engine.bulk.TokenRanges;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// The part of a backup that a [LoadingRestore] restores.
///
/// @param keyspaces those that are selected, or have a selected table
record RestorePlan(List<Keyspace> keyspaces) {

    /// @param isWhole whether all its types and functions are restored, or only what the tables need
    record Keyspace(KeyspaceSchema schema, boolean isWhole, List<Table> tables) {}

    /// A table that is not a view, with the SSTables of all nodes.
    record Table(TableSchema schema, List<Source> sources) {
        long bytes() {
            return sources.stream().mapToLong(source -> source.object().bytes()).sum();
        }
    }

    /// @param ranges the tokens for which the SSTable is valid
    record Source(UUID hostId, StoredObject object, TokenRanges ranges) {}

    /// @throws BackupException if the backup lacks something that is selected
    static RestorePlan of(
            BackupRepository repository,
            CompleteBackup backup,
            Schema schema,
            RestoreSelection selection)
            throws IOException {
        Map<UUID, NodeManifest> nodes = new LinkedHashMap<>();
        for (BackupManifest.Node node : backup.manifest().nodes()) {
            nodes.put(node.hostId(), repository.nodeManifest(backup.attempt(), node.hostId()));
        }
        List<Keyspace> keyspaces = new ArrayList<>();
        for (KeyspaceSchema keyspace : schema.keyspaces().values()) {
            List<Table> tables =
                    keyspace.tables().values().stream()
                            .filter(selection::has)
                            .flatMap(table -> table(table, nodes).stream())
                            .toList();
            boolean isWhole = selection.hasWhole(keyspace.name());
            if (!SchemaNames.isSystem(keyspace.name()) && (isWhole || !tables.isEmpty())) {
                keyspaces.add(new Keyspace(keyspace, isWhole, tables));
            }
        }
        RestorePlan plan = new RestorePlan(keyspaces);
        selection.requireIn(
                "Backup '%s'".formatted(backup.header().name()),
                schema,
                plan.tables().stream().map(Table::schema).toList());
        return plan;
    }

    /// Empty unless all nodes have backed the table up.
    private static Optional<Table> table(TableSchema schema, Map<UUID, NodeManifest> nodes) {
        // Replicas that were bulk-loaded can have the same file for the same ranges.
        Map<List<?>, Source> distinct = new LinkedHashMap<>();
        for (Map.Entry<UUID, NodeManifest> node : nodes.entrySet()) {
            Optional<NodeManifest.Table> stored =
                    node.getValue().tables().stream()
                            .filter(table -> table.id().equals(schema.id()))
                            .findFirst();
            if (stored.isEmpty()) {
                return Optional.empty();
            }
            TokenRanges ranges =
                    TokenRanges.of(
                            node.getValue().rangesOf(schema.keyspace()).ranges().stream()
                                    .map(range -> new TokenRanges.Arc(range.left(), range.right()))
                                    .toList());
            // The oldest first, so that a tombstone arrives after the rows that it deletes.
            for (StoredObject object : stored.get().sstables().reversed()) {
                distinct.putIfAbsent(
                        List.of(object, ranges), new Source(node.getKey(), object, ranges));
            }
        }
        return Optional.of(new Table(schema, List.copyOf(distinct.values())));
    }

    List<Table> tables() {
        return keyspaces.stream().flatMap(keyspace -> keyspace.tables().stream()).toList();
    }

    long bytes() {
        return tables().stream().mapToLong(Table::bytes).sum();
    }
}
