package io.helenus.engine.schema.ddl;

import io.helenus.cql.CqlWords;
import io.helenus.cql.ast.SchemaStatement.AlterKeyspace;
import io.helenus.cql.ast.SchemaStatement.CreateKeyspace;
import io.helenus.cql.ast.SchemaStatement.DropKeyspace;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.options.ForeignOptions;
import io.helenus.engine.schema.options.Properties;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP KEYSPACE.
record KeyspaceDdl(Schema schema, DdlContext context, Consumer<String> warnings) {
    private static final String REPLICATION = "replication";
    private static final String DURABLE_WRITES = "durable_writes";
    private static final String SLOPPY_QUORUM = "sloppy_quorum";
    private static final String CLASS = "class";

    /// An option of Accord, which Cassandra 6 prints in every schema.
    private static final String FAST_PATH = "fast_path";

    private static final Set<String> KNOWN =
            Set.of(REPLICATION, DURABLE_WRITES, SLOPPY_QUORUM, FAST_PATH);

    @Nullable SchemaTransformation create(CreateKeyspace create) {
        String name = create.name().text();
        DdlAnalyzer.requireName(name);
        DdlChecks.requireUserKeyspace(name);
        Properties properties = properties(Properties.of(create.properties()));
        Map<String, String> replication = properties.map(REPLICATION);
        if (replication == null && !create.properties().isEmpty()) {
            throw CqlException.invalid("Missing mandatory option 'replication'");
        }
        if (schema.keyspace(name) != null) {
            if (create.ifNotExists()) {
                return null;
            }
            throw new CqlException.AlreadyExists(
                    name, "", "Cannot add existing keyspace \"" + name + "\"");
        }
        ReplicationParams params =
                replication == null
                        ? suitableReplication(name)
                        : replication(name, replication, null)
                                .withSloppyQuorum(properties.bool(SLOPPY_QUORUM, false));
        warnIfTooMany(name, params);
        return new SchemaTransformation.CreateKeyspace(
                name, params, properties.bool(DURABLE_WRITES, true));
    }

    /// Chooses the replication for a statement without options, and reports the choice to the client.
    private ReplicationParams suitableReplication(String name) {
        SortedMap<String, Integer> factors = new TreeMap<>(context.nodesByDatacenter());
        factors.replaceAll((_, nodes) -> context.suitableFactor().applyAsInt(nodes));
        StringJoiner shown = new StringJoiner(", ", "{'class': 'NetworkTopologyStrategy', ", "}");
        factors.forEach(
                (datacenter, factor) -> shown.add(CqlWords.string(datacenter) + ": " + factor));
        warnings.accept(
                "Keyspace %s was created with replication = %s. Adding nodes does not change this; ALTER KEYSPACE does."
                        .formatted(name, shown));
        return ReplicationParams.networkTopology(factors);
    }

    @Nullable SchemaTransformation alter(AlterKeyspace alter) {
        String name = alter.name().text();
        DdlAnalyzer.requireName(name);
        DdlAnalyzer.requireModifiable(name, "ALTER", "");
        Properties properties = properties(Properties.of(alter.properties()));
        KeyspaceSchema keyspace = schema.keyspace(name);
        if (keyspace == null) {
            return absent(name, alter.ifExists());
        }
        Map<String, String> replication = properties.map(REPLICATION);
        ReplicationParams params = keyspace.replication();
        if (replication != null) {
            params = replication(name, replication, keyspace.replication());
        }
        params =
                params.withSloppyQuorum(
                        properties.bool(SLOPPY_QUORUM, keyspace.replication().hasSloppyQuorum()));
        warnIfTooMany(name, params);
        return new SchemaTransformation.AlterKeyspace(
                name, params, properties.bool(DURABLE_WRITES, keyspace.durableWrites()));
    }

    @Nullable SchemaTransformation drop(DropKeyspace drop) {
        String name = drop.name().text();
        DdlAnalyzer.requireName(name);
        DdlAnalyzer.requireModifiable(name, "DROP", "<keyspace " + name + ">");
        if (schema.keyspace(name) == null) {
            return absent(name, drop.ifExists());
        }
        return new SchemaTransformation.DropKeyspace(name);
    }

    private static @Nullable SchemaTransformation absent(String name, boolean ifExists) {
        return DdlChecks.skipOrFail(ifExists, "Keyspace '" + name + "' doesn't exist");
    }

    private Properties properties(Properties given) {
        Properties properties =
                ForeignOptions.ofKeyspace(given, context.nodesByDatacenter(), warnings);
        if (properties.has(FAST_PATH)) {
            warnings.accept("Keyspace option '" + FAST_PATH + "' has no effect.");
        }
        properties.requireKnown(KNOWN);
        Map<String, String> replication = properties.map(REPLICATION);
        if (replication != null && !replication.containsKey(CLASS)) {
            throw CqlException.config("Missing replication strategy class");
        }
        return properties;
    }

    private ReplicationParams replication(
            String name, Map<String, String> options, @Nullable ReplicationParams before) {
        ReplicationParams params = new ReplicationProperty(name, before, context).complete(options);
        if (params.strategy() == ReplicationParams.Strategy.LOCAL) {
            throw CqlException.invalid(
                    "Unable to use given strategy class: LocalStrategy is reserved for internal"
                            + " use.");
        }
        return params;
    }

    private void warnIfTooMany(String name, ReplicationParams params) {
        if (params.strategy() == ReplicationParams.Strategy.SIMPLE
                && params.factor() > context.nodes()) {
            warnings.accept(
                    ("Your replication factor %s for keyspace %s is higher than the number of nodes"
                                    + " %s")
                            .formatted(params.factor(), name, context.nodes()));
        }
        params.factorByDatacenter()
                .forEach((datacenter, factor) -> {
                    int nodes = context.nodesByDatacenter().getOrDefault(datacenter, 0);
                    if (factor > nodes) {
                        warnings.accept(
                                ("Your replication factor %s for keyspace %s is higher than"
                                                + " the number of nodes %s for datacenter"
                                                + " %s")
                                        .formatted(factor, name, nodes, datacenter));
                    }
                });
    }
}
