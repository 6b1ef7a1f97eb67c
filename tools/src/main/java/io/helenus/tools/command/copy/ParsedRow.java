package io.helenus.tools.command.copy;

import io.helenus.engine.query.BoundValues;
import io.helenus.engine.schema.ColumnKind;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.value.NormalForm;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.tools.lib.celltimes.RecordTimes;
import io.helenus.tools.lib.input.RowMapper;
import io.helenus.tools.lib.input.RowPlan;
import io.helenus.tools.lib.records.RawRow;
import io.helenus.tools.lib.values.BadRowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The values of one record, copied out of a [RowMapper] for the statements that write them.
///
/// @param values of the columns of the plan
/// @param absent the indexes of the values that a JSON or Parquet record lacks, whose cells stay as they are
/// @param times of each value, and then of the row; empty if the record has none
/// @param partition equal for the records of one partition
/// @param key equal for the records of one row; null if the record has only static columns
/// @param size of the values in bytes
record ParsedRow(
        RawRow record,
        List<@Nullable ByteBuffer> values,
        BitSet absent,
        List<Times> times,
        ByteBuffer partition,
        @Nullable ByteBuffer key,
        int size) {
    /// @param ttl in seconds; null for the table's default
    /// @param writeTime null for the time of the request
    record Times(@Nullable Integer ttl, @Nullable Long writeTime) {}

    /// The write times of some values and of the row; empty if the record has none.
    List<@Nullable Long> writeTimes(IntPredicate isChosen) {
        List<@Nullable Long> chosen = new ArrayList<>(times.size());
        for (int i = 0; i < times.size(); i++) {
            if (i == values.size() || isChosen.test(i)) {
                chosen.add(times.get(i).writeTime());
            }
        }
        return Collections.frequency(chosen, null) == chosen.size() ? List.of() : chosen;
    }

    /// Parses the records of one file. One thread.
    static final class Parser {
        private final TableSchema table;
        private final List<ColumnSchema> columns;
        private final int fixedTtl;
        private final int[] partitionIndexes;
        private final int[] clusteringIndexes;
        private final ByteWriter key = new ByteWriter();
        private final ByteWriter normal = new ByteWriter();

        /// @param fixedTtl of all rows; -1 for none
        Parser(RowPlan plan, int fixedTtl) {
            table = plan.table();
            columns = plan.columns();
            this.fixedTtl = fixedTtl;
            partitionIndexes = table.partitionKey().stream().mapToInt(columns::indexOf).toArray();
            clusteringIndexes = table.clustering().stream().mapToInt(columns::indexOf).toArray();
        }

        ParsedRow parse(RawRow record, RowMapper mapper) throws BadRowException {
            BoundValues bound = mapper.map(record);
            if (mapper.change() != null) {
                throw new BadRowException(
                        "it is from an incremental export of DynamoDB; use IMPORT");
            }
            ByteBuffer bytes = ByteBuffer.allocate(bound.bytes());
            List<@Nullable ByteBuffer> values = new ArrayList<>(columns.size());
            BitSet absent = new BitSet(0);
            int at = 0;
            for (int i = 0; i < columns.size(); i++) {
                boolean isBound =
                        !mapper.isStaticStatement() || RowPlan.isOfPartition(columns.get(i));
                int length = isBound ? bound.length(at++) : BoundValues.UNSET;
                absent.set(i, isBound && length == BoundValues.UNSET);
                values.add(length < 0 ? null : bytes.slice(bytes.position(), length));
                if (length > 0) {
                    bytes.put(bound.array(), bound.offset(at - 1), length);
                }
            }
            key.clear();
            appendKey(partitionIndexes, values);
            int partitionLength = key.length();
            boolean hasRow =
                    !mapper.isStaticStatement()
                            && (clusteringIndexes.length == 0 || clusteringIndexes[0] >= 0);
            if (hasRow) {
                appendKey(clusteringIndexes, values);
            }
            ByteBuffer whole = ByteBuffer.wrap(key.toArray());
            return new ParsedRow(
                    record,
                    values,
                    absent,
                    times(mapper.cellTimes()),
                    whole.slice(0, partitionLength),
                    hasRow ? whole : null,
                    bytes.capacity());
        }

        /// Appends key columns in a form that is equal if the server takes them for equal.
        private void appendKey(int[] indexes, List<@Nullable ByteBuffer> values)
                throws BadRowException {
            for (int index : indexes) {
                ColumnSchema column = columns.get(index);
                ByteBuffer value = Objects.requireNonNull(values.get(index));
                try {
                    column.type().validate(value.array(), value.arrayOffset(), value.remaining());
                    NormalForm.of(column.type())
                            .write(
                                    value.array(),
                                    value.arrayOffset(),
                                    value.remaining(),
                                    normal.clear());
                    if (column.kind() == ColumnKind.CLUSTERING) {
                        column.type().encodeKey(normal.array(), 0, normal.length(), false, key);
                    } else {
                        key.writeSized(normal.array(), 0, normal.length());
                    }
                } catch (InvalidValueException e) {
                    throw new BadRowException(String.valueOf(e.getMessage()))
                            .inColumn(column.name());
                }
            }
        }

        private List<Times> times(@Nullable RecordTimes fields) throws BadRowException {
            if (fields == null) {
                return List.of();
            }
            if (table.isCounter()) {
                throw new BadRowException("counters have no write time or TTL");
            }
            List<Times> times = new ArrayList<>(columns.size() + 1);
            for (int i = 0; i <= columns.size(); i++) {
                int id = i < columns.size() ? columns.get(i).id() : RecordTimes.ROW;
                if (!fields.isUniform(id)) {
                    throw new BadRowException(
                            "the elements of %s have different times, but COPY writes them with one statement; use IMPORT"
                                    .formatted(columns.get(i).name()));
                }
                int ttl = fixedTtl >= 0 ? fixedTtl : fields.ttl(id, 0, -1);
                long writeTime = fields.timestamp(id, 0, Long.MIN_VALUE);
                times.add(
                        new Times(
                                ttl < 0 ? null : Integer.valueOf(ttl),
                                writeTime == Long.MIN_VALUE ? null : Long.valueOf(writeTime)));
            }
            return times;
        }
    }
}
