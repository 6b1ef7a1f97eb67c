package io.helenus.engine.schema.sstable;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.options.CompressionParams;
import io.helenus.sstable.codec.ZstdLibrary;
import io.helenus.sstable.file.Compression;
import io.helenus.sstable.file.SSTableOptions;
import java.io.IOException;
import org.slf4j.LoggerFactory;

/// Derives the SSTable options from a table's options. Stateless.
public final class FileOptions {
    private FileOptions() {}

    public static SSTableOptions of(TableSchema table) {
        CompressionParams compression = table.options().compression();
        return SSTableOptions.defaults()
                .withBlockBytes(compression.chunkLengthKb() << 10)
                .withFilterFpChance(table.options().bloomFilterFpChance())
                .withCompression(
                        compression(compression).withRatioMin(compression.minCompressRatio()));
    }

    private static Compression compression(CompressionParams params) {
        return switch (params.algorithm()) {
            case NONE -> Compression.none();
            case LZ4 -> Compression.lz4();
            case LZ4_HIGH -> Compression.lz4High(params.level());
            case ZSTD -> zstdOrLz4(params.level());
            case SNAPPY -> Compression.snappy();
            case DEFLATE -> Compression.deflate();
        };
    }

    /// A table that cannot flush would block all writes in the end. Every block names its own codec, so LZ4 can
    /// stand in.
    private static Compression zstdOrLz4(int level) {
        try {
            ZstdLibrary.load();
            return Compression.zstd(level);
        } catch (IOException e) {
            LoggerFactory.getLogger(FileOptions.class)
                    .warn("Compressing with LZ4 instead of Zstandard: {}", e.getMessage());
            return Compression.lz4();
        }
    }
}
