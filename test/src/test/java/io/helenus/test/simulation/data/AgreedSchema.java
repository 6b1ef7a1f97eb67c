package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;

import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableSchema;
import io.helenus.test.simulation.Simulation;
import java.util.Objects;
import java.util.function.BiFunction;

/// Changes the schema of a running cluster: a column comes and goes, or a table is recreated.
public final class AgreedSchema {
    static final String COLUMN = "extra";

    /// What the clock of who drops it is ahead of all others that writes have their timestamps from: so nothing is left
    /// of what was written before.
    static final long AHEAD_NANOS = 100 * MILLI;

    private final AgreedCluster agreed;
    private final BiFunction<Schema, String, SchemaTransformation> define;
    private final Simulation simulation;
    private boolean hasColumn;
    private boolean hasDroppedTables;
    private long droppedNanos = -AHEAD_NANOS;

    /// @param define what a statement changes of a schema
    AgreedSchema(
            AgreedCluster agreed,
            Simulation simulation,
            BiFunction<Schema, String, SchemaTransformation> define) {
        this.agreed = agreed;
        this.simulation = simulation;
        this.define = define;
    }

    Schema latest() {
        return agreed.latest().schema();
    }

    boolean hasColumn() {
        return hasColumn;
    }

    /// Whether what is written to the column from now on, if it is there, is later than when it was dropped.
    boolean isDropOver() {
        return simulation.nowNanos() - droppedNanos > AHEAD_NANOS;
    }

    /// Adds the column to the table of rows, or drops it.
    void alter() {
        if (hasColumn) {
            droppedNanos = simulation.nowNanos();
        }
        hasColumn = !hasColumn;
        String change = hasColumn ? " ADD " + COLUMN + " int" : " DROP " + COLUMN;
        apply("ALTER TABLE rows" + change);
    }

    /// @throws io.helenus.engine.cluster.InvalidTransformationException if the cluster refuses it
    public void apply(String statement) {
        hasDroppedTables |= statement.startsWith("DROP KEYSPACE");
        agreed.apply(new ClusterTransformation.ChangeSchema(define.apply(latest(), statement)));
    }

    /// Commits a `TRUNCATE` without waiting for any node.
    public void truncate(String keyspace, String table) {
        agreed.apply(
                new ClusterTransformation.ChangeSchema(
                        new SchemaTransformation.TruncateTable(
                                keyspace, table, latest().epoch() + 1)));
    }

    /// Whether a change of the schema may have made a statement invalid with this message.
    boolean explains(String message) {
        return message.contains(COLUMN) || hasDroppedTables && message.endsWith("does not exist");
    }

    /// Drops a table without views, and creates it again with the same id.
    public void recreate(String name) {
        TableSchema table = Objects.requireNonNull(latest().table(DataCluster.KEYSPACE, name));
        hasDroppedTables = true;
        apply("DROP TABLE " + name);
        agreed.apply(
                new ClusterTransformation.ChangeSchema(
                        new SchemaTransformation.CreateTable(
                                table.withIncarnation(latest().epoch() + 1))));
    }

    /// Whether each node has made the last change, running or not.
    boolean isFollowed() {
        return agreed.isFollowed();
    }
}
