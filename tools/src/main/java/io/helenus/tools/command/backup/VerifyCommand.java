package io.helenus.tools.command.backup;

import io.helenus.engine.backup.BackupException;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.cli.ByteSize;
import io.helenus.tools.lib.output.ProgressReporter;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `helenus backup verify`.
@Command(
        name = "verify",
        description =
                "Read all objects of a backup and check their hashes. Exits with 1 if one is missing or damaged.")
final class VerifyCommand extends LocationAction {
    @Option(
            names = "--name",
            required = true,
            paramLabel = "NAME",
            converter = Name.class,
            description = "The backup.")
    private String name = "";

    @Option(
            names = "--quick",
            description = "Check only that the SSTables exist and have the right size.")
    private boolean quick;

    @Override
    int work(Backups backups) throws IOException, AdminFailure {
        Json.Members result;
        try (ProgressReporter _ =
                BackupProgress.report(err(), () -> backups.verifyProgress(name))) {
            result = backups.verify(name, quick);
        }
        List<String> problems = result.texts("problems");
        problems.forEach(out()::println);
        if (!problems.isEmpty()) {
            throw new BackupException(
                    "Backup '%s' has %s"
                            .formatted(name, count(problems.size(), "missing or damaged object")));
        }
        out().printf(
                        "Backup %s %s: %s, %s%n",
                        name,
                        quick ? "has all its objects" : "is intact",
                        count(result.whole("sstables"), "SSTable"),
                        ByteSize.text(result.whole("bytes")));
        return BackupTool.DONE;
    }
}
