package io.helenus.tools.command.bench.workload;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A workload without state of its own.
///
/// @param size see [Workload#size]
public record SimpleWorkload(
        List<String> operations, long size, Supplier<@Nullable Request> requests)
        implements Workload {

    /// A workload of `size` requests, numbered from 0.
    public static Workload finite(
            List<String> operations, long size, LongFunction<Request> requests) {
        AtomicLong next = new AtomicLong();
        return new SimpleWorkload(
                operations,
                size,
                () -> {
                    long number = next.getAndIncrement();
                    return number < size ? requests.apply(number) : null;
                });
    }

    @Override
    public @Nullable Request next() {
        return requests.get();
    }
}
