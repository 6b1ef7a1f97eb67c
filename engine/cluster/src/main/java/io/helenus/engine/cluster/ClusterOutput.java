package io.helenus.engine.cluster;

import io.helenus.engine.util.binary.BinaryOutput;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.TokenRange;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Encodes the field types of cluster metadata; the package documents them.
public final class ClusterOutput extends BinaryOutput<ClusterOutput> {

    public ClusterOutput text(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return u16(bytes.length).raw(bytes);
    }

    public ClusterOutput endpoint(Endpoint value) {
        byte[] address = value.address().getAddress();
        return u8(address.length).raw(address).u16(value.port());
    }

    public ClusterOutput entry(LogEntry entry) {
        return i64(entry.epoch())
                .uuid(entry.proposalId())
                .uuid(entry.proposer())
                .bytes(entry.transformation());
    }

    ClusterOutput node(ClusterNode node) {
        return uuid(node.hostId())
                .endpoint(node.endpoint())
                .endpoint(node.nativeEndpoint())
                .text(node.location().dataCenter())
                .text(node.location().rack())
                .u8(node.state().number())
                .text(node.release())
                .list(node.tokens(), ClusterOutput::i64);
    }

    public ClusterOutput ranges(List<TokenRange> ranges) {
        return list(ranges, (out, range) -> out.i64(range.left()).i64(range.right()));
    }
}
