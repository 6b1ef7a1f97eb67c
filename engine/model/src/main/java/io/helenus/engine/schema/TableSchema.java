package io.helenus.engine.schema;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.options.CompactionParams;
import io.helenus.engine.schema.options.ConflictResolution;
import io.helenus.engine.schema.options.DynamoOption;
import io.helenus.engine.schema.options.FormerColumnNames;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.Names;
import io.helenus.engine.types.UserType;
import io.helenus.sstable.model.DroppedCells;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The definition of a table. It is immutable, compared by value and shared by all threads.
///
/// What requests look up is computed once: the columns by kind and by id, and flags such as [#hasMultiCell].
public final class TableSchema {
    private final UUID id;
    private final String keyspace;
    private final String name;
    private final TableOptions options;
    private final boolean isVirtual;
    private final int nextColumnId;
    private final NavigableMap<String, DroppedColumn> dropped;
    private final DroppedCells droppedCells;
    private final NavigableMap<String, IndexSchema> indexes;
    private final int nextIndexId;
    private final @Nullable ViewSchema view;
    private final @Nullable TableRestore restore;
    private final boolean isBeingImported;
    private final long incarnation;

    private final List<ColumnSchema> partitionKey;
    private final List<ColumnSchema> clustering;
    private final List<ColumnSchema> statics;
    private final List<ColumnSchema> regulars;
    private final List<ColumnSchema> columns;
    private final List<ColumnSchema> selectOrder;
    private final Map<String, ColumnSchema> byName;
    private final @Nullable ColumnSchema[] byId;
    private final boolean hasMultiCell;
    private final boolean hasConstraints;
    private final boolean isCounter;
    private final @Nullable TableSchema changeLog;
    private final UUID baseId;

    private TableSchema(Builder builder) {
        this.id = builder.id;
        this.keyspace = builder.keyspace;
        this.name = builder.name;
        this.options = builder.options;
        this.isVirtual = builder.isVirtual;
        this.nextColumnId = builder.nextColumnId;
        this.dropped = Collections.unmodifiableNavigableMap(new TreeMap<>(builder.dropped));
        this.indexes = Collections.unmodifiableNavigableMap(new TreeMap<>(builder.indexes));
        this.nextIndexId = builder.nextIndexId;
        this.view = builder.view;
        this.baseId = view == null ? builder.baseId : view.baseId();
        this.restore = builder.restore;
        String imported = options.dynamodb().get(DynamoOption.OptionKey.IMPORTING);
        this.isBeingImported = imported != null && imported.equals(id.toString());
        this.incarnation = builder.incarnation;

        Collection<ColumnSchema> all = builder.columns.values();
        this.partitionKey = ColumnSchema.ofKind(all, ColumnKind.PARTITION_KEY);
        this.clustering = ColumnSchema.ofKind(all, ColumnKind.CLUSTERING);
        this.statics = ColumnSchema.ofKind(all, ColumnKind.STATIC);
        this.regulars = ColumnSchema.ofKind(all, ColumnKind.REGULAR);
        this.columns = concat(List.of(partitionKey, clustering, statics, regulars));
        this.selectOrder =
                concat(
                                List.of(
                                        partitionKey,
                                        clustering,
                                        ColumnSchema.inSelectOrder(statics),
                                        ColumnSchema.inSelectOrder(regulars)))
                        .stream()
                        .filter(column -> !options.compactStorage().hides(column))
                        .toList();
        this.byName = Map.copyOf(builder.columns);
        this.byId = new @Nullable ColumnSchema[nextColumnId];
        for (ColumnSchema column : columns) {
            if (byId[column.id()] != null) {
                throw new IllegalArgumentException(this + " has two columns " + column.id());
            }
            byId[column.id()] = column;
        }
        this.hasMultiCell =
                Stream.concat(statics.stream(), regulars.stream())
                        .anyMatch(ColumnSchema::isMultiCell);
        this.isCounter =
                columns.stream().anyMatch(ColumnSchema::isCounter)
                        || dropped.values().stream().anyMatch(column -> column.type().isCounter());
        this.hasConstraints =
                columns.stream().anyMatch(c -> !c.attributes().constraints().isEmpty());
        this.droppedCells = DroppedColumn.cells(dropped.values(), byId, byName);
        if (partitionKey.isEmpty()) {
            throw new IllegalArgumentException(this + " has no partition key");
        }
        this.changeLog =
                options.changeFeed().isEnabled()
                        ? ChangeLogTable.of(keyspace, name, id, options)
                        : null;
    }

