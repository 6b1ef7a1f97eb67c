package io.helenus.engine.util.clock;

import java.util.function.LongSupplier;

/// Microseconds since 1970, for timestamps and expiry. It may jump in either direction.
@FunctionalInterface
public interface WallClock extends LongSupplier {}
