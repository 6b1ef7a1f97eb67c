package io.helenus.engine.query;

/// Translates the default timestamps of one connection from the client's clock to this node's. All times are microseconds.
///
/// The *lag* of a request is its arrival time minus its timestamp: the clock's offset, plus a delay that is never negative. So the
/// least lag is the offset. A timestamp plus that offset lies between the moments at which the client has sent the request and the node
/// has received it, so a write that starts after another was acknowledged gets a later timestamp. A delayed or retried request keeps
/// its place, on every node. A clock that is right to within the skew of the nodes is not corrected at all.
///
/// A lower lag proves a new offset. A higher one can be a retry, a speculative execution or a queue, none of which may overtake a later
/// write. So it counts as a clock that is behind only in these cases:
///
/// | the connection | the lag has risen by | evidence |
/// |---|---|---|
/// | has had no timely request | more than a hiccup | none is needed |
/// | has had no timely request | more than the skew | three requests in a row have come alone, with the same lag |
/// | any | more than a driver delays a request | none is needed, unless the node's backpressure has queued it |
/// | any | more than the skew | no request has been timely for as long; a small lag only if the request has come alone |
/// | any | more than the skew | two requests in a row have come alone, with almost the same timestamp |
///
/// Drivers answer a clock that is set back by counting on from their last timestamp, which gives the last case. [ClockOffsets] makes the
/// connections of one client agree.
///
/// Confined to the connection's event loop, except for [#onRead].
public final class DriverClock {
    /// What NTP leaves between hosts.
    private static final long SKEW = 5_000;

    /// The delay of a request by a cold or paused client.
    private static final long HICCUP = 100_000;

    /// The longest delay of a request by a driver's retries and queues.
    private static final long DELAY_MAX = 60_000_000;

    /// Offsets are rounded down to this, so that the connections of one client usually agree from the start.
    private static final long OFFSET_STEP = 2_000;

    /// Two lags that are this close are the same.
    private static final long JITTER = 1_000;

    private static final int SAME_LAGS_MIN = 3;

    /// The timestamps that a driver with a stopped clock gives to other nodes between two on this connection.
    private static final long COUNTED_MAX = 64;

    /// 2000 and 2200. Version numbers, and times in seconds, milliseconds or nanoseconds, lie outside.
    private static final long CLOCK_MIN = 946_684_800_000_000L;

    private static final long CLOCK_MAX = 7_258_118_400_000_000L;

    private static final long NONE = Long.MIN_VALUE;

    private boolean mayCountMillis;
    private volatile long lagOfRead = NONE;

    // The data that is being decoded.
    private long arrival;
    private boolean isAlone;
    private boolean wasAlone;
    private boolean isQueued;

    private long leastLag;
    private long offset;
    private long reportedOffset;
    private long reportedAt;
    private long newest = NONE; // by the client's clock
    private long newestCorrected = NONE;
    private boolean hasBeenTimely;

    // The requests since the last timely one.
    private long lateSince = NONE;
    private int sameLags;
    private long lastLag;

    /// @param name the option `DRIVER_NAME` of `STARTUP`
    void setDriver(String name) {
        // No software that sends event times as default timestamps is known to use these.
        mayCountMillis = name.contains("Node.js") || name.contains("Python");
    }

    /// Notes that the node has received the next requests.
    ///
    /// @param isIdle whether it has responded to all earlier ones
    public void onData(long now, boolean isIdle) {
        arrival = now;
        isAlone = isIdle;
    }

    /// Notes that the node has stopped reading the connection. An overloaded node can delay every request for minutes on end.
    public void onBackpressure() {
        isQueued = true;
    }

    /// Notes the timestamp of a read. No application chooses that, so it shows the clock even if it [looks chosen][#looksChosen].
    /// Any thread.
    public void onRead(long timestamp, long now) {
        if (timestamp >= 0
                && looksChosen(timestamp)
                && timestamp < CLOCK_MAX
                && Math.abs(now - timestamp) > HICCUP) {
            lagOfRead = now - timestamp;
        }
    }

