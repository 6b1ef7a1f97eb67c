package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.storage.manifest.Component;
import io.helenus.engine.util.binary.Binary;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The payloads of the streaming verbs; the package documentation has their formats. Decoding a malformed payload throws
/// an [IllegalArgumentException] or a [java.nio.BufferUnderflowException].
final class TransferMessages {
    /// Failure code: the source cannot serve the request at the moment.
    static final int NOT_NOW = 256;

    /// Failure code: the source has a corrupt or discarded SSTable in the ranges.
    static final int CORRUPT = 257;

    /// Failure code: any other error.
    static final int FAILED = 258;

    private static final int RANGE_BYTES = 2 * Long.BYTES;

    private TransferMessages() {}

    /// The request of `STREAM_PREPARE` and `STREAM_OPEN`.
    ///
    /// @param acceptsIncomplete whether the source is to serve ranges of which it has discarded an SSTable; in
    ///     `STREAM_PREPARE`, whether it is to skip the flush
    record Selection(UUID table, RangeSet ranges, boolean acceptsIncomplete) {
        ByteBuffer encode() {
            ByteWriter out = new ByteWriter();
            Binary.writeUuid(out, table);
            out.writeByte(acceptsIncomplete ? 1 : 0).writeInt(ranges.ranges().size());
            ranges.ranges().forEach(range -> out.writeLong(range.left()).writeLong(range.right()));
            return Binary.wrap(out);
        }

        static Selection decode(ByteBuffer in) {
            UUID table = Binary.readUuid(in);
            boolean acceptsIncomplete = in.get() != 0;
            List<TokenRange> ranges = new ArrayList<>();
            for (int i = count(in, RANGE_BYTES); i > 0; i--) {
                ranges.add(new TokenRange(in.getLong(), in.getLong()));
            }
            return new Selection(table, new RangeSet(ranges), acceptsIncomplete);
        }
    }

    static ByteBuffer encodeSizes(List<SizedRange> sizes) {
        ByteWriter out = new ByteWriter().writeInt(sizes.size());
        for (SizedRange size : sizes) {
            out.writeLong(size.range().left()).writeLong(size.range().right());
            out.writeLong(size.bytes());
        }
        sizes.forEach(size -> out.writeLong(size.remoteBytes()));
        sizes.forEach(size -> out.writeLong(size.segmentBytesMin()));
        return Binary.wrap(out);
    }

    static List<SizedRange> decodeSizes(ByteBuffer in) {
        List<SizedRange> sizes = new ArrayList<>();
        for (int i = count(in, RANGE_BYTES + Long.BYTES); i > 0; i--) {
            sizes.add(new SizedRange(new TokenRange(in.getLong(), in.getLong()), in.getLong(), 0));
        }
        sizes.replaceAll(size -> new SizedRange(size.range(), size.bytes(), in.getLong()));
        sizes.replaceAll(size -> size.withSegmentBytesMin(in.getLong()));
        return sizes;
    }

    /// The response to `STREAM_OPEN`.
    ///
    /// @param coldBytes for each file, its [SizedRange#coldBytes]
    /// @param isRolledBack whether the source may lack writes that it has acknowledged
    /// @param offers one for each file
    /// @param builtViews of the table, which have the updates of all rows in the files
    record Opened(
            long session,
            List<Long> coldBytes,
            boolean isRolledBack,
            List<OfferedFile> offers,
            List<UUID> builtViews) {
        int files() {
            return coldBytes.size();
        }

        OfferedFile offer(int file) {
            return offers.get(file);
        }

        ByteBuffer encode() {
            ByteWriter out =
                    new ByteWriter().writeLong(session).writeInt(files()).writeLong(Long.MAX_VALUE);
            coldBytes.forEach(out::writeLong);
            out.writeByte(isRolledBack ? 1 : 0);
            offers.forEach(offer -> encodeOffer(offer, out));
            out.writeInt(builtViews.size());
            builtViews.forEach(view -> Binary.writeUuid(out, view));
            return Binary.wrap(out);
        }

        static Opened decode(ByteBuffer in) {
            long session = in.getLong();
            int files = in.getInt();
            long _ = in.getLong();
            List<Long> coldBytes = new ArrayList<>();
            for (int i = 0; i < files; i++) {
                coldBytes.add(in.getLong());
            }
            boolean isRolledBack = in.get() != 0;
            List<OfferedFile> offers = new ArrayList<>();
            for (int i = 0; i < files; i++) {
                offers.add(decodeOffer(in));
            }
            List<UUID> builtViews = new ArrayList<>();
            for (int i = count(in, 2 * Long.BYTES); i > 0; i--) {
                builtViews.add(Binary.readUuid(in));
            }
            return new Opened(session, coldBytes, isRolledBack, offers, builtViews);
        }
    }

