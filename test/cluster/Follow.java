import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Follows change feeds through the Java driver; `test_changes.py` describes what it prints.
public final class Follow {
    public static void main(String[] arguments) throws Exception {
        try (CqlSession session =
                Logins.builder(
                                arguments[0],
                                System.getenv("HELENUS_USERNAME"),
                                System.getenv("HELENUS_PASSWORD"),
                                System.getenv("SSL_CERTFILE"),
                                "",
                                "")
                        .withLocalDatacenter("dc1")
                        .build()) {
            ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
            for (String table : List.of("two.events", "three.events")) {
                List<Callable<Void>> consumers =
                        List.of(() -> follow(session, table, "prepared"), () -> follow(session, table, "plain"));
                for (Future<Void> consumer : threads.invokeAll(consumers)) {
                    consumer.get();
                }
            }
        }
    }

    private static Void follow(CqlSession session, String table, String mode) throws InterruptedException {
        String cql = "SELECT p, n, operation(), position() FROM CHANGES OF " + table + " SINCE ? WITH HEARTBEAT";
        PreparedStatement prepared = mode.equals("prepared") ? session.prepare(cql) : null;
        for (ByteBuffer position = null; ; Thread.sleep(50)) {
            Statement<?> poll = prepared == null ? SimpleStatement.newInstance(cql, position) : prepared.bind(position);
            try {
                for (Row row : session.execute(poll.setPageSize(3).setConsistencyLevel(DefaultConsistencyLevel.QUORUM))) {
                    if (position == null) {
                        System.out.println(table + " " + mode + " ready");
                    }
                    position = row.getByteBuffer("position");
                    if (row.getString("operation").equals("heartbeat")) {
                        continue;
                    }
                    if (row.getInt("p") < 0) {
                        return null;
                    }
                    System.out.println(
                            "%s %s %d %d %d"
                                    .formatted(table, mode, row.getInt("p"), row.getInt("n"), System.currentTimeMillis()));
                }
            } catch (QueryValidationException | ReadFailureException e) {
                throw e;
            } catch (DriverException e) {
                System.err.println(e);
            }
        }
    }
}