    private static List<ColumnSchema> concat(List<List<ColumnSchema>> parts) {
        List<ColumnSchema> all = new ArrayList<>();
        parts.forEach(all::addAll);
        return List.copyOf(all);
    }

    public static Builder builder(String keyspace, String name, UUID id) {
        return new Builder(keyspace, name, id);
    }

    /// A builder that starts with all that this table has.
    public Builder toBuilder() {
        return toBuilder(name);
    }

    Builder toBuilder(String newName) {
        Builder builder = new Builder(keyspace, newName, id);
        builder.options = options;
        builder.isVirtual = isVirtual;
        builder.dropped.putAll(dropped);
        columns.forEach(column -> builder.columns.put(column.name(), column));
        builder.nextColumnId = nextColumnId;
        builder.indexes.putAll(indexes);
        builder.nextIndexId = nextIndexId;
        builder.view = view;
        builder.baseId = baseId;
        builder.restore = restore;
        builder.incarnation = incarnation;
        return builder;
    }

    /// A builder of another table that can read this table's stored rows: it has the same column ids, dropped columns
    /// and options, but no indexes.
    ///
    /// @param userTypes gives the counterpart of each user type in the new keyspace
    public Builder copyAs(
            String newKeyspace, String newName, UUID newId, UnaryOperator<UserType> userTypes) {
        Builder builder =
                new Builder(newKeyspace, newName, newId).options(options.withoutOriginalName());
        builder.dropped.putAll(dropped);
        columns.forEach(column -> builder.column(column.withUserTypesReplaced(userTypes)));
        return builder.nextColumnId(nextColumnId);
    }

    public UUID id() {
        return id;
    }

    /// The schema epoch at which its current incarnation began; mutations of earlier epochs are discarded. 0 if no
    /// earlier incarnation can have left anything.
    public long incarnation() {
        return incarnation;
    }

    public TableSchema withIncarnation(long epoch) {
        Builder builder = toBuilder();
        builder.incarnation = epoch;
        return builder.build();
    }

    public String keyspace() {
        return keyspace;
    }

    public String name() {
        return name;
    }

    /// The name with which it was created, which its directory keeps.
    public String originalName() {
        return options.originalName().isEmpty() ? name : options.originalName();
    }

    public TableOptions options() {
        return options;
    }

    public List<ColumnSchema> partitionKey() {
        return partitionKey;
    }

    public List<ColumnSchema> clustering() {
        return clustering;
    }

    /// Single-cell columns first, each part in order of names.
    public List<ColumnSchema> statics() {
        return statics;
    }

    /// Single-cell columns first, each part in order of names.
    public List<ColumnSchema> regulars() {
        return regulars;
    }

    /// Partition key, clustering, static and regular columns.
    public List<ColumnSchema> columns() {
        return columns;
    }

    /// The columns of `SELECT *`: as [#columns], with multi-cell columns where their names put
    /// them, and without those that statements do not see.
    public List<ColumnSchema> selectOrder() {
        return selectOrder;
    }

    public @Nullable ColumnSchema column(String columnName) {
        return byName.get(columnName);
    }

    /// The column that statements mean by the name, or null.
    public @Nullable ColumnSchema seenColumn(String columnName) {
        ColumnSchema column = byName.get(columnName);
        return column == null || options.compactStorage().hides(column) ? null : column;
    }

