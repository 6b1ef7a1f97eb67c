/// The columnar form of a data block. [io.helenus.sstable.columnar.ColumnEncoder] splits the items of a block into
/// bit-packed *numbers*, which are stored as they are, and *text*, which the caller compresses.
/// [io.helenus.sstable.columnar.ColumnDecoder] restores the items. Neither needs the schema, so encodings are chosen from
/// the values alone. Each instance is confined to one thread.
///
/// # Items
///
/// The numbers begin with the item count. Each item then takes the next value of these columns. A column is stored
/// whole, at the point where its first value is needed.
///
/// | column | type | present |
/// |---|---|---|
/// | head | number | always: item code (2 bits), new partition (1), split row (1), row flags (2), cell count |
/// | partition key | bytes | new partition |
/// | token | number | new partition: XOR the Murmur3 hash of the key, so normally 0 |
/// | position | bytes | always; rows and other items have separate columns |
/// | whole value | bytes | unless the item is a split row |
/// | timestamp; TTL, expiry | number | split row; if it expires |
/// | tag | number | each cell: column id · 256 + flags; one column per ordinal modulo 64 |
/// | timestamp, TTL, time | number | as the cell's flags say; the time is relative to the previous time in the row |
/// | value | bytes | as the cell's flags say; one column per column id modulo 64 |
///
/// A number column is one bit that says whether it has a value for every item, otherwise its count, and a sequence. A
/// bytes column is a number column of lengths and a width (6 bits). Values of that width are cut into big-endian words of
/// 8 bytes from the right, with one sequence per word; the last byte of a position is a word of its own. The other
/// values follow each other in the text.
///
/// # Sequences
///
/// Bits are stored lowest first. `n` is a 7-bit length and that many bits of a zigzag-coded number. Arithmetic wraps.
///
/// | kind (3 bits) | then |
/// |---|---|
/// | 0 constant | n |
/// | 1 packed | n minimum, width (7 bits), each value minus the minimum |
/// | 2 Rice | n centre, k (6 bits); of each zigzag difference: `>>> k` zeros, a one, k bits; or 16 zeros and n difference |
/// | 3 delta | n first value, sequence of differences |
/// | 4 scaled | n base, n factor, sequence of multiples |
/// | 5 decimal | float or double (1 bit), decimal places (3 bits), sequence of unscaled values |
/// | 6 indexed | n count, sequence of distinct values, sequence of distances back among them; 0 takes the next one |
/// | 7 runs | n count, sequence of values, sequence of run lengths |
///
/// # The extended format
///
/// Dictionary compression uses the format above, and closed time windows this extension of it. A *flag* is one bit. The kind
/// of a sequence has 4 bits:
///
/// | kind | then |
/// |---|---|
/// | 8 Huffman | n base, flag: differences are zigzag-coded, last bucket (8 bits); for each bucket a flag and, if set, its code length − 1 (3 bits); of each difference: the canonical code of its bucket, its offset there |
/// | 9 ranked | n count, sequence of the sorted distinct values, sequence of indexes into them |
///
/// The numbers 0 to 31 have a bucket each, and every higher power of two has two.
///
/// The values of a number column, lengths and words are a *series*: a set flag and n if they are constant, otherwise a clear flag
/// and segments. The writer starts a segment at a new partition if that saves space.
///
/// | part of a segment | content |
/// |---|---|
/// | length | flag: it is the last; otherwise n count |
/// | decimal | flag; if set: flag for float, decimal places (4 bits), flag for corrections |
/// | reference | flag; if set: one of the last four series with segments (2 bits, 0 is the last), scale (4 bits) |
/// | integers | sequence, to which the scaled integers of the reference are added |
/// | corrections | sequence, added to the IEEE 754 bits of the decimals |
///
/// A scale's low bit inverts the reference. The others select × 1, × 10³, × 10⁶, ÷ 10, ÷ 10³ or ÷ 10⁶.
///
/// After its count, a bytes column has two flags. The second announces a dictionary: n count and a sequence of indexes, and then
/// the distinct values in place of the values. The first says that a suffix for each value follows, with a second flag of
/// its own. After a width other than 0, a flag says whether the last byte is a word of its own.
@NullMarked
package io.helenus.sstable.columnar;

import org.jspecify.annotations.NullMarked;
