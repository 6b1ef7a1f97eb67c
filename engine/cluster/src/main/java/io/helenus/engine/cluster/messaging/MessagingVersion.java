package io.helenus.engine.cluster.messaging;

/// The versions of the internode protocol. Two nodes use the lower of their newest versions; the package
/// documentation explains how a change to a message is gated on it.
public final class MessagingVersion {
    /// Adds the messages of feature level 10.
    public static final int V11 = 11;

    /// Adds the messages of feature level 11.
    public static final int V12 = 12;

    /// The oldest version that a payload may be encoded for, and that of every payload that has never changed.
    public static final int OLDEST = 2;

    /// The oldest version that the handshake accepts: that of the previous release.
    public static final int OLDEST_PEER = V11;

    /// The newest version that this release supports.
    public static final int CURRENT = V12;

    private MessagingVersion() {}

    /// Why a message is not sent on a connection that has negotiated an older version.
    public static String tooNew(Message message, int negotiated) {
        return "%s is encoded for internode version %s, but the peer supports only version %s"
                .formatted(message.verb(), message.version(), negotiated);
    }
}
