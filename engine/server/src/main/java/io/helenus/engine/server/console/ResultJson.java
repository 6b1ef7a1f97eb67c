package io.helenus.engine.server.console;

import io.helenus.engine.query.json.JsonWriter;
import io.helenus.engine.query.result.ResultKind;
import io.helenus.engine.query.result.ResultReader;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.util.budget.Charge;
import io.helenus.engine.util.json.Json;
import io.helenus.sstable.model.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Converts the body of a RESULT message to JSON. Every cell is a string or null, because JavaScript's numbers cannot
/// hold a `bigint` or a `decimal`. Stateless.
final class ResultJson {
    private static final String FROZEN = "frozen<";
    private static final Pattern NOT_FINITE = Pattern.compile("NaN|Infinity");

    private static final int CELL_BYTES = 96;

    /// Per byte of a value: its literal, and the response as text and as bytes.
    private static final int TEXT_BYTES = 6;

    private ResultJson() {}

    static Json.Members of(byte[] body) {
        ResultReader reader = new ResultReader(body, 0);
        return switch (reader.int32()) {
            case ResultKind.ROWS -> rows(reader);
            case ResultKind.SET_KEYSPACE -> Json.object().put("keyspace", reader.string());
            default -> Json.object();
        };
    }

    private static Json.Members rows(ResultReader reader) {
        List<CqlType> types = new ArrayList<>();
        List<Json> columns = new ArrayList<>();
        byte[] pagingState =
                reader.metadata((name, type) -> {
                    types.add(type);
                    columns.add(Json.object().put("name", name).put("type", typeName(type)));
                });
        List<Json> rows = new ArrayList<>();
        List<Json> jsonRows = new ArrayList<>();
        boolean hasComposite = types.stream().anyMatch(type -> !type.subTypes().isEmpty());
        for (int left = reader.int32(); left > 0; left--) {
            List<Json> cells = new ArrayList<>(types.size());
            List<Json> documents = new ArrayList<>();
            for (CqlType type : types) {
                byte[] value = reader.bytes();
                cells.add(cell(type, value));
                if (hasComposite) {
                    documents.add(document(type, value));
                }
            }
            rows.add(new Json.Items(cells));
            if (hasComposite) {
                jsonRows.add(new Json.Items(documents));
            }
        }
        return Json.object()
                .put("columns", new Json.Items(columns))
                .put("rows", new Json.Items(rows))
                .put("json_rows", new Json.Items(jsonRows))
                .put(
                        "paging_state",
                        pagingState == null ? null : HexFormat.of().formatHex(pagingState));
    }

    /// The protocol does not say whether a column is frozen, so the name must not claim it.
    private static String typeName(CqlType type) {
        String name = type.cqlName();
        return name.startsWith(FROZEN) ? name.substring(FROZEN.length(), name.length() - 1) : name;
    }

    /// The text of a composite value in a JSON download; null for other values, and if JSON cannot hold one of its numbers.
    private static Json document(CqlType type, byte @Nullable [] value) {
        if (value == null || type.subTypes().isEmpty()) {
            return new Json.Nothing();
        }
        Charge.memory(CELL_BYTES + (long) value.length * TEXT_BYTES, "the result as JSON");
        ByteWriter out = new ByteWriter();
        JsonWriter.of(type).write(value, 0, value.length, out);
        String json = new String(out.array(), 0, out.length(), StandardCharsets.UTF_8);
        boolean isLossless =
                !json.contains("null")
                        || NOT_FINITE.matcher(json).results().count()
                                == NOT_FINITE.matcher(type.format(value)).results().count();
        return isLossless ? new Json.Text(json) : new Json.Nothing();
    }

    /// The CQL literal; as in cqlsh, strings have quotes only inside collections, tuples and user-defined types.
    private static Json cell(CqlType type, byte @Nullable [] value) {
        Charge.memory(
                CELL_BYTES + (value == null ? 0L : value.length) * TEXT_BYTES,
                "the result as JSON");
        if (value == null) {
            return new Json.Nothing();
        }
        String literal = type.format(value);
        if (literal.equals("null")) { // an empty number or the like, which has no literal
            return new Json.Text("");
        }
        return new Json.Text(
                type instanceof NativeType && literal.startsWith("'")
                        ? literal.substring(1, literal.length() - 1).replace("''", "'")
                        : literal);
    }
}