    /// Whether it is one `WITH COMPACT STORAGE`: its rows are there only as long as a value of them is.
    public boolean isCompact() {
        return options.compactStorage() != CompactStorage.NONE;
    }

    /// Whether its rows may do without the last clustering columns.
    public boolean mayLackClustering() {
        return options.compactStorage() == CompactStorage.DENSE;
    }

    /// The column with this id, or null if it was dropped or is not known yet.
    public @Nullable ColumnSchema columnById(int columnId) {
        return columnId < byId.length ? byId[columnId] : null;
    }

    /// The id that the next new column gets. All ids in use are below.
    public int nextColumnId() {
        return nextColumnId;
    }

    /// Dropped columns by name. A name may be in use again.
    public NavigableMap<String, DroppedColumn> dropped() {
        return dropped;
    }

    /// The dropped column whose number a new one of that name would have again, with what was written after the
    /// drop; null if it would be another one.
    public @Nullable DroppedColumn returning(String columnName) {
        DroppedColumn column = dropped.get(columnName);
        return column == null || !column.mayReturn() || byName.containsKey(columnName)
                ? null
                : column;
    }

    /// What is gone with the columns that it has dropped.
    public DroppedCells droppedCells() {
        return droppedCells;
    }

    /// Indexes by name.
    public NavigableMap<String, IndexSchema> indexes() {
        return indexes;
    }

    /// The id that the next new index gets. All ids that were ever used are below.
    public int nextIndexId() {
        return nextIndexId;
    }

    /// What it is a materialized view of, null if it is a table that clients write to. The views of a table are
    /// [KeyspaceSchema#viewsOf].
    public @Nullable ViewSchema view() {
        return view;
    }

    public boolean isView() {
        return view != null;
    }

    /// The id of the table whose view or change log this is; otherwise its own.
    public UUID baseId() {
        return baseId;
    }

    /// The hidden table that stores its changes; null unless it has a change feed.
    public @Nullable TableSchema changeLog() {
        return changeLog;
    }

    /// The state of the latest restore into it; null if there was none.
    public @Nullable TableRestore restore() {
        return restore;
    }

    /// Whether its restore is running or has failed, or its import is running, so that it has only some of its rows.
    public boolean isIncomplete() {
        return isBeingImported || (restore != null && restore.blocksStatements());
    }

    /// Whether ImportTable of the DynamoDB API is filling it.
    public boolean isBeingImported() {
        return isBeingImported;
    }

    /// Whether a restore is running, which may be a merge that leaves the table in service.
    public boolean isBeingRestored() {
        return restore != null && restore.status() == TableRestore.Status.RUNNING;
    }

    /// @throws CqlException if it [#isIncomplete]
    public void requireComplete() {
        if (isBeingImported) {
            throw CqlException.invalid(
                    "Table %s is still being imported; DescribeImport shows the progress"
                            .formatted(this));
        }
        if (isIncomplete() && isBeingRestored()) {
            throw CqlException.invalid(
                    "Table %s is still being restored; system_views.restores shows the progress"
                            .formatted(this));
        }
        if (isIncomplete()) {
            throw CqlException.invalid(
                    ("Table %s is incomplete because its restore failed; system_views.restores"
                                    + " shows the cause. Drop the table and restore it again")
                            .formatted(this));
        }
    }

    public boolean hasClustering() {
        return !clustering.isEmpty();
    }

    public boolean hasConstraints() {
        return hasConstraints;
    }

    public boolean hasStatic() {
        return !statics.isEmpty();
    }

    /// Whether any static or regular column has a cell per element.
    public boolean hasMultiCell() {
        return hasMultiCell;
    }

    /// Whether its columns are counters, those of its key apart; it stays so when all of them are dropped.
    public boolean isCounter() {
        return isCounter;
    }

    /// Whether concurrent writes to a row are kept side by side, under hidden clustering columns.
    public boolean keepsSiblings() {
        return options.conflictResolution() == ConflictResolution.SIBLINGS;
    }

