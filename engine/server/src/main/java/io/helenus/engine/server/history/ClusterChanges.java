package io.helenus.engine.server.history;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.PlaceholderAddress;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/// Describes the difference between two states of the cluster metadata as events. Stateless.
final class ClusterChanges {
    private ClusterChanges() {}

    static List<Event> between(ClusterState before, ClusterState after, long atMillis) {
        long epoch = before.epoch() + 1;
        List<Event> events = new ArrayList<>();
        if (!before.schema().version().equals(after.schema().version())) {
            events.add(
                    new Event(
                            atMillis, "schema", describe(before.schema(), after.schema()), epoch));
        }
        for (String text : topology(before.nodes(), after.nodes())) {
            events.add(new Event(atMillis, "topology", text, epoch));
        }
        return events;
    }

    private static String describe(Schema before, Schema after) {
        List<String> changes = new ArrayList<>();
        for (KeyspaceSchema old : userKeyspacesNotIn(before, after)) {
            if (after.keyspace(old.name()) == null) {
                changes.add("Dropped keyspace " + old.name());
            }
        }
        for (KeyspaceSchema keyspace : userKeyspacesNotIn(after, before)) {
            KeyspaceSchema old = before.keyspace(keyspace.name());
            if (old == null) {
                changes.add("Created keyspace " + keyspace.name());
            } else {
                List<String> tables = tables(old, keyspace, before, after);
                changes.addAll(
                        tables.isEmpty() ? List.of("Altered keyspace " + keyspace.name()) : tables);
            }
        }
        return changes.isEmpty() ? "Changed the schema" : String.join("; ", changes);
    }

    private static List<KeyspaceSchema> userKeyspacesNotIn(Schema schema, Schema other) {
        return schema.keyspacesNotIn(other).stream()
                .filter(keyspace -> !SchemaNames.isSystem(keyspace.name()))
                .toList();
    }

    private static List<String> tables(
            KeyspaceSchema old, KeyspaceSchema keyspace, Schema before, Schema after) {
        List<String> changes = new ArrayList<>();
        for (TableSchema table : old.tablesNotIn(keyspace)) {
            if (after.table(table.id()) == null) {
                changes.add("Dropped " + name(table));
            }
        }
        for (TableSchema table : keyspace.tablesNotIn(old)) {
            TableSchema earlier = before.table(table.id());
            if (earlier == null) {
                changes.add("Created " + name(table));
            } else if (earlier.incarnation() != table.incarnation()) {
                changes.add("Truncated " + name(table));
            } else if (!earlier.equals(table)) {
                changes.add("Altered " + name(table));
            }
        }
        return changes;
    }

    private static String name(TableSchema table) {
        return (table.isView() ? "view " : "table ") + table.keyspace() + "." + table.name();
    }

    static List<String> topology(Map<UUID, ClusterNode> before, Map<UUID, ClusterNode> after) {
        List<String> changes = new ArrayList<>();
        for (ClusterNode old : before.values()) {
            if (!after.containsKey(old.hostId())) {
                changes.add(name(old, before) + " left the cluster");
            }
        }
        for (ClusterNode node : after.values()) {
            ClusterNode old = before.get(node.hostId());
            if (old == null || old.state().shown() != node.state().shown()) {
                String state = node.state().shown().name().toLowerCase(Locale.ROOT);
                changes.add(name(node, after) + " is " + state);
            } else if (!old.tokens().equals(node.tokens())) {
                changes.add(name(node, after) + " has new tokens");
            } else if (!old.endpoint().address().equals(node.endpoint().address())) {
                changes.add(
                        name(old, before)
                                + (PlaceholderAddress.matches(node.endpoint())
                                        ? " lost its address to another node"
                                        : " moved to " + address(node)));
            }
        }
        return changes;
    }

    /// A replaced node has a placeholder, which derives from the address that its replacement has taken over. The host ID
    /// tells the two apart, and alone names a node whose last address is unknown.
    private static String name(ClusterNode node, Map<UUID, ClusterNode> nodes) {
        if (!PlaceholderAddress.matches(node.endpoint())) {
            return "Node " + address(node);
        }
        for (ClusterNode other : nodes.values()) {
            if (node.endpoint().equals(PlaceholderAddress.of(node.hostId(), other.endpoint()))) {
                return "Node %s (replaced, host ID %s)".formatted(address(other), node.hostId());
            }
        }
        return "Node " + node.hostId();
    }

    private static String address(ClusterNode node) {
        return node.endpoint().address().getHostAddress();
    }
}
