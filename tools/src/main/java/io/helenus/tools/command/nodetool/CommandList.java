package io.helenus.tools.command.nodetool;

import io.helenus.engine.config.Feature;
import io.helenus.engine.server.admin.AdminCommand;
import io.helenus.engine.server.admin.AdminCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;

/// The commands of `nodetool`, in the order of its help.
final class CommandList implements AdminCommands {
    private final List<Supplier<CommandLine>> entries = new ArrayList<>();

    private CommandList() {}

    /// The parser for the tool with all its commands.
    static CommandLine parser(NodeTool tool) {
        CommandList commands = new CommandList();
        NodeCommands.addIdentity(commands);
        RingCommands.addTo(commands);
        commands.add(NodeCommands.GossipInfo.class);
        ProcessCommands.addTo(commands);
        NodeCommands.addActivity(commands);
        commands.add(ProcessCommands.StopDaemon.class);
        commands.add(ProcessCommands.SafeStop.class);
        commands.add(MembershipCommands.Decommission.class);
        commands.add(MembershipCommands.RemoveNode.class);
        TopologyCommands.addTo(commands);
        RebuildCommands.addTo(commands);
        commands.add(RepairCommand.class);
        RepairStatusCommands.addTo(commands);
        commands.add(ViewCheckCommand.class);
        commands.add(GuardrailCommands.Get.class);
        commands.add(GuardrailCommands.Set.class);
        HintCommands.addTo(commands);
        LimitCommands.addTo(commands);
        NodeCommands.addNativeTransport(commands);
        SnapshotCommands.addTo(commands);
        CompactionCommands.addTo(commands);
        SSTableCommands.addTo(commands);
        DamageCommands.addTo(commands);
        EncryptionCommands.addTo(commands);
        TableCommands.addTo(commands);
        commands.add(ViewCommands.ViewBuildStatus.class);
        MetricsCommands.addTo(commands);
        commands.add(RegistryCommand.class);
        commands.add(TasksCommand.class);
        commands.add(MessageCommands.NetStats.class);
        commands.add(MetricsCommands.TopPartitions.class);
        LoggingCommands.addTo(commands);
        commands.add(ReloadSslCommand.class);
        AuditCommands.addTo(commands);
        RoleCommands.addTo(commands);
        TracingCommands.addTo(commands);
        Feature.all().forEach(feature -> feature.addCommands(commands));

        CommandLine line = new CommandLine(tool);
        commands.entries.forEach(entry -> line.addSubcommand(entry.get()));
        return line;
    }

    /// Adds a command that has options, checks its arguments or sends several requests.
    void add(Class<? extends NodeAction> annotated) {
        entries.add(() -> new CommandLine(annotated));
    }

    @Override
    public AdminCommand add(String method, String name, String path, String... help) {
        AdminCommand command = new AdminCommand();
        RouteAction action = new RouteAction(method, path, command);
        entries.add(() -> new CommandLine(action.newSpec(name, help)));
        return command;
    }
}
