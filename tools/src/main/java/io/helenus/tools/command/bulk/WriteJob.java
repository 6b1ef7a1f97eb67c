package io.helenus.tools.command.bulk;

import io.helenus.engine.Helenus;
import io.helenus.engine.bulk.BulkEnvironment;
import io.helenus.engine.bulk.BulkSchema;
import io.helenus.engine.bulk.BulkSummary;
import io.helenus.engine.bulk.SSTableBulkWriter;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.tools.lib.cli.Usage;
import io.helenus.tools.lib.output.ProgressReporter;
import io.helenus.tools.lib.parquet.ParquetRows;
import io.helenus.tools.lib.records.InputDirectories;
import io.helenus.tools.lib.records.Inputs;
import io.helenus.tools.lib.records.RawRow;
import io.helenus.tools.lib.records.ReplayedRows;
import io.helenus.tools.lib.records.Rows;
import io.helenus.tools.lib.values.InvisibleCharacters;
import io.helenus.tools.lib.values.ValueReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Converts input files to a directory of SSTables: all of `write`, and the first step of `import`.
final class WriteJob {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Pattern JSON_START = Pattern.compile("\\s*[\\[{]\\s*([{\"]|$)");

    private final InputOptions input;
    private final WriteOptions options;
    private final Usage usage;
    private final InputStream standardInput;
    private final PrintWriter err;

    /// Records that were no rows.
    ///
    /// @param first place and reason of one of them; empty if there are none
    record Rejected(long count, Path file, String first) {}

    /// What came of it.
    ///
    /// @param read records
    /// @param same rows with the key of another; not known, and 0, if there are static columns
    record Result(
            long read,
            long same,
            Rejected rejected,
            ReadAs readAs,
            BulkSummary summary,
            double seconds) {}

    /// What was found out of the input, where it is not the usual.
    ///
    /// @param charset empty for the expected one
    /// @param delimiter empty for the expected one
    /// @param hasBackslashes whether they stand before quotes
    /// @param passedOver names that are no columns
    record ReadAs(
            String charset,
            String delimiter,
            boolean hasBackslashes,
            List<String> inComma,
            List<String> inBase64,
            List<String> passedOver) {}

    WriteJob(
            InputOptions input,
            WriteOptions options,
            Usage usage,
            InputStream standardInput,
            PrintWriter err) {
        this.input = input;
        this.options = options;
        this.usage = usage;
        this.standardInput = standardInput;
        this.err = err;
    }

    /// @param files for the SSTables and the spill files
    Result run(BulkSchema schema, TableSchema table, StorageFiles files, Path output)
            throws IOException, BulkFailure, InterruptedException {
        long start = System.nanoTime();
        Inputs opener = new Inputs(input.charset(usage));
        List<String> names = input.inputs();
        requireUsable(options.rejects(output), output);
        try (Rows first = open(names.getFirst(), opener, table, true)) {
            Charset charset = opener.lastCharset();
            List<String> header = header(names.getFirst(), first);
            RowPlan plan = plan(table, header);
            input.forms().requireColumns(plan);
            warnOfPartitionValues(plan);
            ReplayedRows rows = new ReplayedRows(first);
            InputForms forms =
                    InputForms.of(rows.head(), plan, input.forms(), input.mapping(usage));
            Set<String> passedOver = ConcurrentHashMap.newKeySet();
            passedOver.addAll(plan.passedOver());
            int threads = Runtime.getRuntime().availableProcessors();
            BulkEnvironment environment = Helenus.bulkEnvironment(threads).withFiles(files);
            RejectFile rejects =
                    new RejectFile(
                            options.rejects(output), input.charset(usage), headerLine(header));
            try (rejects;
                    SSTableBulkWriter writer =
                            builder(environment, schema, plan)
                                    .directory(output)
                                    .appenders(threads)
                                    .open()) {
                Ingest ingest =
                        new Ingest(
                                writer,
                                rejects,
                                options.errorsMax(),
                                options.timestamp(),
                                options.ttlFromTimestamp(),
                                threads);
                List<RowMapper> mappers =
                        Stream.generate(() -> mapper(plan, forms, passedOver))
                                .limit(threads)
                                .toList();
                BulkSummary summary = write(writer, ingest, mappers, header, rows, opener, table);
                double seconds = (System.nanoTime() - start) / NANOS_PER_SECOND;
                long same = table.hasStatic() ? 0 : summary.rowsAdded() - summary.rowsStored();
                return new Result(
                        ingest.read(),
                        same,
                        new Rejected(rejects.count(), rejects.path(), rejects.first()),
                        readAs(charset, forms, passedOver),
                        summary,
                        seconds);
            }
        }
    }

