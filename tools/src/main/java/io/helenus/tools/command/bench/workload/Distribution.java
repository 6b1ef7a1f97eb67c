package io.helenus.tools.command.bench.workload;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// How requests are spread over keys.
public enum Distribution {
    UNIFORM,
    /// Key `k` is chosen with a probability proportional to `1 / (k + 1)^0.99`, the exponent of YCSB.
    ZIPFIAN,
    /// In ascending order, then again from the first key.
    SEQUENTIAL;

    private static final double EXPONENT = 0.99;

    /// A thread-safe source of numbers from 0 to `count - 1`.
    public LongSupplier over(long count) {
        return over(count, ThreadLocalRandom::current);
    }

    LongSupplier over(long count, Supplier<RandomGenerator> random) {
        return switch (this) {
            case UNIFORM -> () -> random.get().nextLong(count);
            case ZIPFIAN -> zipfian(count, random);
            case SEQUENTIAL -> {
                AtomicLong next = new AtomicLong();
                yield () -> next.getAndIncrement() % count;
            }
        };
    }

    /// Rejection-inversion sampling (Hörmann and Derflinger), which needs no table or sum over all keys.
    private static LongSupplier zipfian(long count, Supplier<RandomGenerator> random) {
        double from = integral(1.5) - 1;
        double to = integral(count + 0.5);
        return () -> {
            while (true) {
                double area = random.get().nextDouble(from, to);
                double x = Math.pow(area * (1 - EXPONENT), 1 / (1 - EXPONENT));
                long rank = Math.clamp(Math.round(x), 1, count);
                if (area >= integral(rank + 0.5) - Math.pow((double) rank, -EXPONENT)) {
                    return rank - 1;
                }
            }
        };
    }

    private static double integral(double x) {
        return Math.pow(x, 1 - EXPONENT) / (1 - EXPONENT);
    }
}
