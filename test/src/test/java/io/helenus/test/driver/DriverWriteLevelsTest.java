package io.helenus.test.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Consistency levels of batches and of conditional writes, where each row has one copy.
@ExtendWith(SharedServer.Extension.class)
@Tag("ci")
final class DriverWriteLevelsTest {
    private CqlSession session;
    private String table;

    @BeforeEach
    void create(SharedServer server) {
        session = server.session(Wire.V5);
        table = server.keyspace() + ".levels";
        session.execute("DROP TABLE IF EXISTS " + table);
        session.execute("CREATE TABLE %s (k int PRIMARY KEY, v int)".formatted(table));
        session.execute("INSERT INTO %s (k, v) VALUES (1, 1)".formatted(table));
    }

    private SimpleStatement update(int to, String condition, ConsistencyLevel level) {
        return SimpleStatement.newInstance(
                        "UPDATE %s SET v = %d WHERE k = 1 %s".formatted(table, to, condition))
                .setConsistencyLevel(level);
    }

    private int value() {
        return session.execute("SELECT v FROM " + table).all().getFirst().getInt("v");
    }

    @Test
    void batchesAreWrittenAtSerialLevels() {
        SimpleStatement alone = update(2, "", ConsistencyLevel.SERIAL);
        session.execute(
                BatchStatement.newInstance(DefaultBatchType.LOGGED, alone)
                        .setConsistencyLevel(ConsistencyLevel.SERIAL));
        assertThat(value()).isEqualTo(2);
        session.execute(
                BatchStatement.newInstance(
                                DefaultBatchType.UNLOGGED,
                                update(3, "", ConsistencyLevel.LOCAL_SERIAL))
                        .setConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL));
        assertThat(value()).isEqualTo(3);
        assertThatThrownBy(() -> session.execute(alone))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage("You must use conditional updates for serializable writes");
    }

    /// Nothing is to be written then.
    @Test
    void aConditionThatDoesNotHoldIsAnsweredWhereItsWriteWouldFail() {
        ResultSet answer = session.execute(update(2, "IF v = 7", ConsistencyLevel.TWO));
        assertThat(answer.wasApplied()).isFalse();
        assertThatThrownBy(() -> session.execute(update(2, "IF v = 1", ConsistencyLevel.TWO)))
                .isInstanceOfSatisfying(
                        AllNodesFailedException.class,
                        e ->
                                assertThat(e.getAllErrors().values().iterator().next())
                                        .first()
                                        .isInstanceOf(UnavailableException.class));
        assertThat(value()).isEqualTo(1);
    }

    @Test
    void conditionalWritesAreNotCommittedInEachDatacenterWhereRowsAreNotPlacedByThem() {
        assertThatThrownBy(
                        () -> session.execute(update(2, "IF v = 1", ConsistencyLevel.EACH_QUORUM)))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage(
                        "consistency level EACH_QUORUM not compatible with replication strategy (org.apache.cassandra.locator.SimpleStrategy)");
    }
}
