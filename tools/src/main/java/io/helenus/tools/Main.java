package io.helenus.tools;

import io.helenus.shell.client.ShellVersion;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.tools.command.backup.BackupTool;
import io.helenus.tools.command.bench.BenchCommand;
import io.helenus.tools.command.bulk.BulkTool;
import io.helenus.tools.command.changes.ChangesCommand;
import io.helenus.tools.command.changes.LineOutput;
import io.helenus.tools.command.cluster.ClusterCommand;
import io.helenus.tools.command.demo.DemoCommand;
import io.helenus.tools.command.diagnostics.DiagnosticsCommand;
import io.helenus.tools.command.kubernetes.KubernetesCommand;
import io.helenus.tools.command.migrate.MigrateCommand;
import io.helenus.tools.command.nodetool.NodeTool;
import io.helenus.tools.command.rolling.RollingCommand;
import io.helenus.tools.command.security.EncryptionCommand;
import io.helenus.tools.command.security.LoginCommand;
import io.helenus.tools.command.security.SecurityCommand;
import io.helenus.tools.command.server.ConfigCommand;
import io.helenus.tools.command.server.QuickstartCommand;
import io.helenus.tools.command.server.ServerCommand;
import io.helenus.tools.command.shell.ShellLaunch;
import io.helenus.tools.command.sql.SqlCommand;
import io.helenus.tools.command.sstable.SstableCommand;
import io.helenus.tools.command.trigger.TriggerCommand;
import io.helenus.tools.command.upgradecheck.UpgradeCheckCommand;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.Context;
import io.helenus.tools.lib.cli.UsageException;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The entry point of every command.
public final class Main {
    private static final String LOG_PROVIDER = "slf4j.provider";
    private static final String NO_LOG = "org.slf4j.helpers.NOP_FallbackServiceProvider";
    private static final String LOG_VERBOSITY = "slf4j.internal.verbosity";
    private static final String DEBUG_VARIABLE = "HELENUS_DEBUG";

    /// The commands, by their names in lower case.
    private enum Name {
        QUICKSTART("Start a node and open the shell on it."),
        DEMO("Try a temporary cluster with sample data."),
        SERVER("Run a node in the foreground."),
        SHELL("Open the CQL shell, as cqlsh does."),
        SQL("Run SQL, with joins and any grouping, on tables and files."),
        SSTABLE("Inspect SSTables."),
        VERSION("Print the version."),
        NODE("Administer a running node, as nodetool does."),
        ROLLING("Restart or upgrade all nodes of a cluster without downtime."),
        UPGRADECHECK("List what an upgrade to this release changes for a running cluster."),
        DIAGNOSTICS("Write an archive of all nodes' state for a bug report."),
        KUBERNETES("Run a step of the Helm chart's upgrade; for the chart's jobs."),
        BULK("Load and unload data in bulk."),
        BACKUP("Back up a cluster to an object store, and restore it."),
        MIGRATE("Copy a running cluster to another, or compare the two."),
        CHANGES("Follow a table's change feed and print it as JSON lines."),
        TRIGGER("Deliver a table's stream or change feed to an HTTP endpoint."),
        CLUSTER("Run a cluster on this machine."),
        CONFIG("Check a helenus.yaml or cassandra.yaml without starting a node."),
        LOGIN("Log in through the company's identity provider."),
        SECURITY("Create the certificates and settings of a secure cluster."),
        ENCRYPTION("Create keys for encryption at rest; read encrypted files."),
        BENCH("Generate load on a CQL server and measure it.");

        private final String summary;

        Name(String summary) {
            this.summary = summary;
        }

