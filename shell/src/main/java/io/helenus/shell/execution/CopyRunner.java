package io.helenus.shell.execution;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.shell.client.ClientHolder;
import io.helenus.shell.copy.CopyConsole;
import io.helenus.shell.copy.CopyOption;
import io.helenus.shell.copy.CopyRequest;
import io.helenus.shell.copy.TableCopier;
import io.helenus.shell.options.Cqlshrc;
import io.helenus.shell.syntax.Command.Copy;
import io.helenus.shell.syntax.Command.CopyQuery;
import io.helenus.shell.syntax.CommandException;
import io.helenus.shell.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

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

    void run(Copy copy, CopyConsole console) throws CommandException, InterruptedException {
        String keyspace = copy.keyspace() == null ? holder.client().keyspace() : copy.keyspace();
        if (keyspace == null) {
            throw new CommandException("Not in any keyspace.");
        }
        output.flush();
        copier().copy(
                        new CopyRequest(
                                copy.isImport(),
                                keyspace,
                                copy.table(),
                                copy.columns(),
                                copy.file(),
                                options(
                                        copy.options(),
                                        copy.isImport(),
                                        ":" + keyspace + "." + copy.table()),
                                holder,
                                settings.consistency),
                        console);
    }

    void run(CopyQuery copy, CopyConsole console) throws CommandException, InterruptedException {
        output.flush();
        copier().export(
                        SimpleStatement.newInstance(copy.select())
                                .setConsistencyLevel(settings.consistency),
                        holder.client().session(),
                        copy.file(),
                        options(copy.options(), false, ""),
                        console);
    }

    private static TableCopier copier() throws CommandException {
        return ServiceLoader.load(TableCopier.class, TableCopier.class.getClassLoader())
                .findFirst()
                .orElseThrow(
                        () -> new CommandException("COPY needs helenus-tools on the class path."));
    }

    /// What is said of this table goes before what is said of its direction, and that before what is said
    /// of all; the command goes before them.
    ///
    /// @param table the suffix of its sections
    private Map<String, String> options(Map<String, String> given, boolean isImport, String table)
            throws CommandException {
        Cqlshrc configuration = cqlshrc;
        String file = given.get(CopyOption.CONFIGFILE.key());
        if (file != null) {
            try {
                configuration = Cqlshrc.read(paths.of(file));
            } catch (IOException e) {
                throw new CommandException(
                        "CONFIGFILE '%s': %s".formatted(file, TextFiles.reason(e)));
            }
        }
        String direction = isImport ? "copy-from" : "copy-to";
        Map<String, String> options = new LinkedHashMap<>();
        String timeFormat = cqlshrc.get("ui", "time_format");
        if (timeFormat != null) {
            options.put(CopyOption.DATETIMEFORMAT.key(), timeFormat);
        }
        for (String section : List.of("copy", direction, "copy" + table, direction + table)) {
            options.putAll(configuration.section(section));
        }
        options.putAll(given);
        options.remove(CopyOption.CONFIGFILE.key());
        return options;
    }
}
