package io.helenus.tools.command.bulk;

import io.helenus.commitlog.files.PrivateFiles;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.lib.input.FileFailures;
import io.helenus.tools.lib.records.RawRow;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// The file of rejected records. Each follows a line that begins with `#` and gives its position and the error, so the
/// file is a valid input with `--comment #`. It is created at the first rejection. Records with a second header go to
/// a file with the suffix `.2`, and so on. Any thread.
final class RejectFile implements AutoCloseable {
    private final Path path;
    private final Charset charset;
    private final SequencedMap<String, Writer> writers = new LinkedHashMap<>(); // by header
    private long count;
    private String first = "";

    RejectFile(Path path, Charset charset) {
        this.path = path;
        this.charset = charset;
    }

    Path path() {
        return path;
    }

    synchronized long count() {
        return count;
    }

    /// Place and reason of the one that came first; empty if there is none.
    synchronized String first() {
        return first;
    }

    /// @param header the header line of the record's file, or empty
    /// @return how many there are with this one
    synchronized long add(String header, RawRow record, String reason) throws IOException {
        try {
            write(header, record, reason);
        } catch (IOException e) {
            throw FileFailures.named(path, e);
        }
        return ++count;
    }

    private void write(String header, RawRow record, String reason) throws IOException {
        Writer open = writers.get(header);
        if (open == null) {
            Path file = writers.isEmpty() ? path : Path.of(path + "." + (writers.size() + 1));
            if (!writers.isEmpty()) {
                writers.firstEntry()
                        .getValue()
                        .write(
                                "# records with another header are in %s\n"
                                        .formatted(ControlCharacters.escape(file.toString())));
            }
            // What a reason has and the charset has not becomes a question mark.
            open =
                    new BufferedWriter(
                            new OutputStreamWriter(PrivateFiles.newOutputStream(file), charset));
            writers.put(header, open);
            if (!header.isEmpty()) {
                open.write(header);
                open.write('\n');
            }
        }
        String explained = ControlCharacters.escape(record.place() + ": " + reason);
        if (first.isEmpty()) {
            first = explained;
        }
        open.write("# " + explained + "\n");
        open.write(record.fieldCount() == 0 ? record.text().replace('\n', ' ') : record.text());
        open.write('\n');
    }

    @Override
    public synchronized void close() throws IOException {
        while (!writers.isEmpty()) {
            try {
                writers.pollFirstEntry().getValue().close();
            } catch (IOException e) {
                throw FileFailures.named(path, e);
            }
        }
    }
}
