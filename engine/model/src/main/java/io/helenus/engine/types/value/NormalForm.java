package io.helenus.engine.types.value;

import io.helenus.engine.types.CqlDuration;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.ElementWriter;
import io.helenus.engine.types.Elements;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.SetType;
import io.helenus.engine.types.TupleType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.VarintCodec;
import io.helenus.engine.types.VectorType;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Normalizes collection values for storage. Clients may send sets and maps in any order and with duplicate elements or
/// keys; they are stored sorted and deduplicated, at any depth. Inside lists, sets and maps, but not inside tuples and
/// user types, some scalars also get their shortest form: a padded varint, decimal or duration, a boolean that is not 0
/// or 1, and an IPv4-mapped IPv6 address. Elsewhere these are stored as sent.
///
/// An instance is the normal form of one type: keep it for many values. They must be values that the type validates. Any thread.
public final class NormalForm {
    private static final int SCALE_BYTES = Integer.BYTES;
    private static final int IPV6_BYTES = 16;
    private static final int IPV4_BYTES = 4;
    private static final int KEY_BYTES = 32;

    private final CqlType type;
    private final boolean inCollection;
    private final boolean isNeeded;
    private final boolean isMap;
    private final boolean isKeyed;
    private final boolean hasFields;
    private final boolean sortsByBytes;

    /// Of the type's subtypes, made on first use. Threads may race to set them.
    private final @Nullable NormalForm[] parts;

    private NormalForm(CqlType type, boolean inCollection) {
        this.type = type;
        this.inCollection = inCollection;
        isNeeded = isNeeded(type, inCollection);
        isMap = type instanceof MapType;
        isKeyed = isMap || type instanceof SetType;
        hasFields = type instanceof TupleType || type instanceof UserType;
        sortsByBytes = sortsByBytes(type);
        parts = new NormalForm[isNeeded ? type.subTypes().size() : 0];
    }

    public static NormalForm of(CqlType type) {
        return new NormalForm(type, false);
    }

    /// The form of the part that [Elements] has at an index.
    private NormalForm part(int index) {
        int subType = hasFields ? index : isMap ? index & 1 : 0;
        NormalForm part = parts[subType];
        if (part == null) {
            part = new NormalForm(Elements.partType(type, subType), isInside(type, inCollection));
            parts[subType] = part;
        }
        return part;
    }

    /// Whether values of the type can have another form at all. To be asked once per column.
    public static boolean isNeeded(CqlType type) {
        return isNeeded(type, false);
    }

