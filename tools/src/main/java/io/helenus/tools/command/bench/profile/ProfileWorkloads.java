package io.helenus.tools.command.bench.profile;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.metadata.schema.KeyspaceMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.RelationMetadata;
import com.datastax.oss.driver.api.core.servererrors.AlreadyExistsException;
import io.helenus.tools.command.bench.workload.BenchKeyspace;
import io.helenus.tools.command.bench.workload.Distribution;
import io.helenus.tools.command.bench.workload.SimpleWorkload;
import io.helenus.tools.command.bench.workload.Workload;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.DriverFailures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Creates the schema of a [Profile], prepares its statements and makes its workloads.
public final class ProfileWorkloads {
    /// Only keyspaces, tables and views have an error code for this.
    private static final Pattern EXISTS =
            Pattern.compile("already exists|is a duplicate of existing index");

    private final CqlSession session;
    private final Profile profile;
    private final Map<List<CqlIdentifier>, TableModel> tables = new HashMap<>();
    private final Map<List<CqlIdentifier>, Set<CqlIdentifier>> loadedColumns = new HashMap<>();
    private final Set<String> unusedSpecs;
    private final List<PreparedQuery> load = new ArrayList<>();
    private final List<PreparedQuery> queries = new ArrayList<>();

    /// @param warnings receives what the profile leaves unchecked or unused
    /// @throws CommandFailure if the server rejects a statement, or a bind marker has no values
    public ProfileWorkloads(
            BenchKeyspace keyspace, Profile profile, boolean checks, Consumer<String> warnings) {
        this.session = keyspace.session();
        this.profile = profile;
        unusedSpecs = new TreeSet<>(profile.columns().keySet());
        profile.schema().forEach(cql -> define(keyspace, cql));
        for (Profile.Query query : profile.load()) {
            PreparedStatement statement = prepare(query);
            for (ColumnDefinition marker : statement.getVariableDefinitions()) {
                loadedColumns
                        .computeIfAbsent(tableOf(marker), _ -> new HashSet<>())
                        .add(marker.getName());
            }
            load.add(new PreparedQuery(query, statement, markers(query, statement), null));
        }
        for (Profile.Query query : profile.queries()) {
            PreparedStatement statement = prepare(query);
            ResultCheck check = checks && query.checks() ? check(query, statement, warnings) : null;
            queries.add(new PreparedQuery(query, statement, markers(query, statement), check));
        }
        unusedSpecs.forEach(
                name -> warnings.accept("columns.%s matches no bind marker".formatted(name)));
    }

    /// @param name one of [Profile#workloads]
    public Workload create(String name, Distribution distribution) {
        if (name.equals(Profile.LOAD)) {
            return load();
        }
        boolean isMixed = name.equals(Profile.MIXED);
        List<PreparedQuery> chosen =
                queries.stream()
                        .filter(each ->
                                isMixed
                                        ? each.query().weight() > 0
                                        : each.query().name().equals(name))
                        .toList();
        int[] limits =
                chosen.stream().mapToInt(each -> Math.max(1, each.query().weight())).toArray();
        Arrays.parallelPrefix(limits, Math::addExact);
        LongSupplier partitions = distribution.over(profile.partitions());
        return new SimpleWorkload(
                names(chosen),
                0,
                () -> {
                    RandomGenerator random = ThreadLocalRandom.current();
                    int ticket = random.nextInt(limits[limits.length - 1]);
                    int operation = 0;
                    while (ticket >= limits[operation]) {
                        operation++;
                    }
                    return chosen.get(operation)
                            .request(
                                    operation,
                                    partitions.getAsLong(),
                                    random.nextInt(profile.rowsPerPartition()));
                });
    }

    /// Visits all partitions for each row number, so that concurrent writes do not go to one partition.
    private Workload load() {
        long partitions = profile.partitions();
        return SimpleWorkload.finite(
                names(load),
                Math.multiplyExact(partitions * profile.rowsPerPartition(), load.size()),
                number -> {
                    int operation = (int) (number % load.size());
                    long row = number / load.size();
                    return load.get(operation)
                            .request(operation, row % partitions, (int) (row / partitions));
                });
    }

