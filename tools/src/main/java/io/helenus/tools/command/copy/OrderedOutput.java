package io.helenus.tools.command.copy;

import java.io.IOException;
import java.io.OutputStream;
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
    private final long fileRowsMax;
    private final Map<Integer, Queue<Rows>> kept = new HashMap<>(); // guarded by this, as all below
    private OutputStream out;
    private int files;
    private long fileRows;
    private int current;
    private long keptChars;
    private boolean isClosed;

    /// @param file null for a stream
    /// @param fileRowsMax of each file; -1 for one file
    OrderedOutput(@Nullable Path file, OutputStream stream, Charset charset, long fileRowsMax)
            throws IOException {
        this.file = file;
        this.charset = charset;
        this.fileRowsMax = file == null || fileRowsMax < 0 ? Long.MAX_VALUE : fileRowsMax;
        out = file == null ? stream : open(file);
    }

    private OutputStream open(Path path) throws IOException {
        files++;
        return Files.newOutputStream(path);
    }

    /// Text that belongs to no range.
    synchronized void header(String text) throws IOException {
        out.write(text.getBytes(charset));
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
            out.write(rows.text.substring(from, to).getBytes(charset));
            from = to;
            out.close();
            out = open(next());
            fileRows = 0;
        }
        fileRows += rows.ends.length - first;
        out.write((from == 0 ? rows.text : rows.text.substring(from)).getBytes(charset));
    }

    private Path next() {
        Path path = file;
        if (path == null) {
            throw new IllegalStateException("a stream is not split");
        }
        return path.resolveSibling(path.getFileName() + "." + files);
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
