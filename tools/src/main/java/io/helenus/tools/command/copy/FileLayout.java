package io.helenus.tools.command.copy;

import io.helenus.tools.command.copy.CopyColumn.Kind;
import io.helenus.tools.lib.records.RawRow;
import io.helenus.tools.lib.values.CellTimeField;
import io.helenus.tools.lib.values.InvisibleCharacters;
import io.helenus.tools.lib.values.NameMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the fields of one input file are. Immutable.
///
/// @param fields in the order of a CSV record
/// @param header the line that records need above them to be imported again; null if their fields are in the command's order
record FileLayout(
        List<CopyColumn> fields, boolean isJson, char delimiter, @Nullable String header) {
    /// The columns that are written.
    List<CopyColumn> stored() {
        return fields.stream().filter(CopyColumn::isStored).toList();
    }

    /// Maps fields by name if the command lists no columns and the header has only known names. Otherwise they go by
    /// position, as in `cqlsh`.
    ///
    /// @throws CopyFailure if the header shows that values would land in wrong columns
    FileLayout withHeader(RawRow row, CopyTable table, Set<String> skipped, boolean isListed)
            throws CopyFailure {
        List<String> names = row.fields();
        NameMatcher matcher = CopyColumn.matcher(table.columns());
        NameMatcher skips = new NameMatcher(List.copyOf(skipped));
        int[] indexes = matcher.indexes(names);
        List<CopyColumn> named = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        boolean isMisplaced = false;
        for (int i = 0; i < indexes.length; i++) {
            String name = names.get(i).strip();
            boolean isTime = !matcher.isStrict(name) && CellTimeField.parse(name) != null;
            CopyColumn column =
                    isTime
                            ? table.timeField(name)
                            : indexes[i] < 0 ? null : table.columns().get(indexes[i]);
            // pandas' index has no name, nor has the field after a trailing delimiter.
            boolean isUnnamed = name.isEmpty() && (i == 0 || i >= fields.size());
            if (column == null && !isUnnamed && skips.index(name) < 0) {
                unknown.add(name.isEmpty() ? "field " + (i + 1) : name);
            }
            boolean isSkipped =
                    column == null || skipped.contains(name) || skipped.contains(column.name());
            named.add(column == null || isSkipped ? CopyColumn.skipped(name) : column);
            isMisplaced |= !isSkipped && i < fields.size() && !fields.get(i).equals(column);
        }
        boolean hasKey =
                table.columns().stream().filter(CopyColumn::isPrimaryKey).allMatch(named::contains);
        boolean hasSameLength = names.size() == fields.size();
        if (isListed) {
            if (isMisplaced
                    && hasSameLength
                    && named.containsAll(stored())
                    && fields.containsAll(named.stream().filter(CopyColumn::isStored).toList())) {
                throw new CopyFailure(
                        "%s: the header has the columns in another order (%s); omit the column list to match them by name"
                                .formatted(row.place(), shown(names)));
            }
            return this;
        }
        if (unknown.isEmpty() && hasKey) {
            requireDistinct(named, row);
            return named.equals(fields)
                    ? this
                    : new FileLayout(named, false, delimiter, row.text());
        }
        if (hasSameLength ? isMisplaced : hasKey) {
            throw new CopyFailure(
                    "%s: the header (%s) has other columns than the table or another order, and %s; list the columns in the command, or skip fields with SKIPCOLS"
                            .formatted(
                                    row.place(),
                                    shown(names),
                                    unknown.isEmpty()
                                            ? "lacks a primary key column"
                                            : "no single column matches " + shown(unknown)));
        }
        return this;
    }

    private static void requireDistinct(List<CopyColumn> named, RawRow row) throws CopyFailure {
        for (CopyColumn column : named) {
            if (column.kind() != Kind.SKIPPED
                    && named.indexOf(column) != named.lastIndexOf(column)) {
                throw new CopyFailure(
                        "%s: two fields of the header match column %s; list the columns in the command"
                                .formatted(row.place(), column.name()));
            }
        }
    }

    private static String shown(List<String> names) {
        return InvisibleCharacters.reveal(String.join(", ", names));
    }
}
