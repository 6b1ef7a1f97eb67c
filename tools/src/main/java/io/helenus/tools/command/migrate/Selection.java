package io.helenus.tools.command.migrate;

import io.helenus.tools.lib.cassandra.SystemKeyspaces;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/// The keyspaces and tables that `--include` and `--exclude` select. Names are `keyspace` or `keyspace.table`, as stored.
record Selection(Set<String> included, Set<String> excluded) {
    private static final Pattern NAME = Pattern.compile("(\\w+|\"\\w+\")(\\.(\\w+|\"\\w+\"))?");

    /// Converts a name in CQL syntax, where only a quoted name keeps its case.
    static final class NameConverter implements CommandLine.ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (!NAME.matcher(text).matches()) {
                throw new CommandLine.TypeConversionException(
                        "'%s' is not of the form keyspace or keyspace.table".formatted(text));
            }
            return Stream.of(text.split("\\."))
                    .map(part ->
                            part.startsWith("\"")
                                    ? part.replace("\"", "")
                                    : part.toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining("."));
        }
    }

    static boolean isSystem(String keyspace) {
        return SystemKeyspaces.contains(keyspace) || ManagedService.isInternal(keyspace);
    }

    boolean hasKeyspace(String keyspace) {
        return !isSystem(keyspace)
                && !excluded.contains(keyspace)
                && (included.isEmpty()
                        || included.stream()
                                .anyMatch(name ->
                                        name.equals(keyspace) || name.startsWith(keyspace + ".")));
    }

    boolean hasTable(String keyspace, String table) {
        return hasKeyspace(keyspace)
                && !isExcluded(keyspace, table)
                && (included.isEmpty()
                        || included.contains(keyspace)
                        || included.contains(keyspace + "." + table));
    }

    /// Indexes and views are selected with their base table, unless they are excluded by name.
    boolean isExcluded(String keyspace, String name) {
        return excluded.contains(keyspace + "." + name);
    }
}
