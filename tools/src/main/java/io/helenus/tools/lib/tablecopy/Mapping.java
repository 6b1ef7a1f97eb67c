package io.helenus.tools.lib.tablecopy;

import io.helenus.cql.CqlParser;
import io.helenus.cql.CqlSyntaxException;
import io.helenus.cql.ast.Identifier;
import io.helenus.cql.ast.Select;
import io.helenus.cql.ast.Term;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.cli.TableOption;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Says how each column of the target is computed from the source, and refuses what cannot be copied correctly. Immutable.
///
/// @param key the target's primary key
/// @param values its other columns, without those that are mapped to null; [Cell#column] is an index into them
record Mapping(
        LiveTable source, LiveTable target, List<ColumnSource> key, List<ColumnSource> values) {
    private static final Pattern ITEM =
            Pattern.compile("(?s)\\s*(\\w+|\"(?:[^\"]|\"\")+\")\\s*=(.+)");

    static Mapping read(CopySession session) throws InterruptedException {
        LiveTable source = LiveTable.read(session, session.settings().from());
        LiveTable target = LiveTable.read(session, session.settings().to());
        Set<String> aggregates = new HashSet<>();
        session.query("SELECT keyspace_name, aggregate_name FROM system_schema.aggregates")
                .forEach(row -> aggregates.add(row.getString(0) + "." + row.getString(1)));
        Map<String, Term> given = parse(session.settings().mapping(), target);
        List<ColumnSource> key = new ArrayList<>();
        List<ColumnSource> values = new ArrayList<>();
        for (ColumnSchema column : target.schema().selectOrder()) {
            String name = LiveTable.quoted(column);
            if (!given.containsKey(column.name()) && !source.columns().containsKey(column.name())) {
                throw new CommandFailure(
                        "%s has no column %s; compute it with --map '%s=SELECTOR'%s"
                                .formatted(
                                        source.name(),
                                        name,
                                        name,
                                        column.isPrimaryKey()
                                                ? ""
                                                : ", or leave it empty with --map '%s=null'"
                                                        .formatted(name)));
            }
            Term term = given.getOrDefault(column.name(), reference(column));
            if (!(term instanceof Term.Null)) {
                (column.isPrimaryKey() ? key : values)
                        .add(ColumnSource.of(column, term, source, aggregates));
            } else if (column.isPrimaryKey()) {
                throw new CommandFailure(
                        "--map %s=null: a primary key column cannot be null".formatted(name));
            }
        }
        Mapping mapping = new Mapping(source, target, key, values);
        mapping.requireSupported();
        return mapping;
    }

    private static Term reference(ColumnSchema column) {
        return new Term.Column(Identifier.of(column.name()));
    }

    private static Map<String, Term> parse(List<String> items, LiveTable target) {
        Map<String, Term> terms = new HashMap<>();
        for (String item : items) {
            Matcher parts = ITEM.matcher(item);
            if (!parts.matches()) {
                throw new CommandFailure(
                        "--map '%s' is not of the form COLUMN=SELECTOR".formatted(item));
            }
            String name = TableOption.stored(parts.group(1));
            ColumnSchema column = target.schema().seenColumn(name);
            if (column == null) {
                throw new CommandFailure(
                        "--map '%s': %s has no column %s"
                                .formatted(item, target.name(), parts.group(1)));
            }
            Term term = selector(item, parts.group(2));
            if (term instanceof Term.Literal) { // a selected constant needs a type
                term = selector(item, "(%s) %s".formatted(column.type().cqlName(), parts.group(2)));
            }
            if (terms.put(name, term) != null) {
                throw new CommandFailure("--map names column %s twice".formatted(parts.group(1)));
            }
        }
        return terms;
    }

    private static Term selector(String item, String cql) {
        try {
            if (CqlParser.parse("SELECT " + cql + "\nFROM t") instanceof Select select
                    && !select.json()
                    && !select.distinct()
                    && select.selection() instanceof Select.Selectors(List<Select.Selector> list)
                    && list.size() == 1) {
                return list.getFirst().term();
            }
            throw new CommandFailure("--map '%s' must have exactly one selector".formatted(item));
        } catch (CqlSyntaxException e) {
            throw new CommandFailure(
                    "--map '%s' is not one column and one CQL selector: %s"
                            .formatted(item, e.getMessage()),
                    e);
        }
    }

    private void requireSupported() {
        for (LiveTable table : List.of(source, target)) {
            if (table.schema().keepsSiblings()) {
                throw new CommandFailure(
                        "%s keeps siblings, whose causal history cannot be copied"
                                .formatted(table.name()));
            }
        }
        if (target.schema().isCompact()) {
            throw new CommandFailure(
                    "%s has COMPACT STORAGE; create the target without it"
                            .formatted(target.name()));
        }
        Predicate<ColumnSchema> variesByRow =
                column -> !column.isStatic() && !isSourcePartitionKey(column);
        boolean splitsPartitions =
                partitionKey().stream()
                        .anyMatch(each -> each.reads(column -> !isSourcePartitionKey(column)));
        for (ColumnSource value : values) {
            if (value.column().isStatic()
                    && (splitsPartitions
                            || value.reads(variesByRow)
                            || !value.reads(ColumnSchema::isStatic))) {
                throw value.refusal(
                        "a static column must come from static columns, and the new partition key from the old one; make it a regular column");
            }
        }
    }

    private boolean isSourcePartitionKey(ColumnSchema column) {
        return source.schema().partitionKey().contains(column);
    }

    private List<ColumnSource> partitionKey() {
        return key.subList(0, target.schema().partitionKey().size());
    }

    private Stream<ColumnSource> all() {
        return Stream.concat(key.stream(), values.stream());
    }

    /// The mapping that reads the same columns from the target.
    Mapping ofTarget() {
        UnaryOperator<ColumnSource> itself =
                each -> ColumnSource.of(each.column(), reference(each.column()), target, Set.of());
        return new Mapping(
                target,
                target,
                key.stream().map(itself).toList(),
                values.stream().map(itself).toList());
    }

    boolean hasStatics() {
        return values.stream().anyMatch(each -> each.column().isStatic());
    }

    /// Whether a static column of the source is repeated in the target's rows.
    boolean repeatsStatics() {
        return all().anyMatch(
                        each -> !each.column().isStatic() && each.reads(ColumnSchema::isStatic));
    }

    /// The position in the target's key of each column of the source's key. Empty unless all are there unchanged, which rules out
    /// collisions.
    List<Integer> sourceKeyPositions() {
        List<Integer> positions = new ArrayList<>();
        for (ColumnSchema column : source.primaryKey()) {
            List<ColumnSource> candidates =
                    hasStatics() && isSourcePartitionKey(column) ? partitionKey() : key;
            int position =
                    candidates.stream()
                            .map(each ->
                                    each.isPlain()
                                            && each.reads(column::equals)
                                            && each.column().type().equals(column.type()))
                            .toList()
                            .indexOf(true);
            // 1.0 and 1.00 are two partition keys, but one clustering key.
            boolean hasOneEncoding =
                    column.type() instanceof NativeType type
                            && type != NativeType.DECIMAL
                            && type != NativeType.VARINT;
            if (position < 0 || !hasOneEncoding) {
                return List.of();
            }
            positions.add(position);
        }
        return positions;
    }

    /// Refuses to copy a masked column into one without a mask, and only warns if `--map` names that column.
    void checkMasks(List<String> items, Consumer<String> warnings) {
        Set<String> named = parse(items, target).keySet();
        for (ColumnSource each : all().toList()) {
            if (!each.reads(source::isMasked) || target.isMasked(each.column())) {
                continue;
            }
            String name = LiveTable.quoted(each.column());
            String problem =
                    "column %s of %s has no mask, but its values are masked in %s"
                            .formatted(name, target.name(), source.name());
            if (!named.contains(each.column().name())) {
                throw new CommandFailure(
                        "%s; add a mask, or accept this with --map '%s=%s'"
                                .formatted(problem, name, name));
            }
            warnings.accept(problem);
        }
    }

    List<ColumnSchema> unusedColumns() {
        return source.schema().selectOrder().stream()
                .filter(column -> all().noneMatch(each -> each.reads(column::equals)))
                .toList();
    }

    /// Identifies the tables, the selectors and the columns that these use.
    String fingerprint() {
        StringJoiner text = new StringJoiner("\n").add(source.id() + " " + target.id());
        all().forEach(each -> {
            text.add(each.column().name())
                    .add(target.columns().get(each.column().name()))
                    .add(each.selector());
            each.inputs().forEach(input -> text.add(source.columns().get(input.column().name())));
        });
        return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Fails if either table was dropped, renamed or altered.
    void checkTables(CopySession session) throws InterruptedException {
        source.check(session, "source");
        target.check(session, "target");
    }
}
