package io.helenus.engine.util.metrics;

/// Each period contains the same time of pauses.
record FixedPauses(long nanos) implements CollectionPauses {
    static final FixedPauses NONE = new FixedPauses(0);

    @Override
    public void start() {}

    @Override
    public void update() {}

    @Override
    public long nanosWithin(long fromNanos, long toNanos) {
        return nanos;
    }
}