    private void warnOfPartitionValues(RowPlan plan) {
        if (input.format() == InputOptions.Format.PARQUET) {
            return;
        }
        for (String name :
                InputDirectories.partitionValues(Path.of(input.inputs().getFirst())).keySet()) {
            if (RowPlan.column(plan.table(), name) != null) {
                err.printf(
                        "Warning: values in directory names are read only for Parquet; column %s stays unset unless the files have it%n",
                        name);
                err.flush();
            }
        }
    }

    /// Rejects that are read again must not be written over meanwhile; and with a file among them
    /// SSTables would not get their directory's name.
    private void requireUsable(Path rejects, Path output) throws IOException {
        Path directory = output.toAbsolutePath().normalize();
        if (rejects.toAbsolutePath().normalize().startsWith(directory)) {
            throw usage.wrong(
                    "--rejects %s is in the directory of the SSTables, %s"
                            .formatted(rejects, output));
        }
        Path parent = rejects.toAbsolutePath().getParent();
        boolean isNowhere = parent != null && options.hasRejects() && !Files.isDirectory(parent);
        if (isNowhere || Files.isDirectory(rejects)) {
            throw usage.wrong("--rejects %s: cannot create a file there".formatted(rejects));
        }
        for (String name : input.inputs()) {
            boolean isSame =
                    !name.equals(Inputs.STANDARD)
                            && Files.exists(rejects)
                            && Files.isSameFile(rejects, Path.of(name));
            if (isSame) {
                throw usage.wrong(
                        "%s is an input, and would be overwritten: choose another file with --rejects"
                                .formatted(name));
            }
        }
    }

    private SSTableBulkWriter.Builder builder(
            BulkEnvironment environment, BulkSchema schema, RowPlan plan) {
        SSTableBulkWriter.Builder builder =
                SSTableBulkWriter.builder(environment)
                        .schema(schema)
                        .statement(plan.statement(options.ttl()))
                        .memoryBytes(options.sortingBytes())
                        .fileBytes(options.fileBytes());
        if (plan.hasStaticStatement()) {
            builder.furtherStatement(plan.staticStatement(options.ttl()));
        }
        return builder;
    }

    private BulkSummary write(
            SSTableBulkWriter writer,
            Ingest ingest,
            List<RowMapper> mappers,
            List<String> header,
            Rows first,
            Inputs opener,
            TableSchema table)
            throws IOException, BulkFailure, InterruptedException {
        long total = input.totalBytes();
        long start = System.nanoTime();
        boolean done = false;
        try (ProgressReporter progress =
                new ProgressReporter(
                        err,
                        options.isTerminal(),
                        () -> reading(ingest.read(), opener.bytesRead(), total, start))) {
            for (RowMapper mapper : mappers) {
                ingest.start(mapper);
            }
            ingest.readAll(first);
            List<String> names = input.inputs();
            for (String name : names.subList(1, names.size())) {
                try (Rows rows = open(name, opener, table, false)) {
                    List<String> other = header(name, rows);
                    if (!other.equals(header)) {
                        throw new BulkFailure(
                                InvisibleCharacters.reveal(
                                        "%s has the columns %s, and the first file %s"
                                                .formatted(name, other, header)));
                    }
                    ingest.readAll(rows);
                }
            }
            ingest.finish();
            done = true;
            long merging = System.nanoTime();
            progress.show(() -> merged(writer.entriesWritten(), ingest.read(), merging));
            return writer.finish();
        } finally {
            if (!done) {
                ingest.stop();
            }
        }
    }

