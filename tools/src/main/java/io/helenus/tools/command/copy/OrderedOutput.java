package io.helenus.tools.command.copy;

import io.helenus.tools.lib.records.Compression;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Writes the rows of concurrently read token ranges in range order, to one file or to files with a fixed number of
/// rows. Rows that arrive early are buffered up to a limit, at which their reader blocks. Any thread.
final class OrderedOutput implements AutoCloseable {
    private static final long KEPT_CHARS_MAX = 16 << 20;

    /// Some rows as text. Not changed by anybody.
    static final class Rows {
        private final String text;
        private final int[] ends;

        /// @param ends for each row, where it ends
        Rows(String text, int[] ends) {
            this.text = text;
            this.ends = ends;
        }

        int count() {
            return ends.length;
        }
    }

    private final @Nullable Path file;
    private final Charset charset;
    private final boolean isMarked;
    private final long fileRowsMax;
    private final Map<Integer, Queue<Rows>> kept = new HashMap<>(); // guarded by this, as all below
    private Writer out;
    private int files;
    private long fileRows;
    private int current;
    private long keptChars;
    private boolean isClosed;

    /// @param file null for a stream
    /// @param isMarked whether each file begins with a byte order mark
    /// @param fileRowsMax of each file; -1 for one file
    OrderedOutput(
            @Nullable Path file,
            OutputStream stream,
            Charset charset,
            boolean isMarked,
            long fileRowsMax)
            throws IOException {
        this.file = file;
        this.charset = charset;
        this.isMarked = isMarked;
        this.fileRowsMax = file == null || fileRowsMax < 0 ? Long.MAX_VALUE : fileRowsMax;
        out = file == null ? writer(stream) : open(file);
    }

    private Writer open(Path path) throws IOException {
        files++;
        String name = withoutNumber(String.valueOf(path.getFileName()));
        return writer(
                Compression.ofName(name)
                        .compress(Files.newOutputStream(path), Compression.plainName(name)));
    }

    /// An encoder reports the characters that the character set lacks, instead of writing question marks.
    private Writer writer(OutputStream stream) throws IOException {
        Writer writer = new OutputStreamWriter(stream, charset.newEncoder());
        writer.write(isMarked ? "\uFEFF" : "");
        return writer;
    }

    private void encode(String text) throws IOException {
        try {
            out.write(text);
        } catch (CharacterCodingException e) {
            throw new IOException(
                    "a row has a character that %s lacks, so the export is incomplete: use ENCODING = 'utf8'"
                            .formatted(charset),
                    e);
        }
    }

    /// Text that belongs to no range.
    synchronized void header(String text) throws IOException {
        encode(text);
    }

    /// Rows of a range, numbered from 0.
    ///
    /// @return false if nothing is taken any more
    synchronized boolean add(int range, Rows rows) throws IOException, InterruptedException {
        while (range != current && keptChars >= KEPT_CHARS_MAX && !isClosed) {
            wait();
        }
        if (isClosed) {
            return false;
        }
        if (rows.ends.length == 0) {
            return true; // a page may have none
        }
        assert range >= current : "rows after the end of range " + range;
        if (range == current) {
            write(rows);
        } else {
            kept.computeIfAbsent(range, _ -> new ArrayDeque<>()).add(rows);
            keptChars += rows.text.length();
        }
        return true;
    }

    /// Says that a range has no more rows.
    synchronized void end(int range) throws IOException {
        kept.computeIfAbsent(range, _ -> new ArrayDeque<>()).add(new Rows("", new int[0]));
        boolean isEnded = true;
        while (isEnded) {
            Queue<Rows> queue = kept.getOrDefault(current, new ArrayDeque<>());
            isEnded = false;
            for (Rows rows = queue.poll(); rows != null && !isEnded; rows = queue.poll()) {
                keptChars -= rows.text.length();
                isEnded = rows.ends.length == 0;
                write(rows);
            }
            if (isEnded) {
                kept.remove(current);
                current++;
            }
        }
        notifyAll();
    }

    private void write(Rows rows) throws IOException {
        int from = 0;
        int first = 0;
        while (rows.ends.length - first > fileRowsMax - fileRows) {
            first += (int) (fileRowsMax - fileRows);
            int to = first == 0 ? 0 : rows.ends[first - 1];
            encode(rows.text.substring(from, to));
            from = to;
            out.close();
            out = open(next());
            fileRows = 0;
        }
        fileRows += rows.ends.length - first;
        encode(rows.text.substring(from));
    }

    /// The file after the last one of a split export, if it exists. It may be the user's own, so it
    /// is never deleted.
    synchronized @Nullable Path staleFile() {
        return fileRowsMax != Long.MAX_VALUE && Files.exists(next()) ? next() : null;
    }

    private Path next() {
        Path path = file;
        if (path == null) {
            throw new IllegalStateException("a stream is not split");
        }
        return path.resolveSibling(path.getFileName() + "." + files);
    }

    /// The name of an export's first file, given that of any of its files.
    static String withoutNumber(String name) {
        return name.replaceFirst("\\.\\d+$", "");
    }

    synchronized int files() {
        return files;
    }

    /// Rejects further rows, and releases the readers that wait for buffer space.
    synchronized void abort() {
        isClosed = true;
        notifyAll();
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    @Override
    public synchronized void close() throws IOException {
        abort();
        if (file == null) {
            out.flush();
        } else {
            out.close();
        }
    }
}
