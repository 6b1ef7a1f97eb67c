package io.helenus.tools.lib.cassandra;

/// Decompresses one LZ4 block whose matches may reach back into a dictionary, as ScyllaDB writes them. The LZ4 library
/// has no support for dictionaries.
///
/// A block is a list of sequences: a token with two 4-bit lengths, literals, and a little-endian u16 distance to a match.
/// A length of 15 continues in further bytes, up to the first that is not 255. The last sequence has no match.
final class Lz4DictionaryBlock {
    private static final int LENGTH_BITS = 4;
    private static final int LENGTH_CONTINUES = 15;
    private static final int MATCH_BYTES_MIN = 4;

    private final byte[] block;
    private final int end;
    private int at;

    Lz4DictionaryBlock(byte[] block, int start, int end) {
        this.block = block;
        this.end = end;
        at = start;
    }

    /// @return the length of the result; -1 if the block is invalid or the result is longer than `rawLength`
    int decompress(byte[] dictionary, byte[] raw, int rawLength) {
        int written = 0;
        while (at < end) {
            int token = block[at++] & 0xff;
            long literals = length(token >>> LENGTH_BITS);
            if (literals > end - at || literals > rawLength - written) {
                return -1;
            }
            System.arraycopy(block, at, raw, written, (int) literals);
            at += (int) literals;
            written += (int) literals;
            if (end - at < Short.BYTES) {
                return at == end ? written : -1;
            }
            int distance = (block[at] & 0xff) | (block[at + 1] & 0xff) << Byte.SIZE;
            at += Short.BYTES;
            long match = length(token & LENGTH_CONTINUES) + MATCH_BYTES_MIN;
            if (distance == 0
                    || distance > written + dictionary.length
                    || match > rawLength - written) {
                return -1;
            }
            for (int from = written - distance; match > 0; match--, from++) {
                raw[written++] = from < 0 ? dictionary[dictionary.length + from] : raw[from];
            }
        }
        return -1;
    }

    private long length(int inToken) {
        long length = inToken;
        boolean continues = inToken == LENGTH_CONTINUES;
        while (continues && at < end) {
            int more = block[at++] & 0xff;
            length += more;
            continues = more == 0xff;
        }
        return length;
    }
}