    private static String reading(long rows, long bytes, long total, long startNanos) {
        double seconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        return String.format(
                Locale.ROOT,
                "%,d rows read, %,.0f/s%s",
                rows,
                rows / seconds,
                total == 0
                        ? ""
                        : ", %s %%%s"
                                .formatted(
                                        bytes * 100 / total,
                                        ProgressReporter.left(bytes, total, startNanos)));
    }

    private static String merged(long entries, long rows, long startNanos) {
        double seconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        return String.format(
                Locale.ROOT,
                "%,d of %,d rows merged, %,.0f/s%s",
                entries,
                rows,
                entries / seconds,
                ProgressReporter.left(entries, rows, startNanos));
    }

    private RowMapper mapper(RowPlan plan, InputForms forms, Set<String> passedOver) {
        return new RowMapper(
                plan,
                input.mapping(usage),
                new ValueReader(input.times(usage), input.forms().booleans(usage)),
                forms.columns(),
                passedOver);
    }

    private ReadAs readAs(Charset charset, InputForms forms, Set<String> passedOver) {
        return new ReadAs(
                charset.equals(input.charset(usage)) ? "" : charset.name(),
                input.hasFoundDelimiter(usage)
                        ? String.valueOf(input.dialect(usage).delimiter())
                        : "",
                input.hasFoundEscape(usage),
                forms.inComma(),
                forms.inBase64(),
                passedOver.stream().map(InvisibleCharacters::reveal).sorted().toList());
    }

    private Rows open(String name, Inputs opener, TableSchema table, boolean isFirst)
            throws IOException, BulkFailure {
        if (input.format() == InputOptions.Format.PARQUET) {
            RowPlan plan = RowPlan.ofJson(options.timeColumns(table), input.columns());
            return new ParquetRows(
                    name,
                    field -> {
                        int index = plan.index(field);
                        return index < 0 ? null : plan.columns().get(index).type();
                    });
        }
        return input.open(
                name,
                opener,
                standardInput,
                options.recordCharsMax(),
                isFirst ? table : null,
                usage);
    }

    private List<String> header(String name, Rows rows) throws IOException, BulkFailure {
        if (!input.hasHeader()) {
            return List.of();
        }
        RawRow record = rows.next();
        if (record == null) {
            throw new BulkFailure(
                    "%s is empty: it has no header line"
                            .formatted(name.equals(Inputs.STANDARD) ? "stdin" : name));
        }
        if (JSON_START.matcher(record.text()).lookingAt()) {
            throw new BulkFailure(
                    "%s: the header looks like JSON; use --format json".formatted(record.place()));
        }
        String problem = record.problem();
        if (problem != null) {
            throw new BulkFailure("%s: %s".formatted(record.place(), problem));
        }
        return IntStream.range(0, record.fieldCount()).mapToObj(record::field).toList();
    }

    private RowPlan plan(TableSchema table, List<String> header) throws BulkFailure {
        TimeColumns times = options.timeColumns(table);
        if (input.format() != InputOptions.Format.CSV) {
            return RowPlan.ofJson(times, input.columns());
        }
        if (!input.columns().isEmpty()) {
            return RowPlan.ofCsv(times, input.columns());
        }
        return header.isEmpty()
                ? RowPlan.ofCsv(
                        times, RowPlan.copyOrder(table).stream().map(ColumnSchema::name).toList())
                : RowPlan.ofHeader(times, header);
    }

    private String headerLine(List<String> header) {
        return header.isEmpty()
                ? ""
                : String.join(
                        String.valueOf(input.dialect(usage).delimiter()),
                        header.stream().map(RowPlan::quoted).toList());
    }
}
