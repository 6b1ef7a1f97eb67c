package io.helenus.test.expression;

import io.helenus.test.where.Answer;
import io.helenus.test.where.Question;
import io.helenus.test.where.Server;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// The model of `WHERE list[0] = value` and `WHERE frozen_map[key] = value`, which Cassandra 5.0 rejects. It filters a
/// scan by comparing serialized elements. Cassandra 6.0-alpha2 is no oracle either: it ignores the relation on a list.
///
/// @param scan the same `SELECT` without its relation; the collection is its last column
/// @param operand selects a collection that has only the element of the relation
record ElementFilter(Question scan, Question operand, boolean isMap) {
    /// Executes the statements like [ExpressionTrial#ask], but takes the results of the filters from the model.
    ///
    /// @param filters by the index of their statement
    static List<Answer> expected(
            Server server, List<Question> questions, Map<Integer, ElementFilter> filters)
            throws IOException {
        List<Answer> results = new ArrayList<>();
        for (int i = 0; i < questions.size(); i++) {
            if (filters.containsKey(i)) {
                results.addAll(ExpressionTrial.ask(server, questions.subList(results.size(), i)));
                results.add(filters.get(i).evaluate(server));
            }
        }
        results.addAll(
                ExpressionTrial.ask(server, questions.subList(results.size(), questions.size())));
        return results;
    }

    private Answer evaluate(Server server) throws IOException {
        Answer all = server.ask(scan);
        Answer operands = server.ask(operand);
        if (operands.isRefusal()) {
            throw new IOException(operand + " was " + operands);
        }
        List<String> rows =
                all.rows().stream()
                        .filter(row ->
                                elements(row)
                                        .entrySet()
                                        .containsAll(
                                                elements(operands.rows().getFirst()).entrySet()))
                        .toList();
        return new Answer(rows, all.columns(), all.errorCode(), all.error());
    }

    /// The values in a row's last column, by map key or list index.
    private Map<String, String> elements(String row) {
        Map<String, String> values = new HashMap<>();
        if (row.endsWith("=null")) {
            return values;
        }
        ByteBuffer in =
                ByteBuffer.wrap(HexFormat.of().parseHex(row.substring(row.lastIndexOf('=') + 1)));
        int count = in.getInt();
        for (int i = 0; i < count; i++) {
            values.put(isMap ? next(in) : Integer.toString(i), next(in));
        }
        return values;
    }

    private static String next(ByteBuffer in) {
        byte[] value = new byte[in.getInt()];
        in.get(value);
        return HexFormat.of().formatHex(value);
    }
}
