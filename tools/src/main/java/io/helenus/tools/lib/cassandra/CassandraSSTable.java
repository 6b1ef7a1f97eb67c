package io.helenus.tools.lib.cassandra;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One SSTable of Cassandra or ScyllaDB: its components and its header. Holds no open file. Immutable.
public final class CassandraSSTable {
    static final String DATA = "Data.db";

    private static final String STATISTICS = "Statistics.db";
    private static final String COMPRESSION_INFO = "CompressionInfo.db";
    private static final String CRC = "CRC.db";
    private static final String DIGEST = "Digest.crc32";
    private static final String TOC = "TOC.txt";
    private static final int TOC_BYTES_MAX = 64 << 10;

    /// `nb-12-big-Data.db`, `da-3gw7_0ndy_3wlq829wcsddgwha1n-bti-Data.db`, or `ks-table-ka-12-Data.db` before 2.2.
    private static final Pattern COMPONENT =
            Pattern.compile(
                    "(?<prefix>(?:.*-)?(?<version>[a-z]{2})-[0-9][0-9a-z_]*-(?:[a-z]+-)?)"
                            + "[A-Z].*\\.(?:db|txt|txt\\.tmp|crc32|adler32|sha1)");

    private final Path dataFile;
    private final FormatVersion version;
    private final SerializationHeader header;
    private final long bytes;

    private CassandraSSTable(Path dataFile, FormatVersion version) throws IOException {
        this.dataFile = dataFile;
        this.version = version;
        requireComponents();
        header = SerializationHeader.read(component(STATISTICS), version);
        bytes = Files.size(dataFile);
    }

    /// The `Data.db` of the SSTable that a file is a component of, judged by its name; null for any other file.
    public static @Nullable Path dataFileOf(Path file) {
        String name = String.valueOf(file.getFileName());
        Matcher matcher = COMPONENT.matcher(name);
        if (matcher.matches()) {
            return file.resolveSibling(matcher.group("prefix") + DATA);
        }
        return name.endsWith("-" + DATA) ? file : null;
    }

    /// Reads the metadata, and checks what can be checked without reading the data.
    ///
    /// @param dataFile a result of [#dataFileOf]
    /// @throws CassandraFileException if the version is not supported, or a component is missing or corrupt
    public static CassandraSSTable open(Path dataFile) throws IOException {
        Matcher name = COMPONENT.matcher(String.valueOf(dataFile.getFileName()));
        if (!name.matches()) {
            throw new CassandraFileException(
                    dataFile, "the file name has no SSTable version, as nb-1-big-Data.db has");
        }
        FormatVersion version = FormatVersion.named(name.group("version"));
        if (version == null) {
            throw new CassandraFileException(
                    dataFile,
                    ("SSTable version '%s' is not supported; supported are %s. Convert files older than"
                                    + " Cassandra 3.0 with 'nodetool upgradesstables'")
                            .formatted(name.group("version"), FormatVersion.allNames()));
        }
        CassandraSSTable sstable = new CassandraSSTable(dataFile, version);
        sstable.openData(_ -> {}).close(); // finds an unsupported compressor
        return sstable;
    }

    private void requireComponents() throws IOException {
        if (Files.exists(component(TOC + ".tmp"))) {
            throw new CassandraFileException(
                    dataFile, "the SSTable is incomplete: it has a TOC.txt.tmp");
        }
        List<String> listed = List.of();
        if (Files.exists(component(TOC))) {
            try (InputStream in = Files.newInputStream(component(TOC))) {
                listed =
                        new String(in.readNBytes(TOC_BYTES_MAX), StandardCharsets.UTF_8)
                                .lines()
                                .toList();
            }
        }
        for (String name : List.of(DATA, STATISTICS, COMPRESSION_INFO)) {
            boolean isNeeded = !name.equals(COMPRESSION_INFO) || listed.contains(name);
            if (isNeeded && !Files.isRegularFile(component(name))) {
                throw new CassandraFileException(
                        component(name), "the SSTable is incomplete: this component is missing");
            }
        }
        if (Files.size(dataFile) == 0) {
            throw new CassandraFileException(dataFile, "the file is truncated: it is empty");
        }
    }

    private Path component(String name) {
        String data = String.valueOf(dataFile.getFileName());
        return dataFile.resolveSibling(data.substring(0, data.length() - DATA.length()) + name);
    }

    public Path dataFile() {
        return dataFile;
    }

    /// The size of `Data.db`.
    public long bytes() {
        return bytes;
    }

    FormatVersion version() {
        return version;
    }

    SerializationHeader header() {
        return header;
    }

    /// The uncompressed content of `Data.db`. Reading it to the end verifies all checksums that the SSTable has.
    ///
    /// @param progress receives the number of stored bytes of each read
    ByteInput openData(LongConsumer progress) throws IOException {
        Path digest = component(DIGEST);
        ComponentFile file =
                new ComponentFile(dataFile, Files.exists(digest) ? digest : null, progress);
        try {
            return ByteInput.of(dataFile, chunks(file));
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private ChunkSource chunks(ComponentFile file) throws IOException {
        if (Files.exists(component(COMPRESSION_INFO))) {
            return CompressedChunks.open(file, component(COMPRESSION_INFO), version);
        }
        return Files.exists(component(CRC))
                ? PlainChunks.verified(file, component(CRC))
                : new PlainChunks(file);
    }
}
