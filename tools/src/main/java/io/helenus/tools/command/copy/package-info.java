/// The shell's `COPY` command: exports and imports CSV through ordinary statements. Options, formats and messages
/// match Cassandra's `cqlsh`, so the files are interchangeable.
///
/// [CsvCopier] is the service that the shell finds. The shell's thread reads the files and hands chunks of records
/// to workers, which turn them into values ([RowBinder]) and send batches ([ImportTask]); or workers read ranges of
/// tokens and write them ([FieldWriter]), and [OrderedOutput] puts them in the order of the tokens ([ExportTask]).
/// The records themselves are split by [io.helenus.tools.lib.records.CsvRows].
///
/// [io.helenus.tools.lib.values] has the syntax of values; a field that equals the NULL option is null.
@NullMarked
package io.helenus.tools.command.copy;

import org.jspecify.annotations.NullMarked;
