package io.helenus.test.bench.shapes;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.data.CqlVector;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Random values and other parts of statements. Any thread.
final class Values {
    static final int DIMENSIONS = 384;

    private static final int VECTOR_CLUSTERS = 100;
    private static final byte[] NOISE = new byte[4 << 20];

    static {
        new Random(1).nextBytes(NOISE);
    }

    private Values() {}

    static int any(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    /// A limit or bound that excludes nothing. It makes queries differ, as Helenus runs identical concurrent reads once.
    static int huge() {
        return (1 << 30) + any(1 << 29);
    }

    static String word() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong());
    }

    static UUID uuid() {
        return new UUID(
                ThreadLocalRandom.current().nextLong(), ThreadLocalRandom.current().nextLong());
    }

    static ByteBuffer bytes(int count) {
        return ByteBuffer.wrap(NOISE, any(NOISE.length - count), count).slice();
    }

    static CqlVector<Float> vector() {
        int centre = any(VECTOR_CLUSTERS) * DIMENSIONS;
        return CqlVector.newInstance(
                IntStream.range(0, DIMENSIONS)
                        .mapToObj(i -> (NOISE[centre + i] + any(128) - 64) / 128f)
                        .toList());
    }

    static String join(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(","));
    }

    static BatchStatement batch(int count, IntFunction<BatchableStatement<?>> part) {
        return BatchStatement.newInstance(
                BatchType.UNLOGGED, IntStream.range(0, count).mapToObj(part).toList());
    }
}