    private static List<String> names(List<PreparedQuery> queries) {
        return queries.stream().map(each -> each.query().name()).toList();
    }

    private static void define(BenchKeyspace keyspace, String cql) {
        try {
            keyspace.define(cql);
        } catch (DriverException e) {
            if (e instanceof AlreadyExistsException
                    || EXISTS.matcher(String.valueOf(e.getMessage())).find()) {
                return; // an earlier run has created it
            }
            throw new CommandFailure(
                    "schema statement '%s' failed: %s"
                            .formatted(
                                    cql.strip().replaceAll("\\s+", " "),
                                    DriverFailures.describe(e)),
                    e);
        }
    }

    private PreparedStatement prepare(Profile.Query query) {
        try {
            return session.prepare(query.cql());
        } catch (DriverException e) {
            throw new CommandFailure(
                    "query %s cannot be prepared: %s"
                            .formatted(query.name(), DriverFailures.describe(e)),
                    e);
        }
    }

    private List<TableModel.Column> markers(Profile.Query query, PreparedStatement statement) {
        List<TableModel.Column> markers = new ArrayList<>();
        for (ColumnDefinition marker : statement.getVariableDefinitions()) {
            CqlIdentifier name = marker.getName();
            TableModel.Column column = table(marker).column(name);
            if (column == null && !profile.columns().containsKey(name.asInternal())) {
                throw new CommandFailure(
                        "query %s: the bind marker %s is not a column; name it, as in ':n', and describe it under 'columns'"
                                .formatted(query.name(), name.asInternal()));
            }
            unusedSpecs.remove(name.asInternal());
            markers.add(
                    column != null
                            ? column
                            : TableModel.hashed(
                                    name,
                                    TableModel.generator(name, marker.getType(), profile),
                                    true));
        }
        return markers;
    }

    private @Nullable ResultCheck check(
            Profile.Query query, PreparedStatement statement, Consumer<String> warnings) {
        ColumnDefinitions result = statement.getResultSetDefinitions();
        if (result.size() == 0 || result.contains(CqlIdentifier.fromInternal("[applied]"))) {
            return null; // a write
        }
        Set<CqlIdentifier> loaded = loadedColumns.get(tableOf(result.get(0)));
        if (loaded == null || statement.getPartitionKeyIndices().isEmpty()) {
            warnings.accept(
                    "query %s is not checked: it does not bind the partition key of a table that 'load' writes"
                            .formatted(query.name()));
            return null;
        }
        ResultCheck check = new ResultCheck(query.name(), result, table(result.get(0)), loaded);
        if (!check.unchecked().isEmpty()) {
            warnings.accept(
                    "query %s: the values of %s are not checked; that needs columns that 'load' writes, selected with all clustering columns"
                            .formatted(query.name(), String.join(", ", check.unchecked())));
        }
        return check;
    }

    private TableModel table(ColumnDefinition column) {
        return tables.computeIfAbsent(
                tableOf(column), _ -> new TableModel(metadata(column), profile));
    }

    private RelationMetadata metadata(ColumnDefinition column) {
        Optional<KeyspaceMetadata> keyspace =
                session.getMetadata().getKeyspace(column.getKeyspace());
        return keyspace.<RelationMetadata>flatMap(each -> each.getTable(column.getTable()))
                .or(() -> keyspace.flatMap(each -> each.getView(column.getTable())))
                .orElseThrow(() ->
                        new CommandFailure(
                                "the schema of %s.%s is not visible to this client"
                                        .formatted(column.getKeyspace(), column.getTable())));
    }

    private static List<CqlIdentifier> tableOf(ColumnDefinition column) {
        return List.of(column.getKeyspace(), column.getTable());
    }
}
