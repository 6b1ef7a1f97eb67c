import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// A steady load through the Java driver; `steady_clients.py` describes what it prints.
public final class Steady {
    public static void main(String[] arguments) throws InterruptedException {
        Duration timeout = Duration.ofSeconds(30);
        CqlSession session =
                CqlSession.builder()
                        .addContactPoint(new InetSocketAddress(arguments[0], 9042))
                        .withLocalDatacenter("dc1")
                        .withKeyspace("ks")
                        .withAuthCredentials(
                                System.getenv("HELENUS_USERNAME"),
                                System.getenv("HELENUS_PASSWORD"))
                        .withConfigLoader(
                                DriverConfigLoader.programmaticBuilder()
                                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, timeout)
                                        .withDuration(
                                                DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT,
                                                timeout)
                                        .withString(
                                                DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                                        .build())
                        .build();
        List<PreparedStatement> statements =
                Stream.of(System.getenv("STATEMENTS").split("\\|")).map(session::prepare).toList();
        for (int key = 0; ; key++) {
            for (int number = 0; number < statements.size(); number++) {
                try {
                    Node coordinator =
                            session.execute(statements.get(number).bind(key))
                                    .getExecutionInfo()
                                    .getCoordinator();
                    InetSocketAddress address =
                            (InetSocketAddress) coordinator.getEndPoint().resolve();
                    System.out.println(
                            "ok %d %d %s"
                                    .formatted(number, key, address.getAddress().getHostAddress()));
                } catch (DriverException e) {
                    System.out.println("failed %d %d %s".formatted(number, key, e));
                }
            }
            Thread.sleep(50);
        }
    }
}
