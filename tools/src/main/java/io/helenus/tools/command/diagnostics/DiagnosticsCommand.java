package io.helenus.tools.command.diagnostics;

import io.helenus.commitlog.files.PrivateFiles;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.shell.text.TextFiles;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.admin.ConnectionOptions;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.UsageErrors;
import io.helenus.tools.lib.cli.UsageException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The command line of `helenus diagnostics`.
@CommandLine.Command(
        name = "helenus diagnostics",
        description = {
            "Writes one ZIP archive for a bug report, with the versions, settings, schema, ring, metrics, recent log and threads of all reachable nodes.",
            "It has names and addresses, but no secrets, statements, keys or values. One node collects the files of the others."
        })
public final class DiagnosticsCommand {
    private static final int RESPONSE_MILLIS = 60_000;
    private static final DateTimeFormatter DEFAULT_NAME =
            DateTimeFormatter.ofPattern("'helenus-diagnostics-'yyyyMMdd-HHmmss'.zip'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "The archive, which must not exist (default: helenus-diagnostics-TIME.zip).")
    private Path output = Path.of(DEFAULT_NAME.format(Instant.now()));

    @Option(names = "--help", usageHelp = true, description = "Print this help.")
    boolean help;

    /// @return the exit code
    public static int run(List<String> arguments, PrintWriter out, PrintWriter err)
            throws UsageException {
        DiagnosticsCommand options = new DiagnosticsCommand();
        CommandLine line = new CommandLine(options).setExpandAtFiles(false).setErr(err);
        try {
            if (line.parseArgs(arguments.toArray(String[]::new)).isUsageHelpRequested()) {
                line.usage(out, CommandLine.Help.Ansi.OFF);
            } else {
                options.write(options.connection.client(line).withTimeout(RESPONSE_MILLIS), out);
            }
            return Command.DONE;
        } catch (ParameterException e) {
            throw new UsageException("helenus diagnostics: " + UsageErrors.text(e));
        } catch (AdminFailure e) {
            return fail(err, String.valueOf(e.getMessage()));
        } catch (FileAlreadyExistsException _) {
            return fail(err, options.output + " exists; name another file with --output");
        } catch (IOException e) {
            return fail(err, "Cannot write %s: %s".formatted(options.output, TextFiles.reason(e)));
        } finally {
            out.flush();
            err.flush();
        }
    }

    private static int fail(PrintWriter err, String reason) {
        err.println("helenus diagnostics: " + ControlCharacters.escape(reason));
        return Command.FAILED;
    }

    private void write(AdminClient contact, PrintWriter out) throws AdminFailure, IOException {
        DiagnosticsArchive archive = DiagnosticsArchive.of(contact);
        OutputStream file =
                Channels.newOutputStream(
                        PrivateFiles.open(
                                output, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        int collected;
        try (file) {
            collected = archive.write(file, out);
        } catch (AdminFailure | IOException e) {
            Files.delete(output);
            throw e;
        }
        out.println(
                "Wrote %s with %s of %s nodes"
                        .formatted(output, collected, archive.nodes().size()));
        if (collected < archive.nodes().size()) {
            out.println(
                    "For a missing node, add redacted.log from its log directory to your report");
        }
    }
}