    private static boolean isNeeded(CqlType type, boolean inCollection) {
        if (type instanceof SetType || type instanceof MapType) {
            return true;
        }
        if (type instanceof NativeType nativeType) {
            return inCollection && isRespelled(nativeType);
        }
        boolean inside = isInside(type, inCollection);
        for (CqlType part : type.subTypes()) {
            if (isNeeded(part, inside)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isRespelled(NativeType type) {
        return switch (type) {
            case BOOLEAN, DECIMAL, DURATION, INET, VARINT -> true;
            default -> false;
        };
    }

    /// Whether the parts of a value of the type are in a collection, given where the value is.
    private static boolean isInside(CqlType type, boolean inCollection) {
        return type.isCollection() || type instanceof VectorType && inCollection;
    }

    /// Whether [#write] would append the value as it is.
    public boolean isNormal(byte[] value, int offset, int length) {
        return !isNeeded || length <= 0 || hasThisForm(value, offset, length);
    }

    private boolean hasThisForm(byte[] value, int offset, int length) {
        if (type instanceof NativeType nativeType) {
            return shortForm(nativeType, value, offset, length) == null;
        }
        if (sortsByBytes) {
            return ascendsByBytes(isMap, value, offset, length);
        }
        Elements elements = new Elements().wrap(type, value, offset, length);
        for (int i = 0; elements.next(); i++) {
            if (!part(i).isNormal(value, elements.offset(), elements.length())) {
                return false;
            }
        }
        return !isKeyed || ascendsByKeys(value, offset, length);
    }

    private boolean ascendsByKeys(byte[] value, int offset, int length) {
        int count = Elements.count(value, offset, length);
        if (count < 2) {
            return true;
        }
        CqlType keyType = part(0).type;
        ByteWriter key = new ByteWriter(KEY_BYTES);
        ByteWriter previous = new ByteWriter(KEY_BYTES);
        for (int i = 0, at = offset + Integer.BYTES; i < count; i++) {
            keyType.encodeKey(
                    value, at + Integer.BYTES, ByteWriter.getInt(value, at), false, key.clear());
            if (i > 0 && compare(previous, key) >= 0) {
                return false;
            }
            previous.exchange(key);
            at = isMap ? partEnd(value, partEnd(value, at)) : partEnd(value, at);
        }
        return true;
    }

    /// Whether it is a set or map that needs nothing but sorting, by the plain bytes of its keys.
    private static boolean sortsByBytes(CqlType type) {
        if (type instanceof SetType
                || type instanceof MapType map && !isNeeded(map.value(), true)) {
            CqlType key = Elements.partType(type, 0);
            return key == NativeType.TEXT || key == NativeType.ASCII || key == NativeType.BLOB;
        }
        return false;
    }

    private static boolean ascendsByBytes(boolean isMap, byte[] value, int offset, int length) {
        int at = offset + Integer.BYTES;
        int previous = 0;
        int previousEnd = 0;
        for (int i = 0, count = Elements.count(value, offset, length); i < count; i++) {
            int end = partEnd(value, at);
            if (i > 0
                    && Arrays.compareUnsigned(
                                    value, previous, previousEnd, value, at + Integer.BYTES, end)
                            >= 0) {
                return false;
            }
            previous = at + Integer.BYTES;
            previousEnd = end;
            at = isMap ? partEnd(value, end) : end;
        }
        return true;
    }

    private static int compare(ByteWriter a, ByteWriter b) {
        return RowKeys.compare(a.array(), 0, a.length(), b.array(), 0, b.length());
    }

    /// Appends the value as it is stored. Of equal elements the first stays; of entries with equal
    /// keys the first key and the last value.
    public void write(byte[] value, int offset, int length, ByteWriter out) {
        if (isNeeded && length > 0) {
            rewrite(value, offset, length, out);
        } else {
            out.writeBytes(value, offset, Math.max(length, 0));
        }
    }

    private void rewrite(byte[] value, int offset, int length, ByteWriter out) {
        if (type instanceof NativeType nativeType) {
            byte[] shortForm = shortForm(nativeType, value, offset, length);
            if (shortForm == null) {
                out.writeBytes(value, offset, length);
            } else {
                out.writeBytes(shortForm);
            }
        } else if (type instanceof VectorType vector) {
            writeVector(vector, value, offset, length, out);
        } else if (isKeyed) {
            writeSorted(value, offset, length, out);
        } else {
            if (!hasFields) {
                out.writeInt(Elements.count(value, offset, length));
            }
            writeParts(value, offset, length, out);
        }
    }

    /// Appends the parts with their lengths. Neighbours that have only one form are copied together.
    private void writeParts(byte[] value, int offset, int length, ByteWriter out) {
        int end = offset + length;
        int copied = hasFields ? offset : offset + Integer.BYTES;
        for (int i = 0, at = copied; at < end; i++) {
            int start = at + Integer.BYTES;
            at = partEnd(value, at);
            NormalForm part = part(i);
            if (part.isNeeded && at > start) {
                int writtenAt = out.writeBytes(value, copied, start - copied).length();
                part.rewrite(value, start, at - start, out);
                out.setInt(writtenAt - Integer.BYTES, out.length() - writtenAt);
                copied = at;
            }
        }
        if (copied < end) {
            out.writeBytes(value, copied, end - copied);
        }
    }

    private void writeVector(
            VectorType vector, byte[] value, int offset, int length, ByteWriter out) {
        Elements elements = new Elements().wrapVector(vector, value, offset, length);
        ByteWriter element = new ByteWriter();
        while (elements.next()) {
            part(0).write(value, elements.offset(), elements.length(), element.clear());
            ElementWriter.writeToVector(vector, out, element.array(), 0, element.length());
        }
    }

    /// Where an element or an entry's key and value lie, with their lengths before them, and where
    /// the encoded key does.
    private record Entry(int key, int value, int end, int sortKey, int sortKeyEnd) {}

    private void writeSorted(byte[] value, int offset, int length, ByteWriter out) {
        if (sortsByBytes && ascendsByBytes(isMap, value, offset, length)) {
            out.writeBytes(value, offset, length);
            return;
        }
        if (sortsByBytes) {
            writeSortedByBytes(isMap, value, offset, length, out);
            return;
        }
        ByteWriter unsorted = new ByteWriter(length);
        writeParts(value, offset, length, unsorted);
        byte[] bytes = unsorted.array();
        CqlType keyType = part(0).type;
        Entry[] entries = new Entry[Elements.count(value, offset, length)];
        ByteWriter keys = new ByteWriter(2 * length);
        int at = 0;
        for (int i = 0; i < entries.length; i++) {
            int keyAt = at;
            int sortKeyAt = keys.length();
            int keyLength = ByteWriter.getInt(bytes, at);
            keyType.encodeKey(bytes, at + Integer.BYTES, keyLength, false, keys);
            at = partEnd(bytes, at);
            int valueAt = at;
            if (isMap) {
                at = partEnd(bytes, at);
            }
            entries[i] = new Entry(keyAt, valueAt, at, sortKeyAt, keys.length());
        }
        writeDistinct(entries, keys.array(), bytes, out);
    }

    private static void writeSortedByBytes(
            boolean isMap, byte[] value, int offset, int length, ByteWriter out) {
        Entry[] entries = new Entry[Elements.count(value, offset, length)];
        int at = offset + Integer.BYTES;
        for (int i = 0; i < entries.length; i++) {
            int keyEnd = partEnd(value, at);
            entries[i] =
                    new Entry(
                            at,
                            keyEnd,
                            isMap ? partEnd(value, keyEnd) : keyEnd,
                            at + Integer.BYTES,
                            keyEnd);
            at = entries[i].end;
        }
        writeDistinct(entries, value, value, out);
    }

    private static int partEnd(byte[] bytes, int at) {
        return at + Integer.BYTES + Math.max(ByteWriter.getInt(bytes, at), 0);
    }

    private static void writeDistinct(Entry[] entries, byte[] keys, byte[] bytes, ByteWriter out) {
        Arrays.sort(entries, (a, b) -> compareKeys(keys, a, b)); // stable
        int countAt = ElementWriter.beginCollection(out);
        int written = 0;
        for (int i = 0; i < entries.length; ) {
            Entry first = entries[i];
            Entry last = first;
            for (i++; i < entries.length && compareKeys(keys, first, entries[i]) == 0; i++) {
                last = entries[i];
            }
            out.writeBytes(bytes, first.key, first.value - first.key);
            out.writeBytes(bytes, last.value, last.end - last.value);
            written++;
        }
        ElementWriter.endCollection(out, countAt, written);
    }

    private static int compareKeys(byte[] keys, Entry a, Entry b) {
        return Arrays.compareUnsigned(keys, a.sortKey, a.sortKeyEnd, keys, b.sortKey, b.sortKeyEnd);
    }

    /// The shortest spelling, or null if the value has it.
    private static byte @Nullable [] shortForm(
            NativeType type, byte[] value, int offset, int length) {
        return switch (type) {
            case BOOLEAN ->
                    NativeType.BOOLEAN.keyIsCanonical(value, offset, length)
                            ? null
                            : new byte[] {1};
            case VARINT -> withoutPadding(value, offset, 0, length);
            case DECIMAL ->
                    length == SCALE_BYTES
                            ? null
                            : withoutPadding(value, offset, SCALE_BYTES, length);
            case INET ->
                    isMappedIpv4(value, offset, length)
                            ? Arrays.copyOfRange(
                                    value, offset + length - IPV4_BYTES, offset + length)
                            : null;
            case DURATION -> {
                byte[] shortForm = CqlDuration.of(value, offset).toBytes();
                boolean same =
                        Arrays.equals(
                                shortForm, 0, shortForm.length, value, offset, offset + length);
                yield same ? null : shortForm;
            }
            default -> null;
        };
    }

    private static byte @Nullable [] withoutPadding(
            byte[] value, int offset, int head, int length) {
        int padding = VarintCodec.padding(value, offset + head, length - head);
        if (padding == 0) {
            return null;
        }
        byte[] result = new byte[length - padding];
        System.arraycopy(value, offset, result, 0, head);
        System.arraycopy(value, offset + head + padding, result, head, result.length - head);
        return result;
    }

    private static boolean isMappedIpv4(byte[] value, int offset, int length) {
        if (length != IPV6_BYTES) {
            return false;
        }
        int marker = offset + IPV6_BYTES - IPV4_BYTES - 2;
        for (int i = offset; i < marker; i++) {
            if (value[i] != 0) {
                return false;
            }
        }
        return value[marker] == -1 && value[marker + 1] == -1;
    }
}
