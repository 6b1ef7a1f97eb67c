/// What a replica says of ranges of keys: the entries and deletions that its cursor yields, as bytes. Written
/// by the replica, read by whoever coordinates the request, by one thread each.
///
/// Integers are big-endian; `varint` is LEB128, unsigned. An answer has a section for each range that was asked
/// for, in their order.
///
/// | section      | type        | meaning                                                                |
/// |--------------|-------------|------------------------------------------------------------------------|
/// | length       | u32         | of the items                                                           |
/// | items        | …           | in the order of the range                                              |
/// | rest         | u32 n, n    | empty if that was all; else the key at which the rest of the range     |
/// |              |             | begins or, in reverse, before which; then a u32: if that is within a   |
/// |              |             | row, how many of its bytes are the row's key, else 0                   |
///
/// | item         | type        | present                                                                |
/// |--------------|-------------|------------------------------------------------------------------------|
/// | kind         | u8          | always: 0 end, 1 row, 2 column header, 3 element, 4 boundary, 5 begin; |
/// |              |             | with `80`, another deletion is in force than before                    |
/// | deletion     | i64, u32    | with `80`: timestamp and time of what is in force at the item, at a    |
/// |              |             | boundary after it                                                      |
/// | shared       | varint      | of 1 to 4: bytes that the key has in common with the one before        |
/// | key          | varint n, n | of 1 to 4: the rest of it                                              |
/// | value        | varint n, n | of an entry, see [io.helenus.sstable.model]                            |
///
/// A range that begins within a deletion says so with the first item. An answer that would become too long ends
/// before a row or a boundary, and has no further sections then.
///
/// Only a row that is too long for an answer of its own is cut, before one of its elements or column headers. The deletions
/// of the row and of the column are then in an earlier answer than elements of other replicas that they delete:
/// [io.helenus.sstable.model.RowReader] applies them. In reverse they would come later, after a repair has passed these
/// elements on, so a row is not cut there.
///
/// | digest       | type        | meaning                                                                |
/// |--------------|-------------|------------------------------------------------------------------------|
/// | hash         | 16          | MD5 of the answer                                                      |
/// | length       | u32         | of the answer                                                          |
/// | sections     | …           | as above, without items                                                |
@NullMarked
package io.helenus.engine.replica.protocol;

import org.jspecify.annotations.NullMarked;
