package io.helenus.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.helenus.engine.schema.ddl.DdlSession;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// A schema change, and the search for its differences, visit only what has changed.
final class SchemaDifferenceTest {
    private static final String ONE_REPLICA =
            " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}";

    private static void run(DdlSession session, String... statements) {
        for (String statement : statements) {
            assertThat(session.run(statement).getLast()).doesNotStartWith("ERROR");
        }
    }

    private static long allocatedByChanges(int others) {
        DdlSession session = new DdlSession();
        run(session, "CREATE KEYSPACE ks" + ONE_REPLICA);
        for (int i = 0; i < others; i++) {
            run(
                    session,
                    "CREATE KEYSPACE s" + i + ONE_REPLICA,
                    "CREATE TABLE ks.t" + i + " (k int PRIMARY KEY)");
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long begin = threads.getCurrentThreadAllocatedBytes();
        for (String statement :
                List.of(
                        "CREATE TYPE ks.a (x int)",
                        "ALTER TYPE ks.a ADD y int",
                        "DROP TYPE ks.a")) {
            Schema before = session.schema();
            run(session, statement);
            assertThat(SchemaChange.between(before, session.schema())).hasSize(1);
            assertThat(session.schema().hasSameGroups(before)).isTrue();
        }
        return threads.getCurrentThreadAllocatedBytes() - begin;
    }

    @Test
    void aChangeCostsTheSameAmongManyKeyspacesAndTables() {
        long _ = allocatedByChanges(30); // loads classes
        assertThat(allocatedByChanges(600)).isLessThan(2 * allocatedByChanges(30));
    }

    @Test
    void theUsersOfATypeFollowTheColumns() {
        DdlSession session = new DdlSession();
        run(
                session,
                "CREATE KEYSPACE ks" + ONE_REPLICA,
                "CREATE TYPE ks.a (x int)",
                "CREATE TYPE ks.b (x frozen<a>)",
                "CREATE TABLE ks.nested (k int PRIMARY KEY, v list<frozen<b>>)",
                "CREATE TABLE ks.added (k int PRIMARY KEY)",
                "ALTER TABLE ks.added ADD v frozen<a>",
                "CREATE TABLE ks.removed (k int PRIMARY KEY, v frozen<a>)",
                "ALTER TABLE ks.removed DROP v",
                "CREATE TABLE ks.dropped (k int PRIMARY KEY, v frozen<a>)",
                "DROP TABLE ks.dropped",
                "CREATE TYPE ks.c (x int)",
                "ALTER TYPE ks.b ADD y frozen<c>");
        KeyspaceSchema keyspace = Objects.requireNonNull(session.schema().keyspace("ks"));
        assertThat(keyspace.tablesUsing("a"))
                .map(TableSchema::name)
                .containsExactly("added", "nested");
        assertThat(keyspace.tablesUsing("c")).map(TableSchema::name).containsExactly("nested");
    }

    @Test
    void groupsDifferWhenAKeyspaceIsCreatedAlteredOrDropped() {
        DdlSession session = new DdlSession();
        for (String statement :
                List.of(
                        "CREATE KEYSPACE ks" + ONE_REPLICA,
                        "ALTER KEYSPACE ks" + ONE_REPLICA.replace('1', '2'),
                        "DROP KEYSPACE ks")) {
            Schema before = session.schema();
            run(session, statement);
            assertThat(session.schema().hasSameGroups(before)).as(statement).isFalse();
        }
    }
}
