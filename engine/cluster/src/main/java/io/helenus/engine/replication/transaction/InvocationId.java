package io.helenus.engine.replication.transaction;

import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Identifies a write across the attempts of its client; see "Invocation ids" in the package. Immutable.
///
/// @param high with `low`, a hash that covers the caller, the request and the row
/// @param mayBeRetry false only if the client has said that this is its first attempt
/// @param attempt null below feature level 11, where the receipt is one of the [InlineReceipts]
public record InvocationId(
        long high, long low, boolean mayBeRetry, @Nullable ClientAttempt attempt) {
    private static final int FIRST = 0;
    private static final int RETRY = 1;
    private static final int WITH_ATTEMPT = 2;

    InvocationId(long high, long low, boolean mayBeRetry) {
        this(high, low, mayBeRetry, null);
    }

    /// @param identity is the same for each attempt, and differs for any other write
    /// @param isInline whether the cluster is below feature level 11
    public static InvocationId of(byte[] identity, ClientAttempt attempt, boolean isInline) {
        ByteBuffer hash = ByteBuffer.wrap(RequestToken.sha256(identity));
        return new InvocationId(
                hash.getLong(), hash.getLong(), attempt.number() != 1, isInline ? null : attempt);
    }

    /// For a forwarded statement.
    public void write(ByteWriter out) {
        out.writeLong(high).writeLong(low);
        if (attempt == null) {
            out.writeByte(mayBeRetry ? RETRY : FIRST);
        } else {
            attempt.write(out.writeByte(WITH_ATTEMPT));
        }
    }

    public static InvocationId read(ByteBuffer in) {
        long high = in.getLong();
        long low = in.getLong();
        int kind = in.get();
        if (kind != WITH_ATTEMPT) {
            return new InvocationId(high, low, kind == RETRY);
        }
        ClientAttempt attempt = ClientAttempt.read(in);
        return new InvocationId(high, low, attempt.number() != 1, attempt);
    }

    /// The id of its inline receipt, which ends with the table's incarnation.
    InvocationId in(long incarnation) {
        return new InvocationId(high, low ^ incarnation, mayBeRetry);
    }

    ClientAttempt attemptOrUnknown() {
        return attempt == null ? ClientAttempt.UNKNOWN : attempt;
    }

    /// Without the flag, which differs between attempts.
    byte[] bytes() {
        return new ByteWriter(2 * Long.BYTES).writeLong(high).writeLong(low).toArray();
    }
}