    private static void encodeOffer(OfferedFile offer, ByteWriter out) {
        out.writeLong(offer.tokens().left())
                .writeLong(offer.tokens().right())
                .writeLong(offer.bytes());
        out.writeByte(offer.isWhole() ? 1 : 0).writeInt(offer.checksum());
        out.writeByte(offer.level()).writeLong(offer.stubBytes());
        out.writeInt(offer.components().size());
        for (Component component : offer.components()) {
            Binary.writeText(out, component.kind());
            out.writeInt(component.id())
                    .writeLong(component.bytes())
                    .writeInt(component.checksum());
        }
    }

    private static OfferedFile decodeOffer(ByteBuffer in) {
        TokenRange tokens = new TokenRange(in.getLong(), in.getLong());
        long bytes = in.getLong();
        boolean isWhole = in.get() != 0;
        int checksum = in.getInt();
        int level = in.get();
        long stubBytes = in.getLong();
        List<Component> components = new ArrayList<>();
        for (int i = count(in, Long.BYTES); i > 0; i--) {
            String kind = new String(readBytes(in), StandardCharsets.UTF_8);
            components.add(new Component(kind, in.getInt(), in.getLong(), in.getInt()));
        }
        return new OfferedFile(tokens, bytes, isWhole, checksum, level, stubBytes, components);
    }

    /// The further fields of a [Read] that asks for a span of an offered file.
    ///
    /// @param part a position in [OfferedFile#components], or a constant of that class
    record Span(int part, long offset, int length) {
        ByteBuffer encode(Read read) {
            return Binary.wrap(read.write().writeInt(part).writeLong(offset).writeInt(length));
        }

        /// @param rest what follows the read in its payload
        static @Nullable Span decode(ByteBuffer rest) {
            return rest.hasRemaining()
                    ? new Span(rest.getInt(), rest.getLong(), rest.getInt())
                    : null;
        }
    }

    /// The request of `STREAM_READ`.
    ///
    /// @param position empty for the start of the file
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Read(long session, int file, byte[] position) {
        ByteBuffer encode() {
            return Binary.wrap(write());
        }

        private ByteWriter write() {
            return Binary.writeBytes(new ByteWriter().writeLong(session).writeInt(file), position);
        }

        static Read decode(ByteBuffer in) {
            return new Read(in.getLong(), in.getInt(), readBytes(in));
        }
    }

    /// The response to `STREAM_READ`.
    ///
    /// @param schemaHeader of the file in its first chunk, else empty
    /// @param next the position of the next chunk; empty after the last one
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Chunk(byte[] blocks, byte[] schemaHeader, byte[] next) {
        /// Starts a chunk, to which the caller appends the blocks.
        static ByteWriter begin() {
            return new ByteWriter().writeInt(0);
        }

        static ByteBuffer finish(ByteWriter begun, byte[] schemaHeader, byte[] next) {
            begun.setInt(0, begun.length() - Integer.BYTES);
            return Binary.wrap(Binary.writeBytes(Binary.writeBytes(begun, schemaHeader), next));
        }

        static Chunk decode(ByteBuffer in) {
            return new Chunk(readBytes(in), readBytes(in), readBytes(in));
        }
    }

    static int count(ByteBuffer in, int itemBytes) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining() / itemBytes) {
            throw new IllegalArgumentException(
                    "Malformed streaming message: a count of %s, but %s bytes remain"
                            .formatted(count, in.remaining()));
        }
        return count;
    }

    static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[count(in, 1)];
        in.get(bytes);
        return bytes;
    }
}
