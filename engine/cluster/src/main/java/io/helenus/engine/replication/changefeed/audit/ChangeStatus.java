package io.helenus.engine.replication.changefeed.audit;

/// What one replica knows of a change.
///
/// @param bits as in a `CHANGE_AUDIT` response
record ChangeStatus(long bits) {
    /// Of a replica that has not responded.
    static final ChangeStatus UNKNOWN = new ChangeStatus(0);

    static final long ABSENT = 1;
    static final long TIMELY = 2;
    static final long LATE = 3;
    private static final int ARRIVAL_BITS = 2;

    /// @param audience its index in the request
    static long deliveredBit(int audience) {
        return 1L << ARRIVAL_BITS + audience;
    }

    boolean is(long arrival) {
        return (bits & (1 << ARRIVAL_BITS) - 1) == arrival;
    }

    boolean isDelivered(int audience) {
        return (bits & deliveredBit(audience)) != 0;
    }
}
