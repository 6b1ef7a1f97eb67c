package io.helenus.tools.command.copy;

import io.helenus.shell.copy.CopyConsole;
import io.helenus.tools.lib.records.CsvRows;
import io.helenus.tools.lib.records.Inputs;
import io.helenus.tools.lib.records.RawRow;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The records of all files of a COPY FROM, or of standard input, without the headers and the records that SKIPROWS and
/// MAXROWS exclude. One thread.
final class RecordSource implements AutoCloseable {
    private static final int FIELD_CHARS_MAX = 16 << 20;
    private static final int RECORD_CHARS_MAX = 32 << 20;
    private static final CsvRows.Names NAMES = new CsvRows.Names("QUOTE", "ESCAPE");
    private static final Pattern WILDCARDS = Pattern.compile("[*?\\[]");

    private final CopyConsole console;
    private final CopyOptions options;
    private final @Nullable Queue<Path> files;
    private final List<String> columns;
    private final boolean isDefaultOrder;
    private @Nullable CsvRows rows;
    private int opened;
    private long read;

    /// @param names several with commas between them, perhaps with wildcards; null for standard input
    /// @param columns what the fields are taken for
    /// @param isDefaultOrder whether the command lists no columns
    /// @throws CopyFailure if one does not exist
    RecordSource(
            CopyConsole console,
            CopyOptions options,
            @Nullable String names,
            List<CopyColumn> columns,
            boolean isDefaultOrder)
            throws CopyFailure, IOException {
        this.isDefaultOrder = isDefaultOrder;
        this.columns = columns.stream().map(CopyColumn::name).toList();
        this.console = console;
        this.options = options;
        files = names == null ? null : files(names);
    }

    private Queue<Path> files(String names) throws CopyFailure, IOException {
        Queue<Path> found = new ArrayDeque<>();
        for (String name : Arrays.stream(names.split(",", -1)).map(String::strip).toList()) {
            Path file = console.path(name);
            if (Files.exists(file)) {
                if (Files.isDirectory(file)) {
                    throw new CopyFailure(
                            "Can't open '%s' for reading: it is a folder".formatted(name));
                }
                found.add(file);
                continue;
            }
            List<Path> matching = WILDCARDS.matcher(name).find() ? matching(file) : List.of();
            if (matching.isEmpty()) {
                throw new CopyFailure(
                        "Can't open '%s' for reading: no matching file found".formatted(name));
            }
            found.addAll(matching);
        }
        return found;
    }

    private static List<Path> matching(Path pattern) throws IOException {
        Path root = pattern;
        while (root.getParent() != null && WILDCARDS.matcher(root.toString()).find()) {
            root = root.getParent();
        }
        PathMatcher matcher = FileSystems.getDefault().getPathMatcher("glob:" + pattern);
        int depth = pattern.getNameCount() - root.getNameCount();
        try (Stream<Path> inside = Files.find(root, depth, (path, _) -> matcher.matches(path))) {
            return inside.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /// Null at the end.
    @Nullable RawRow next() throws IOException {
        while (options.rowsMax < 0 || read < options.rowsMax) {
            CsvRows open = rows;
            if (open == null) {
                open = open();
                if (open == null) {
                    return null;
                }
                rows = open;
                if (options.hasHeader) {
                    checkOrder(open.next());
                }
            }
            RawRow row = open.next();
            if (row == null) {
                open.close();
                rows = null;
            } else if (++read > options.rowsSkipped) {
                if (row.line() == 1 && names(row).equals(columns)) {
                    console.warn(
                            "The first record has the names of the columns; HEADER = true skips it");
                }
                return row;
            }
        }
        return null;
    }

    /// The fields of a header, with those that name a column spelled as that column.
    private List<String> names(@Nullable RawRow header) {
        List<String> names = new ArrayList<>();
        for (int i = 0; header != null && i < header.fieldCount(); i++) {
            String name = header.field(i).strip();
            names.add(
                    columns.contains(name)
                            ? name
                            : columns.stream()
                                    .filter(name::equalsIgnoreCase)
                                    .findFirst()
                                    .orElse(name));
        }
        return names;
    }

    /// Fields go by position, whatever the header says, so a header that has a column's name elsewhere
    /// shows that values would land in wrong columns. A command that lists its columns may rename some.
    private void checkOrder(@Nullable RawRow header) throws IOException {
        List<String> names = names(header);
        boolean isMisplaced =
                names.size() == columns.size()
                        && IntStream.range(0, names.size())
                                .anyMatch(i ->
                                        columns.contains(names.get(i))
                                                && !names.get(i).equals(columns.get(i)));
        if (isMisplaced && (isDefaultOrder || names.containsAll(columns))) {
            throw new IOException(
                    "the header has the columns in another order; list them in the command, as in COPY table (%s)"
                            .formatted(String.join(", ", names)));
        }
    }

    private @Nullable CsvRows open() throws IOException {
        Path file = files == null ? null : files.poll();
        boolean isStandardInput = files == null && opened == 0;
        if (file == null && !isStandardInput) {
            return null;
        }
        opened++;
        String name = file == null ? "<stdin>" : String.valueOf(file.getFileName());
        Reader reader =
                file == null
                        ? new LinesReader(console)
                        : new Inputs(options.encoding)
                                .open(file.toString(), InputStream.nullInputStream());
        return new CsvRows(name, reader, options.dialect, FIELD_CHARS_MAX, RECORD_CHARS_MAX, NAMES);
    }

    int files() {
        return opened;
    }

    @Override
    public void close() throws IOException {
        CsvRows open = rows;
        if (open != null) {
            open.close();
        }
    }

    /// Lines up to one that is a dot, or a backslash and a dot.
    private static final class LinesReader extends Reader {
        private final CopyConsole console;
        private String line = "";
        private int at;
        private boolean isEnded;

        LinesReader(CopyConsole console) {
            this.console = console;
        }

        @Override
        public int read(char[] target, int offset, int length) throws IOException {
            if (at == line.length() && !isEnded) {
                String next = console.line();
                isEnded = next == null || next.equals("\\.") || next.equals(".");
                line = isEnded ? "" : next + "\n";
                at = 0;
            }
            int count = Math.min(length, line.length() - at);
            if (count == 0) {
                return -1;
            }
            line.getChars(at, at + count, target, offset);
            at += count;
            return count;
        }

        @Override
        public void close() {
            // what follows is for the shell
        }
    }
}
