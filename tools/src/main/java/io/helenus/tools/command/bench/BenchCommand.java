package io.helenus.tools.command.bench;

import static io.helenus.tools.lib.cli.Command.FAILED;
import static io.helenus.tools.lib.cli.Command.WRONG_USAGE;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.shell.options.ShellOptions.InvalidOptionException;
import io.helenus.tools.command.bench.result.HtmlReport;
import io.helenus.tools.command.bench.result.ResultFile;
import io.helenus.tools.command.bench.result.RunResult;
import io.helenus.tools.command.bench.result.TextSummary;
import io.helenus.tools.command.bench.run.LoadShape;
import io.helenus.tools.command.bench.run.Runner;
import io.helenus.tools.command.bench.run.ServerCpu;
import io.helenus.tools.command.bench.workload.BenchKeyspace;
import io.helenus.tools.command.bench.workload.Workload;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.cli.Interruption;
import io.helenus.tools.lib.cli.UsageErrors;
import io.helenus.tools.lib.client.DriverFailures;
import io.helenus.tools.lib.output.ProgressReporter;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `helenus bench`.
@Command(
        name = "helenus bench",
        sortOptions = false,
        customSynopsis = {
            "helenus bench WORKLOAD... [OPTION]...",
            "       helenus bench report RESULTS [OTHER_RESULTS] --html FILE"
        },
        description = {
            "Generates load on any CQL server, and measures throughput, latency and CPU time. The workloads run one after the other:",
            "",
            "  load        write each of --rows keys once",
            "  write       overwrite these keys",
            "  read        point reads of these keys",
            "  mixed       point reads and writes",
            "  scan        full scans of their table; an operation is a row",
            "  verify      one scan that checks that every key is there",
            "  timeseries  append to --partitions wide partitions",
            "  latest20    read the newest 20 rows of one of these partitions",
            "  counter     increment counters",
            "  lwt         lightweight transactions without contention",
            "  transaction uncontended transactions over --transaction-size partitions",
            "  contended   transactions between any two of five partitions",
            "",
            "With --profile, the workloads are load, mixed and the names of its queries.",
            ""
        },
        footer =
                "%nExit codes: 0 success, 1 failed requests, wrong results or a rate that was not sustained, 2 invalid command line.")
public final class BenchCommand {

    @Parameters(paramLabel = "WORKLOAD", hidden = true)
    List<String> workloads = new ArrayList<>();

    @Mixin LoadOptions load = new LoadOptions();
    @Mixin DataOptions data = new DataOptions();
    @Mixin SessionOptions connection = new SessionOptions();

    @Option(
            names = "--server-pid",
            split = ",",
            paramLabel = "PID",
            description = "Server processes on this machine whose CPU time is measured.")
    Set<Long> serverPids = new HashSet<>();

    @Option(
            names = "--label",
            paramLabel = "TEXT",
            description = "The name of this run in reports.")
    String label = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Append the results to this file, as a line of JSON for each workload.")
    @Nullable Path output;

    @Option(names = "--html", paramLabel = "FILE", description = "Write a report with plots.")
    @Nullable Path html;

    @Option(names = "--json", description = "Print the results as lines of JSON instead of tables.")
    boolean printsJson;

    @Option(
            names = {"-q", "--quiet"},
            description = "Show no progress.")
    boolean isQuiet;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help.")
    boolean help;

    private final PrintWriter out;
    private final PrintWriter err;

