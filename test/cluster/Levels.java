import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import io.helenus.engine.util.json.Json;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/// Which consistency levels answer, through the Java driver, compared with what levels.py has worked out:
/// Levels.java THEORY.json
public final class Levels {
    private Levels() {}

    public static void main(String[] arguments) throws Exception {
        Json.Members theory =
                (Json.Members)
                        Json.parse(Files.readString(Path.of(arguments[0]), StandardCharsets.UTF_8));
        List<Json.Members> answers = theory.objects("answers");
        TreeSet<String> coordinators = new TreeSet<>();
        answers.forEach(each -> coordinators.add(each.text("coordinator")));
        for (String coordinator : coordinators) {
            List<Json.Members> asked =
                    answers.stream()
                            .filter(each -> each.text("coordinator").equals(coordinator))
                            .toList();
            try (CqlSession session =
                    CqlSession.builder()
                            .addContactPoint(new InetSocketAddress(coordinator, 9042))
                            .withLocalDatacenter(asked.getFirst().text("datacenter"))
                            .withConfigLoader(patient())
                            .build()) {
                for (Json.Members each : asked) {
                    String got = answer(session, coordinator, each);
                    if (!got.equals(each.text("answer"))) {
                        System.err.println("Java driver: " + got + " instead of " + each);
                        System.exit(1);
                    }
                }
            }
        }
        System.out.printf("Java driver: %d answers are right%n", answers.size());
    }

    private static String answer(CqlSession session, String coordinator, Json.Members asked) {
        boolean isWrite = asked.text("kind").equals("write");
        int key = (int) asked.whole("key");
        SimpleStatement statement =
                SimpleStatement.newInstance(
                                isWrite
                                        ? "INSERT INTO topology.t (k) VALUES (?)"
                                        : "SELECT k FROM topology.t WHERE k = ?",
                                key)
                        .setConsistencyLevel(DefaultConsistencyLevel.valueOf(asked.text("level")))
                        .setNode(
                                session.getMetadata()
                                        .findNode(new InetSocketAddress(coordinator, 9042))
                                        .orElseThrow());
        try {
            Row row = session.execute(statement).one();
            return isWrite || row != null && row.getInt("k") == key
                    ? "done"
                    : "a read that misses the row";
        } catch (AllNodesFailedException e) { // the driver would have asked another node
            Throwable first = e.getAllErrors().values().iterator().next().getFirst();
            return first instanceof UnavailableException unavailable
                    ? "unavailable %d %d"
                            .formatted(unavailable.getRequired(), unavailable.getAlive())
                    : first.toString();
        } catch (InvalidQueryException e) {
            return "invalid";
        }
    }

    /// Also on a busy machine.
    private static DriverConfigLoader patient() {
        Duration timeout = Duration.ofSeconds(60);
        return DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, timeout)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, timeout)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, timeout)
                .build();
    }
}
