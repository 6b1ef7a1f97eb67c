package io.helenus.engine.replication.changefeed.read;

import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.gossip.ring.TokenRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// The payload of `READ_CHANGES` (format: see the package).
///
/// @param log the id of the change log's table
/// @param changesMax after which the response ends
/// @param bytesMax which the response exceeds only for its first change
/// @param streams the tokens of the streams to read
record ChangesRequest(
        UUID log, ChangeQuery query, int changesMax, int bytesMax, List<TokenRange> streams) {
    private static final int SPAN_BYTES = 2 * Long.BYTES;
    private static final int HEADER_BYTES = 5 * Long.BYTES + SPAN_BYTES + 3 * Integer.BYTES;

    private static final int FILTER_BYTES = Long.BYTES + 1;
    private static final int ORIGINAL_ONLY = 1;
    private static final int REGIONAL_HORIZON = 2;

    ByteBuffer encode() {
        RegionFilter filter = query.regions();
        ByteBuffer out =
                ByteBuffer.allocate(
                        HEADER_BYTES
                                + SPAN_BYTES * streams.size()
                                + (filter.isSent() ? FILTER_BYTES : 0));
        out.putLong(log.getMostSignificantBits()).putLong(log.getLeastSignificantBits());
        out.putLong(query.tokens().first()).putLong(query.tokens().right());
        ChangeId from = query.from();
        out.putLong(from.time()).putLong(from.origin()).putInt(from.index());
        out.putLong(query.horizon()).putInt(changesMax).putInt(bytesMax);
        streams.forEach(span -> out.putLong(span.first()).putLong(span.right()));
        if (filter.isSent()) {
            int flags =
                    (filter.isOriginalOnly() ? ORIGINAL_ONLY : 0)
                            | (filter.hasRegionalHorizon() ? REGIONAL_HORIZON : 0);
            out.putLong(filter.region()).put((byte) flags);
        }
        return out.flip();
    }

    /// @throws ReplicaFormatException if the payload has an impossible length or token range
    static ChangesRequest decode(byte[] payload) {
        int rest = (payload.length - HEADER_BYTES) % SPAN_BYTES;
        if (payload.length < HEADER_BYTES || (rest != 0 && rest != FILTER_BYTES)) {
            throw new ReplicaFormatException(
                    "Change feed request has an invalid length of %s bytes"
                            .formatted(payload.length));
        }
        ByteBuffer in = ByteBuffer.wrap(payload);
        UUID log = new UUID(in.getLong(), in.getLong());
        TokenRange tokens = range(in.getLong(), in.getLong());
        ChangeId from = new ChangeId(in.getLong(), in.getLong(), in.getInt());
        ChangeQuery query = new ChangeQuery(tokens, from, in.getLong());
        int changesMax = in.getInt();
        int bytesMax = in.getInt();
        List<TokenRange> streams = new ArrayList<>();
        while (in.remaining() > rest) {
            streams.add(range(in.getLong(), in.getLong()));
        }
        if (in.hasRemaining()) {
            long region = in.getLong();
            int flags = in.get();
            query =
                    query.in(
                            new RegionFilter(
                                    region,
                                    (flags & ORIGINAL_ONLY) != 0,
                                    (flags & REGIONAL_HORIZON) != 0,
                                    true,
                                    ChangeMark.EVERYONE));
        }
        return new ChangesRequest(log, query, changesMax, bytesMax, streams);
    }

    private static TokenRange range(long first, long last) {
        if (last < first) {
            throw new ReplicaFormatException("Change feed request has an empty token range");
        }
        return TokenRange.between(first, last);
    }
}
