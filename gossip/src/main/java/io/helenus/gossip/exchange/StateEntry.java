package io.helenus.gossip.exchange;

/// One value of a node's gossip state, with its version.
///
/// @param key a [StateKey]'s number, or one of a later release
public record StateEntry(int key, long version, String value) {
    public static final int KEY_MAX = 255;

    public StateEntry {
        if (key < 0 || key > KEY_MAX) {
            throw new IllegalArgumentException(
                    "A key is %s, must be in 0..%s".formatted(key, KEY_MAX));
        }
    }
}
