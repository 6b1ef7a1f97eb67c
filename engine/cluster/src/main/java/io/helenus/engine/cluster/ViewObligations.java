package io.helenus.engine.cluster;

import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.storage.metadatalog.Obligation;
import io.helenus.engine.storage.metadatalog.Obligation.Kind;
import io.helenus.gossip.ring.RangeSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Derives from a log entry the follow-up work for materialized views, from feature level 10. Stateless.
final class ViewObligations {
    private ViewObligations() {}

    /// The automation of the state that an edit produces.
    static Automation after(ClusterState before, ClusterEdit edit) {
        if (edit.featureLevel() < FeatureLevel.VIEW_OBLIGATIONS) {
            return edit.automation();
        }
        return edit.automation().withObligations(owed -> update(owed, before, edit));
    }

    private static void update(Map<Obligation, Long> owed, ClusterState before, ClusterEdit edit) {
        long epoch = before.epoch() + 1;
        Schema schema = edit.schema();
        owed.keySet()
                .removeIf(each ->
                        (each.kind() == Kind.VIEW_BUILD || each.kind() == Kind.VIEW_REPAIR)
                                && schema.table(each.subject()) == null);
        // A node that gains a range builds again, so its earlier reports no longer count.
        if (!edit.nodes().equals(before.nodes())
                || !edit.rows().equals(before.rows())
                || !switched(edit.operations()).equals(switched(before.operations()))) {
            owed.replaceAll((each, cause) -> each.kind() == Kind.VIEW_BUILD ? epoch : cause);
        }
        boolean hasLostNode =
                before.nodes().values().stream()
                        .anyMatch(node ->
                                !edit.nodes().containsKey(node.hostId())
                                        && !hasHandedOver(before, node));
        for (TableSchema view : schema.tablesWith(TableTrait.VIEW)) {
            if (isNewOnExistingTable(view, before.schema())) {
                owed.put(Kind.VIEW_BUILD.of(view.id()), epoch);
            } else if (hasLostNode) {
                // The node may have updated a view with writes that no other base replica has.
                owed.put(Kind.VIEW_REPAIR.of(view.id()), epoch);
            }
        }
    }

    private static List<RangeSet> switched(TopologyOperations operations) {
        return operations.handovers().values().stream().map(Handover::switched).toList();
    }

    private static boolean isNewOnExistingTable(TableSchema view, Schema before) {
        return before.table(view.id()) == null
                && before.table(Objects.requireNonNull(view.view()).baseId()) != null;
    }

    /// Whether a node that leaves the state was decommissioned, or never owned a range.
    private static boolean hasHandedOver(ClusterState before, ClusterNode node) {
        return (node.state() == NodeState.JOINING && !before.isPartlyHandedOver(node))
                || (node.state() == NodeState.DEPARTED
                        && !before.operations().isWrittenOff(node.hostId())
                        && !(before.operations().of(node.hostId())
                                instanceof NodeOperation.Removal));
    }
}
