package io.helenus.tools.command.backup;

import io.helenus.engine.backup.BackupException;
import io.helenus.engine.backup.BackupManifest;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.cli.ByteSize;
import io.helenus.tools.lib.output.TextTable;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `helenus backup list`.
@Command(name = "list", description = "List the backups of the location, the oldest first.")
final class ListCommand extends LocationAction {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            converter = Name.class,
            description = "List only this backup; fail if it does not exist.")
    private @Nullable String name;

    @Option(names = "--json", description = "Print JSON, with the details of each node.")
    private boolean json;

    @Override
    int work(Backups backups) throws IOException, AdminFailure {
        Json.Members all = backups.list();
        List<Json.Members> listed =
                all.objects("backups").stream()
                        .filter(backup -> name == null || backup.text("name").equals(name))
                        .toList();
        if (listed.isEmpty() && name != null) {
            throw new BackupException(
                    "There is no backup '%s' in %s".formatted(name, all.text("location")));
        }
        if (json) {
            out().println(all.put("backups", new Json.Items(List.copyOf(listed))).prettyText());
        } else if (listed.isEmpty()) {
            out().println("There are no backups in " + all.text("location"));
        } else {
            TextTable table = new TextTable("  ");
            table.row("Name", "State", "Taken", "Nodes", "Size", "Uploaded", "Cluster");
            listed.forEach(backup -> table.row(cells(backup)));
            table.print(out());
        }
        return BackupTool.DONE;
    }

    private static String[] cells(Json.Members backup) {
        String name = backup.text("name");
        String state = backup.text("state");
        String cluster = backup.text("cluster_name");
        if (!state.equals("complete")) {
            return new String[] {name, state, "-", "-", "-", "-", cluster};
        }
        BackupManifest manifest = BackupManifest.of(backup);
        int nodes = manifest.nodes().size();
        return new String[] {
            name,
            state,
            manifest.takenAt().truncatedTo(ChronoUnit.SECONDS).toString(),
            nodes + "/" + (nodes + manifest.missingNodes().size()),
            ByteSize.text(manifest.bytes()),
            ByteSize.text(manifest.uploadedBytes()),
            cluster
        };
    }
}
