import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.time.TimestampGenerator;
import com.datastax.oss.driver.internal.core.time.Clock;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Writes through the Java driver with a wrong clock; `client_clocks.py` describes its input and output.
public final class WrongClock {
    private static volatile long offsetMicros;

    public static void main(String[] arguments) throws Exception {
        CqlSession session = null;
        PreparedStatement update = null;
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            if (line.equals("connect")) {
                if (session != null) {
                    session.close();
                }
                session = connect(arguments[0]);
                update =
                        session.prepare(
                                SimpleStatement.newInstance("UPDATE ks.turns SET v = ? WHERE k = ?")
                                        .setConsistencyLevel(DefaultConsistencyLevel.QUORUM));
                IO.println("connected");
                continue;
            }
            long[] fields = Stream.of(line.split(" ")).mapToLong(Long::parseLong).toArray();
            offsetMicros = fields[0];
            List<CompletableFuture<AsyncResultSet>> writes = new ArrayList<>();
            for (int i = 0; i < fields[3]; i++) {
                writes.add(session.executeAsync(update.bind((int) fields[2] + i, (int) fields[1])).toCompletableFuture());
            }
            IO.println(String.join(" ", writes.stream().map(each -> coordinator(each.join())).toList()));
        }
        System.exit(0);
    }

    /// The driver's own generator, which has no option for its clock.
    private static CqlSession connect(String host) throws Exception {
        CqlSession session =
                Logins.builder(
                                host,
                                System.getenv("HELENUS_USERNAME"),
                                System.getenv("HELENUS_PASSWORD"),
                                System.getenv("SSL_CERTFILE"),
                                "",
                                "")
                        .withLocalDatacenter("dc1")
                        .build();
        TimestampGenerator generator = session.getContext().getTimestampGenerator();
        Field field = generator.getClass().getSuperclass().getDeclaredField("clock");
        field.setAccessible(true);
        Clock right = (Clock) field.get(generator);
        field.set(generator, (Clock) () -> right.currentTimeMicros() + offsetMicros);
        return session;
    }

    private static String coordinator(AsyncResultSet result) {
        InetSocketAddress address =
                (InetSocketAddress) result.getExecutionInfo().getCoordinator().getEndPoint().resolve();
        return address.getAddress().getHostAddress();
    }
}