    /// Whether its rows are computed when they are read.
    public boolean isVirtual() {
        return isVirtual;
    }

    public boolean referencesUserType(String typeName) {
        return userTypeNames().contains(typeName);
    }

    /// The user types of its keyspace that its columns contain, at any depth.
    Set<String> userTypeNames() {
        Set<String> names = new TreeSet<>();
        columns.forEach(column -> addUserTypes(column.type(), names));
        return names;
    }

    private void addUserTypes(CqlType type, Set<String> names) {
        if (type instanceof UserType user
                && user.keyspace().equals(keyspace)
                && !names.add(user.name())) {
            return; // its fields have been visited
        }
        type.subTypes().forEach(part -> addUserTypes(part, names));
    }

    /// Whether the function masks any of its columns.
    public boolean isMaskedWith(FunctionSchema function) {
        for (ColumnSchema column : columns) {
            MaskSchema mask = column.mask();
            if (mask != null && mask.uses(function, column.type())) {
                return true;
            }
        }
        return false;
    }

    TableSchema withUserTypesReplaced(UnaryOperator<UserType> replacement) {
        Builder builder = toBuilder();
        for (ColumnSchema column : columns) {
            builder.columns.put(column.name(), column.withUserTypesReplaced(replacement));
        }
        return builder.build();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (this == other) {
            return true; // most tables of two schemas are the same object
        }
        return other instanceof TableSchema that
                && id.equals(that.id)
                && keyspace.equals(that.keyspace)
                && name.equals(that.name)
                && options.equals(that.options)
                && isVirtual == that.isVirtual
                && nextColumnId == that.nextColumnId
                && nextIndexId == that.nextIndexId
                && incarnation == that.incarnation
                && indexes.equals(that.indexes)
                && Objects.equals(view, that.view)
                && Objects.equals(restore, that.restore)
                && columns.equals(that.columns)
                && dropped.equals(that.dropped);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, columns);
    }

    /// `keyspace.table`, as error messages name it.
    @Override
    public String toString() {
        return Names.maybeQuote(keyspace) + "." + Names.maybeQuote(name);
    }

    /// Collects a table. Columns get the next free id unless they bring one.
    public static final class Builder {
        private final String keyspace;
        private final String name;
        private final UUID id;
        private final Map<String, ColumnSchema> columns = new TreeMap<>();
        private final Map<String, DroppedColumn> dropped = new TreeMap<>();
        private TableOptions options = TableOptions.DEFAULT;
        private boolean isVirtual;
        private int nextColumnId;
        private final Map<String, IndexSchema> indexes = new TreeMap<>();
        private int nextIndexId;
        private @Nullable ViewSchema view;
        private @Nullable TableRestore restore;
        private long incarnation;
        private UUID baseId;

        private Builder(String keyspace, String name, UUID id) {
            baseId = id;
            this.keyspace = keyspace;
            this.name = name;
            this.id = id;
        }

        Builder logOf(UUID table) {
            baseId = table;
            return this;
        }

        public Builder options(TableOptions newOptions) {
            this.options = newOptions;
            return this;
        }

        public Builder compaction(CompactionParams compaction) {
            return options(options.with(TableOption.COMPACTION, compaction));
        }

        public Builder timeToLive(int seconds) {
            return options(options.with(TableOption.DEFAULT_TIME_TO_LIVE, seconds));
        }

        public Builder virtual() {
            this.isVirtual = true;
            return this;
        }

        /// Makes it a materialized view, whose columns come with the ids that they have in the base table.
        public Builder view(ViewSchema definition) {
            this.view = definition;
            return this;
        }

        public Builder restore(TableRestore state) {
            this.restore = state;
            return this;
        }

        public Builder partitionKey(String columnName, CqlType type) {
            return key(columnName, ColumnKind.PARTITION_KEY, type, false);
        }

        public Builder clustering(String columnName, CqlType type) {
            return key(columnName, ColumnKind.CLUSTERING, type, false);
        }

        public Builder clusteringDescending(String columnName, CqlType type) {
            return key(columnName, ColumnKind.CLUSTERING, type, true);
        }

        public Builder regular(String columnName, CqlType type) {
            return add(columnName, ColumnKind.REGULAR, type);
        }

        public Builder staticColumn(String columnName, CqlType type) {
            return add(columnName, ColumnKind.STATIC, type);
        }

        private Builder add(String columnName, ColumnKind kind, CqlType type) {
            return column(
                    new ColumnSchema(
                            nextColumnId, columnName, kind, ColumnSchema.NO_POSITION, type, false));
        }

        private Builder key(String columnName, ColumnKind kind, CqlType type, boolean descending) {
            int position = 0;
            for (ColumnSchema column : columns.values()) {
                position += column.kind() == kind ? 1 : 0;
            }
            return column(
                    new ColumnSchema(nextColumnId, columnName, kind, position, type, descending));
        }

        /// Adds a column with the id that it has.
        public Builder column(ColumnSchema column) {
            if (columns.putIfAbsent(column.name(), column) != null) {
                throw new IllegalArgumentException("column " + column.name() + " twice");
            }
            nextColumnId = Math.max(nextColumnId, column.id() + 1);
            return this;
        }

        /// Puts the column in the place of the one with its name.
        public Builder masked(String columnName, @Nullable MaskSchema mask) {
            ColumnSchema column = columns.get(columnName);
            if (column == null) {
                throw new IllegalArgumentException(
                        "%s.%s has no column %s".formatted(keyspace, name, columnName));
            }
            columns.put(columnName, column.withMask(mask));
            return this;
        }

        /// Replaces the column of the same name.
        public Builder replace(ColumnSchema column) {
            columns.replace(column.name(), column);
            return this;
        }

        Builder nextColumnId(int next) {
            nextColumnId = Math.max(nextColumnId, next);
            return this;
        }

        /// Adds an index with the id that it has.
        public Builder index(IndexSchema index) {
            if (indexes.putIfAbsent(index.name(), index) != null) {
                throw new IllegalArgumentException("index " + index.name() + " twice");
            }
            return nextIndexId(index.id() + 1);
        }

        Builder dropIndex(String indexName) {
            indexes.remove(indexName);
            return this;
        }

        Builder nextIndexId(int next) {
            nextIndexId = Math.max(nextIndexId, next);
            return this;
        }

        Builder dropped(DroppedColumn column) {
            dropped.put(column.name(), column);
            return this;
        }

        /// Takes the column out and remembers that it was there.
        Builder drop(DroppedColumn column) {
            ColumnSchema removed = columns.remove(column.name());
            if (removed == null || removed.id() != column.id()) {
                throw new IllegalStateException(
                        "%s.%s has no column %s with id %s"
                                .formatted(keyspace, name, column.name(), column.id()));
            }
            return dropped(column);
        }

        Builder rename(String from, String to) {
            ColumnSchema column = columns.remove(from);
            if (column == null || columns.containsKey(to)) {
                throw new IllegalStateException(
                        "cannot rename %s to %s in %s.%s".formatted(from, to, keyspace, name));
            }
            columns.put(to, column.withName(to));
            indexes.replaceAll((_, index) -> index.withColumnRenamed(from, to));
            if (!column.isPrimaryKey()) {
                recordRename(column.id(), from, to);
            }
            return this;
        }

        /// The column keeps the time of its own last drop. A dropped column whose name it takes can never return.
        private void recordRename(int columnId, String from, String to) {
            FormerColumnNames former = options.formerColumnNames().with(from, columnId);
            DroppedColumn displaced = dropped.remove(to);
            options =
                    options.withFormerColumnNames(
                            displaced == null ? former : former.with(to, displaced.id()));
            DroppedColumn own = dropped.get(from);
            if (own != null && own.id() == columnId) {
                dropped.remove(from);
                dropped.put(to, own.withName(to));
            }
        }

        public TableSchema build() {
            return new TableSchema(this);
        }
    }
}
