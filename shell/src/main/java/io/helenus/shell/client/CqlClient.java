package io.helenus.shell.client;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.type.DataType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The shell's connection to one server. Used by one thread; interrupting that thread ends a wait for a response with
/// an InterruptedException.
public interface CqlClient extends AutoCloseable {
    /// The first page of the answer.
    ///
    /// @throws CqlException if the server refuses, or there is no answer
    Page execute(Request request) throws InterruptedException;

    /// The connection itself, for what sends more than a statement at a time.
    CqlSession session();

    /// The addresses of the nodes that have the rows of a token, the first of them first.
    ///
    /// @throws CqlException if there is no such keyspace or token
    List<String> replicas(String keyspace, String token) throws InterruptedException;

    /// The keyspace in use, its exact name.
    @Nullable String keyspace();

    int protocolVersion();

    @Override
    void close();

    /// One statement and how to run it.
    ///
    /// @param pageSize rows of a page, 0 for everything at once
    /// @param timeout shortens the session's request timeout; null keeps it
    record Request(
            String cql,
            ConsistencyLevel consistency,
            ConsistencyLevel serialConsistency,
            int pageSize,
            boolean tracing,
            @Nullable Duration timeout) {
        public Request(
                String cql,
                ConsistencyLevel consistency,
                ConsistencyLevel serialConsistency,
                int pageSize,
                boolean tracing) {
            this(cql, consistency, serialConsistency, pageSize, tracing, null);
        }

        public Request within(Duration limit) {
            return new Request(cql, consistency, serialConsistency, pageSize, tracing, limit);
        }
    }

    record Column(String keyspace, String table, String name, DataType type) {}

    /// Fetches what comes after a page.
    @FunctionalInterface
    interface NextPage {
        Page fetch() throws InterruptedException;
    }

    /// Some rows of an answer.
    ///
    /// @param tracingId null unless the statement was traced
    /// @param schemaInAgreement false after a schema change that not all nodes have seen
    /// @param next null if this is the last page
    record Page(
            List<Column> columns,
            List<List<@Nullable ByteBuffer>> rows,
            List<String> warnings,
            @Nullable UUID tracingId,
            boolean schemaInAgreement,
            @Nullable NextPage next) {
        public Page {
            columns = List.copyOf(columns);
            List<List<@Nullable ByteBuffer>> copy = new ArrayList<>(rows);
            rows = Collections.unmodifiableList(copy); // cells may be null
            warnings = List.copyOf(warnings);
        }

        /// Returns null after the last page.
        public @Nullable Page fetchNext() throws InterruptedException {
            return next == null ? null : next.fetch();
        }

        public int indexOf(String column) {
            for (int i = 0; i < columns.size(); i++) {
                if (columns.get(i).name().equals(column)) {
                    return i;
                }
            }
            return -1;
        }
    }
}
