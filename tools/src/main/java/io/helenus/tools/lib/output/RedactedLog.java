package io.helenus.tools.lib.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;

/// Keeps the recent log events from `INFO` up, as [LogRedactor] formats them. They are served from memory, so a full or hung
/// disk does not hide them. The file `redacted.log` carries them over a restart. Any thread.
public final class RedactedLog extends AppenderBase<ILoggingEvent> {
    static final int CHARS_MAX = 512 << 10;

    private final Path file;

    // Guarded by this, which is held during file I/O.
    private final LogRedactor redactor = new LogRedactor();
    private boolean isLoaded;
    private long fileChars;

    // Guarded by entries.
    private final Deque<String> entries = new ArrayDeque<>();
    private int chars;

    private RedactedLog(Path file) {
        this.file = file;
    }

    /// Called before [LogQueue#install], so that the queue's thread does the work.
    public static RedactedLog install(LoggerContext context, Path directory) {
        RedactedLog log = new RedactedLog(directory.resolve("redacted.log"));
        log.setContext(context);
        log.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(log);
        return log;
    }

    public String recent() {
        synchronized (entries) {
            return String.join("", entries);
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.INFO)) {
            return;
        }
        if (!isLoaded) {
            isLoaded = true;
            load();
        }
        String entry = redactor.format(event);
        remember(entry);
        try {
            store(entry);
        } catch (IOException e) {
            addWarn("Cannot write " + file, e);
        }
    }

    private void load() {
        try {
            String earlier = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            fileChars = earlier.length();
            earlier.lines().forEach(line -> remember(line + "\n"));
        } catch (IOException e) {
            addInfo("No earlier events in " + file, e);
        }
    }

    private void remember(String entry) {
        synchronized (entries) {
            entries.addLast(entry);
            chars += entry.length();
            while (chars > CHARS_MAX) {
                chars -= entries.removeFirst().length();
            }
        }
    }

    private void store(String entry) throws IOException {
        boolean isFull = fileChars + entry.length() > 2L * CHARS_MAX;
        String text = isFull ? recent() : entry;
        fileChars = (isFull ? 0 : fileChars) + text.length();
        Path _ =
                Files.writeString(
                        file,
                        text,
                        StandardOpenOption.CREATE,
                        isFull ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND);
    }
}
