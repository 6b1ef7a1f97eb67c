package io.helenus.tools.command.trigger;

import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.JsonTree;
import io.helenus.engine.util.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The result of one request to the endpoint.
///
/// @param done the number of records at the start of the batch that have succeeded
/// @param reason for the log. It has none of the response's text, which may echo a secret or an item, except an error's type
/// @param detail the handler's error message, for a dead letter; may be empty
public record Outcome(Kind kind, int done, String reason, String detail) {
    public enum Kind {
        SUCCESS,
        /// The handler has named the first record that failed.
        RECORD_FAILED,
        /// The handler has failed, and any record may be the cause.
        BATCH_FAILED,
        /// The request has not reached the handler, so no record is the cause.
        UNAVAILABLE
    }

    /// Of a proxy or a login in front of the handler, or of a wrong URL.
    private static final Set<Integer> UNAVAILABLE =
            Set.of(401, 403, 404, 405, 407, 408, 410, 415, 429, 501, 502, 503, 504);

    private static final String TOO_LARGE = "HTTP 413";
    private static final int DETAIL_CHARS_MAX = 1000;

    public static Outcome unavailable(String reason) {
        return new Outcome(Kind.UNAVAILABLE, 0, reason, "");
    }

    public static Outcome failed(String reason) {
        return new Outcome(Kind.BATCH_FAILED, 0, reason, "");
    }

    /// Lambda and its runtime interface emulator report a function's error with the status 200: in a header, in an error object,
    /// or for a timeout in plain text. So only a response that is understood is a success. If the function's process ends,
    /// the emulator sends an error object with the status 502.
    ///
    /// @param hasErrorHeader whether the response has `X-Amz-Function-Error`
    public static Outcome of(
            int status, boolean hasErrorHeader, byte[] body, List<EventRecord> batch) {
        String http = "HTTP " + status;
        Map<String, Object> members = Map.of();
        boolean isUnderstood = true;
        try {
            members = JsonTree.parse(body);
        } catch (ApiException _) {
            isUnderstood = isPlainSuccess(new String(body, StandardCharsets.UTF_8).strip());
        }
        boolean hasCrashed = status == 502 && (hasErrorHeader || members.get("errorType") != null);
        if (!hasCrashed && (status / 100 == 3 || UNAVAILABLE.contains(status))) {
            return unavailable(http);
        }
        if (status == 413) {
            return failed(TOO_LARGE);
        }
        if (hasErrorHeader
                || members.get("errorType") != null
                || members.get("errorMessage") != null) {
            String type =
                    members.get("errorType") instanceof String text
                                    && text.matches("[\\w.$:]{1,100}")
                            ? " " + text
                            : "";
            String message = members.get("errorMessage") instanceof String text ? text : "";
            return new Outcome(
                    Kind.BATCH_FAILED,
                    0,
                    http + " with the function error" + type,
                    message.substring(0, Math.min(message.length(), DETAIL_CHARS_MAX)));
        }
        if (status / 100 != 2) {
            return failed(http);
        }
        if (!isUnderstood) {
            return failed(http + " with a body that is neither empty, OK nor JSON");
        }
        return switch (members.get("batchItemFailures")) {
            case null -> ofFailures(List.of(), batch);
            case List<?> failures -> ofFailures(failures, batch);
            default -> failed("batchItemFailures is not an array");
        };
    }

    /// Whether the endpoint has refused the request for its size.
    boolean isTooLarge() {
        return reason.equals(TOO_LARGE);
    }

    private static boolean isPlainSuccess(String body) {
        try {
            return body.isEmpty()
                    || body.equalsIgnoreCase("OK")
                    || !(Json.parse(body) instanceof Json.Members);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static Outcome ofFailures(List<?> failures, List<EventRecord> batch) {
        if (failures.isEmpty()) {
            return new Outcome(Kind.SUCCESS, batch.size(), "", "");
        }
        Set<String> named = new HashSet<>();
        for (Object failure : failures) {
            named.add(
                    failure instanceof Map<?, ?> map
                                    && map.get("itemIdentifier") instanceof String id
                            ? id
                            : "");
        }
        int first = batch.size();
        for (int i = batch.size() - 1; i >= 0; i--) {
            if (named.remove(batch.get(i).id())) {
                first = i;
            }
        }
        return named.isEmpty()
                ? new Outcome(Kind.RECORD_FAILED, first, "reported in batchItemFailures", "")
                : failed(
                        "batchItemFailures has an itemIdentifier that is missing or not of this batch");
    }
}
