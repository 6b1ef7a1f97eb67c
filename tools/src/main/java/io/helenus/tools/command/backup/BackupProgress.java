package io.helenus.tools.command.backup;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.cli.ByteSize;
import io.helenus.tools.lib.output.ProgressReporter;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Supplier;

/// Formats the progress of a backup, a verification or a restore.
final class BackupProgress {
    private BackupProgress() {}

    /// @param source gives `done_bytes`, `total_bytes`, and perhaps the `state` of all `nodes`
    static ProgressReporter report(PrintWriter err, Supplier<Json.Members> source) {
        long startNanos = System.nanoTime();
        return ProgressReporter.terminalOrLog(err, () -> text(source.get(), startNanos));
    }

    private static String text(Json.Members progress, long startNanos) {
        long done = progress.whole("done_bytes");
        long total = progress.whole("total_bytes");
        List<Json.Members> nodes = progress.objects("nodes");
        long running = nodes.stream().filter(node -> node.text("state").equals("running")).count();
        return "%s of %s%s%s"
                .formatted(
                        ProgressReporter.bar(Math.min(done, total), total),
                        ByteSize.text(total),
                        nodes.isEmpty()
                                ? ""
                                : ", %s of %s nodes running".formatted(running, nodes.size()),
                        ProgressReporter.left(done, total, startNanos));
    }
}
