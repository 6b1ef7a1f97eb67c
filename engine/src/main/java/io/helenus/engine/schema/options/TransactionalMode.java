package io.helenus.engine.schema.options;

import io.helenus.engine.error.CqlException;
import java.util.Locale;

/// The table option `transactional_mode`: whether a table takes part in transactions. The syntax is Cassandra 6's.
public enum TransactionalMode {
    OFF,
    /// Between `ALTER TABLE` and [#FULL], while earlier writes are still on their way to the replicas.
    ENABLING,
    FULL;

    public static final String OPTION = "transactional_mode";

    /// Parses a statement's value, which cannot be [#ENABLING].
    public static TransactionalMode of(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "off" -> OFF;
            case "full" -> FULL;
            default ->
                    throw CqlException.config(
                            "Invalid value '%s' for option '%s', must be 'off' or 'full'"
                                    .formatted(text, OPTION));
        };
    }

    /// The value of the statement that leads to this mode.
    public String text() {
        return this == OFF ? "off" : "full";
    }
}
