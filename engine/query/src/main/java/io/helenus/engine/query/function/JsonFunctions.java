package io.helenus.engine.query.function;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.json.JsonReader;
import io.helenus.engine.query.json.JsonWriter;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.util.json.Json;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;

/// `to_json` and `from_json`, for every type.
final class JsonFunctions {

    private JsonFunctions() {}

    static void addTo(FunctionTable table) {
        GenericFunction toJson =
                new GenericFunction(
                        List.of(Parameter.ANY),
                        0,
                        (name, types, _) ->
                                new ToJson(
                                        name,
                                        types,
                                        NativeType.TEXT,
                                        JsonWriter.of(types.getFirst())));
        GenericFunction fromJson =
                new GenericFunction(
                        List.of(Parameter.of(NativeType.TEXT)),
                        0,
                        (name, _, expected) -> {
                            if (expected == null) {
                                throw CqlException.invalid(
                                        "%s() cannot be used in the selection clause of a SELECT statement"
                                                .formatted(name));
                            }
                            return new FromJson(name, List.of(NativeType.TEXT), expected);
                        });
        for (String name : List.of("to_json", "tojson")) {
            table.add(name, toJson);
        }
        for (String name : List.of("from_json", "fromjson")) {
            table.add(name, fromJson);
        }
    }

    private record ToJson(
            String name, List<CqlType> argumentTypes, CqlType returnType, JsonWriter writer)
            implements ScalarFunction {
        @Override
        public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
            CqlType type = argumentTypes.getFirst();
            Slice value = arguments[0];
            ByteWriter arena = evaluation.arena();
            int at = arena.length();
            int length = SimpleFunction.isNull(value, type) ? -1 : value.length();
            writer.write(value.array(), value.offset(), length, arena);
            out.set(arena.array(), at, arena.length() - at);
        }
    }

    private record FromJson(String name, List<CqlType> argumentTypes, CqlType returnType)
            implements ScalarFunction {
        @Override
        public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
            Slice value = arguments[0];
            if (!value.hasBytes()) {
                out.setNull();
                return;
            }
            String text = value.text();
            try {
                JsonReader reader = new JsonReader(evaluation::timestampMillis);
                out.set(reader.read(returnType, Json.parseLenient(text)));
            } catch (InvalidValueException e) {
                throw failure(String.valueOf(e.getMessage()));
            } catch (IllegalArgumentException e) {
                throw failure(
                        "execution of '%s[text]' failed: Could not decode JSON string '%s': %s"
                                .formatted(qualifiedName(), text, e.getMessage()));
            }
        }

        private CqlException failure(String message) {
            return new CqlException.FunctionFailure(
                    "system", name, new String[] {NativeType.TEXT.cqlName()}, message);
        }
    }
}
