package io.helenus.shell.execution;

import io.helenus.shell.client.ClientHolder;
import io.helenus.shell.client.DriverErrors;
import io.helenus.shell.copy.CopyConsole;
import io.helenus.shell.copy.CopyOption;
import io.helenus.shell.copy.CopyRequest;
import io.helenus.shell.copy.TableCopier;
import io.helenus.shell.options.Cqlshrc;
import io.helenus.shell.syntax.Command.Copy;
import io.helenus.shell.syntax.CommandException;
import io.helenus.shell.text.TextFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/// Executes COPY: combines the options of the configuration files and the command, and passes them to a [TableCopier].
final class CopyRunner {
    private final ClientHolder holder;
    private final Settings settings;
    private final Output output;
    private final Paths paths;
    private final Cqlshrc cqlshrc;

    /// Turns a name of a file into one.
    @FunctionalInterface
    interface Paths {
        Path of(String file) throws CommandException;
    }

    CopyRunner(
            ClientHolder holder, Settings settings, Output output, Paths paths, Cqlshrc cqlshrc) {
        this.holder = holder;
        this.settings = settings;
        this.output = output;
        this.paths = paths;
        this.cqlshrc = cqlshrc;
    }

    /// @param data what follows the command
    void run(Copy copy, DataLines data) throws CommandException, InterruptedException {
        String keyspace = copy.keyspace() == null ? holder.client().keyspace() : copy.keyspace();
        if (keyspace == null) {
            throw new CommandException("Not in any keyspace.");
        }
        TableCopier copier =
                ServiceLoader.load(TableCopier.class, TableCopier.class.getClassLoader())
                        .findFirst()
                        .orElseThrow(() ->
                                new CommandException(
                                        "COPY needs helenus-tools on the class path."));
        output.flush();
        copier.copy(
                new CopyRequest(
                        copy.isImport(),
                        keyspace,
                        copy.table(),
                        copy.columns(),
                        copy.file(),
                        options(copy, keyspace),
                        holder.client().session(),
                        settings.consistency),
                new Console(data));
    }

    /// What is said of this table goes before what is said of its direction, and that before what is said
    /// of all; the command goes before them.
    private Map<String, String> options(Copy copy, String keyspace) throws CommandException {
        Cqlshrc configuration = cqlshrc;
        String file = copy.options().get(CopyOption.CONFIGFILE.key());
        if (file != null) {
            try {
                configuration = Cqlshrc.read(paths.of(file));
            } catch (IOException e) {
                throw new CommandException(
                        "CONFIGFILE '%s': %s".formatted(file, TextFiles.reason(e)));
            }
        }
        String direction = copy.isImport() ? "copy-from" : "copy-to";
        String table = ":" + keyspace + "." + copy.table();
        Map<String, String> options = new LinkedHashMap<>();
        String timeFormat = cqlshrc.get("ui", "time_format");
        if (timeFormat != null) {
            options.put(CopyOption.DATETIMEFORMAT.key(), timeFormat);
        }
        for (String section : List.of("copy", direction, "copy" + table, direction + table)) {
            options.putAll(configuration.section(section));
        }
        options.putAll(copy.options());
        options.remove(CopyOption.CONFIGFILE.key());
        return options;
    }

    private final class Console implements CopyConsole {
        private final DataLines data;

        Console(DataLines data) {
            this.data = data;
        }

        @Override
        public synchronized void say(String line) {
            output.say(line);
            output.flush();
        }

        @Override
        public synchronized void progress(String line, boolean isLast) {
            output.progress(line, isLast);
        }

        @Override
        public synchronized void warn(String line) {
            output.notice(line);
        }

        @Override
        public synchronized void error(String line) {
            output.error(line);
        }

        @Override
        public @Nullable String line() throws IOException {
            return data.next();
        }

        @Override
        public OutputStream standardOutput() {
            return output.stream();
        }

        @Override
        public boolean isTerminal() {
            return output.isTerminal();
        }

        @Override
        public ZoneId zone() {
            return output.zone();
        }

        @Override
        public String explain(Throwable error) {
            return String.valueOf(DriverErrors.executing(holder.target(), error).getMessage());
        }

        @Override
        public Path path(String file) {
            try {
                return paths.of(file);
            } catch (CommandException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        }
    }
}
