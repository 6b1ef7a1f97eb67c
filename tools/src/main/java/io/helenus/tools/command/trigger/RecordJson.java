package io.helenus.tools.command.trigger;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads records of any size, in both formats. Any thread.
final class RecordJson {
    private static final String OMITTED_BYTES = "omitted_bytes";

    private static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxStringLength(Integer.MAX_VALUE)
                                                    .maxNameLength(Integer.MAX_VALUE)
                                                    .maxNumberLength(Integer.MAX_VALUE)
                                                    .build())
                                    .build())
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .build();

    private RecordJson() {}

    static JsonNode parse(byte[] json) throws IOException {
        return MAPPER.readTree(json);
    }

    /// Parses JSON that the trigger has written.
    static JsonNode of(byte[] json) {
        try {
            return parse(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    /// Identifies the records whose order matters to each other: those of a DynamoDB item, or of a CQL partition, because a static
    /// column and a range deletion concern several rows.
    ///
    /// @param partitionKeyLength the number of columns, in a CQL table
    /// @return null for a truncation or a load
    static @Nullable List<String> orderingKey(JsonNode record, int partitionKeyLength) {
        JsonNode key = record.has("dynamodb") ? record.at("/dynamodb/Keys") : record.path("key");
        return key.isObject()
                ? key.valueStream()
                        .limit(record.has("dynamodb") ? key.size() : partitionKeyLength)
                        .map(JsonNode::toString)
                        .toList()
                : null;
    }

    /// What is stored of a record that is too large for a dead letter: its key, and its size.
    static String summary(byte[] json) {
        ObjectNode record = (ObjectNode) of(json);
        if (record.get("dynamodb") instanceof ObjectNode change) {
            change.retain("Keys");
        }
        return record.retain("op", "key", "eventName", "dynamodb")
                .put(OMITTED_BYTES, json.length)
                .toString();
    }

    static boolean isSummary(JsonNode record) {
        return record.has(OMITTED_BYTES);
    }
}
