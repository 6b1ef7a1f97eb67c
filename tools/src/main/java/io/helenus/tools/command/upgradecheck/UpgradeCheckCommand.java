package io.helenus.tools.command.upgradecheck;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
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
import io.helenus.tools.lib.client.CqlContact;
import io.helenus.tools.lib.client.DriverFailures;
import io.helenus.tools.lib.client.PagingOptions;
import io.helenus.tools.lib.client.Retries;
import io.helenus.tools.lib.roles.RoleReader;
import io.helenus.tools.lib.rows.Endpoint;
import io.helenus.tools.lib.scan.ScanLimits;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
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
            "Lists the breaks of this release that affect a running cluster of release 1.3, each with its upgrade step. It reads the settings of all nodes, the schema, the roles, and the statements that the nodes have run since they started. It changes nothing.",
            "With authentication, log in as a superuser. Exit codes: 0 nothing must be done before the upgrade, 1 something must, or the check has failed."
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
            description = "Leave out the findings that you have dealt with, such as open-node.")
    private Set<Break> ignored = new HashSet<>();

    @Option(
            names = "--json",
            description = "Print the findings as JSON, with all that they affect.")
    private boolean json;

    @Option(names = "--help", usageHelp = true, description = "Print this help.")
    boolean help;

    @Override
    public int run(List<String> arguments, Context context)
            throws UsageException, InterruptedException {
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
    private String checkCluster(CommandLine line, Findings findings)
            throws AdminFailure, InterruptedException {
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
        ClusterFacts cluster = ClusterFacts.read(admin, findings);
        new NodeChecks(cluster, findings).run(!files.isEmpty());
        checkWithCql(connection.cqlAddress(line, null, admin), security, cluster, findings);
        return ("Nodes of release 1.3 checked: %s. Recorded statements: %s. %s%n"
                        + "The check cannot see scripts, values, client clocks or embedded nodes: read the breaks without a name in manual/changelog.md.")
                .formatted(
                        cluster.nodes().size(),
                        cluster.statements().size(),
                        findings.requiresAction()
                                ? "Take the steps under the first heading before you upgrade."
                                : "No finding stops the upgrade.");
    }

    private static void checkWithCql(
            InetSocketAddress address,
            ClientSecurity security,
            ClusterFacts cluster,
            Findings findings)
            throws InterruptedException {
        try (CqlContact contact = CqlContact.connect(address, security)) {
            var pages = new PagingOptions(DefaultConsistencyLevel.ONE, new Retries(0, _ -> {}));
            Endpoint endpoint =
                    Endpoint.ofHelenus(contact.session(), security, pages, new ScanLimits());
            Catalog catalog = Catalog.read(endpoint, findings);
            new SchemaChecks(cluster, catalog, findings).run();
            new StatementChecks(cluster, catalog, findings).run();
            if (cluster.anyNode(NodeFacts::hasAuthenticator)) {
                new RoleChecks(
                                cluster,
                                catalog,
                                new RoleReader(endpoint, _ -> true).read(_ -> {}),
                                findings)
                        .run();
            }
        } catch (UnauthorizedException e) {
            findings.add(
                    Break.INCOMPLETE,
                    "the roles cannot be read; log in as a superuser: " + e.getMessage());
        } catch (DriverException e) {
            findings.add(
                    Break.INCOMPLETE,
                    "the schema or the roles cannot be read: " + DriverFailures.describe(e));
        } catch (IOException e) {
            findings.add(
                    Break.INCOMPLETE, "the schema and the roles cannot be read: " + e.getMessage());
        }
    }
}