    private BenchCommand(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    /// Runs a command line.
    ///
    /// @return the exit code
    public static int run(List<String> arguments, PrintWriter out, PrintWriter err) {
        return new BenchCommand(out, err).execute(arguments);
    }

    private int execute(List<String> arguments) {
        ReportCommand report = arguments.indexOf("report") == 0 ? new ReportCommand() : null;
        CommandLine line =
                new CommandLine(report == null ? this : report)
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setExpandAtFiles(false);
        try {
            if (line.parseArgs(
                            arguments.stream().skip(report == null ? 0 : 1).toArray(String[]::new))
                    .isUsageHelpRequested()) {
                line.usage(out, CommandLine.Help.Ansi.OFF);
                return 0;
            }
            if (report != null) {
                report.run(out);
                return 0;
            }
            return benchmark(line) ? 0 : FAILED;
        } catch (ParameterException | InvalidOptionException e) {
            complain(UsageErrors.text(e));
            err.println("Try '%s --help'.".formatted(line.getCommandName()));
            return WRONG_USAGE;
        } catch (CommandFailure e) {
            complain(e.getMessage());
            return FAILED;
        } catch (DriverException e) {
            complain(DriverFailures.describe(e));
            return FAILED;
        } finally {
            out.flush();
        }
    }

    /// @return whether all workloads succeeded
    private boolean benchmark(CommandLine line) {
        WorkloadCatalog catalog;
        InetSocketAddress node;
        try {
            load.check(!serverPids.isEmpty());
            data.check();
            connection.check();
            catalog = new WorkloadCatalog(data);
            checkWorkloads(line, catalog);
            node = connection.address();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(line, String.valueOf(e.getMessage()), e);
        }
        ServerCpu servers = new ServerCpu(serverPids);
        checkFiles();
        List<RunResult> results = new ArrayList<>();
        try (CqlSession session = connection.connect(node, this::warn);
                Interruption _ = Interruption.begin()) {
            BenchKeyspace keyspace = useKeyspace(session);
            Function<String, Workload> factory = catalog.open(keyspace, this::warn);
            for (String name : workloads) {
                Map<String, String> settings = settings(node, keyspace);
                settings.putAll(catalog.settingsOf(name));
                RunResult result = measure(session, name, factory.apply(name), settings, servers);
                results.add(result);
                publish(results);
                if (!result.problems().isEmpty()) {
                    return false; // later workloads may depend on this one's data
                }
            }
        }
        return true;
    }

    private void checkWorkloads(CommandLine line, WorkloadCatalog catalog) {
        String choice = "choose from " + String.join(", ", catalog.names());
        if (workloads.isEmpty()) {
            throw new IllegalArgumentException("a workload is missing; " + choice);
        }
        Set<String> ignored = catalog.specificOptions();
        for (String name : workloads) {
            if (!catalog.names().contains(name)) {
                throw new IllegalArgumentException(
                        "unknown workload '%s'; %s".formatted(name, choice));
            }
            ignored.removeAll(catalog.optionsOf(name));
        }
        ignored.stream()
                .filter(line.getParseResult()::hasMatchedOption)
                .forEach(option ->
                        warn(
                                "%s has no effect on %s"
                                        .formatted(option, String.join(", ", workloads))));
    }

    /// Fails before the measurement rather than after it.
    private void checkFiles() {
        if (output != null) {
            ResultFile.append(output, List.of());
        }
        if (html != null) {
            if (output != null) {
                ReportCommand.checkDistinct(html, output);
            }
            ResultFile.append(html, List.of());
        }
    }

    private BenchKeyspace useKeyspace(CqlSession session) {
        CqlIdentifier name = CqlIdentifier.fromInternal(data.keyspace);
        BenchKeyspace keyspace = new BenchKeyspace(session, name, data.tableOptions);
        keyspace.use(Objects.requireNonNullElse(data.replication, 1));
        Map<String, String> factors = keyspace.replicationFactors();
        if (data.replication != null
                && !factors.values().stream().allMatch(data.replication.toString()::equals)) {
            warn(
                    "--replication has no effect: keyspace %s exists with %s"
                            .formatted(data.keyspace, factors));
        }
        return keyspace;
    }

    private Map<String, String> settings(InetSocketAddress node, BenchKeyspace keyspace) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("host", node.getHostString() + ":" + node.getPort());
        settings.put("nodes", Integer.toString(keyspace.session().getMetadata().getNodes().size()));
        settings.put("keyspace", data.keyspace);
        settings.put("replication", keyspace.replicationFactors().toString());
        settings.put("consistency", connection.consistency.name());
        settings.put("protocol", keyspace.session().getContext().getProtocolVersion().name());
        settings.put("connections", Integer.toString(connection.connections));
        settings.put("page-size", Integer.toString(connection.pageSize));
        return settings;
    }

    private RunResult measure(
            CqlSession session,
            String name,
            Workload workload,
            Map<String, String> settings,
            ServerCpu servers) {
        LoadShape shape = load.shape(workload);

        RunResult.Setup setup =
                new RunResult.Setup(
                        label,
                        name,
                        workload.countsRows() ? "row" : "request",
                        shape.concurrency(),
                        shape.rate(),
                        settings);
        List<String> warnings = new ArrayList<>();
        ProgressLine progress = new ProgressLine(name);
        try (ProgressReporter _ =
                isQuiet ? null : ProgressReporter.terminalOrLog(err, progress::text)) {
            return new Runner(session, workload, shape, servers, progress::update)
                    .run(setup, load.warmup(workload), warnings::add);
        } finally {
            warnings.forEach(this::warn); // after the progress line has been erased
        }
    }

    /// Prints and stores the last result, and rewrites the report.
    private void publish(List<RunResult> results) {
        RunResult result = results.getLast();
        if (printsJson) {
            out.println(ResultFile.line(result));
        } else {
            TextSummary.lines(result).forEach(text -> out.println(ControlCharacters.escape(text)));
        }
        result.problems().forEach(this::complain);
        if (output != null) {
            ResultFile.append(output, List.of(result));
        }
        if (html != null) {
            String name =
                    label.isEmpty() ? result.setup().settings().getOrDefault("host", "") : label;
            HtmlReport.write(html, List.of(new HtmlReport.RunSet(name, results)));
        }
    }

    private void warn(String message) {
        complain("warning: " + message);
    }

    private void complain(@Nullable String message) {
        err.println("helenus bench: " + ControlCharacters.escape(String.valueOf(message)));
    }
}
