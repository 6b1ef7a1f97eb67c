package io.helenus.engine.server.schema;

import io.helenus.cql.CqlWords;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.auth.ListedGrant;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.auth.Role;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.describe.SnapshotText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `dependents.cql` of a dropped table's snapshot: the statements that recreate the views and grants which the drop has
/// removed. Stateless.
final class DependentsText {
    private static final String FILE = "dependents.cql";

    private DependentsText() {}

    /// @param before the cluster before the drop; null if it is no longer known
    /// @return the file by its name; empty if there are no such statements
    static Map<String, String> of(
            TableSchema table,
            KeyspaceSchema keyspace,
            @Nullable ClusterState before,
            Schema after) {
        List<String> statements = new ArrayList<>();
        keyspace.viewsOf(table).forEach(view -> statements.add(SnapshotText.of(view, keyspace)));
        if (before != null) {
            String name = CqlWords.identifier(keyspace.name());
            addGrants(
                    Resource.keyspace(keyspace.name()),
                    "KEYSPACE " + name,
                    before,
                    after,
                    statements);
            addGrants(
                    Resource.allTables(keyspace.name()),
                    "ALL TABLES IN KEYSPACE " + name,
                    before,
                    after,
                    statements);
            addGrants(
                    Resource.table(keyspace.name(), table.name()),
                    "TABLE %s.%s".formatted(name, CqlWords.identifier(table.name())),
                    before,
                    after,
                    statements);
        }
        return statements.isEmpty() ? Map.of() : Map.of(FILE, String.join("\n", statements));
    }

    private static void addGrants(
            Resource resource, String text, ClusterState before, Schema after, List<String> to) {
        if (resource.existsIn(after)) {
            return;
        }
        for (Role role : before.roles().granteesOf(resource)) {
            for (ListedGrant grant : role.listedGrantsOn(resource)) {
                to.add(ListedGrant.statement(grant.text(), text, role.name()) + ";");
            }
        }
    }
}