    /// The timestamp of the next request by this node's clock. [Request#NO_TIMESTAMP] stays as it is.
    public long correct(long timestamp, ClockOffsets shared) {
        boolean followsAlone = isAlone && wasAlone;
        wasAlone = isAlone;
        isAlone = false;
        if (timestamp < 0 || timestamp >= CLOCK_MAX) {
            return timestamp;
        }
        if (timestamp == newest) {
            return newestCorrected;
        }
        long lag = arrival - timestamp;
        if (looksChosen(timestamp) && !isNear(lag, lagOfRead)) {
            // One in a thousand readings of any clock is a whole millisecond.
            return isNear(lag, offset) ? timestamp + offset : timestamp;
        }
        boolean isConfirmed = measure(timestamp, lag, followsAlone);
        chooseOffset(shared, isConfirmed);
        return keepInOrder(timestamp);
    }

    /// A version number, or the time of an event in whole milliseconds.
    private boolean looksChosen(long timestamp) {
        return timestamp < CLOCK_MIN || !mayCountMillis && timestamp % 1000 == 0;
    }

    private static boolean isNear(long lag, long known) {
        return known != NONE && Math.abs(lag - known) < DELAY_MAX;
    }

    /// @return whether the request agrees with an earlier measurement
    private boolean measure(long timestamp, long lag, boolean followsAlone) {
        long delay = lag - leastLag;
        if (delay > SKEW) {
            boolean isSame = lateSince != NONE && followsAlone && Math.abs(lag - lastLag) <= JITTER;
            sameLags = isSame ? sameLags + 1 : 1;
            lastLag = lag;
            lateSince = lateSince == NONE ? arrival : lateSince;
            if (!isBehind(timestamp, delay, followsAlone)) {
                return false;
            }
            newest = Math.min(newest, timestamp - 1); // the earlier readings no longer compare
        }
        boolean isConfirmed = hasBeenTimely && Math.abs(delay) <= SKEW;
        leastLag = delay > SKEW ? lag : Math.min(leastLag, lag);
        hasBeenTimely = true;
        isQueued = false;
        lateSince = NONE;
        return isConfirmed;
    }

    /// Whether a request is late because of the clock; the class has the cases.
    private boolean isBehind(long timestamp, long delay, boolean followsAlone) {
        if (!hasBeenTimely && (delay > HICCUP || sameLags >= SAME_LAGS_MIN)) {
            return true;
        }
        if (newest == NONE) {
            return false;
        }
        boolean isOverdue = delay > DELAY_MAX || arrival - lateSince > DELAY_MAX;
        return timestamp < newest - DELAY_MAX
                || isOverdue && !isQueued && (delay > HICCUP || followsAlone)
                || followsAlone && timestamp > newest && timestamp - newest <= COUNTED_MAX;
    }

    /// @param isConfirmed whether other connections should learn of the offset. A driver that counts has a new one for each request
    private void chooseOffset(ClockOffsets shared, boolean isConfirmed) {
        if (Math.abs(leastLag) <= SKEW) {
            offset = 0;
            return;
        }
        offset =
                shared.lowestBetween(
                        leastLag - SKEW, Math.floorDiv(leastLag, OFFSET_STEP) * OFFSET_STEP);
        if (isConfirmed
                && (offset != reportedOffset
                        || arrival - reportedAt > ClockOffsets.KEPT_MICROS / 2)) {
            reportedOffset = offset;
            reportedAt = arrival;
            shared.report(offset, arrival);
        }
    }

    /// A new offset must not reorder the requests of this connection.
    private long keepInOrder(long timestamp) {
        if (timestamp < newest) {
            return Math.min(timestamp + offset, newestCorrected - 1);
        }
        newest = timestamp;
        newestCorrected = Math.max(timestamp + offset, newestCorrected + 1);
        return newestCorrected;
    }
}
