package io.helenus.tools.lib.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import io.helenus.engine.Helenus;
import io.helenus.shell.ClientSecurity;
import io.helenus.tools.lib.client.DriverSessions;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `--create-schema`, with the connection lost at each of its statements.
@Tag("ci")
class SchemaCreatorTest {
    private static final String SCHEMA =
            """
            CREATE TABLE IF NOT EXISTS ks.t (k int PRIMARY KEY, v int, gone int, again int);
            ALTER TABLE ks.t DROP gone USING TIMESTAMP 10;
            ALTER TABLE ks.t DROP again USING TIMESTAMP 20;
            ALTER TABLE ks.t ADD again int;
            CREATE INDEX by_v ON ks.t (v);
            CREATE MATERIALIZED VIEW ks.m AS SELECT k, v FROM ks.t WHERE k IS NOT NULL AND v IS NOT NULL PRIMARY KEY (v, k);
            """;

    @Test
    void theNextRunCompletesAnInterruptedOne(@TempDir Path root) throws IOException {
        Path files =
                Files.createDirectories(
                        root.resolve("source/ks/t-" + "0".repeat(32) + "/snapshots/s"));
        Files.createFile(files.resolve("nb-1-big-Data.db"));
        Files.writeString(files.resolve(SchemaFile.NAME), SCHEMA);
        SourceTable table =
                SourceScanner.scan(
                                List.of(files),
                                new SourceScanner.Selection(null, null, null, false),
                                _ -> {})
                        .getFirst();
        try (Helenus node =
                        Helenus.embedded()
                                .dataDirectory(root.resolve("node"))
                                .nativeAddress(
                                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                                .set("auto_snapshot", "false")
                                .set("materialized_views_enabled", "true")
                                .start();
                CqlSession session =
                        DriverSessions.connect(
                                node.nativeAddress().orElseThrow(),
                                new ClientSecurity(null, null, null),
                                Duration.ofMinutes(1))) {
            create(session, table);
            String complete = describe(node);
            assertThat(complete).contains("by_v", "VIEW ks.m", "again int");

            for (String step :
                    List.of("DROP gone", "DROP again", "ADD again", "CREATE INDEX", "VIEW")) {
                session.execute("DROP KEYSPACE ks");
                assertThatThrownBy(() -> create(lostAt(step, session), table))
                        .hasMessageContaining("cannot create ks.t");
                create(session, table);
                assertThat(describe(node)).as(step).isEqualTo(complete);
            }
        }
    }

    private static void create(CqlSession session, SourceTable table) throws IOException {
        new SchemaCreator(session, null, _ -> {}).create(table);
    }

    private static String describe(Helenus node) {
        return node.session().execute("DESCRIBE ks").rows().toString();
    }

    private static CqlSession lostAt(String step, CqlSession session) {
        AtomicBoolean isLost = new AtomicBoolean();
        return (CqlSession)
                Proxy.newProxyInstance(
                        CqlSession.class.getClassLoader(),
                        new Class<?>[] {CqlSession.class},
                        (_, method, arguments) -> {
                            if (isLost.get()
                                    || (arguments != null
                                            && arguments[0].toString().contains(step))) {
                                isLost.set(true);
                                throw new DriverTimeoutException("lost");
                            }
                            return method.invoke(session, arguments);
                        });
    }
}
