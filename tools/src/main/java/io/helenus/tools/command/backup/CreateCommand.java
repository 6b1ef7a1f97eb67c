package io.helenus.tools.command.backup;

import io.helenus.engine.backup.BackupHeader;
import io.helenus.engine.backup.BackupManifest;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.cli.ByteSize;
import io.helenus.tools.lib.output.ProgressReporter;
import java.io.PrintWriter;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `helenus backup create`.
@Command(
        name = "create",
        description =
                "Back up all nodes, with schema and roles. The backup continues if this command is"
                        + " interrupted. Repeat it with the same name to follow the backup, or to resume"
                        + " one that has failed.")
final class CreateCommand extends BackupAction {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            converter = Name.class,
            description = "The backup's name (default: backup- and the time in UTC).")
    private String name = BackupHeader.nameAt("backup", Instant.now());

    @Override
    public Integer call() throws AdminFailure {
        RemoteBackups backups = new RemoteBackups(admin(security()));
        out().printf("Backing up to %s as %s%n", backups.location(), name).flush();
        BackupManifest manifest;
        try (ProgressReporter _ =
                BackupProgress.report(err(), () -> backups.progress("create", name))) {
            manifest = BackupManifest.of(backups.create(name));
        }
        out().printf(
                        "Backup %s is complete: %s, %s, %s; uploaded %s%n",
                        name,
                        count(manifest.nodes().size(), "node"),
                        count(manifest.sstables(), "SSTable"),
                        ByteSize.text(manifest.bytes()),
                        ByteSize.text(manifest.uploadedBytes()));
        printMissingNodes(manifest, out());
        return BackupTool.DONE;
    }

    static void printMissingNodes(BackupManifest manifest, PrintWriter out) {
        for (BackupManifest.MissingNode node : manifest.missingNodes()) {
            out.printf("Node %s was left out of the backup: %s%n", node.address(), node.reason());
        }
        if (!manifest.missingNodes().isEmpty()) {
            out.printf(
                    "The backup has at least %s of every token range. It lacks writes that only the nodes left out had.%n",
                    count(manifest.replicasMin(), "replica"));
        }
    }
}
