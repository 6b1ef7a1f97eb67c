package io.helenus.test.simulation.cluster.client;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Lets the workloads go on while a table or column has another name, by translating their statements and results.
public final class NewNames {
    /// Appended to a name by the operator.
    public static final String SUFFIX = "_renamed";

    private static final Pattern OF_CLIENT = Pattern.compile("SELECT|INSERT|UPDATE|DELETE|BEGIN");

    /// By qualified table name: that name, or one of the table's columns.
    private final Map<String, String> renamed = new TreeMap<>();

    public void begin(String table, String name) {
        renamed.put(table, name);
    }

    public void end(String table) {
        renamed.remove(table);
    }

    String inStatement(String original) {
        String text = original;
        for (var each : renamed.entrySet()) {
            if (OF_CLIENT.matcher(text).lookingAt() && word(each.getKey()).matcher(text).find()) {
                text = word(each.getValue()).matcher(text).replaceAll("$0" + SUFFIX);
            }
        }
        return text;
    }

    static String inResult(String column) {
        return column.replace(SUFFIX, "");
    }

    private static Pattern word(String name) {
        return Pattern.compile("\\b" + Pattern.quote(name) + "\\b");
    }
}
