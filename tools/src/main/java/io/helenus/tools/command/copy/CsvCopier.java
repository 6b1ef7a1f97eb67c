package io.helenus.tools.command.copy;

import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.shell.copy.CopyConsole;
import io.helenus.shell.copy.CopyRequest;
import io.helenus.shell.copy.TableCopier;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The implementation of COPY, which the shell loads as a service.
public final class CsvCopier implements TableCopier {
    @Override
    public void copy(CopyRequest request, CopyConsole console) throws InterruptedException {
        try {
            CopyOptions options = new CopyOptions(request.options(), request.isImport());
            CopyTable table =
                    CopyTable.load(request.session(), request.keyspace(), request.table());
            List<CopyColumn> columns =
                    table.columns(
                            request.columns(),
                            request.isImport() ? options.columnsSkipped : Set.of());
            if (request.isImport()) {
                new ImportTask(request, console, options, table, columns).run();
            } else {
                new ExportTask(request, console, options, table, columns).run();
            }
        } catch (CopyFailure | IllegalArgumentException e) {
            console.error(String.valueOf(e.getMessage()));
        } catch (DriverException e) {
            console.error(console.explain(e));
        } catch (IOException e) {
            boolean isNameOnly = e instanceof FileSystemException || e.getMessage() == null;
            console.error("COPY failed: " + (isNameOnly ? e : e.getMessage()));
        }
    }

    /// What a COPY begins with.
    static void greet(CopyConsole console, CopyTable table, List<CopyColumn> columns) {
        console.say("");
        console.say(
                "Starting copy of %s.%s with columns [%s]."
                        .formatted(
                                table.keyspace(),
                                table.name(),
                                columns.stream()
                                        .map(CopyColumn::name)
                                        .collect(Collectors.joining(", "))));
    }
}
