package io.helenus.test.simulation.cluster.client;

import io.helenus.engine.error.ErrorCode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The result of a [Query].
///
/// @param rows values by column name, as [JavaValues] decodes them
/// @param failure null for a success
public record Response(
        List<Map<String, @Nullable Object>> rows,
        List<String> warnings,
        @Nullable Failure failure) {
    /// @param code null if the connection failed
    /// @param writeType empty unless it is a write timeout or failure
    /// @param replicas the addresses of those that have failed
    /// @param acknowledgements of a write, as in `QUORUM 1 of 2`
    public record Failure(
            @Nullable ErrorCode code,
            String writeType,
            String message,
            List<String> replicas,
            String acknowledgements) {
        public Failure(@Nullable ErrorCode code, String writeType, String message) {
            this(code, writeType, message, List.of(), "");
        }

        @Override
        public String toString() {
            return (code == null ? "connection lost" : code + " " + writeType).strip()
                    + ": "
                    + message;
        }
    }

    public boolean isOk() {
        return failure == null;
    }

    public boolean failedWith(ErrorCode code) {
        return failure != null && failure.code() == code;
    }

    @Override
    public String toString() {
        return failure != null
                ? failure.toString()
                : rows + (warnings.isEmpty() ? "" : " " + warnings);
    }
}
