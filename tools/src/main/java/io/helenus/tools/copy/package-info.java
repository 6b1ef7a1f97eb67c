/// `COPY` of the shell: rows of a table into CSV and back, through ordinary statements, with the options,
/// the formats and the words of Cassandra's `cqlsh`, so that a file of one is one of the other.
///
/// [CsvCopier] is the service that the shell finds. The shell's thread reads the files and hands chunks of
/// records to workers, which turn them into values ([RowBinder]) and send batches ([ImportTask]); or
/// workers read ranges of tokens and write them ([FieldWriter]), and [OrderedOutput] puts them in the order
/// of the tokens ([ExportTask]). The records themselves are cut by [io.helenus.tools.records.CsvRows].
///
/// [io.helenus.tools.values] has the syntax of values; a field that equals the NULL option is null.
@NullMarked
package io.helenus.tools.copy;

import org.jspecify.annotations.NullMarked;
