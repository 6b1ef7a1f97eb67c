package io.helenus.tools.command.changes;

import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import io.helenus.engine.types.CqlType;
import io.helenus.tools.lib.cli.CommandFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/// The result columns of one page of `SELECT *`: the table's columns and, in a feed, the change functions. Each page has its own,
/// so a column or a field of a user-defined type is printed from the moment it is added.
final class ResultLayout {
    private final List<String> columns;
    private final List<CqlType> types = new ArrayList<>();
    private final Map<String, Integer> indexes = new HashMap<>();
    private final Map<String, IntUnaryOperator> columnFunctions = new HashMap<>();

    ResultLayout(ColumnDefinitions definitions, boolean isFeed) {
        List<String> names = new ArrayList<>();
        definitions.forEach(definition -> {
            String name = definition.getName().asInternal();
            // A function has parentheses if a column has its name; it comes later and so wins.
            indexes.put(
                    name.endsWith("()") ? name.substring(0, name.length() - 2) : name,
                    names.size());
            names.add(name);
            types.add(DriverTypes.convert(definition.getType()));
        });
        columns = isFeed ? names.subList(0, function("operation")) : names;
    }

    /// The table's columns in their order, the primary key first.
    List<String> columns() {
        return columns;
    }

    CqlType type(int index) {
        return types.get(index);
    }

    /// The index of a function without arguments.
    int function(String name) {
        Integer index = indexes.get(name);
        if (index == null) {
            throw new CommandFailure("the node's result has no column %s()".formatted(name));
        }
        return index;
    }

    /// Maps the index of a column to that of a function of it; to -1 if the function does not apply.
    IntUnaryOperator columnFunction(String name) {
        return columnFunctions.computeIfAbsent(
                name,
                _ -> {
                    int[] results =
                            columns.stream()
                                    .mapToInt(column ->
                                            indexes.getOrDefault(name + "(" + column + ")", -1))
                                    .toArray();
                    return column -> results[column];
                });
    }
}
