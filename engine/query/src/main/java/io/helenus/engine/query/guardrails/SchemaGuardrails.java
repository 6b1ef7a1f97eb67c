package io.helenus.engine.query.guardrails;

import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.ViewSchema;
import io.helenus.engine.types.UserType;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Applies the guardrails to one planned schema change. Only a change that adds to a count is checked against
/// it, so a schema that is above a new limit can still be reduced.
public final class SchemaGuardrails {
    private final GuardrailCheck check;
    private final Schema before;
    private final Schema after;

    private SchemaGuardrails(GuardrailCheck check, Schema before, Schema after) {
        this.check = check;
        this.before = before;
        this.after = after;
    }

    /// @return the warnings for the client
    /// @throws io.helenus.engine.error.CqlException if a guardrail forbids the change
    public static List<String> check(
            GuardrailCheck request, Schema before, SchemaTransformation change) {
        if (SchemaNames.isSystem(change.keyspace())) {
            return List.of();
        }
        GuardrailCheck check = request.again();
        change.steps().forEach(new SchemaGuardrails(check, before, before.apply(change))::inspect);
        return check.warnings();
    }

    private void inspect(SchemaTransformation change) {
        String keyspace = change.keyspace();
        switch (change) {
            case SchemaTransformation.CreateKeyspace create -> {
                if (check.isSet(Threshold.KEYSPACES)) {
                    check.threshold(Threshold.KEYSPACES, keyspace, after.userKeyspaces().size());
                }
                replication("keyspace " + keyspace, create.replication());
            }
            case SchemaTransformation.AlterKeyspace alter ->
                    replication("keyspace " + keyspace, alter.replication());
            case SchemaTransformation.AlterOptions alter ->
                    replication(table(keyspace, alter.table()));
            case SchemaTransformation.DropKeyspace _ -> check.require(GuardedFeature.DROP_KEYSPACE);
            case SchemaTransformation.CreateTable create -> createTable(create.table());
            case SchemaTransformation.AddColumns add -> columns(table(keyspace, add.table()));
            case SchemaTransformation.DropTable drop -> {
                TableSchema table = Objects.requireNonNull(before.table(keyspace, drop.table()));
                if (!table.isView()) {
                    check.require(GuardedFeature.DROP_TRUNCATE_TABLE);
                }
            }
            case SchemaTransformation.CreateIndex create ->
                    indexes(table(keyspace, create.table()), create.index().name());
            case SchemaTransformation.CreateType create -> fields(create.type());
            case SchemaTransformation.AddField add ->
                    fields(Objects.requireNonNull(keyspace(keyspace).type(add.type())));
            default -> {}
        }
    }

    private void replication(TableSchema table) {
        TableSchema old = before.table(table.id());
        Optional<ReplicationParams> own = table.options().replication();
        if (old == null || !old.options().replication().equals(own)) {
            own.ifPresent(params -> replication("table " + table, params));
        }
    }

    private void replication(String subject, ReplicationParams replication) {
        boolean isSimple = replication.strategy() == ReplicationParams.Strategy.SIMPLE;
        if (isSimple) {
            check.require(GuardedFeature.SIMPLESTRATEGY);
        }
        Collection<Integer> factors =
                isSimple
                        ? List.of(replication.factor())
                        : replication.factorByDatacenter().values();
        if (factors.stream().allMatch(factor -> factor < replication.autoFactor())) {
            check.threshold(
                    Threshold.MAXIMUM_REPLICATION_FACTOR, subject, replication.autoFactor());
        }
        for (int factor : factors) {
            if (factor > 0) { // 0 leaves a data center out
                check.threshold(Threshold.MINIMUM_REPLICATION_FACTOR, subject, factor);
                check.threshold(Threshold.MAXIMUM_REPLICATION_FACTOR, subject, factor);
            }
        }
    }

    private void createTable(TableSchema table) {
        ViewSchema view = table.view();
        if (view != null) {
            TableSchema base = Objects.requireNonNull(after.table(view.baseId()));
            check.threshold(
                    Threshold.MATERIALIZED_VIEWS_PER_TABLE,
                    table.name() + " on table " + base.name(),
                    keyspace(table.keyspace()).viewsOf(base).size());
            return;
        }
        columns(table);
        replication(table);
        if (!table.indexes().isEmpty()) { // a restored or copied table
            indexes(table, table.indexes().lastKey());
        }
        if (check.isSet(Threshold.TABLES)) {
            check.threshold(
                    Threshold.TABLES,
                    table.name(),
                    after.userKeyspaces().stream()
                            .mapToLong(keyspace -> keyspace.tables().size())
                            .sum());
        }
    }

    private void indexes(TableSchema table, String added) {
        check.require(GuardedFeature.SECONDARY_INDEXES);
        check.threshold(
                Threshold.SECONDARY_INDEXES_PER_TABLE,
                added + " on table " + table.name(),
                table.indexes().size());
    }

    private void columns(TableSchema table) {
        check.threshold(Threshold.COLUMNS_PER_TABLE, table.name(), table.columns().size());
    }

    private void fields(UserType type) {
        check.threshold(Threshold.FIELDS_PER_UDT, type.name(), type.fieldNames().size());
    }

    private KeyspaceSchema keyspace(String name) {
        return Objects.requireNonNull(after.keyspace(name));
    }

    private TableSchema table(String keyspace, String name) {
        return Objects.requireNonNull(after.table(keyspace, name));
    }
}
