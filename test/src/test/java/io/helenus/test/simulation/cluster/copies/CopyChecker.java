package io.helenus.test.simulation.cluster.copies;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.Replicas;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.machine.Probe;
import io.helenus.test.simulation.machine.SimulatedProcess;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Checks that no change of the ring or of replication deletes a copy that a table needs, and that no node drops a deletion while it
/// keeps what that covers.
public final class CopyChecker implements Part, Probe {
    /// With these, SSTables cannot be read without the node's help, or files change behind the node's back.
    private static final String[] UNCHECKED =
            ("shared-key separate-keys key-rotation cold-storage corruption salvage scrub two-corrupt unopened-table damaged-side-file "
                            + "restore cluster-loss cluster-rollback lost-majority wiped-seed")
                    .split(" ");

    /// What one node stores of a table.
    private record Copy(NodeStorage storage, UUID hostId, Contents contents) {}

    private final Scenario scenario;
    private final Map<String, NodeStorage> nodes = new TreeMap<>();
    private final Map<UUID, TableLedger> ledgers = new TreeMap<>();
    private final Set<UUID> entries = new HashSet<>(); // by the hash of the log up to each
    private @Nullable ClusterState state;

    public CopyChecker(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        if (!scenario.plan.hasAny(UNCHECKED)) {
            scenario.world.setProbe(this);
        }
    }

    /// A failover may follow, which forks the metadata log.
    @Override
    public void check() {
        scenario.world.setProbe(null);
    }

    @Override
    public void onStorageStarted(SimulatedProcess process, StorageEngine storage) {
        SimulatedNode node = scenario.cluster.nodeOf(process.host);
        if (node != null) {
            nodes.put(node.host.name, new NodeStorage(node, process, storage));
        }
    }

    // ---- Metadata entries

    @Override
    public void onMetadataEntry(ClusterState before, ClusterState after) {
        if (!entries.add(after.hash())) {
            return;
        }
        state = after;
        ledgers.values().removeIf(ledger -> hasEnded(ledger.schema(), after));
        for (ReplicationGroup group : after.placedGroups()) {
            for (TableSchema table : group.tables()) {
                if (isCounted(table)) {
                    onEntry(
                            table,
                            Replication.of(before, table.id()),
                            new Replication(after, group));
                }
            }
        }
    }

    private static boolean hasEnded(TableSchema table, ClusterState state) {
        TableSchema now = state.schema().table(table.id());
        return now == null || now.incarnation() != table.incarnation() || !isCounted(now);
    }

    /// In the others, the highest timestamp does not decide which version a replica keeps.
    private static boolean isCounted(TableSchema table) {
        return !table.isView()
                && !table.isCounter()
                && !table.keepsSiblings()
                && !table.isIncomplete();
    }

    private void onEntry(TableSchema table, @Nullable Replication before, Replication after) {
        TableLedger ledger =
                ledgers.computeIfAbsent(table.id(), _ -> new TableLedger(scenario, table));
        ledger.update(table, after);
        if (before == null || before.isSameAs(after)) {
            return;
        }
        List<Copy> earlier = copies(ledger, before.state());
        for (Version version : ledger.known.versions()) {
            count(ledger, version, earlier, before, after);
        }
        List<Copy> remaining =
                after.state().nodes().keySet().equals(before.state().nodes().keySet())
                        ? earlier
                        : copies(ledger, after.state());
        for (Version version : ledger.known.versions()) {
            if (!holders(earlier, version).isEmpty()) {
                String event = "metadata entry " + after.state().epoch();
                requireCopies(ledger, version, remaining, after, event);
            }
        }
    }

    /// Counts the copies of a version when its token begins to move, and when it loses a replica although it has too few.
    private static void count(
            TableLedger ledger,
            Version version,
            List<Copy> copies,
            Replication before,
            Replication after) {
        long token = version.token();
        Replicas old = before.replicas(token);
        Replicas next = after.replicas(token);
        int wanted = after.wanted(token);
        boolean isTooFew = next.size() < wanted && !old.minus(next).isEmpty();
        if (before.isMoving(token) && !isTooFew) {
            return;
        }
        long count =
                copies.stream()
                        .filter(copy -> copy.storage().isRunning())
                        .filter(copy ->
                                old.contains(copy.hostId())
                                        || isTooFew && next.contains(copy.hostId()))
                        .filter(copy -> copy.contents().holds(version))
                        .count();
        ledger.require(version, (int) Math.min(count, wanted));
    }

    // ---- Removals of SSTables

