package io.helenus.engine.dynamodb;

import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.api.JsonTree;
import java.util.Objects;

/// What stands for a request's statement in the [io.helenus.engine.util.budget.AdmissionQueue]: its operation, tables, index and
/// key condition, without values.
record AdmissionKey(String label, int keyCondition, boolean hasLimit) {
    /// A larger body mostly has items or keys, and parsing it would make the rejection of its request costly.
    private static final int PARSED_BYTES_MAX = 2 << 10;

    /// On an event loop.
    static AdmissionKey of(String operation, byte[] body) {
        if (body.length > PARSED_BYTES_MAX) {
            return new AdmissionKey(operation, 0, false);
        }
        try {
            Input input = new Input(JsonTree.parse(body));
            return new AdmissionKey(
                    OperationLabel.of("", operation, input).text(),
                    Objects.hashCode(input.raw("KeyConditionExpression")),
                    input.has("Limit"));
        } catch (RuntimeException _) { // malformed, which its execution reports
            return new AdmissionKey(operation, 0, false);
        }
    }
}
