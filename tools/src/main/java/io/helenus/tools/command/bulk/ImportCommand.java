package io.helenus.tools.command.bulk;

import io.helenus.engine.bulk.BulkSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.server.bulkload.StreamSender;
import io.helenus.tools.lib.cli.TableOption;
import io.helenus.tools.lib.load.LoadResult;
import io.helenus.tools.lib.load.LoadSettings;
import io.helenus.tools.lib.load.SSTableLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `helenus bulk import`: `write` followed by `load`.
@Command(
        name = "import",
        customSynopsis = "helenus bulk import --table KS.T --input FILE... [OPTION]...",
        description =
                "Converts CSV, JSON or Parquet files to SSTables and streams them to all replicas of a table.",
        sortOptions = false)
final class ImportCommand extends BulkAction {
    @Option(
            names = "--table",
            required = true,
            paramLabel = "KS.T",
            converter = TableOption.Converter.class,
            description = "The target table; double-quoted names are case-sensitive, as in CQL.")
    private TableOption table = new TableOption("", "");

    @Mixin private InputOptions input = new InputOptions();
    @Mixin private WriteOptions options = new WriteOptions();
    @Mixin private LoadOptions target = new LoadOptions();
    @Mixin private KeyOptions keys = new KeyOptions();

    private String kept = ""; // how to go on from the SSTables that are left

    @Override
    String afterInterruption() {
        return kept.isEmpty() ? "nothing was loaded" : kept;
    }

    @Override
    int work() throws IOException, BulkFailure, InterruptedException {
        input.check(this::usage);
        options.check(this::usage);
        target.check(this::usage);
        LoadSettings settings = target.settings(table, keys.files(), err(), this::usage);
        StreamSender.Table there = SSTableLoader.prepare(settings).table();
        BulkSchema schema =
                BulkSchema.of(
                                there.definition(),
                                () -> ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()))
                        .numberedAs(table.keyspace(), table.name(), there.header());
        TableSchema definition = schema.table(table.keyspace(), table.name());
        Optional<Path> work = target.work();
        Path parent = work.isPresent() ? work.get() : Files.createTempDirectory("helenus-import-");
        Path output = unusedOutput(parent);
        try {
            WriteOptions here = options.rejectingTo(Path.of(table.fileName() + ".rejected"));
            WriteJob.Result written =
                    new WriteJob(input, here, this::usage, standardInput(), err())
                            .run(schema, definition, settings.files(), output);
            List<Path> files = Files.exists(output) ? list(output) : List.of();
            LoadResult loaded = LoadResult.NOTHING;
            if (!files.isEmpty()) {
                kept =
                        "the SSTables are kept; to go on: helenus bulk load --table %s --source %s %s"
                                .formatted(
                                        table.argument(),
                                        output,
                                        target.arguments() + keys.arguments());
                loaded = LoadJob.run(settings, files, isTerminal(options.json()));
                kept = "";
            }
            report(written, loaded);
            return WriteCommand.code(written);
        } catch (BulkFailure | IOException e) {
            if (kept.isEmpty()) {
                throw e;
            }
            throw new BulkFailure("%s%n%s".formatted(BulkTool.text(e), kept), e);
        } finally {
            if (kept.isEmpty()) {
                delete(output);
                if (work.isEmpty()) {
                    delete(parent);
                }
            }
        }
    }

    /// The SSTables that a failed import has kept must neither stop this one nor be deleted by it.
    private Path unusedOutput(Path parent) {
        Path output = parent.resolve(table.fileName());
        for (int i = 2; Files.exists(output); i++) {
            output = parent.resolve(table.fileName() + "-" + i);
        }
        return output;
    }

    private void report(WriteJob.Result written, LoadResult loaded) {
        if (options.json()) {
            out().println(LoadCommand.json(WriteCommand.json(written), loaded).prettyText());
            return;
        }
        WriteCommand.print(written, out());
        LoadCommand.print(loaded, out());
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /// With the files that lie in it.
    static void delete(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        for (Path path : list(directory)) {
            Files.deleteIfExists(path);
        }
        Files.deleteIfExists(directory);
    }
}
