package io.helenus.tools.lib.cassandra;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.MarshalClassParser;
import io.helenus.engine.types.NativeType;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;

/// The schema that an SSTable was written with, from `Statistics.db`. It lacks the names of the primary key columns.
///
/// The file is an i32 count, that many pairs of i32 type and i32 offset, and the sections. From version `na`, a CRC32
/// follows the count, the pairs (covering the count too) and each section. The header is the section of type 3. In it, a
/// string is a vint length and UTF-8, and a type is a string with Cassandra's class name.
///
/// | field                                   | type                                       |
/// |-----------------------------------------|--------------------------------------------|
/// | minimum timestamp and deletion time     | vint each, counted from 2015-09-22 UTC     |
/// | minimum TTL                             | vint                                       |
/// | partition key                           | type; a `CompositeType` for several columns|
/// | clustering columns                      | vint n, n types                            |
/// | static columns, then regular columns    | each: vint n, n pairs of name and type     |
///
/// @param partitionKey the whole key as one value
/// @param keyComponents the columns of a composite partition key; otherwise empty
record SerializationHeader(
        long minTimestamp,
        int minDeletionTime,
        int minTtl,
        CqlType partitionKey,
        List<CqlType> keyComponents,
        List<Column> clustering,
        List<Column> statics,
        List<Column> regulars) {
    private static final int FILE_BYTES_MAX = 32 << 20;
    private static final int SECTIONS_MAX = 64;
    private static final int HEADER_SECTION = 3;
    private static final int EPOCH_SECONDS = 1_442_880_000;
    private static final long EPOCH_MICROS = EPOCH_SECONDS * 1_000_000L;
    private static final int COLUMNS_MAX = ColumnSchema.ID_MAX / 4;
    private static final int UUID_BYTES = 16;
    private static final String PACKAGE = "org.apache.cassandra.db.marshal.";

    /// @param name empty for a clustering column
    record Column(String name, CqlType type, boolean descending) {
        /// The length of every non-empty value, or -1 if a length precedes each.
        int valueLength() {
            return type.className().equals(PACKAGE + "LexicalUUIDType")
                    ? UUID_BYTES
                    : type.fixedLength();
        }
    }

    static SerializationHeader read(Path file, FormatVersion version) throws IOException {
        long size = Files.size(file);
        if (size > FILE_BYTES_MAX) {
            throw new CassandraFileException(
                    file, "the file has %s bytes, the limit is %s".formatted(size, FILE_BYTES_MAX));
        }
        try (ByteInput in = ByteInput.open(file)) {
            return findHeader(in, (int) size, version.hasStatisticsChecksums());
        } catch (InvalidValueException e) {
            throw new CassandraFileException(file, "unsupported column type: " + e.getMessage(), e);
        }
    }

    private static SerializationHeader findHeader(ByteInput in, int size, boolean hasChecksums)
            throws IOException {
        CRC32 crc = new CRC32();
        ByteInput part = in.newSlice("a section ends too early");
        readPart(in, Integer.BYTES, hasChecksums, crc, part);
        int count = part.readInt();
        if (count < 1 || count > SECTIONS_MAX) {
            throw in.corrupt("the number of sections is " + count);
        }
        readPart(in, count * Long.BYTES, hasChecksums, crc, part);
        record Section(int type, int offset) {}
        List<Section> sections = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sections.add(new Section(part.readInt(), part.readInt()));
        }
        sections.sort(
                Comparator.comparingInt(Section::offset)); // old ScyllaDB lists them in any order
        SerializationHeader header = null;
        for (int i = 0; i < count; i++) {
            Section section = sections.get(i);
            long end = i + 1 < count ? sections.get(i + 1).offset() : size;
            long length = end - section.offset() - (hasChecksums ? Integer.BYTES : 0);
            if (section.offset() != in.position() || length < 0 || length > size) {
                throw in.corrupt(
                        "section %s is not at its stated offset".formatted(section.type()));
            }
            crc.reset();
            readPart(in, (int) length, hasChecksums, crc, part);
            if (section.type() == HEADER_SECTION) {
                header = parse(part);
            }
        }
        if (header == null) {
            throw in.corrupt("there is no serialization header");
        }
        return header;
    }

    /// Fills `part`. Its checksum, if there is one, is verified and remains at its end.
    private static void readPart(
            ByteInput in, int length, boolean hasChecksum, CRC32 crc, ByteInput part)
            throws IOException {
        in.takeInto(part, length + (hasChecksum ? Integer.BYTES : 0));
        if (hasChecksum) {
            int start = part.take(0);
            crc.update(part.array(), start, length);
            if ((int) crc.getValue() != ByteWriter.getInt(part.array(), start + length)) {
                throw part.corrupt("checksum mismatch");
            }
        }
    }

    private static SerializationHeader parse(ByteInput in) throws IOException {
        long minTimestamp = in.readVint() + EPOCH_MICROS;
        int minDeletionTime = (int) in.readVint() + EPOCH_SECONDS;
        int minTtl = (int) in.readVint();
        String key = readString(in);
        CqlType keyType = MarshalClassParser.parse(key);
        // A tuple has the same parameters as a composite, and exposes them.
        List<CqlType> components =
                key.startsWith(PACKAGE + "CompositeType(")
                        ? MarshalClassParser.parse("TupleType" + key.substring(key.indexOf('(')))
                                .subTypes()
                        : List.of();
        if (components.size() > COLUMNS_MAX) {
            throw in.corrupt("the partition key has %s columns".formatted(components.size()));
        }
        List<Column> clustering = new ArrayList<>();
        for (int i = in.readVint("the number of columns", COLUMNS_MAX); i > 0; i--) {
            clustering.add(readColumn("", in));
        }
        Set<String> names = new HashSet<>();
        List<Column> statics = readNamedColumns(in, names);
        return new SerializationHeader(
                minTimestamp,
                minDeletionTime,
                minTtl,
                keyType,
                components,
                clustering,
                statics,
                readNamedColumns(in, names));
    }

    private static List<Column> readNamedColumns(ByteInput in, Set<String> names)
            throws IOException {
        List<Column> columns = new ArrayList<>();
        for (int i = in.readVint("the number of columns", COLUMNS_MAX); i > 0; i--) {
            String name = readString(in);
            if (!names.add(name)) {
                throw in.corrupt("column %s is listed twice".formatted(name));
            }
            columns.add(readColumn(name, in));
        }
        return columns;
    }

    private static Column readColumn(String name, ByteInput in) throws IOException {
        String type = readString(in);
        if (type.startsWith(PACKAGE + "PartitionerDefinedOrder")) {
            return new Column(name, NativeType.BLOB, false); // the base table's key, in an index
        }
        return new Column(
                name, MarshalClassParser.parse(type), type.startsWith(PACKAGE + "ReversedType("));
    }

    private static String readString(ByteInput in) throws IOException {
        return in.readText(in.readVint("the length of a name", FILE_BYTES_MAX));
    }

    /// The types of the partition key's columns.
    List<CqlType> partitionKeyColumns() {
        return keyComponents.isEmpty() ? List.of(partitionKey) : keyComponents;
    }

    long readTimestamp(ByteInput in) throws IOException {
        return in.readVint() + minTimestamp;
    }

    /// Unsigned seconds since 1970. The sum wraps around, as it does in the writer.
    int readDeletionTime(ByteInput in) throws IOException {
        return (int) in.readVint() + minDeletionTime;
    }

    /// @param isDeleted whether it belongs to a tombstone, which Cassandra 6's compaction marks as expiring with a TTL of 0
    int readTtl(ByteInput in, boolean isDeleted) throws IOException {
        int ttl = (int) in.readVint() + minTtl;
        if (isDeleted ? ttl != 0 : ttl <= 0) {
            throw in.corrupt("the TTL is " + ttl);
        }
        return ttl;
    }
}
