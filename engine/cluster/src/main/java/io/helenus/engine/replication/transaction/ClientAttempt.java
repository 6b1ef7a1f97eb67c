package io.helenus.engine.replication.transaction;

import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;

/// Tells the attempts of one client call from those of another call with the same invocation id. Immutable.
///
/// @param number as the client counts, from 0 or from 1; [#UNNUMBERED] if it does not
/// @param signature a hash of the request's signature and its client's address, which a load balancer's copy repeats
/// @param signedSeconds since 1970 by the client's clock; 0 if the request has no date
public record ClientAttempt(int number, int signature, long signedSeconds) {
    public static final int UNNUMBERED = -1;

    /// Dates are stored in 32 bits without a sign.
    public static final long SIGNED_SECONDS_MAX =
            (1L << Integer.SIZE) - InvocationCheck.RETENTION_SECONDS;

    static final ClientAttempt UNKNOWN = new ClientAttempt(UNNUMBERED, 0, 0);

    /// Whether this attempt belongs to the call whose receipt another attempt has stored. A call has one attempt of each number,
    /// and signs them in that order.
    boolean isOfCall(ClientAttempt stored) {
        if (number == UNNUMBERED || stored.number == UNNUMBERED || number > stored.number) {
            return true;
        }
        return number == stored.number
                ? signature == stored.signature
                : signedSeconds <= stored.signedSeconds;
    }

    /// The latest date that an attempt with the number 1 can have if it belongs to this attempt's call.
    long latestDateOfNumberOne(long nowSeconds) {
        return switch (number) {
            case UNNUMBERED -> Math.max(signedSeconds, nowSeconds);
            case 0 -> signedSeconds + InvocationCheck.RETENTION_SECONDS;
            default -> signedSeconds;
        };
    }

    void write(ByteWriter out) {
        out.writeInt(number).writeInt(signature).writeInt((int) signedSeconds);
    }

    static ClientAttempt read(ByteBuffer in) {
        return new ClientAttempt(in.getInt(), in.getInt(), Integer.toUnsignedLong(in.getInt()));
    }
}