    @Override
    public void beforeReplacement(SimulatedProcess process, Replacement replacement) {
        NodeStorage node = storageOf(process);
        if (node == null || replacement.gone().isEmpty()) {
            return;
        }
        node.replacements.add(replacement);
        TableStore table = replacement.gone().getFirst().table();
        TableLedger ledger = ledgers.get(table.name().id());
        if (ledger == null || table.incarnation() != ledger.schema().incarnation()) {
            return;
        }
        Contents gone = node.contentsOf(NodeStorage.pathsOf(replacement.gone()));
        ledger.known.addAll(gone);
        Contents added = node.contentsOf(NodeStorage.pathsOf(replacement.added()));
        if (gone.versions().stream().allMatch(added::holds)) {
            return; // as after most compactions
        }
        Contents kept = node.contentsOf(ledger.schema());
        List<Version> deleted = gone.versions().stream().filter(each -> !kept.holds(each)).toList();
        if (!deleted.isEmpty()) {
            List<Copy> remaining = copies(ledger, state);
            Replication replication = Replication.of(state, table.name().id());
            for (Version version : deleted) {
                requireCopies(ledger, version, remaining, replication, "a deletion by " + node);
            }
        }
        requireNoneUncovered(ledger, node, replacement, gone, kept);
    }

    @Override
    public void afterReplacement(SimulatedProcess process, Replacement replacement) {
        NodeStorage node = storageOf(process);
        if (node != null) {
            node.replacements.remove(replacement);
        }
    }

    private @Nullable NodeStorage storageOf(SimulatedProcess process) {
        NodeStorage node = nodes.get(process.host.name);
        return node != null && node.isOf(process) ? node : null;
    }

    /// A write that arrives while a compaction runs may outlive a deletion that is past its grace period. So only older files count
    /// against such a deletion.
    private static void requireNoneUncovered(
            TableLedger ledger,
            NodeStorage node,
            Replacement replacement,
            Contents gone,
            Contents kept) {
        for (Version write : kept.versions()) {
            if (write.isDeletion()
                    || !gone.deletes(write)
                    || kept.deletes(write)
                    || ledger.isDropped(write)
                    || ledger.hasExpired(write)) {
                continue;
            }
            for (Version deletion : gone.versions()) {
                if (deletion.covers(write.key())
                        && deletion.timestamp() >= write.timestamp()
                        && (!ledger.isPurgeable(deletion)
                                || olderFiles(node, replacement).holds(write))) {
                    throw new Violation(
                            "dropped deletion",
                            "in %s, %s drops %s, and keeps %s"
                                    .formatted(ledger.schema(), node, deletion, write));
                }
            }
        }
    }

    private static Contents olderFiles(NodeStorage node, Replacement replacement) {
        long newest = replacement.gone().stream().mapToLong(SSTable::generation).max().orElse(0);
        List<SSTable> older =
                replacement.gone().getFirst().table().sstables().stream()
                        .filter(file -> file.generation() <= newest)
                        .toList();
        return node.contentsOf(NodeStorage.pathsOf(older));
    }

    // ---- Counting

    /// Of the nodes that are in the ring and have their disks, up or down.
    private List<Copy> copies(TableLedger ledger, ClusterState ring) {
        return ring.nodes().values().stream()
                .flatMap(member ->
                        nodes.values().stream()
                                .filter(storage -> isMember(storage.node, member))
                                .map(storage -> read(ledger, storage, member.hostId())))
                .toList();
    }

    private static Copy read(TableLedger ledger, NodeStorage storage, UUID hostId) {
        Contents contents = storage.contentsOf(ledger.schema());
        ledger.known.addAll(contents);
        return new Copy(storage, hostId, contents);
    }

    /// The scenario learns a node's id only when it serves. A replacement may have the address of a node in the ring.
    private boolean isMember(SimulatedNode node, ClusterNode member) {
        if (node.isRetired()) {
            return false;
        }
        return node.hostId() != null
                ? node.hostId().equals(member.hostId())
                : node.host.address.equals(member.endpoint().address())
                        && nodes.values().stream()
                                .noneMatch(other -> member.hostId().equals(other.node.hostId()));
    }

    private static List<NodeStorage> holders(List<Copy> copies, Version version) {
        return copies.stream()
                .filter(copy -> copy.contents().holds(version))
                .map(Copy::storage)
                .toList();
    }

    private static void requireCopies(
            TableLedger ledger,
            Version version,
            List<Copy> copies,
            Replication replication,
            String event) {
        int required = ledger.required(version, replication);
        List<NodeStorage> holders = holders(copies, version);
        if (holders.size() < required) {
            throw new Violation(
                    "deleted copy",
                    "after %s, only %s have %s in %s. It needs %d copies, its table wants %d, and its replicas are %s"
                            .formatted(
                                    event,
                                    holders,
                                    version,
                                    ledger.schema(),
                                    required,
                                    replication.wanted(version.token()),
                                    replication.replicas(version.token())));
        }
    }
}
