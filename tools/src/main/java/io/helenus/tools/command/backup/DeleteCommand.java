package io.helenus.tools.command.backup;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.cli.ByteSize;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `helenus backup delete`.
@Command(
        name = "delete",
        description = "Delete a backup, and the SSTables that nothing else needs.")
final class DeleteCommand extends LocationAction {
    @Option(
            names = "--name",
            required = true,
            paramLabel = "NAME",
            converter = Name.class,
            description = "The backup.")
    private String name = "";

    @Option(
            names = "--force",
            description = "Delete it even if it is incomplete, which cancels it if it is running.")
    private boolean force;

    @Override
    int work(Backups backups) throws IOException, AdminFailure {
        Json.Members result = backups.delete(name, force);
        out().printf(
                        "Deleted backup %s; freed %s, %s%n",
                        name,
                        count(result.whole("deleted_sstables"), "SSTable"),
                        ByteSize.text(result.whole("deleted_bytes")));
        return BackupTool.DONE;
    }
}
