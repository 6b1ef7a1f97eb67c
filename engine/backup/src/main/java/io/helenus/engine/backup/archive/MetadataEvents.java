package io.helenus.engine.backup.archive;

import io.helenus.engine.backup.archive.format.ArchiveEvent;
import io.helenus.engine.backup.archive.format.ArchiveEvent.ClusterPart;
import io.helenus.engine.backup.archive.format.ArchiveEvent.Definition;
import io.helenus.engine.backup.archive.format.ArchiveEvent.KeyspaceDrop;
import io.helenus.engine.backup.archive.format.ArchiveEvent.Members;
import io.helenus.engine.backup.archive.format.ArchiveEvent.MetadataEpoch;
import io.helenus.engine.backup.archive.format.ArchiveEvent.Ranges;
import io.helenus.engine.backup.archive.format.ArchiveEvent.TableDrop;
import io.helenus.engine.backup.archive.format.ArchiveEvent.TableGap;
import io.helenus.engine.backup.archive.format.Catalog;
import io.helenus.engine.backup.archive.format.ClusterDefinitions;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.ring.RangeSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Computes the events that bring a catalog up to date with the cluster's schema and topology. Used once.
final class MetadataEvents {
    private final UUID host;
    private final ClusterState state;
    private final long time;
    private final List<ArchiveEvent> added = new ArrayList<>();

    // What the catalog has last recorded. What the state still has is removed; the rest has been
    // dropped.
    private final Map<UUID, Definition> tables = new LinkedHashMap<>();
    private final Map<String, RangeSet> keyspaces = new LinkedHashMap<>();
    private final Map<String, RangeSet> tableRanges = new HashMap<>(); // by id

    /// The ids of the tables that have ever had ranges of their own. They keep them, so a reader never returns to the keyspace's.
    private final Set<String> separate = new HashSet<>();

    private final Map<ClusterDefinitions.Key, ByteBuffer> parts = new LinkedHashMap<>();
    private List<UUID> members = List.of();
    private long epoch;

    private MetadataEvents(Catalog catalog, ClusterState state, long time) {
        host = catalog.timeline().host();
        this.state = state;
        this.time = time;
        for (ArchiveEvent event : catalog.events()) {
            switch (event) {
                case Definition definition -> tables.put(definition.table(), definition);
                case TableDrop drop -> {
                    tables.remove(drop.table());
                    tableRanges.remove(drop.table().toString());
                }
                case Ranges own when ReplicationGroup.isTableId(own.subject()) -> {
                    tableRanges.put(own.subject(), own.ranges());
                    separate.add(own.subject());
                }
                case Ranges ranges -> keyspaces.put(ranges.subject(), ranges.ranges());
                case KeyspaceDrop drop -> keyspaces.remove(drop.keyspace());
                case Members known -> members = known.hosts();
                case MetadataEpoch known -> epoch = known.epoch();
                case ClusterPart part when part.isDrop() -> parts.remove(part.key());
                case ClusterPart part -> parts.put(part.key(), part.content());
                default -> {}
            }
        }
    }

    static List<ArchiveEvent> between(Catalog catalog, ClusterState state, long time) {
        return new MetadataEvents(catalog, state, time).compute();
    }

    /// Whether a catalog has metadata that a state does not descend from.
    static boolean contradicts(Catalog catalog, ClusterState state) {
        return catalog.events().stream()
                .anyMatch(event ->
                        event.epoch() > state.epoch()
                                || (event instanceof MetadataEpoch known
                                        && known.epoch() == state.epoch()
                                        && !known.hash().equals(state.hash())));
    }

    private List<ArchiveEvent> compute() {
        List<UUID> hosts = List.copyOf(state.nodes().keySet());
        if (!hosts.equals(members)) {
            added.add(new Members(time, state.epoch(), hosts));
        }
        for (KeyspaceSchema keyspace : state.schema().keyspaces().values()) {
            if (!SchemaNames.isSystem(keyspace.name())) {
                RangeSet before = keyspaces.remove(keyspace.name());
                record(keyspace.name(), before, owned(ReplicationGroup.of(keyspace), before));
                for (TableSchema table : keyspace.tables().values()) {
                    if (!table.isView()) {
                        compareRanges(ReplicationGroup.of(keyspace, table), table, before);
                        compareTable(keyspace, table);
                    }
                }
            }
        }
        tables.keySet().forEach(id -> added.add(new TableDrop(time, id, state.epoch())));
        keyspaces.keySet().forEach(name -> added.add(new KeyspaceDrop(time, name)));
        // Below that level, a node of an earlier release may have to read this catalog.
        if (state.featureLevel() >= FeatureLevel.CLUSTER_ARCHIVE) {
            compareParts();
        }
        if (state.featureLevel() >= FeatureLevel.ARCHIVE_HISTORIES && state.epoch() != epoch) {
            added.add(
                    new MetadataEpoch(
                            time,
                            state.epoch(),
                            state.hash(),
                            List.copyOf(state.members()),
                            List.copyOf(state.operations().lost())));
        }
        return added;
    }

    private void compareParts() {
        ClusterDefinitions.of(state)
                .split()
                .forEach((key, content) -> {
                    if (!content.equals(parts.remove(key))) {
                        added.add(new ClusterPart(time, state.epoch(), key, content));
                    }
                });
        parts.keySet()
                .forEach(key ->
                        added.add(
                                new ClusterPart(time, state.epoch(), key, ByteBuffer.allocate(0))));
    }

    /// @param ofKeyspace the ranges that were last recorded for the table's keyspace
    private void compareRanges(
            ReplicationGroup group, TableSchema table, @Nullable RangeSet ofKeyspace) {
        String id = table.id().toString();
        if (group.owner() != null || separate.contains(id)) {
            RangeSet recorded = tableRanges.get(id);
            boolean hasLeftKeyspace = recorded == null && tables.containsKey(table.id());
            record(id, recorded, owned(group, hasLeftKeyspace ? ofKeyspace : recorded));
        }
    }

    private void record(String subject, @Nullable RangeSet recorded, RangeSet owned) {
        if (!owned.equals(recorded)) {
            added.add(new Ranges(time, subject, owned));
        }
    }

    /// A node that hands a range over stays complete while it still gets the writes. Counting that time makes the old
    /// and the new replica overlap, although they learn of the change at different times.
    private RangeSet owned(ReplicationGroup group, @Nullable RangeSet before) {
        if (state.node(host) == null) {
            return RangeSet.EMPTY;
        }
        RangeSet owned = OwnedRanges.complete(state, group, host);
        return before == null || before.equals(owned)
                ? owned
                : owned.plus(before.intersect(new RangeSet(OwnedRanges.of(state, group, host))));
    }

    private void compareTable(KeyspaceSchema keyspace, TableSchema table) {
        Definition before = tables.remove(table.id());
        Definition now = Definition.of(time, state.epoch(), keyspace, table);
        if (before == null || !before.schema().equals(now.schema())) {
            added.add(now);
        }
        if (before != null && before.logged() && !now.logged()) {
            added.add(new TableGap(time, table.id(), "durable_writes was false"));
        }
    }
}
