package io.helenus.engine.dynamodb.api;

import io.helenus.engine.replication.transaction.ClientAttempt;
import java.net.InetAddress;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the headers by which an SDK marks the attempts of one call. Only writes need more than the id, so the rest is read on demand.
///
/// @param id which each attempt repeats
/// @param headers the first value of a header by its name in lower case; null if the request has none
/// @param peer the address of the connection
public record Invocation(String id, Function<String, @Nullable String> headers, InetAddress peer) {
    private static final String ATTEMPT = "attempt=";
    private static final int DIGITS_MAX = 9;
    private static final int DATE_LENGTH = "20270101T000000Z".length();

    /// Null for a request without an id.
    public static @Nullable Invocation of(
            Function<String, @Nullable String> headers, InetAddress peer) {
        String id = headers.apply("amz-sdk-invocation-id");
        if (id == null) {
            id = headers.apply("aws-sdk-invocation-id"); // PHP before 3.391.1
        }
        return id == null || id.isEmpty() ? null : new Invocation(id, headers, peer);
    }

    public ClientAttempt attempt() {
        String date = headers.apply("x-amz-date");
        // Two processes with one key and one id have the same signature within a second.
        Object client = Objects.requireNonNullElse(headers.apply("x-forwarded-for"), peer);
        int signature = Objects.hash(headers.apply("authorization"), date, client);
        return new ClientAttempt(number(), signature, secondsOf(date));
    }

    /// From `attempt=2; max=10`, or from the older `1/25`, which begins with the number of retries.
    private int number() {
        String request = headers.apply("amz-sdk-request");
        int at = request == null ? -1 : request.indexOf(ATTEMPT);
        if (request != null && at >= 0) {
            return numberAt(request, at + ATTEMPT.length());
        }
        String retry = headers.apply("amz-sdk-retry");
        if (retry == null) {
            retry = headers.apply("aws-sdk-retry");
        }
        int retries = retry == null ? ClientAttempt.UNNUMBERED : numberAt(retry, 0);
        return retries == ClientAttempt.UNNUMBERED ? retries : retries + 1;
    }

    private static int numberAt(String text, int from) {
        int end = from;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end == from || end - from > DIGITS_MAX
                ? ClientAttempt.UNNUMBERED
                : Integer.parseInt(text, from, end, 10);
    }

    /// 0 unless it is a date that a receipt can store. A `DateTimeFormatter` would cost a percent of a write.
    private static long secondsOf(@Nullable String date) {
        if (date == null || date.length() != DATE_LENGTH) {
            return 0;
        }
        try {
            int day = Integer.parseInt(date, 0, 8, 10);
            int time = Integer.parseInt(date, 9, 15, 10);
            long seconds =
                    LocalDateTime.of(
                                    day / 10_000,
                                    day / 100 % 100,
                                    day % 100,
                                    time / 10_000,
                                    time / 100 % 100,
                                    time % 100)
                            .toEpochSecond(ZoneOffset.UTC);
            return seconds > 0 && seconds < ClientAttempt.SIGNED_SECONDS_MAX ? seconds : 0;
        } catch (NumberFormatException | DateTimeException _) {
            return 0;
        }
    }
}
