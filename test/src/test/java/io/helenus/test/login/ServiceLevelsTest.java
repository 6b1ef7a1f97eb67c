package io.helenus.test.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.data.CqlDuration;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.helenus.test.node.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The statements about service levels, and their quotas, as the Java driver sees them.
@Tag("ci")
class ServiceLevelsTest {
    private static final String[] SETTINGS = {
        "authenticator=PasswordAuthenticator",
        "authorizer=CassandraAuthorizer",
        "audit_logging_options.enabled=true",
        "audit_logging_options.included_categories=DCL"
    };

    @TempDir Path directory;

    @Test
    void levelsAreInheritedEnforcedAuditedAndSurviveARestart() throws Exception {
        try (ServerProgram node = ServerProgram.startAlone(directory, SETTINGS)) {
            String password = Files.readString(node.data().resolve("superuser-password")).strip();
            try (CqlSession admin = as(node, "cassandra", password)) {
                define(admin);
                checkInvalid(admin);
            }
            assertThat(node.terminate()).isZero();
            assertThat(auditLog(node))
                    .contains(
                            "CREATE_SERVICE_LEVEL", "ALTER_SERVICE_LEVEL", "ATTACH_SERVICE_LEVEL");

            node.start(SETTINGS);
            node.awaitReady();
            try (CqlSession admin = as(node, "cassandra", password);
                    CqlSession app = as(node, "app", "open-sesame")) {
                checkListings(admin, app);
                checkUsingTimeout(app);
                checkQuota(admin, app);
                checkRemoval(admin);
            }
        }
    }

    private static CqlSession as(ServerProgram node, String role, String password) {
        return Logins.at(node.client()).withAuthCredentials(role, password).build();
    }

    private static String auditLog(ServerProgram node) throws IOException {
        try (Stream<Path> files = Files.list(node.data().resolve("audit"))) {
            StringBuilder text = new StringBuilder();
            for (Path file : files.toList()) {
                text.append(Files.readString(file));
            }
            return text.toString();
        }
    }

    private static List<String> rows(CqlSession session, String statement) {
        return session.execute(statement).all().stream()
                .map(row ->
                        IntStream.range(0, row.size())
                                .mapToObj(i -> String.valueOf(row.getObject(i)))
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    private static void define(CqlSession admin) {
        Stream.of(
                        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                        "CREATE TABLE ks.t (level int PRIMARY KEY, timeout int)",
                        "CREATE USER service",
                        "CREATE ROLE app WITH LOGIN = true AND PASSWORD = 'open-sesame'",
                        "GRANT service TO app",
                        "GRANT ALL ON KEYSPACE ks TO app",
                        "CREATE SERVICE LEVEL olap WITH shares = 100 AND timeout = 2h AND workload_type = 'batch'",
                        "CREATE SERVICE LEVEL IF NOT EXISTS olap WITH shares = 1",
                        "CREATE SERVICE_LEVEL oltp WITH shares = 5",
                        "ALTER SERVICE LEVEL oltp WITH timeout = 1h AND shares = NULL",
                        "ATTACH SERVICE LEVEL olap TO service",
                        "ATTACH SERVICE LEVEL oltp TO app")
                .forEach(admin::execute);
    }

    private static void checkInvalid(CqlSession admin) {
        String alter = "ALTER SERVICE LEVEL olap WITH ";
        assertInvalid(admin, "CREATE SERVICE LEVEL olap", "olap already exists");
        assertInvalid(admin, "CREATE SERVICE LEVEL default", "'default' is reserved");
        assertInvalid(admin, "DROP SERVICE LEVEL none", "Service level none doesn't exist");
        assertInvalid(admin, "ATTACH SERVICE LEVEL olap TO nobody", "nobody> doesn't exist");
        assertInvalid(admin, alter + "shares = 1001", "an integer from 1 to 1000");
        assertInvalid(admin, alter + "timeout = 5", "a duration such as 500ms");
        assertInvalid(admin, alter + "timeout = 1500us", "whole number of milliseconds");
        assertInvalid(admin, alter + "workload_type = 'x'", "'interactive', 'batch'");
        assertInvalid(admin, "SELECT * FROM ks.t USING TIMEOUT 0ms", "from 1ms to 24h");
        assertInvalid(
                admin,
                "BEGIN BATCH DELETE FROM ks.t USING TIMEOUT 1s WHERE level = 1 APPLY BATCH",
                "must be set on the BATCH");
    }

    private static void assertInvalid(CqlSession session, String statement, String message) {
        assertThatThrownBy(() -> session.execute(statement))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessageContaining(message);
    }

    private static void checkListings(CqlSession admin, CqlSession app) {
        assertThat(rows(admin, "LIST ALL SERVICE LEVELS"))
                .containsExactly(
                        "olap 2h batch 100 null null null",
                        "oltp 1h unspecified 1000 null null null");
        assertThat(rows(app, "LIST ATTACHED SERVICE LEVEL OF app")).containsExactly("app oltp");
        assertThat(rows(app, "LIST EFFECTIVE SERVICE LEVEL OF app"))
                .containsExactly("workload_type olap batch", "timeout oltp 1h", "shares olap 100");
        for (String forbidden :
                List.of(
                        "DETACH SERVICE LEVEL FROM app",
                        "LIST ALL SERVICE LEVELS",
                        "LIST ALL ATTACHED SERVICE LEVELS",
                        "LIST EFFECTIVE SERVICE LEVEL OF cassandra")) {
            assertThatThrownBy(() -> app.execute(forbidden))
                    .isInstanceOf(UnauthorizedException.class);
        }
    }

    private static void checkUsingTimeout(CqlSession app) {
        PreparedStatement update =
                app.prepare("UPDATE ks.t USING TIMEOUT ? SET timeout = ? WHERE level = 1");
        app.execute(update.bind(CqlDuration.from("1h"), 2));
        app.execute(update.bind().setInt(1, 3));
        assertThatThrownBy(() -> app.execute(update.bind(null, 4)))
                .hasMessage("Invalid null value of timeout");
        assertThat(rows(app, "SELECT * FROM ks.t USING TIMEOUT 1h")).containsExactly("1 3");
    }

    /// A rejection comes as soon as the client is faster than one request per second.
    private static void checkQuota(CqlSession admin, CqlSession app) {
        admin.execute(
                "ALTER SERVICE LEVEL olap WITH requests_per_second = 1 AND burst_seconds = 1");
        Throwable rejection =
                IntStream.range(0, 1_000)
                        .mapToObj(_ -> catchThrowable(() -> app.execute("SELECT * FROM ks.t")))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow();
        assertThat(rejection).hasMessageContaining("olap has exceeded its quota of 1 requests");
        assertThat(rows(app, "SELECT key FROM system.local")).containsExactly("local");
        assertThat(rows(admin, "SELECT * FROM ks.t")).hasSize(1);
    }

    private static void checkRemoval(CqlSession admin) {
        admin.execute("DROP ROLE service");
        assertThat(rows(admin, "LIST ALL ATTACHED SERVICE LEVELS")).containsExactly("app oltp");
        admin.execute("DROP SERVICE LEVEL oltp");
        admin.execute("DETACH SERVICE LEVEL FROM app");
        assertThat(rows(admin, "LIST EFFECTIVE SERVICE LEVEL OF app"))
                .containsExactly("workload_type default unspecified", "shares default 1000");
    }
}
