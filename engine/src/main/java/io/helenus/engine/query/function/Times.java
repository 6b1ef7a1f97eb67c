package io.helenus.engine.query.function;

import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.types.NativeType;
import io.helenus.sstable.model.ByteWriter;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.TimeZone;

/// Timestamps, dates and time UUIDs as milliseconds since 1970, in UTC.
final class Times {
    private static final long MILLIS_PER_SECOND = 1_000L;
    private static final long SECONDS_PER_DAY = 86_400L;
    private static final long MILLIS_PER_DAY = SECONDS_PER_DAY * MILLIS_PER_SECOND;
    static final long NANOS_PER_MILLI = 1_000_000L;

    /// The day 1970-01-01 as `date` counts.
    private static final long EPOCH_DAY = 1L << 31;

    private Times() {}

    static long millis(NativeType type, Slice value) {
        if (type == NativeType.DATE) {
            long day = ByteWriter.getInt(value.array(), value.offset()) & 0xFFFFFFFFL;
            return (day - EPOCH_DAY) * MILLIS_PER_DAY;
        }
        long bits = ByteWriter.getLong(value.array(), value.offset());
        return type == NativeType.TIMEUUID ? TimeUuids.unixMillis(bits) : bits;
    }

    /// Of a time before 1970 the date is the next one, but within the first second of a day, as in Apache Cassandra.
    ///
    /// @param type a date, or what has 8 bytes
    static void write(NativeType type, long millis, Evaluation evaluation, Slice out) {
        long value =
                type == NativeType.DATE
                        ? Math.floorDiv(millis, MILLIS_PER_SECOND) / SECONDS_PER_DAY + EPOCH_DAY
                        : millis;
        Numbers.write(type, value, evaluation, out);
    }

    /// Months have different lengths, and before October 1582 are those of the Julian calendar.
    static long add(long millis, int months, int days, long nanos) {
        if (months == 0) {
            return millis + days * MILLIS_PER_DAY + nanos / NANOS_PER_MILLI;
        }
        Calendar calendar = new GregorianCalendar(TimeZone.getTimeZone("UTC"), Locale.US);
        calendar.setTimeInMillis(millis);
        calendar.add(Calendar.MONTH, months);
        calendar.add(Calendar.DAY_OF_MONTH, days);
        calendar.add(Calendar.MILLISECOND, (int) (nanos / NANOS_PER_MILLI));
        return calendar.getTimeInMillis();
    }
}
