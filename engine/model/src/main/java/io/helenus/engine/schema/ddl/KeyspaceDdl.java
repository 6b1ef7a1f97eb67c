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
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP KEYSPACE.
record KeyspaceDdl(Schema schema, DdlContext context, Consumer<String> warnings) {
    private static final String REPLICATION = "replication";
    private static final String DURABLE_WRITES = "durable_writes";
    private static final String SLOPPY_QUORUM = "sloppy_quorum";
    private static final String AUTO_FACTOR = ReplicationParams.AUTO_FACTOR;
    private static final String CLASS = "class";

    /// An option of Accord, which Cassandra 6 prints in every schema.
    private static final String FAST_PATH = "fast_path";

    private static final Set<String> KNOWN =
            Set.of(REPLICATION, DURABLE_WRITES, SLOPPY_QUORUM, AUTO_FACTOR, FAST_PATH);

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
                        : initialReplication(name, replication, properties)
                                .withSloppyQuorum(properties.bool(SLOPPY_QUORUM, false));
        context.warnIfTooMany("keyspace " + name, params, warnings);
        return new SchemaTransformation.CreateKeyspace(
                name, params, properties.bool(DURABLE_WRITES, true));
    }

    /// Chooses the replication for a statement without options, and reports the choice to the client.
    private ReplicationParams suitableReplication(String name) {
        ReplicationParams params = context.defaultReplication();
        StringJoiner shown = new StringJoiner(", ", "{'class': 'NetworkTopologyStrategy', ", "}");
        params.factorByDatacenter()
                .forEach((datacenter, factor) ->
                        shown.add(CqlWords.string(datacenter) + ": " + factor));
        warnings.accept(
                "Keyspace %s was created with replication = %s. %s"
                        .formatted(
                                name,
                                shown,
                                params.isAutomatic()
                                        ? "The factor follows the number of nodes, up to %s."
                                                .formatted(params.autoFactor())
                                        : "Adding nodes does not change this; ALTER KEYSPACE does."));
        return params;
    }

    private ReplicationParams initialReplication(
            String name, Map<String, String> options, Properties properties) {
        ReplicationParams params = replication(name, options, null);
        if (options.size() == 1) { // only the class
            params = context.withDefaultFactors(params);
        }
        return context.fittedToNodes(withAutoFactor(params, properties));
    }

    private static ReplicationParams withAutoFactor(
            ReplicationParams params, Properties properties) {
        int target = properties.integer(AUTO_FACTOR, params.autoFactor());
        if (target < 0) {
            throw CqlException.config(
                    "%s must be 0 or more, found %s".formatted(AUTO_FACTOR, target));
        }
        return params.withAutoFactor(target);
    }

    @Nullable SchemaTransformation alter(AlterKeyspace alter) {
        String name = alter.name().text();
        DdlAnalyzer.requireName(name);
        DdlAnalyzer.requireModifiable(name, "ALTER", "");
        Properties given = Properties.of(alter.properties());
        Properties properties = properties(given);
        KeyspaceSchema keyspace = schema.keyspace(name);
        if (keyspace == null) {
            return absent(name, alter.ifExists());
        }
        Map<String, String> replication = properties.map(REPLICATION);
        ReplicationParams params = keyspace.replication();
        if (replication != null) {
            params = replication(name, replication, keyspace.replication());
            if (replication.size() == 1) { // only the class, so still nobody has chosen factors
                boolean isAmazons = !replication.equals(given.map(REPLICATION));
                params =
                        isAmazons
                                ? context.withDefaultFactors(params)
                                : params.withAutoFactor(keyspace.replication().autoFactor());
            }
            warnIfOmitted(keyspace, replication, params);
        }
        params =
                withAutoFactor(params, properties)
                        .withSloppyQuorum(
                                properties.bool(
                                        SLOPPY_QUORUM, keyspace.replication().hasSloppyQuorum()));
        if (replication != null || properties.has(AUTO_FACTOR)) {
            params = context.raisedToNodes(params);
        }
        context.warnIfTooMany("keyspace " + name, params, warnings);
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

    /// Runbooks for Cassandra retire a data centre by omitting it, so that is no error.
    private void warnIfOmitted(
            KeyspaceSchema keyspace, Map<String, String> options, ReplicationParams params) {
        for (String datacenter : keyspace.replication().factorByDatacenter().keySet()) {
            if (params.factorOf(datacenter) == 0 && !options.containsKey(datacenter)) {
                warnings.accept(
                        "Keyspace %s is no longer replicated to data centre %s, which the statement omits. Its data there is streamed to the remaining replicas, and then deleted."
                                .formatted(keyspace.name(), datacenter));
            }
        }
    }
}
