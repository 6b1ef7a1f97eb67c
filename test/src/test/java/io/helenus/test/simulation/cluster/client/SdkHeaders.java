package io.helenus.test.simulation.cluster.client;

import io.helenus.engine.dynamodb.api.Invocation;
import java.net.InetAddress;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/// Composes the headers by which an SDK marks an attempt.
public final class SdkHeaders {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private SdkHeaders() {}

    /// @param signer stands for the access key
    public static Invocation of(String id, int attempt, String signer, Instant signed) {
        Map<String, String> headers =
                Map.of(
                        "amz-sdk-request",
                        "attempt=" + attempt + "; max=10",
                        "x-amz-date",
                        DATE.format(signed),
                        "authorization",
                        signer);
        return new Invocation(id, headers::get, InetAddress.getLoopbackAddress());
    }
}
