package io.helenus.shell.copy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import io.helenus.shell.client.ClientHolder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One COPY command.
///
/// @param keyspace the exact name, as are the names of the table and the columns
/// @param columns in the order of the file; empty for all
/// @param file null for standard input or output; for an import, a comma-separated list that may have wildcards
/// @param options by lower-case name, known ([CopyOption]) or not: those of the configuration files, overridden by
///     those of the command
/// @param connection the shell's
public record CopyRequest(
        boolean isImport,
        String keyspace,
        String table,
        List<String> columns,
        @Nullable String file,
        Map<String, String> options,
        ClientHolder connection,
        ConsistencyLevel consistency) {
    public CopyRequest {
        columns = List.copyOf(columns);
        options = Map.copyOf(options);
    }

    public CqlSession session() {
        return connection.client().session();
    }
}
