package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterCodec;
import io.helenus.engine.cluster.ClusterInput;
import io.helenus.engine.cluster.ClusterOutput;
import io.helenus.gossip.ring.TokenRange;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/// The arguments of `nodetool rebuild`. An empty text or list restricts nothing.
///
/// @param sources host ids
public record RebuildRequest(
        String sourceDataCenter,
        String keyspace,
        List<TokenRange> ranges,
        List<UUID> sources,
        boolean excludesLocalDataCenter) {
    private static final int FORMAT = 1;

    public RebuildRequest {
        ranges = List.copyOf(ranges);
        sources = List.copyOf(sources);
    }

    /// The package documentation has the format.
    byte[] encode() {
        return new ClusterOutput()
                .u8(FORMAT)
                .text(sourceDataCenter)
                .text(keyspace)
                .ranges(ranges)
                .list(sources, ClusterOutput::uuid)
                .u8(excludesLocalDataCenter ? 1 : 0)
                .toBytes();
    }

    /// @throws io.helenus.engine.cluster.ClusterFormatException if the bytes are no request
    static RebuildRequest decode(byte[] bytes) {
        ClusterInput in = new ClusterInput(ByteBuffer.wrap(bytes));
        int _ = in.format(FORMAT);
        RebuildRequest request =
                new RebuildRequest(
                        in.text("a data centre", ClusterCodec.NAME_BYTES_MAX),
                        in.text("a keyspace", ClusterCodec.NAME_BYTES_MAX),
                        in.ranges(),
                        in.list(
                                "sources",
                                ClusterCodec.NODES_MAX,
                                2 * Long.BYTES,
                                () -> in.uuid("a host id")),
                        in.flag("excluding the local data centre"));
        in.expectEnd();
        return request;
    }
}
