package io.helenus.test.bench.shapes;

import static io.helenus.test.bench.shapes.Values.any;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/// The requests of [TrafficBench].
final class TrafficShapes {
    private static final int SERIES = 1_000;
    private static final int READ_ROWS = 100;
    private static final int JSON_BYTES = 1_000;
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<String> STATES = List.of("created", "paid", "shipped", "returned");
    private static final List<String> PRODUCTS =
            List.of(
                    "keyboard",
                    "monitor",
                    "cable",
                    "laptop",
                    "headset",
                    "camera",
                    "charger",
                    "mouse");

    /// Speculative retries would make the bytes depend on the machine's pauses.
    private static final String POINTS =
            " (series text, at timestamp, value double, PRIMARY KEY (series, at)) WITH speculative_retry = 'NEVER'";

    private TrafficShapes() {}

    static List<Shape> of(Server server) {
        Table points = Table.empty("points", POINTS);
        Table orders = Table.empty("events", " (id uuid PRIMARY KEY, body text)");
        Table history = new Table("history", POINTS, part -> load(server, part));
        return List.of(
                new Shape(
                        "write-point",
                        points,
                        0,
                        (_, n) -> point(server, "points", any(SERIES), n / SERIES)),
                new Shape(
                        "write-json",
                        orders,
                        0,
                        (_, n) ->
                                server.bind(
                                        "INSERT INTO shapes.events (id, body) VALUES (?,?)",
                                        UUID.randomUUID(),
                                        order(n))),
                // Concurrent reads differ, because Helenus would run identical ones once.
                new Shape(
                        "read-100",
                        history,
                        READ_ROWS,
                        (_, n) ->
                                server.bind(
                                        "SELECT * FROM shapes.history WHERE series=? LIMIT 100",
                                        series(n % SERIES))));
    }

    private static void load(Server server, int part) {
        int first = READ_ROWS * part / Table.SSTABLES;
        int rows = READ_ROWS * (part + 1) / Table.SSTABLES - first;
        server.executeAll(
                SERIES,
                series -> Values.batch(rows, row -> point(server, "history", series, first + row)));
    }

    private static String series(int number) {
        return "host" + number + ".cpu";
    }

    private static BoundStatement point(Server server, String table, int series, int step) {
        return server.bind(
                "INSERT INTO shapes." + table + " (series, at, value) VALUES (?,?,?)",
                series(series),
                START.plusSeconds(10L * step),
                any(10_000) / 100.0);
    }

    /// An order with random ids, products and prices.
    static String order(int number) {
        StringBuilder json = new StringBuilder(2 * JSON_BYTES);
        json.append("{\"session\":\"").append(UUID.randomUUID());
        json.append("\",\"time\":\"").append(START.plusMillis(37L * number));
        json.append("\",\"customer\":\"user").append(any(1_000_000));
        json.append("@example.com\",\"status\":\"").append(STATES.get(any(STATES.size())));
        json.append("\",\"items\":[");
        while (json.length() < JSON_BYTES) {
            json.append("{\"sku\":\"SKU-").append(any(100_000));
            json.append("\",\"name\":\"").append(PRODUCTS.get(any(PRODUCTS.size())));
            json.append("\",\"quantity\":").append(1 + any(5));
            json.append(",\"price\":").append(any(50_000) / 100.0).append("},");
        }
        return json.substring(0, json.length() - 1) + "]}";
    }
}
