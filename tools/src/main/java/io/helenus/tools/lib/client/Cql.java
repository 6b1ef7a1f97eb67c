package io.helenus.tools.lib.client;

import io.helenus.cql.CqlWords;
import io.helenus.engine.types.Names;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Formats fragments of CQL statements.
public final class Cql {
    private Cql() {}

    public static String name(String keyspace, String name) {
        return CqlWords.identifier(keyspace) + "." + CqlWords.identifier(name);
    }

    public static String typeName(String keyspace, String name) {
        return CqlWords.identifier(keyspace) + "." + Names.typeName(name);
    }

    public static String functionName(String keyspace, String name) {
        return CqlWords.identifier(keyspace) + "." + Names.functionName(name);
    }

    public static <T> String join(
            Collection<T> items, String separator, Function<T, String> format) {
        return items.stream().map(format).collect(Collectors.joining(separator));
    }

    /// The literal of a text, number, boolean, or a set or map of them.
    public static String literal(Object value) {
        return switch (value) {
            case String text -> CqlWords.string(text);
            case Set<?> set -> "{" + join(set, ", ", Cql::literal) + "}";
            case Map<?, ?> map ->
                    "{"
                            + join(
                                    map.entrySet(),
                                    ", ",
                                    entry ->
                                            literal(entry.getKey())
                                                    + ": "
                                                    + literal(entry.getValue()))
                            + "}";
            default -> value.toString();
        };
    }

    /// A type in a function's signature, where the schema tables show `frozen<…>` and statements must omit it.
    public static String unfrozen(String type) {
        return Names.typeInStatement(
                type.startsWith("frozen<")
                        ? type.substring("frozen<".length(), type.length() - 1)
                        : type);
    }

    public static String signature(String keyspace, String function, List<String> argumentTypes) {
        return functionName(keyspace, function)
                + "("
                + join(argumentTypes, ", ", Cql::unfrozen)
                + ")";
    }
}
