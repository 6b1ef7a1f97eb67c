package io.helenus.tools.command.bench;

import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.command.bench.result.HtmlReport;
import io.helenus.tools.command.bench.result.ResultFile;
import io.helenus.tools.command.bench.result.RunResult;
import io.helenus.tools.lib.cli.CommandFailure;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `helenus bench report`.
@Command(
        name = "helenus bench report",
        customSynopsis = "helenus bench report RESULTS [OTHER_RESULTS] --html FILE",
        description =
                "Writes an HTML report of a result file, or one that compares two. Of several runs of one workload in a file, the last counts.")
final class ReportCommand {
    @Parameters(
            arity = "1..2",
            paramLabel = "RESULTS",
            description = "A file that --output has written.")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "The report (default: ${DEFAULT-VALUE}).")
    Path html = Path.of("report.html");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help.")
    boolean help;

    /// Names the sides by their labels if these differ, else by their files.
    void run(PrintWriter out) {
        List<List<RunResult>> runs = files.stream().map(ResultFile::read).toList();
        List<String> labels = runs.stream().map(each -> each.getLast().setup().label()).toList();
        boolean hasLabels = !labels.contains("") && Set.copyOf(labels).size() == labels.size();
        List<HtmlReport.RunSet> sets = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            checkDistinct(html, files.get(i));
            sets.add(
                    new HtmlReport.RunSet(
                            hasLabels ? labels.get(i) : files.get(i).toString(), runs.get(i)));
        }
        HtmlReport.write(html, sets);
        out.println("Wrote " + ControlCharacters.escape(html.toString()));
    }

    static void checkDistinct(Path html, Path results) {
        if (html.toAbsolutePath().normalize().equals(results.toAbsolutePath().normalize())) {
            throw new CommandFailure("--html %s would overwrite the result file".formatted(html));
        }
    }
}