        int run(List<String> arguments, Context context)
                throws UsageException, InterruptedException {
            return switch (this) {
                case QUICKSTART -> new QuickstartCommand().run(arguments, context);
                case DEMO -> new DemoCommand().run(arguments, context);
                case SERVER -> new ServerCommand().run(arguments, context);
                case SHELL -> new ShellLaunch().run(arguments, context);
                case SQL ->
                        SqlCommand.run(
                                arguments, System.in, context.outWriter(), context.errWriter());
                case SSTABLE -> new SstableCommand().run(arguments, context);
                case VERSION -> new VersionCommand().run(arguments, context);
                case NODE -> NodeTool.run(arguments, context.outWriter(), context.errWriter());
                case ROLLING ->
                        RollingCommand.run(arguments, context.outWriter(), context.errWriter());
                case UPGRADECHECK -> new UpgradeCheckCommand().run(arguments, context);
                case DIAGNOSTICS ->
                        DiagnosticsCommand.run(arguments, context.outWriter(), context.errWriter());
                case BULK ->
                        BulkTool.run(
                                arguments,
                                standardInput(),
                                context.outWriter(),
                                context.errWriter());
                case BACKUP -> BackupTool.run(arguments, context.outWriter(), context.errWriter());
                case MIGRATE ->
                        MigrateCommand.run(
                                arguments,
                                context.variables(),
                                context.outWriter(),
                                context.errWriter());
                case CHANGES ->
                        ChangesCommand.run(
                                arguments,
                                ShellVersion.get(),
                                LineOutput.standard(),
                                context.outWriter(),
                                context.errWriter());
                case TRIGGER ->
                        TriggerCommand.run(
                                arguments,
                                context.variables(),
                                context.outWriter(),
                                context.errWriter());
                case KUBERNETES -> new KubernetesCommand().run(arguments, context);
                case CLUSTER -> new ClusterCommand().run(arguments, context);
                case CONFIG -> new ConfigCommand().run(arguments, context);
                case LOGIN -> new LoginCommand().run(arguments, context);
                case SECURITY -> new SecurityCommand().run(arguments, context);
                case ENCRYPTION -> new EncryptionCommand().run(arguments, context);
                case BENCH -> BenchCommand.run(arguments, context.outWriter(), context.errWriter());
            };
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean runsNode() {
            return this == QUICKSTART || this == SERVER;
        }

        static @Nullable Name of(String text) {
            for (Name name : values()) {
                if (name.text().equals(text)) {
                    return name;
                }
            }
            return null;
        }
    }

    private Main() {}

    public static void main(String[] arguments) {
        Context context = Context.ofProcess();
        int code;
        try {
            code = run(TextArguments.of(arguments), context);
        } catch (UsageException e) {
            context.err().println("helenus: " + e.getMessage());
            code = Command.WRONG_USAGE;
        }
        System.exit(code);
    }

    static int run(List<String> arguments, Context context) {
        String called = arguments.isEmpty() ? "" : arguments.get(0);
        List<String> rest = arguments.subList(Math.min(1, arguments.size()), arguments.size());
        if (called.equals("help") && !rest.isEmpty()) {
            return run(List.of(rest.get(0), "--help"), context);
        }
        Name name =
                switch (called) {
                    case "-V", "--version" -> Name.VERSION;
                    default -> Name.of(called);
                };
        if (name == null) {
            return help(called, context);
        }
        if (name.runsNode()) {
            return run(name, rest, context);
        }
        silenceLog();
        return ScopedValue.where(ShellEnvironment.VARIABLES, context.variables())
                .call(() -> run(name, rest, context));
    }

    private static int run(Name name, List<String> arguments, Context context) {
        try {
            return name.run(arguments, context);
        } catch (UsageException e) {
            context.err().println(e.getMessage());
            context.err().println("Try 'helenus %s --help'.".formatted(name.text()));
            return Command.WRONG_USAGE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Command.FAILED;
        } catch (RuntimeException e) { // a mistake of ours
            context.err().println("helenus %s: %s".formatted(name.text(), e));
            if (context.variables().containsKey(DEBUG_VARIABLE)) {
                e.printStackTrace(context.err());
            }
            return Command.FAILED;
        }
    }

    private static int help(String called, Context context) {
        boolean asked = called.equals("help") || called.equals("-h") || called.equals("--help");
        if (!asked && !called.isEmpty()) {
            context.err().println("unknown command '%s'".formatted(called));
        }
        StringBuilder text = new StringBuilder(1_000);
        text.append("Usage: helenus COMMAND [ARGUMENT]...%n%nCommands:%n".formatted());
        for (Name name : Name.values()) {
            text.append("  %-12s %s%n".formatted(name.text(), name.summary));
        }
        text.append(
                "  %-12s %s%n%n"
                        .formatted("help", "Print this help; 'help COMMAND' describes a command."));
        text.append("Exit codes: 0 success, 1 failure, 2 invalid command line.%n".formatted());
        (asked ? context.out() : context.err()).print(text);
        return asked ? Command.DONE : Command.WRONG_USAGE;
    }

    /// Only nodes log.
    private static void silenceLog() {
        if (System.getProperty(LOG_PROVIDER) == null) {
            System.setProperty(LOG_PROVIDER, NO_LOG);
            System.setProperty(LOG_VERBOSITY, "ERROR");
        }
    }

    /// A read of the channel can be interrupted; `System.in` would block until a line is entered.
    private static InputStream standardInput() {
        return Channels.newInputStream(new FileInputStream(FileDescriptor.in).getChannel());
    }
}
