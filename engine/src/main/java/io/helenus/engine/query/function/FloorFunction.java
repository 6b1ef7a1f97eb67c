package io.helenus.engine.query.function;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.types.CqlDuration;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.NativeType;
import io.helenus.sstable.model.ByteWriter;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;

/// `floor(time, duration [, start])`: rounds the first argument down to the start plus a whole multiple of the
/// duration. Days have 24 hours, and the default start is 1970-01-01. A `time` of day takes no start.
record FloorFunction(NativeType returnType, List<NativeType> types) implements ScalarFunction {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final long MILLIS_PER_DAY = 86_400_000L;
    private static final long NANOS_PER_DAY = MILLIS_PER_DAY * NANOS_PER_MILLI;
    private static final int MONTHS_PER_YEAR = 12;

    static void addTo(FunctionTable table) {
        table.add(overload(NativeType.DATE, NativeType.DATE, NativeType.DATE));
        table.add(overload(NativeType.TIMESTAMP, NativeType.TIMEUUID, NativeType.TIMESTAMP));
        table.add(overload(NativeType.TIME, NativeType.TIME));
        table.add(overload(NativeType.TIMESTAMP, NativeType.TIMEUUID));
        table.add(overload(NativeType.DATE, NativeType.DATE));
        table.add(overload(NativeType.TIMESTAMP, NativeType.TIMESTAMP));
        table.add(overload(NativeType.TIMESTAMP, NativeType.TIMESTAMP, NativeType.TIMESTAMP));
    }

    private static FloorFunction overload(NativeType returned, NativeType time) {
        return new FloorFunction(returned, List.of(time, NativeType.DURATION));
    }

    private static FloorFunction overload(NativeType returned, NativeType time, NativeType start) {
        return new FloorFunction(returned, List.of(time, NativeType.DURATION, start));
    }

    @Override
    public String name() {
        return "floor";
    }

    @Override
    public List<CqlType> argumentTypes() {
        return List.copyOf(types);
    }

    @Override
    public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
        for (Slice argument : arguments) {
            if (argument.length() <= 0) {
                out.setNull();
                return;
            }
        }
        CqlDuration duration = CqlDuration.of(arguments[1].array(), arguments[1].offset());
        long floor;
        if (returnType == NativeType.TIME) {
            long time = ByteWriter.getLong(arguments[0].array(), arguments[0].offset());
            floor = floorTime(time, duration);
        } else {
            long start = arguments.length > 2 ? Times.millis(types.get(2), arguments[2]) : 0;
            long time = Times.millis(types.getFirst(), arguments[0]);
            checkPrecision(duration);
            floor = floorMillis(time, duration, start);
        }
        Times.write(returnType, floor, evaluation, out);
    }

    private void checkPrecision(CqlDuration duration) {
        if (returnType == NativeType.DATE && duration.nanos() != 0) {
            throw CqlException.invalid(
                    "The floor on date values cannot be computed for the %s duration as precision is below 1 day"
                            .formatted(duration));
        }
        if (duration.nanos() % NANOS_PER_MILLI != 0) {
            throw CqlException.invalid(
                    "The floor cannot be computed for the %s duration as precision is below 1 millisecond"
                            .formatted(duration));
        }
    }

    private static void checkSign(CqlDuration duration) {
        if (duration.months() < 0 || duration.days() < 0 || duration.nanos() < 0) {
            throw CqlException.invalid(
                    "Negative durations are not supported by the floor function");
        }
    }

    private static long floorTime(long time, CqlDuration duration) {
        checkSign(duration);
        if (duration.months() != 0 || duration.days() != 0 || duration.nanos() > NANOS_PER_DAY) {
            throw CqlException.invalid(
                    "For time values, the floor can only be computed for durations smaller that a day");
        }
        return duration.nanos() == 0 ? time : time - time % duration.nanos();
    }

    private static long floorMillis(long time, CqlDuration duration, long start) {
        if (start > time) {
            throw CqlException.invalid(
                    "The floor function starting time is greater than the provided time");
        }
        checkSign(duration);
        long step = duration.days() * MILLIS_PER_DAY + duration.nanos() / NANOS_PER_MILLI;
        if (duration.months() == 0) {
            return step == 0 ? time : time - (time - start) % step;
        }
        return floorMonths(time, duration.months(), step, start);
    }

    /// @param step what a duration has beside its months, in milliseconds
    private static long floorMonths(long time, int months, long step, long start) {
        LocalDateTime from = utc(start);
        LocalDateTime to = utc(time);
        long between =
                (long) (to.getYear() - from.getYear()) * MONTHS_PER_YEAR
                        + to.getMonthValue()
                        - from.getMonthValue();
        long most = between / months;
        if (step == 0) {
            return millis(from.plusMonths(most * months));
        }
        long least = 0;
        while (least < most) { // how many durations there are between: found by halving
            long middle = least + (most - least + 1) / 2;
            if (isAfter(millis(from.plusMonths(middle * months)), middle, step, time)) {
                most = middle - 1;
            } else {
                least = middle;
            }
        }
        return millis(from.plusMonths(least * months)) + least * step;
    }

    /// Whether `from + times * step` is after `time`, or beyond all times.
    private static boolean isAfter(long from, long times, long step, long time) {
        return step > (Long.MAX_VALUE - Math.max(0, from)) / times || from + times * step > time;
    }

    private static LocalDateTime utc(long millis) {
        return LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
    }

    private static long millis(LocalDateTime time) {
        return time.toInstant(ZoneOffset.UTC).toEpochMilli();
    }
}
