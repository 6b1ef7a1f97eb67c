package io.helenus.test.bench.shapes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs the shapes or the queue on running servers, and checks the first server against the targets.
/// `test/bench/shapes.sh` describes the options, and has their defaults.
@SuppressWarnings({"FieldCanBeFinal", "FieldCanBeLocal"}) // picocli sets them
final class ShapesBench implements Callable<Integer> {
    private static final double CASSANDRA_RATIO_MIN = 2.5;
    private static final double MEDIAN_MIN = 9;
    private static final double REPLICATED_MEDIAN_MIN = 8;
    private static final double BASELINE_RATIO_MIN = 1 / 1.05;
    private static final double QUEUE_GROWTH_MAX = 1.5;

    @Option(names = "--shapes")
    private @Nullable Pattern pattern;

    @Option(names = "--file")
    private @Nullable Path file;

    @Option(names = "--warmup")
    private double warmup;

    @Option(names = "--cassandra-warmup")
    private double cassandraWarmup;

    @Option(names = "--seconds")
    private double seconds;

    @Option(names = "--rounds")
    private int rounds;

    @Option(names = "--cache")
    private long cacheMebibytes;

    @Option(names = "--queue")
    private QueueWorkload.@Nullable Deletion queue;

    @Option(names = "--jobs")
    private int jobs;

    @Option(names = "--batch")
    private int batchJobs;

    @Option(names = "--record")
    private @Nullable Path record;

    /// Where the servers keep their data.
    @Option(names = "--directory")
    private Path directory = Path.of("");

    @Parameters(arity = "1..*", paramLabel = "SERVER")
    private List<String> descriptions = new ArrayList<>();

    private final List<String> failures = new ArrayList<>();

    static void main(String[] arguments) {
        System.exit(
                new CommandLine(new ShapesBench())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Server> servers = descriptions.stream().map(Server::new).toList();
        if (queue == null) {
            runShapes(servers);
        } else {
            runQueue(servers, queue);
        }
        failures.forEach(failure -> System.out.println("FAILED: " + failure));
        return failures.isEmpty() ? 0 : 1;
    }

    private void runQueue(List<Server> servers, QueueWorkload.Deletion deletion)
            throws IOException {
        for (Server server : servers) {
            double growth = new QueueWorkload(server, deletion, batchJobs).run(jobs);
            System.out.printf(
                    Locale.ROOT,
                    "queue %s: the last tenth costs %.2f times the first%n",
                    server.name,
                    growth);
            if (server.equals(servers.getFirst()) && growth > QUEUE_GROWTH_MAX) {
                failures.add("the cost of a job grows more than " + QUEUE_GROWTH_MAX + " times");
            }
        }
    }

    private void runShapes(List<Server> servers) throws IOException, InterruptedException {
        List<Catalog> catalogs =
                servers.stream().map(server -> new Catalog(server, tableBytes())).toList();
        if (file != null) {
            catalogs.forEach(ShapeFile.read(file)::addTo);
        }
        List<String> names =
                catalogs.getFirst().shapes().stream()
                        .filter(this::isSelected)
                        .map(shape -> shape.name)
                        .toList();
        if (names.isEmpty()) {
            failures.add("no shape matches " + pattern);
            return;
        }
        catalogs.forEach(this::load); // side by side, six cold nodes on few cores time out
        Device device = record == null ? null : new Device(directory);
        Scoreboard scores = new Scoreboard(servers.stream().map(server -> server.name).toList());
        for (int round = 1; round <= rounds; round++) {
            for (String name : names) {
                // The first server at a shape meets a colder client.
                for (Catalog catalog : round % 2 == 0 ? catalogs : catalogs.reversed()) {
                    Shape shape = catalog.named(name);
                    if (shape != null) {
                        measure(catalog.server, shape, device, scores);
                    }
                }
            }
            System.out.printf("%nBest of %s round(s):%n%n%s%n", round, scores);
        }
        if (record != null) {
            return;
        }
        for (Server other : servers.subList(1, servers.size())) {
            scores.ratios(other.name).ifPresent(ratios -> checkTargets(other, ratios));
        }
    }

    private long tableBytes() {
        return 2 * (cacheMebibytes << 20);
    }

    private boolean isSelected(Shape shape) {
        if (pattern != null) {
            return pattern.matcher(shape.name).matches();
        }
        return !shape.isOptional && (cacheMebibytes == 0 || shape.table.load() != null);
    }

    private void load(Catalog catalog) {
        long start = System.nanoTime();
        try {
            for (Shape shape : catalog.shapes()) {
                if (isSelected(shape)) {
                    catalog.server.load(shape.table, tableBytes());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.out.printf(
                "Loaded %s in %s s%n",
                catalog.server.name, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
    }

    private void measure(Server server, Shape shape, @Nullable Device device, Scoreboard scores)
            throws InterruptedException {
        String label = "%-31s %-10s ".formatted(shape.name, server.name);
        try {
            Measurement result =
                    Measurement.take(
                            server,
                            shape,
                            server.isCassandra() ? cassandraWarmup : warmup,
                            seconds,
                            device);
            scores.add(shape.name, server.name, result);
            System.out.println(label + result);
            if (record != null) {
                String line =
                        "{\"shape\": \"%s\", \"server\": \"%s\", %s}\n"
                                .formatted(shape.name, server.name, result.jsonMembers());
                Files.writeString(
                        record, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException | RuntimeException e) {
            System.out.println(label + "failed: " + e);
            if (!server.isCassandra()) {
                failures.add(shape.name + " on " + server.name);
            }
        }
    }

    private void checkTargets(Server other, Scoreboard.Ratios ratios) {
        if (ratios.worst() < (other.isCassandra() ? CASSANDRA_RATIO_MIN : BASELINE_RATIO_MIN)) {
            failures.add(ratios.worstShape() + " misses its target against " + other.name);
        }
        double medianMin = other.hosts.size() == 1 ? MEDIAN_MIN : REPLICATED_MEDIAN_MIN;
        if (other.isCassandra() && pattern == null && ratios.median() < medianMin) {
            failures.add("the median ratio is below " + medianMin);
        }
    }
}
