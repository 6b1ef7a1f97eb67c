/// `helenus bulk`: files of rows into SSTables and into nodes, and rows of nodes into files.
///
/// One thread reads the input and cuts it into batches of records; as many workers as the machine has
/// processors turn their texts into values and add them to a
/// [io.helenus.engine.bulk.SSTableBulkWriter]. A record that is no row goes to the file of rejects,
/// with the place and the reason; no record is lost between: what was read is what was written and
/// what was rejected.
///
/// A record in which all clustering and all other regular columns are null, or missing, is a partition
/// that has nothing but static columns; exports have such records, as SELECT has.
///
/// [io.helenus.tools.records] splits the input, and [io.helenus.tools.values] has the syntax of values. A
/// CSV field is null if it is the unquoted null marker; where that is empty, so is a field of spaces that
/// is not text.
///
/// # Files of other tools
///
/// Before anything is read for good, [InputForms] and [DialectGuess] look at the head of the first file (a
/// thousand records, a quarter of a million characters) and decide what no option says. What differs from the
/// usual stands in the summary.
///
/// | what                  | is found by                                                    | option               |
/// |-----------------------|----------------------------------------------------------------|----------------------|
/// | encoding              | a byte order mark, or the zeros of UTF-16                      | `--charset`          |
/// | delimiter , ; tab \|  | names of columns, or how many there are, in the first record   | `--delimiter`        |
/// | backslashes           | quotes within quotes that are not doubled                      | `--escape-in-quotes` |
/// | columns not in the table | their names; they are passed over                           | `--columns`          |
/// | decimal mark          | each column's numbers; for one that has none that show it, those of the others if these group digits | `--decimal` |
/// | blobs in Base64       | each column's blobs                                            | `--blob`             |
///
/// A column is written in one way: `1,234` and `0xca` have two meanings, of which the column's decides. If
/// neither the column nor an option does, the record is rejected, and the reason names the option. A value
/// after the head that shows that others before it may have been misread ends the work, and nothing is
/// written.
@NullMarked
package io.helenus.tools.bulk;

import org.jspecify.annotations.NullMarked;
