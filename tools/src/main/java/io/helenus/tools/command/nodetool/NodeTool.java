package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.command.nodetool.compat.CassandraCommands;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.admin.ConnectionOptions;
import io.helenus.tools.lib.output.EscapingWriter;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/// `helenus node`, also called `nodetool`.
@Command(
        name = "helenus node",
        description = "Administers a running node, as Cassandra's nodetool does.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            CommandLine.HelpCommand.class,
            NodeCommands.Version.class,
            NodeCommands.ShowInfo.class,
            RingCommands.Status.class,
            RingCommands.Ring.class,
            RingCommands.DescribeCluster.class,
            RingCommands.DescribeRing.class,
            RingCommands.GetEndpoints.class,
            NodeCommands.GossipInfo.class,
            ProcessCommands.StatusGossip.class,
            ProcessCommands.EnableGossip.class,
            ProcessCommands.DisableGossip.class,
            ProcessCommands.FailureDetector.class,
            ProcessCommands.GetSeeds.class,
            ProcessCommands.GcStats.class,
            NodeCommands.ClientStats.class,
            NodeCommands.Flush.class,
            NodeCommands.Drain.class,
            ProcessCommands.StopDaemon.class,
            MembershipCommands.Decommission.class,
            MembershipCommands.RemoveNode.class,
            TopologyCommands.Move.class,
            TopologyCommands.Assassinate.class,
            TopologyCommands.AbortBootstrap.class,
            TopologyCommands.AbortDecommission.class,
            TopologyCommands.AbortMove.class,
            TopologyCommands.RecoverMetadata.class,
            RebuildCommands.Rebuild.class,
            RebuildCommands.AbortRebuild.class,
            RepairCommand.class,
            RepairStatusCommands.Status.class,
            RepairStatusCommands.Enable.class,
            RepairStatusCommands.Disable.class,
            ViewCheckCommand.class,
            GuardrailCommands.Get.class,
            GuardrailCommands.Set.class,
            HintCommands.StatusHandoff.class,
            HintCommands.EnableHandoff.class,
            HintCommands.DisableHandoff.class,
            HintCommands.EnableHintsForDc.class,
            HintCommands.DisableHintsForDc.class,
            HintCommands.PauseHandoff.class,
            HintCommands.ResumeHandoff.class,
            HintCommands.SetThrottle.class,
            HintCommands.GetWindow.class,
            HintCommands.SetWindow.class,
            HintCommands.TruncateHints.class,
            HintCommands.ListPendingHints.class,
            LimitCommands.GetTimeout.class,
            LimitCommands.SetTimeout.class,
            LimitCommands.GetStreamThroughput.class,
            LimitCommands.GetInterDcStreamThroughput.class,
            LimitCommands.SetStreamThroughput.class,
            NodeCommands.StatusBinary.class,
            NodeCommands.EnableBinary.class,
            NodeCommands.DisableBinary.class,
            SnapshotCommands.Snapshot.class,
            SnapshotCommands.ListSnapshots.class,
            SnapshotCommands.ClearSnapshot.class,
            SnapshotCommands.Refresh.class,
            SnapshotCommands.Import.class,
            SnapshotCommands.Discard.class,
            SnapshotCommands.StatusBackup.class,
            SnapshotCommands.EnableBackup.class,
            SnapshotCommands.DisableBackup.class,
            CompactionCommands.Compact.class,
            CompactionCommands.GarbageCollect.class,
            CompactionCommands.Cleanup.class,
            CompactionCommands.CompactionStats.class,
            CompactionCommands.CompactionHistory.class,
            CompactionCommands.Stop.class,
            CompactionCommands.EnableAutoCompaction.class,
            CompactionCommands.DisableAutoCompaction.class,
            CompactionCommands.StatusAutoCompaction.class,
            CompactionCommands.GetCompactionThroughput.class,
            CompactionCommands.SetCompactionThroughput.class,
            CompactionCommands.GetConcurrentCompactors.class,
            CompactionCommands.SetConcurrentCompactors.class,
            CompactionCommands.GetCompactionThreshold.class,
            SSTableCommands.Verify.class,
            SSTableCommands.Scrub.class,
            SSTableCommands.Upgrade.class,
            SSTableCommands.Recompress.class,
            SSTableCommands.GetSSTables.class,
            SSTableCommands.DataPaths.class,
            SSTableCommands.ColdStatus.class,
            SSTableCommands.MoveCold.class,
            DamageCommands.Damaged.class,
            DamageCommands.Recheck.class,
            EncryptionCommands.Status.class,
            EncryptionCommands.Reencrypt.class,
            TableCommands.TableStats.class,
            TableCommands.RebuildIndex.class,
            ViewCommands.ViewBuildStatus.class,
            MetricsCommands.TableHistograms.class,
            MetricsCommands.ProxyHistograms.class,
            MetricsCommands.TpStats.class,
            RegistryCommand.class,
            TasksCommand.class,
            MessageCommands.NetStats.class,
            MetricsCommands.TopPartitions.class,
            LoggingCommands.GetLoggingLevels.class,
            LoggingCommands.SetLoggingLevel.class,
            ReloadSslCommand.class,
            AuditCommands.EnableAuditLog.class,
            AuditCommands.DisableAuditLog.class,
            AuditCommands.GetAuditLog.class,
            RoleCommands.ListCidrGroups.class,
            RoleCommands.UpdateCidrGroup.class,
            RoleCommands.DropCidrGroup.class,
            RoleCommands.GetCidrGroupsOfIp.class,
            TracingCommands.GetTraceProbability.class,
            TracingCommands.SetTraceProbability.class
        })
