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
@NullMarked
package io.helenus.sstable.columnar;

import org.jspecify.annotations.NullMarked;
