package io.helenus.gossip.exchange;

import io.helenus.gossip.CheckedInput;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// Decodes the parts of a gossip message (format: see the package).
final class GossipInput extends CheckedInput {
    private static final UUID NONE = new UUID(0, 0);
    private static final int VARINT_SHIFT_LAST = 7 * (GossipCodec.VARINT_BYTES_MAX - 1);

    /// Takes all that remains of the source.
    GossipInput(ByteBuffer source) {
        super(source);
        source.position(source.limit());
        expectAtMost(GossipCodec.MESSAGE_BYTES_MAX);
    }

    @Override
    public GossipFormatException wrong(String what) {
        return new GossipFormatException(position(), what);
    }

    long number(String what) {
        long value = 0;
        for (int shift = 0; shift <= VARINT_SHIFT_LAST; shift += 7) {
            int next = u8(what);
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                if (next == 0 && shift > 0) {
                    throw wrong("ends a number, %s, with a needless byte".formatted(what));
                }
                return value;
            }
        }
        throw wrong("%s is a number of over 63 bits".formatted(what));
    }

    /// How many things follow; each takes at least a byte.
    int count(String what, int max) {
        long count = number("the number of " + what);
        if (count > max) {
            throw wrong("begin %s %s, the limit is %s".formatted(count, what, max));
        }
        if (count > remaining()) {
            throw wrong("begin %s %s in %s bytes".formatted(count, what, remaining()));
        }
        return (int) count;
    }

    ClusterIdentity cluster() {
        String name = text("a cluster's name", GossipCodec.NAME_BYTES_MAX);
        String partitioner = text("a partitioner", GossipCodec.NAME_BYTES_MAX);
        UUID id = uuid("a cluster's id");
        return new ClusterIdentity(name, partitioner, id.equals(NONE) ? null : id);
    }

    NodeDelta delta() {
        Endpoint endpoint = endpoint("an address");
        long generation = number("a generation");
        long fromVersion = number("a version");
        long heartbeat = number("a heartbeat");
        int count = count("entries", GossipCodec.ENTRIES_MAX);
        List<StateEntry> entries = new ArrayList<>(count);
        boolean[] seen = new boolean[StateEntry.KEY_MAX + 1];
        long last = fromVersion;
        for (int i = 0; i < count; i++) {
            int key = u8("a key");
            long version = number("a version");
            if (version <= last) {
                throw wrong("ends version %s, it comes after %s".formatted(version, last));
            }
            if (seen[key]) {
                throw wrong("key %s is there twice".formatted(key));
            }
            seen[key] = true;
            last = version;
            entries.add(new StateEntry(key, version, text("a value", GossipCodec.VALUE_BYTES_MAX)));
        }
        return new NodeDelta(endpoint, generation, fromVersion, heartbeat, entries);
    }
}