public final class NodeTool implements Runnable {
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "--help", usageHelp = true, description = "Print this help.")
    boolean help;

    @Spec private CommandSpec spec = CommandSpec.create();

    AdminClient client() {
        return connection.client(spec.commandLine());
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }

    /// Runs a command line.
    ///
    /// @return the exit code: 0 done, 1 the work failed, 2 the command line was wrong
    public static int run(List<String> arguments, PrintWriter out, PrintWriter err) {
        NodeTool tool = new NodeTool();
        CommandLine line = new CommandLine(tool).setUnmatchedOptionsArePositionalParams(false);
        CassandraCommands cassandra = new CassandraCommands(line, tool::contactNode);
        return line.setOut(new EscapingWriter(out))
                .setErr(new EscapingWriter(err))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setExecutionStrategy(parsed -> execute(parsed, cassandra))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    if (failure instanceof AdminFailure) {
                        err.println(
                                "nodetool: "
                                        + ControlCharacters.escape(
                                                String.valueOf(failure.getMessage())));
                        err.flush();
                        return FAILED;
                    }
                    throw failure;
                })
                .setParameterExceptionHandler((wrong, _) -> {
                    err.println("nodetool: " + text(wrong));
                    err.println("See 'helenus node help' or 'helenus node help COMMAND'.");
                    err.flush();
                    return WRONG_USAGE;
                })
                .execute(ConnectionOptions.hoist(arguments, line).toArray(String[]::new));
    }

    private int contactNode() throws AdminFailure {
        Json.Members _ = client().get("/v1/version");
        return 0;
    }

    private static int execute(ParseResult parsed, CassandraCommands cassandra) {
        Integer help = CommandLine.executeHelpRequest(parsed);
        if (help != null) {
            return help;
        }
        PrintWriter err = parsed.commandSpec().commandLine().getErr();
        boolean mayRun =
                !parsed.hasSubcommand()
                        || cassandra.check(
                                parsed.subcommand(), text -> err.println("nodetool: " + text));
        err.flush();
        return mayRun ? new CommandLine.RunLast().execute(parsed) : FAILED;
    }

    private static String text(ParameterException wrong) {
        if (wrong instanceof CommandLine.UnmatchedArgumentException unmatched
                && unmatched.getCommandLine().getParent() == null
                && !unmatched.isUnknownOption()) {
            return "there is no command '%s'".formatted(unmatched.getUnmatched().getFirst());
        }
        return String.valueOf(wrong.getMessage());
    }
}
