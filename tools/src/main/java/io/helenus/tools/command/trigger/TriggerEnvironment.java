package io.helenus.tools.command.trigger;

import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// The clocks, randomness and threads of a trigger, which the simulation replaces.
///
/// @param nanoClock monotonic, for leases and batch windows
/// @param random used by several threads
/// @param threads for the workers of shards, which block
public record TriggerEnvironment(
        InstantSource clock,
        LongSupplier nanoClock,
        RandomGenerator random,
        ThreadFactory threads) {
    static TriggerEnvironment system() {
        return new TriggerEnvironment(
                InstantSource.system(),
                System::nanoTime,
                new SecureRandom(),
                Thread.ofVirtual().factory());
    }

    long nanos() {
        return nanoClock.getAsLong();
    }

    long micros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant());
    }

    UUID newId() {
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        return UUID.nameUUIDFromBytes(bytes);
    }
}
