package io.helenus.engine.cluster;

import io.helenus.gossip.CheckedInput;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.gossip.ring.TokenAllocator;
import io.helenus.gossip.ring.TokenRange;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/// Decodes the field types of cluster metadata; the package documents them.
public final class ClusterInput extends CheckedInput {
    public ClusterInput(ByteBuffer source) {
        super(source);
    }

    @Override
    public ClusterFormatException wrong(String what) {
        return new ClusterFormatException(position(), what);
    }

    /// Reads the number of a format, which must be from 1 to `latest`.
    public int format(int latest) {
        int format = u8("the format");
        if (format < 1 || format > latest) {
            throw wrong("ends format %s, known here is %s".formatted(format, latest));
        }
        return format;
    }

    /// Reads a list of keys with their values, and keeps its order.
    public <K, V> Map<K, V> map(
            String what, int max, int entryBytesMin, Supplier<K> key, Supplier<V> value) {
        Map<K, V> map = new LinkedHashMap<>();
        list(what, max, entryBytesMin, () -> Map.entry(key.get(), value.get()))
                .forEach(each -> map.put(each.getKey(), each.getValue()));
        return map;
    }

    /// Like [#map], but refuses keys that do not ascend.
    <K extends Comparable<K>, V> SortedMap<K, V> sortedMap(
            String what, int max, int entryBytesMin, Supplier<K> key, Supplier<V> value) {
        List<Map.Entry<K, V>> entries =
                list(what, max, entryBytesMin, () -> Map.entry(key.get(), value.get()));
        requireAscending(what, entries.stream().map(Map.Entry::getKey).toList());
        SortedMap<K, V> map = new TreeMap<>();
        entries.forEach(each -> map.put(each.getKey(), each.getValue()));
        return map;
    }

    public LogEntry entry() {
        long epoch = i64("an epoch");
        if (epoch < 1) {
            throw wrong("ends an epoch that is " + epoch);
        }
        UUID proposal = uuid("a proposal id");
        UUID proposer = uuid("a proposer");
        ByteBuffer bytes = bytes("a transformation", ClusterCodec.TRANSFORMATION_BYTES_MAX);
        ByteBuffer copy = ByteBuffer.allocate(bytes.remaining()); // outlives what it came in
        return new LogEntry(epoch, proposal, proposer, copy.put(bytes).flip());
    }

    ClusterNode node() {
        UUID hostId = uuid("a host id");
        Endpoint endpoint = endpoint("an address");
        Endpoint nativeEndpoint = endpoint("an address for clients");
        Location location = location();
        NodeState state = state();
        String release = text("a release", ClusterCodec.NAME_BYTES_MAX);
        List<Long> tokens =
                list("tokens", TokenAllocator.TOKENS_MAX, Long.BYTES, () -> i64("a token"));
        requireAscending("tokens", tokens);
        if (tokens.isEmpty()) {
            throw wrong("ends a node without tokens");
        }
        return new ClusterNode(hostId, endpoint, nativeEndpoint, location, state, release, tokens);
    }

    private Location location() {
        String dataCenter = text("a data centre", ClusterCodec.NAME_BYTES_MAX);
        String rack = text("a rack", ClusterCodec.NAME_BYTES_MAX);
        if (dataCenter.isBlank() || rack.isBlank()) {
            throw wrong("ends a data centre or rack whose name is blank");
        }
        return new Location(dataCenter, rack);
    }

    private NodeState state() {
        int number = u8("a node's state");
        for (NodeState state : NodeState.values()) {
            if (state.number() == number) {
                return state;
            }
        }
        throw wrong("ends a node's state that is " + number);
    }

    boolean hasRemaining() {
        return remaining() > 0;
    }

    public List<TokenRange> ranges() {
        return list(
                "ranges",
                4 * ClusterCodec.TOKENS_MAX, // steps divide some ranges
                2 * Long.BYTES,
                () -> new TokenRange(i64("a token"), i64("a token")));
    }
}
