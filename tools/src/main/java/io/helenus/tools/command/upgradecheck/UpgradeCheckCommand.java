package io.helenus.tools.command.upgradecheck;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.util.json.Json;
import io.helenus.shell.ClientSecurity;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.admin.ConnectionOptions;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.Context;
import io.helenus.tools.lib.cli.UsageErrors;
import io.helenus.tools.lib.cli.UsageException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The command line of `helenus upgradecheck`.
@CommandLine.Command(
        name = "helenus upgradecheck",
        description = {
            "Lists the breaks of this release that affect a running cluster of release 2.0, each with its upgrade step. It reads the feature level and the state of all nodes, and changes nothing.",
            "Exit codes: 0 nothing must be done before the upgrade, 1 something must, or the check has failed."
        })
public final class UpgradeCheckCommand implements Command {
    private static final int RESPONSE_MILLIS = 60_000;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Also check a node's helenus.yaml or cassandra.yaml; may be repeated.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--ignore",
            split = ",",
            paramLabel = "NAME",
            description = "Leave out the findings that you have dealt with, such as topology.")
    private Set<Break> ignored = new HashSet<>();

    @Option(
            names = "--json",
            description = "Print the findings as JSON, with all that they affect.")
    private boolean json;

    @Option(names = "--help", usageHelp = true, description = "Print this help.")
    boolean help;

    @Override
    public int run(List<String> arguments, Context context) throws UsageException {
        PrintWriter out = context.outWriter();
        PrintWriter err = context.errWriter();
        CommandLine line = new CommandLine(this).setExpandAtFiles(false).setErr(err);
        try {
            if (line.parseArgs(arguments.toArray(String[]::new)).isUsageHelpRequested()) {
                line.usage(out, CommandLine.Help.Ansi.OFF);
                return DONE;
            }
            Findings findings = new Findings(ignored);
            for (String file : files) {
                new FileChecks(context, findings).run(file);
            }
            String summary = checkCluster(line, findings);
            if (json) {
                out.println(findings.json().put("summary", summary).text());
            } else {
                findings.print(out);
                out.println(summary);
            }
            return findings.requiresAction() ? FAILED : DONE;
        } catch (ParameterException e) {
            throw new UsageException("helenus upgradecheck: " + UsageErrors.text(e));
        } catch (AdminFailure e) {
            err.println(
                    "helenus upgradecheck: "
                            + ControlCharacters.escape(String.valueOf(e.getMessage())));
            return FAILED;
        } finally {
            out.flush();
            err.flush();
        }
    }

    /// @return the report's last paragraph
    private String checkCluster(CommandLine line, Findings findings) throws AdminFailure {
        ClientSecurity security = connection.security(line);
        AdminClient admin = connection.client(line, security).withTimeout(RESPONSE_MILLIS);
        Json.Members upgrade = admin.get("/v1/upgrade");
        long level = upgrade.whole("feature_level");
        if (level >= FeatureLevel.CURRENT) {
            return "The cluster is at feature level %s, so its upgrade is complete."
                    .formatted(level);
        }
        if (level < FeatureLevel.OLDEST_SERVED) {
            findings.add(Break.FEATURE_LEVEL, upgrade.text("summary"));
            return "Repeat the check at feature level %s.".formatted(FeatureLevel.OLDEST_SERVED);
        }
        int nodes = checkTopology(admin.get("/v1/status"), findings);
        return ("Nodes checked: %s. %s%n"
                        + "The check cannot see scripts, values or embedded nodes: read the breaks without a name in manual/changelog.md.")
                .formatted(
                        nodes,
                        findings.requiresAction()
                                ? "Take the steps under the first heading before you upgrade."
                                : "No finding stops the upgrade.");
    }

    /// @return the number of nodes
    private static int checkTopology(Json.Members status, Findings findings) {
        List<Json.Members> nodes =
                status.objects("datacenters").stream()
                        .flatMap(datacenter -> datacenter.objects("nodes").stream())
                        .toList();
        for (Json.Members node : nodes) {
            String liveness = node.text("status");
            String state = node.text("state");
            if (!liveness.equals("UP") || !state.equals("NORMAL")) {
                findings.add(
                        Break.TOPOLOGY,
                        "%s is %s and %s".formatted(node.text("address"), liveness, state));
            }
        }
        return nodes.size();
    }
}
