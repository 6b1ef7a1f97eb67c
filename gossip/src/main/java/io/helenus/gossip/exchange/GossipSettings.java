package io.helenus.gossip.exchange;

import io.helenus.gossip.detector.DetectorSettings;

/// The limits and timeouts of the gossip protocol.
///
/// @param intervalNanos time between two ticks; a late tick is harmless
/// @param digestsMax maximum number of nodes in one SYN. In a larger cluster each SYN covers a different subset, which
///     delays updates and heartbeats proportionally; failure detection assumes that each SYN covers all nodes
/// @param deltaBytesMax maximum bytes of state in one message; the rest is sent in later messages
/// @param nodesMax maximum number of known nodes; further ones are rejected with a warning
/// @param echoTimeoutNanos time after which an ECHO without a response is sent again
/// @param quarantineNanos time for which gossip about a removed node is ignored, whatever its generation
/// @param discoveryNanos timeout of the shadow round
/// @param generationAheadSecondsMax how far in the future a generation may be
/// @param clockSkewMicrosMax clock skew above which a warning is issued
public record GossipSettings(
        long intervalNanos,
        int digestsMax,
        int deltaBytesMax,
        int nodesMax,
        long echoTimeoutNanos,
        long quarantineNanos,
        long discoveryNanos,
        long generationAheadSecondsMax,
        long clockSkewMicrosMax,
        DetectorSettings detector) {
    private static final long SECOND = 1_000_000_000;
    private static final long YEAR_SECONDS = 365L * 24 * 3600;

    public static final GossipSettings DEFAULT =
            new GossipSettings(
                    SECOND,
                    8192,
                    128 << 10,
                    8192,
                    2 * SECOND,
                    60 * SECOND,
                    30 * SECOND,
                    YEAR_SECONDS,
                    5_000_000,
                    DetectorSettings.DEFAULT);

    public GossipSettings {
        atLeast("intervalNanos", intervalNanos, 1_000_000);
        atLeast("digestsMax", digestsMax, 2);
        atMost("digestsMax", digestsMax, GossipCodec.DIGESTS_MAX);
        atLeast("deltaBytesMax", deltaBytesMax, GossipCodec.ONE_ENTRY_BYTES_MAX);
        atMost("deltaBytesMax", deltaBytesMax, GossipCodec.MESSAGE_BYTES_MAX / 2);
        atLeast("nodesMax", nodesMax, 2);
        atLeast("echoTimeoutNanos", echoTimeoutNanos, 1);
        atLeast("quarantineNanos", quarantineNanos, 0);
        atLeast("discoveryNanos", discoveryNanos, intervalNanos);
        atLeast("generationAheadSecondsMax", generationAheadSecondsMax, 1);
        atLeast("clockSkewMicrosMax", clockSkewMicrosMax, 1);
    }

    private static void atLeast(String name, long value, long min) {
        if (value < min) {
            throw new IllegalArgumentException(
                    "%s is %s, must be at least %s".formatted(name, value, min));
        }
    }

    private static void atMost(String name, long value, long max) {
        if (value > max) {
            throw new IllegalArgumentException(
                    "%s is %s, must be at most %s".formatted(name, value, max));
        }
    }

    public GossipSettings withDetector(DetectorSettings other) {
        return new GossipSettings(
                intervalNanos,
                digestsMax,
                deltaBytesMax,
                nodesMax,
                echoTimeoutNanos,
                quarantineNanos,
                discoveryNanos,
                generationAheadSecondsMax,
                clockSkewMicrosMax,
                other);
    }

    public GossipSettings withDiscoveryNanos(long nanos) {
        return new GossipSettings(
                intervalNanos,
                digestsMax,
                deltaBytesMax,
                nodesMax,
                echoTimeoutNanos,
                quarantineNanos,
                nanos,
                generationAheadSecondsMax,
                clockSkewMicrosMax,
                detector);
    }
}
