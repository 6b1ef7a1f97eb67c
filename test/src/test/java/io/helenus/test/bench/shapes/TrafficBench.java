package io.helenus.test.bench.shapes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Measures the internode bytes and the CPU of [TrafficShapes] on running clusters. `test/bench/traffic.sh` describes the
/// options, and has their defaults.
@SuppressWarnings({"FieldCanBeFinal", "FieldCanBeLocal"}) // picocli sets them
final class TrafficBench implements Callable<Integer> {
    private static final Pattern SOCKET_BYTES = Pattern.compile("bytes_(?:acked|received):(\\d+)");
    private static final Duration IDLE_TIME = Duration.ofSeconds(4);
    private static final Map<Row, Integer> BYTES_MAX =
            Map.of(
                    new Row("write-point", 32),
                    120,
                    new Row("write-json", 32),
                    600,
                    new Row("read-100", 32),
                    100);

    private record Row(String request, int inFlight) {}

    private record Result(long requests, double bytes, double micros) {
        Result plus(Result other) {
            return new Result(
                    requests + other.requests, bytes + other.bytes, Math.min(micros, other.micros));
        }

        double bytesPerRequest() {
            return bytes / requests;
        }
    }

    private record Counter(long bytes, long nanos) {}

    @Option(names = "--in-flight", split = ",")
    private List<Integer> inFlight = new ArrayList<>();

    @Option(names = "--requests")
    private String pattern = "";

    @Option(names = "--warmup")
    private double warmup;

    @Option(names = "--seconds")
    private double seconds;

    @Option(names = "--rounds")
    private int rounds;

    @Parameters(arity = "1..*", paramLabel = "SERVER")
    private List<String> descriptions = new ArrayList<>();

    private final Map<Server, Double> idleBytesPerNano = new HashMap<>();
    private final Map<Row, Map<String, Result>> results = new LinkedHashMap<>();

    static void main(String[] arguments) {
        System.exit(new CommandLine(new TrafficBench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Server> servers = descriptions.stream().map(Server::new).toList();
        int shapeCount = shapes(servers.getFirst()).size();
        if (shapeCount == 0) {
            System.out.println("FAILED: no request matches " + pattern);
            return 1;
        }
        for (Server server : servers) {
            for (Shape shape : shapes(server)) {
                server.load(shape.table, 0);
            }
        }
        measureIdle(servers);
        for (int round = 0; round < rounds; round++) {
            for (int clients : inFlight) {
                for (int i = 0; i < shapeCount; i++) {
                    for (Server server : round % 2 == 0 ? servers : servers.reversed()) {
                        measure(server, shapes(server).get(i).clients(clients));
                    }
                }
            }
        }
        print("Bytes per request", servers, Result::bytesPerRequest);
        print("Microseconds of CPU per request", servers, Result::micros);
        return meetsTargets() ? 0 : 1;
    }

    private List<Shape> shapes(Server server) {
        return TrafficShapes.of(server).stream()
                .filter(each -> each.name.matches(pattern))
                .toList();
    }

    /// Counts both directions of each connection at its accepting end.
    private static Counter count(Server server) throws IOException, InterruptedException {
        String filter =
                server.hosts.stream()
                        .map(host -> "src " + host + ":7000")
                        .collect(Collectors.joining(" or "));
        Process ss =
                new ProcessBuilder("ss", "-tinH", "state", "established", filter)
                        .redirectErrorStream(true)
                        .start();
        String sockets = new String(ss.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        long bytes =
                SOCKET_BYTES
                        .matcher(sockets)
                        .results()
                        .mapToLong(each -> Long.parseLong(each.group(1)))
                        .sum();
        if (ss.waitFor() != 0 || bytes == 0) {
            throw new IOException(
                    "ss reports no internode traffic of " + server.name + ": " + sockets);
        }
        return new Counter(bytes, System.nanoTime());
    }

    private void measureIdle(List<Server> servers) throws IOException, InterruptedException {
        List<Counter> counters = new ArrayList<>();
        for (Server server : servers) {
            counters.add(count(server));
        }
        LockSupport.parkNanos(IDLE_TIME.toNanos());
        for (Server server : servers) {
            Counter before = counters.removeFirst();
            Counter after = count(server);
            double rate = (double) (after.bytes - before.bytes) / (after.nanos - before.nanos);
            idleBytesPerNano.put(server, rate);
            System.out.printf(Locale.ROOT, "%s: %.0f bytes/s when idle%n", server.name, rate * 1e9);
        }
    }

    private void measure(Server server, Shape shape) throws IOException, InterruptedException {
        LoadRun.send(server, shape, 0).toCompletableFuture().join(); // prepares on this thread
        LoadRun.run(server, shape, List.of(), warmup);
        Counter before = count(server);
        Measurement run = Measurement.measure(server, shape, List.of(), seconds, null);
        Counter after = count(server);
        double idleBytes =
                Objects.requireNonNull(idleBytesPerNano.get(server)) * (after.nanos - before.nanos);
        Result result =
                new Result(run.requests(), after.bytes - before.bytes - idleBytes, run.micros());
        results.computeIfAbsent(new Row(shape.name, shape.clients), _ -> new LinkedHashMap<>())
                .merge(server.name, result, Result::plus);
        System.out.printf(
                Locale.ROOT,
                "%-11s %3d %-17s %6.0f bytes %s%n",
                shape.name,
                shape.clients,
                server.name,
                result.bytesPerRequest(),
                run);
        if (shape.table.load() == null) {
            server.truncate(shape.table); // or the next request would pay for its flush
        }
    }

    private void print(String title, List<Server> servers, ToDoubleFunction<Result> value) {
        System.out.printf("%n%s:%n%n| request | in flight |", title);
        servers.forEach(server -> System.out.print(" " + server.name + " |"));
        System.out.printf("%n|---|%s%n", "---:|".repeat(servers.size() + 1));
        results.forEach((row, byServer) -> {
            System.out.printf("| %s | %s |", row.request, row.inFlight);
            byServer.values()
                    .forEach(result ->
                            System.out.printf(
                                    Locale.ROOT, " %,.1f |", value.applyAsDouble(result)));
            System.out.println();
        });
    }

    private boolean meetsTargets() {
        boolean meetsAll = true;
        for (Map.Entry<Row, Map<String, Result>> row : results.entrySet()) {
            double bytesMax = BYTES_MAX.getOrDefault(row.getKey(), Integer.MAX_VALUE);
            for (Map.Entry<String, Result> other : row.getValue().entrySet()) {
                if (other.getKey().startsWith("cassandra")) {
                    bytesMax = Math.min(bytesMax, other.getValue().bytesPerRequest());
                }
            }
            Result helenus = row.getValue().get("helenus");
            if (helenus != null && helenus.bytesPerRequest() > bytesMax) {
                System.out.printf(
                        "FAILED: %s with %s in flight takes over %s bytes%n",
                        row.getKey().request, row.getKey().inFlight, Math.round(bytesMax));
                meetsAll = false;
            }
        }
        return meetsAll;
    }
}
