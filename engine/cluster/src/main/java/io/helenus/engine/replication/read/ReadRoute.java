package io.helenus.engine.replication.read;

import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.replica.protocol.ReadResponse;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The current replicas for a request that was planned before the ring changed.
///
/// Its ranges may no longer have the same replicas. So only the first ones are sent, each up to the token at which the replicas
/// change, and the responses look like those of a replica that has ended early. The reader then requests the rest, as it always does.
///
/// @param planned the request of the reader
/// @param sent the part of it that the replicas have
record ReadRoute(ReadRequest planned, ReplicaSet replicas, ReadRequest sent) {
    static ReadRoute of(TableReplicas placement, ReadRequest planned) {
        ReplicaSet replicas = placement.of(planned.ranges().getFirst().token());
        List<KeyRange> ranges = new ArrayList<>();
        for (KeyRange range : planned.ranges()) {
            // The ring may change again meanwhile, which the check of the responses finds.
            if (!ranges.isEmpty() && !placement.of(range.token()).equals(replicas)) {
                break;
            }
            byte[] cut = nextSegment(placement, range.token(), range);
            ranges.add(cut == null ? range : range.before(cut));
        }
        return new ReadRoute(planned, replicas, planned.of(ranges));
    }

    /// Whether these replicas serve the reads of all ranges of a request now.
    static boolean isCurrent(TableReplicas placement, ReplicaSet replicas, ReadRequest request) {
        for (KeyRange range : request.ranges()) {
            long token = range.token();
            while (true) {
                if (!placement.of(token).isReadLike(replicas)) {
                    return false;
                }
                byte[] next = nextSegment(placement, token, range);
                if (next == null) {
                    break;
                }
                token = RowKeys.token(next, 0);
            }
        }
        return true;
    }

    /// The first key after a token that has other replicas; null if the range ends before it.
    private static byte @Nullable [] nextSegment(
            TableReplicas placement, long token, KeyRange range) {
        long last = placement.lastTokenOfSegment(token);
        byte[] next = last == Long.MAX_VALUE ? null : RowKeys.afterToken(last);
        return next != null && Arrays.compareUnsigned(next, range.end) < 0 ? next : null;
    }

    /// Turns the responses to the sent request into responses to the planned one.
    ReadRound.Result asPlanned(ReadRound.Result result) {
        List<ReadResponse> responses = result.responses().stream().map(this::asPlanned).toList();
        return new ReadRound.Result(planned, responses, result.from());
    }

    private ReadResponse asPlanned(ReadResponse received) {
        ReadResponse response = received;
        for (int i = 0; i < received.sections(); i++) {
            byte[] end = sent.ranges().get(i).end;
            if (received.rest(i) == null && !Arrays.equals(end, planned.ranges().get(i).end)) {
                response = response.withRest(i, end);
            }
        }
        return response;
    }
}
