package io.helenus.tools.backup;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.tools.bulk.CqlContact;
import io.helenus.tools.client.DriverFailures;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Collections;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The CQL session of a restore.
///
/// @param warnings receives those of the server
record TargetCluster(CqlContact contact, PrintWriter warnings) {

    /// The same session without warnings.
    TargetCluster quiet() {
        return new TargetCluster(contact, new PrintWriter(Writer.nullWriter()));
    }

    /// @return the server's reason if it rejects the statement, otherwise null
    /// @throws IOException if the cluster is unavailable
    @Nullable String tryExecute(String cql) throws IOException {
        try {
            for (String warning : contact.session().execute(cql).getExecutionInfo().getWarnings()) {
                warnings.println("Warning: " + warning);
            }
            return null;
        } catch (QueryValidationException e) {
            return DriverFailures.describe(e);
        } catch (DriverException e) {
            throw new IOException(DriverFailures.describe(e), e);
        }
    }

    boolean has(KeyspaceSchema keyspace) throws IOException {
        return hasRow(
                "SELECT keyspace_name FROM system_schema.keyspaces WHERE keyspace_name = ?",
                keyspace.name());
    }

    boolean has(TableSchema table) throws IOException {
        return hasRow(
                "SELECT id FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?",
                table.keyspace(),
                table.name());
    }

    boolean hasGracePeriod(TableSchema table, int seconds) throws IOException {
        return hasRow(
                "SELECT id FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ? AND gc_grace_seconds = ? ALLOW FILTERING",
                table.keyspace(),
                table.name(),
                seconds);
    }

    private boolean hasRow(String query, Object... values) throws IOException {
        try {
            return contact.session().execute(query, values).one() != null;
        } catch (DriverException e) {
            throw new IOException(DriverFailures.describe(e), e);
        }
    }

    /// The lowest host id, which tells one cluster from another.
    UUID identity() {
        return Collections.min(contact.session().getMetadata().getNodes().keySet());
    }
}
