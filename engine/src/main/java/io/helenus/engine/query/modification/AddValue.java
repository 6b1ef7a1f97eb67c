package io.helenus.engine.query.modification;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.plan.Workspace;
import io.helenus.engine.query.term.ValueTerm;
import io.helenus.engine.query.value.Decimals;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.NativeType;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowWriter;
import java.math.BigDecimal;
import java.math.BigInteger;

/// `column = column + value` of a conditional write: adds to a number, or appends to a text. If the column has no value
/// yet, nothing is written. Immutable.
final class AddValue extends ColumnOperation.Simple {
    private final ValueTerm value;
    private final boolean isSubtraction;

    AddValue(ColumnSchema column, ValueTerm value, boolean isSubtraction) {
        super(column);
        this.value = value;
        this.isSubtraction = isSubtraction;
    }

    static boolean isText(CqlType type) {
        return type == NativeType.TEXT || type == NativeType.ASCII;
    }

    static boolean isNumber(CqlType type) {
        return type instanceof NativeType one
                && switch (one) {
                    case TINYINT, SMALLINT, INT, BIGINT, VARINT, DECIMAL, FLOAT, DOUBLE -> true;
                    default -> false;
                };
    }

    @Override
    void write(Workspace workspace, WriteTimes times, RowWriter row) {
        Slice slice = workspace.slice;
        value.evaluate(workspace.evaluation, slice);
        if (slice.isUnset()) {
            return;
        }
        byte[] change = slice.copy();
        if (change == null) {
            throw CqlException.invalid(
                    "Invalid null value to %s column %s"
                            .formatted(isSubtraction ? "subtract from" : "add to", column.name()));
        }
        byte[] stored = workspace.stored().value(workspace.partition, workspace.position, column);
        if (stored == null) {
            return;
        }
        if (isText(column.type())) {
            byte[] whole = new ByteWriter().writeBytes(stored).writeBytes(change).toArray();
            cell(times, row, whole, 0, whole.length);
        } else if (stored.length > 0 && change.length > 0) { // else one of them is no number
            byte[] sum = sum(stored, change);
            cell(times, row, sum, 0, sum.length);
        }
    }

    /// Whole numbers of a fixed size wrap around.
    private byte[] sum(byte[] stored, byte[] change) {
        ByteWriter out = new ByteWriter();
        switch ((NativeType) column.type()) {
            case FLOAT -> {
                float before = Float.intBitsToFloat(ByteWriter.getInt(stored, 0));
                float added = Float.intBitsToFloat(ByteWriter.getInt(change, 0));
                out.writeInt(Float.floatToRawIntBits(before + (isSubtraction ? -added : added)));
            }
            case DOUBLE -> {
                double before = Double.longBitsToDouble(ByteWriter.getLong(stored, 0));
                double added = Double.longBitsToDouble(ByteWriter.getLong(change, 0));
                out.writeLong(
                        Double.doubleToRawLongBits(before + (isSubtraction ? -added : added)));
            }
            case DECIMAL -> {
                BigDecimal before = decimal(stored);
                BigDecimal added = decimal(change);
                Decimals.requireNear(before, added, "column " + column.name());
                BigDecimal sum = before.add(isSubtraction ? added.negate() : added);
                out.writeInt(sum.scale()).writeBytes(sum.unscaledValue().toByteArray());
            }
            default -> {
                BigInteger added = new BigInteger(change);
                BigInteger sum = new BigInteger(stored).add(isSubtraction ? added.negate() : added);
                switch ((NativeType) column.type()) {
                    case TINYINT -> out.writeByte(sum.byteValue());
                    case SMALLINT -> out.writeShort(sum.shortValue());
                    case INT -> out.writeInt(sum.intValue());
                    case BIGINT -> out.writeLong(sum.longValue());
                    default -> out.writeBytes(sum.toByteArray());
                }
            }
        }
        return out.toArray();
    }

    private static BigDecimal decimal(byte[] bytes) {
        BigInteger unscaled = new BigInteger(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
        return new BigDecimal(unscaled, ByteWriter.getInt(bytes, 0));
    }
}
