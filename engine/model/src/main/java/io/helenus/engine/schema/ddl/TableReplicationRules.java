package io.helenus.engine.schema.ddl;

import io.helenus.cql.CqlWords;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.TableOptions;
import io.helenus.engine.schema.TableSchema;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks the table option `replication` against the cluster's data centres.
final class TableReplicationRules {
    private TableReplicationRules() {}

    /// A table may keep a data centre that has no nodes, such as one that is failed over, but cannot gain one.
    ///
    /// @param before null if the table is new
    /// @param after with the options that the statement asks for
    /// @return the options to store
    static TableOptions apply(@Nullable TableSchema before, TableSchema after, DdlContext context) {
        TableOptions options = after.options();
        ReplicationParams wanted = options.replication().orElse(null);
        if (wanted == null) {
            return options;
        }
        if (after.isView()) {
            throw CqlException.invalid(
                    "Cannot set option 'replication' on materialized view %s: it has the replicas of its base table"
                            .formatted(after));
        }
        if (context.nodesByDatacenter().isEmpty()) {
            return options;
        }
        ReplicationParams present =
                before == null ? null : before.options().replication().orElse(null);
        for (String datacenter : wanted.factorByDatacenter().keySet()) {
            if (!context.nodesByDatacenter().containsKey(datacenter)
                    && (present == null || present.factorIn(datacenter) == 0)) {
                throw CqlException.config(
                        "The replication of table %s names data centre %s, which has no nodes. Known datacenters: %s"
                                .formatted(
                                        after,
                                        CqlWords.string(datacenter),
                                        context.nodesByDatacenter().keySet().stream()
                                                .map(CqlWords::string)
                                                .collect(Collectors.joining(", "))));
            }
        }
        if (!wanted.isAutomatic() || wanted.equals(present)) {
            return options;
        }
        return options.withReplication(
                before == null ? context.fittedToNodes(wanted) : context.raisedToNodes(wanted));
    }

    /// Warns of the factors that exceed the nodes, and of the data centres that a table leaves.
    ///
    /// @param before the keyspace before the statement
    /// @param table as the statement leaves it
    static void warn(
            KeyspaceSchema before,
            TableSchema table,
            DdlContext context,
            Consumer<String> warnings) {
        TableSchema old = before.table(table.name());
        ReplicationParams wanted = table.options().replication().orElse(null);
        if (wanted == null
                || (old != null
                        && old.options().replication().equals(table.options().replication()))) {
            return;
        }
        context.warnIfTooMany("table " + table, wanted, warnings);
        if (old == null) {
            return;
        }
        ReplicationParams present = before.replicationOf(old);
        for (String datacenter : context.nodesByDatacenter().keySet()) {
            if (present.factorOf(datacenter) > 0 && wanted.factorIn(datacenter) == 0) {
                warnings.accept(
                        "Table %s is no longer replicated to data centre %s. Its data there is streamed to the remaining replicas, and then deleted."
                                .formatted(table, datacenter));
            }
        }
    }
}
