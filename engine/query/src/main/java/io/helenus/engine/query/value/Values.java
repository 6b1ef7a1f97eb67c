package io.helenus.engine.query.value;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.types.CollectionType;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.ElementWriter;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.VectorType;
import io.helenus.engine.types.value.NormalForm;
import io.helenus.sstable.model.ByteWriter;
import org.jspecify.annotations.Nullable;

/// Validates values, with the error texts that clients see.
public final class Values {
    private Values() {}

    /// The value as it is stored: sets and maps sorted and without repetitions.
    public static byte[] normal(CqlType type, byte[] value) {
        try {
            NormalForm form = NormalForm.of(type);
            if (form.isNormal(value, 0, value.length)) {
                return value;
            }
            ByteWriter out = new ByteWriter(value.length);
            form.write(value, 0, value.length, out);
            return written(out);
        } catch (InvalidValueException e) {
            throw CqlException.invalid(String.valueOf(e.getMessage()));
        }
    }

    /// Bytes of a value made of parts as it is stored, with set elements and map keys sorted and unique.
    public static byte[] pack(CqlType type, byte[] @Nullable [] parts) {
        return normal(type, packAsGiven(type, parts));
    }

    /// The same with the parts in their order, each with its own bytes.
    public static byte[] packAsGiven(CqlType type, byte[] @Nullable [] parts) {
        int partBytes = 0;
        for (byte @Nullable [] part : parts) {
            partBytes = Math.addExact(partBytes, part == null ? 0 : part.length);
        }
        if (type instanceof VectorType vector) {
            return packVector(vector, parts, new ByteWriter(partBytes));
        }
        boolean isCounted = type instanceof CollectionType;
        int lengths = isCounted ? parts.length + 1 : parts.length;
        ByteWriter out = new ByteWriter(Math.addExact(partBytes, lengths * Integer.BYTES));
        if (isCounted) {
            out.writeInt(type instanceof MapType ? parts.length / 2 : parts.length);
        }
        for (byte[] part : parts) {
            ElementWriter.write(out, part);
        }
        return written(out);
    }

    private static byte[] packVector(VectorType type, byte[] @Nullable [] parts, ByteWriter out) {
        try {
            for (byte @Nullable [] part : parts) {
                if (part == null) {
                    throw new InvalidValueException("null is not supported inside vectors");
                }
                ElementWriter.writeToVector(type, out, part, 0, part.length);
            }
            return written(out);
        } catch (InvalidValueException e) {
            throw CqlException.invalid(String.valueOf(e.getMessage()));
        }
    }

    /// The content of a writer that is not used again.
    private static byte[] written(ByteWriter out) {
        return out.length() == out.array().length ? out.array() : out.toArray();
    }

    /// Brings a bound value into the form in which it is stored.
    public static void normalize(NormalForm form, ByteWriter arena, Slice value) {
        if (form.isNormal(value.array(), value.offset(), value.length())) {
            return;
        }

        int at = arena.length();
        form.write(value.array(), value.offset(), value.length(), arena);
        value.set(arena.array(), at, arena.length() - at);
    }

    /// @throws CqlException if the bytes are no value of the type
    public static void validate(CqlType type, byte[] array, int offset, int length) {
        try {
            type.validate(array, offset, length);
        } catch (InvalidValueException e) {
            throw CqlException.invalid(String.valueOf(e.getMessage()));
        }
    }

    /// The number of UTF-16 code units of a valid UTF-8 text.
    public static int utf16Length(byte[] array, int offset, int length) {
        int units = 0;
        for (int i = offset; i < offset + length; i++) {
            boolean isContinuation = (array[i] & 0xC0) == 0x80;
            boolean isSurrogatePair = (array[i] & 0xF8) == 0xF0;
            if (!isContinuation) {
                units += isSurrogatePair ? 2 : 1;
            }
        }
        return units;
    }
}
