package io.helenus.tools.command.copy;

import io.helenus.commitlog.files.PrivateFiles;
import io.helenus.shell.copy.CopyConsole;
import io.helenus.tools.lib.records.RawRow;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Reports the records that could not be imported, and writes them unchanged to ERRFILE. Any thread.
final class FailedRows implements AutoCloseable {
    private static final DateTimeFormatter ENDING =
            DateTimeFormatter.ofPattern("'.'uuuuMMdd_HHmmss", Locale.ROOT);

    private final CopyConsole console;
    private final CopyOptions options;
    private final Path file;
    private @Nullable BufferedWriter writer; // guarded by this, as all below
    private @Nullable String header;
    private long parseErrors;
    private long insertErrors;

    FailedRows(CopyConsole console, CopyOptions options, CopyTable table) {
        this.console = console;
        this.options = options;
        String name = options.errorFile;
        file =
                console.path(
                        name == null || name.isEmpty()
                                ? "import_%s_%s.err".formatted(table.keyspace(), table.name())
                                : name);
    }

    /// Records that are no rows.
    synchronized void addUnread(FileLayout layout, List<RawRow> rows, String reason)
            throws IOException {
        parseErrors += rows.size();
        add(layout, rows);
        console.error(
                "Failed to import %s rows: ParseError - %s,  given up without retries"
                        .formatted(rows.size(), reason));
    }

    /// Rows that the server did not take.
    synchronized void addRefused(FileLayout layout, List<RawRow> rows, String reason, int attempts)
            throws IOException {
        insertErrors += rows.size();
        add(layout, rows);
        console.error(
                "Failed to import %s rows: %s,  given up after %s attempts"
                        .formatted(rows.size(), reason, attempts));
    }

    private void add(FileLayout layout, List<RawRow> rows) throws IOException {
        BufferedWriter open = writer;
        if (open == null) {
            if (Files.isRegularFile(file)) {
                setAside();
            }
            // The input may have had another encoding, by its byte order mark: this writer does not
            // fail on it.
            open =
                    new BufferedWriter(
                            new OutputStreamWriter(
                                    PrivateFiles.newOutputStream(file), options.encoding));
            writer = open;
        }
        if (layout.header() != null && !layout.header().equals(header)) {
            header = layout.header();
            open.write(header + "\n");
        }
        for (RawRow row : rows) {
            open.write(row.text());
            open.write('\n');
        }
        open.flush();
    }

    /// Renames the error file of an earlier COPY. Several may be renamed within one second.
    private void setAside() throws IOException {
        String name = file.getFileName() + ENDING.format(LocalDateTime.now(console.zone()));
        for (int taken = 0; ; taken++) {
            try {
                Files.move(file, file.resolveSibling(taken == 0 ? name : name + "." + taken));
                return;
            } catch (FileAlreadyExistsException _) {
                // The next number may be free.
            }
        }
    }

    /// Whether there are more than may be. Says so.
    synchronized boolean isTooMany() {
        boolean isParsing = options.parseErrorsMax >= 0 && parseErrors > options.parseErrorsMax;
        boolean isInserting =
                options.insertErrorsMax >= 0 && insertErrors > options.insertErrorsMax;
        return isParsing || isInserting;
    }

    /// Sums up, if there were any.
    synchronized void end() {
        if (options.insertErrorsMax >= 0 && insertErrors > options.insertErrorsMax) {
            console.error("Exceeded maximum number of insert errors " + options.insertErrorsMax);
        }
        if (options.parseErrorsMax >= 0 && parseErrors > options.parseErrorsMax) {
            console.error("Exceeded maximum number of parse errors " + options.parseErrorsMax);
        }
        if (parseErrors + insertErrors > 0) {
            console.error(
                    "Failed to process %s rows; failed rows written to %s"
                            .formatted(parseErrors + insertErrors, file));
        }
    }

    @Override
    public synchronized void close() throws IOException {
        BufferedWriter open = writer;
        if (open != null) {
            open.close();
        }
    }
}
