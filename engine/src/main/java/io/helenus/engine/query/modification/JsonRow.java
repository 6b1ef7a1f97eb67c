package io.helenus.engine.query.modification;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.json.JsonReader;
import io.helenus.engine.query.term.ValueTerm;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.util.budget.Charge;
import io.helenus.engine.util.json.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// The row of an INSERT JSON statement. It arrives as one text, which is parsed once, and each of its columns is a
/// separate term. Immutable.
public final class JsonRow {

    /// A column's term and operation, for which no token pays.
    private static final int COLUMN_BYTES = 64;

    private final TableSchema table;
    private final ValueTerm text;
    private final boolean defaultUnset;

    /// @param text the value that holds the row
    /// @param defaultUnset whether columns that it does not name are left alone, not deleted
    public JsonRow(TableSchema table, ValueTerm text, boolean defaultUnset) {
        this.table = table;
        this.text = text;
        this.defaultUnset = defaultUnset;
    }

    /// What the row has for a column.
    public ValueTerm column(ColumnSchema column) {
        Charge.memory(COLUMN_BYTES, "the columns of a statement");
        return new Column(column.name());
    }

    private final class Column extends ValueTerm.Computed {

        private final String name;

        Column(String name) {
            this.name = name;
        }

        @Override
        public void evaluate(Evaluation evaluation, Slice out) {
            Optional<byte[]> value = evaluation.once(JsonRow.this, JsonRow.this::read).get(name);
            if (value != null) {
                out.set(value.orElse(null));
            } else if (defaultUnset) {
                out.setUnset();
            } else {
                out.setNull();
            }
        }
    }

    /// The columns that a text names; empty where it says `null`.
    private Map<String, Optional<byte[]>> read(Evaluation evaluation) {
        Slice value = new Slice();
        text.evaluate(evaluation, value);
        if (!value.hasBytes()) {
            throw CqlException.invalid("Got null for INSERT JSON values");
        }
        JsonReader reader = new JsonReader(evaluation::timestampMillis);
        SequencedMap<String, Json> members = members(value.text());
        Map<String, Optional<byte[]>> values = new HashMap<>();
        for (ColumnSchema column : table.selectOrder()) {
            Json member = members.remove(column.name());
            if (member == null) {
                continue;
            }
            try {
                values.put(column.name(), Optional.ofNullable(reader.read(column.type(), member)));
            } catch (InvalidValueException e) {
                throw CqlException.invalid(
                        "Error decoding JSON value for %s: %s"
                                .formatted(column.name(), e.getMessage()));
            }
        }
        if (!members.isEmpty()) {
            throw CqlException.invalid(
                    "JSON values map contains unrecognized column: "
                            + members.firstEntry().getKey());
        }
        return values;
    }

    private static SequencedMap<String, Json> members(String json) {
        String problem;
        try {
            switch (Json.parseFirst(json)) {
                case Json.Members members -> {
                    return JsonReader.byName(members);
                }
                case Json.Nothing _ ->
                        throw CqlException.invalid("Got null for INSERT JSON values");
                default -> problem = "it is not an object";
            }
        } catch (IllegalArgumentException e) {
            problem = String.valueOf(e.getMessage());
        }
        throw CqlException.invalid(
                "Could not decode JSON string as a map: %s. (String was: %s)"
                        .formatted(problem, json));
    }
}
