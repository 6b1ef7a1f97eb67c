package io.helenus.test.bench;

import static io.helenus.test.bench.PipelinedClient.ONE;
import static io.helenus.test.bench.PipelinedClient.QUORUM;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/// Measures service levels on a running cluster; `test/bench/fairness.sh` describes the trials.
///
/// Arguments: `ADDRESS,... SECONDS TRIAL,...`, with the superuser's password in `HELENUS_SUPERUSER_PASSWORD`.
final class FairnessBench {
    private static final int ROWS = 50_000;
    private static final int IN_FLIGHT = 128; // of each connection
    private static final int LIGHT_PER_SECOND = 300;
    private static final int QUOTA = 2_000;
    private static final long SETTLE_MILLIS = 2_000;
    private static final String PASSWORD = "fairness";
    private static final String READ = "SELECT v FROM fair.rows WHERE k = ?";
    private static final String WRITE =
            "INSERT INTO fair.rows (k, v) VALUES (?, '" + "v".repeat(100) + "')";

    private final List<String> nodes;
    private final int seconds;
    private final PipelinedClient admin;
    private boolean isMissed;

    private FairnessBench(List<String> nodes, int seconds, PipelinedClient admin) {
        this.nodes = nodes;
        this.seconds = seconds;
        this.admin = admin;
    }

    public static void main(String[] arguments) throws Exception {
        List<String> nodes = List.of(arguments[0].split(","));
        String password = System.getenv("HELENUS_SUPERUSER_PASSWORD");
        try (PipelinedClient admin = new PipelinedClient(nodes.getFirst(), "cassandra", password)) {
            FairnessBench bench = new FairnessBench(nodes, Integer.parseInt(arguments[1]), admin);
            for (String trial : List.of(arguments[2].split(","))) {
                bench.run(trial);
            }
            System.exit(bench.isMissed ? 1 : 0);
        }
    }

    private void run(String trial) throws Exception {
        switch (trial) {
            case "load" -> load();
            case "reads" -> shares("reads at QUORUM", READ, QUORUM);
            case "local" -> shares("reads at ONE", READ, ONE);
            case "writes" -> shares("writes at QUORUM", WRITE, QUORUM);
            case "latency" -> latency();
            case "quota" -> quota();
            default -> throw new IllegalArgumentException("Unknown trial " + trial);
        }
    }

    private void load() throws Exception {
        admin.query(
                "CREATE KEYSPACE fair WITH replication ="
                        + " {'class': 'SimpleStrategy', 'replication_factor': 2}");
        admin.query("CREATE TABLE fair.rows (k int PRIMARY KEY, v text)");
        for (String role : List.of("first", "second")) {
            admin.query(
                    "CREATE ROLE %s WITH LOGIN = true AND PASSWORD = '%s'"
                            .formatted(role, PASSWORD));
            admin.query("GRANT ALL ON KEYSPACE fair TO " + role);
        }
        byte[] write = admin.prepare(WRITE);
        for (int sent = 0; sent < ROWS + IN_FLIGHT; sent++) {
            if (sent < ROWS) {
                admin.send(write, QUORUM, sent);
            }
            if (sent >= IN_FLIGHT && !admin.receive()) {
                throw new IOException(admin.error());
            }
        }
    }

    /// Gives each of the two roles a level with these options, or none for an empty text.
    private void levels(String first, String second) throws IOException {
        for (String role : List.of("first", "second")) {
            String options = role.equals("first") ? first : second;
            admin.query("DROP SERVICE LEVEL IF EXISTS " + role);
            if (!options.isEmpty()) {
                admin.query("CREATE SERVICE LEVEL %s WITH %s".formatted(role, options));
                admin.query("ATTACH SERVICE LEVEL %s TO %s".formatted(role, role));
            }
        }
    }

    private void shares(String name, String statement, int consistency) throws Exception {
        try (Load second = new Load("second").flood(statement, consistency, ROWS)) {
            levels("shares = 800", "shares = 200");
            double alone = rates(second)[0];
            try (Load first = new Load("first").flood(statement, consistency, ROWS)) {
                double[] fair = rates(first, second);
                levels("", "");
                double[] without = rates(first, second);
                double ratio = fair[0] / fair[1];
                print(
                        "%s, per second: 200 shares alone %.0f; 800 and 200 shares %.0f and %.0f,"
                                + " ratio %.2f; without levels %.0f and %.0f",
                        name, alone, fair[0], fair[1], ratio, without[0], without[1]);
                isMissed |= ratio < 3 || ratio > 5 || first.hasErrors() || second.hasErrors();
            }
        }
    }

    private double[] rates(Load... loads) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
        Arrays.stream(loads).forEach(Load::restartCount);
        TimeUnit.SECONDS.sleep(seconds);
        return Arrays.stream(loads).mapToDouble(Load::perSecond).toArray();
    }

    private void latency() throws Exception {
        String batch = "shares = 100 AND workload_type = 'batch'";
        levels("", batch);
        double alone = lightP99Millis();
        print("light client alone: p99 %.2f ms", alone);
        try (Load flood = new Load("second").flood(READ, QUORUM, 1);
                Load scan = new Load("second").scan()) {
            for (String options : List.of("", "shares = 100", batch)) {
                levels("", options);
                flood.restartCount();
                scan.restartCount();
                double p99 = lightP99Millis();
                print(
                        "beside %s: p99 %.2f ms (%.1f times); flood %.0f/s, scan %.1f pages/s",
                        options.isEmpty() ? "a role without a level" : options,
                        p99,
                        p99 / alone,
                        flood.perSecond(),
                        scan.perSecond());
                isMissed |= options.equals(batch) && p99 > 3 * alone;
            }
            isMissed |= flood.hasErrors();
        }
    }

    /// Reads one row at a time, from each node in turn.
    private double lightP99Millis() throws IOException {
        List<PipelinedClient> clients = new ArrayList<>();
        byte[] read = {};
        for (String node : nodes) {
            clients.add(new PipelinedClient(node, "first", PASSWORD));
            read = clients.getLast().prepare(READ);
        }
        long[] nanos = new long[LIGHT_PER_SECOND * seconds];
        long due = System.nanoTime();
        for (int i = (int) (-LIGHT_PER_SECOND * SETTLE_MILLIS / 1_000); i < nanos.length; i++) {
            PipelinedClient client = clients.get(Math.floorMod(i, clients.size()));
            LockSupport.parkNanos(due - System.nanoTime());
            long begun = System.nanoTime();
            due = begun + TimeUnit.SECONDS.toNanos(1) / LIGHT_PER_SECOND;
            client.send(read, QUORUM, ThreadLocalRandom.current().nextInt(ROWS));
            if (!client.receive()) {
                throw new IOException(client.error());
            }
            nanos[Math.max(0, i)] = System.nanoTime() - begun;
        }
        for (PipelinedClient client : clients) {
            client.close();
        }
        Arrays.sort(nanos);
        return nanos[nanos.length * 99 / 100] / 1e6;
    }

    private void quota() throws Exception {
        levels("requests_per_second = %d AND burst_seconds = 1".formatted(QUOTA), "");
        try (Load first = new Load("first").flood(READ, QUORUM, ROWS)) {
            double admitted = rates(first)[0];
            print("quota of %d per second: %.0f admitted", QUOTA, admitted);
            isMissed |= Math.abs(admitted - QUOTA) > QUOTA / 10.0;
        }
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    /// The connections of one role, each with a thread that keeps it busy.
    private final class Load implements AutoCloseable {
        private final String role;
        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final List<Future<?>> running = new ArrayList<>();
        private final LongAdder served = new LongAdder();
        private final LongAdder errors = new LongAdder();
        private volatile String lastError = "";
        private volatile boolean isStopped;
        private long sinceNanos;

        Load(String role) {
            this.role = role;
        }

        /// @param keys from which each request draws one
        Load flood(String statement, int consistency, int keys) throws IOException {
            for (String node : nodes) {
                PipelinedClient client = new PipelinedClient(node, role, PASSWORD);
                byte[] id = client.prepare(statement);
                running.add(threads.submit(() -> flood(client, id, consistency, keys)));
            }
            return this;
        }

        private boolean flood(PipelinedClient client, byte[] id, int consistency, int keys)
                throws IOException {
            try (client) {
                for (long sent = 1; !isStopped; sent++) {
                    client.send(id, consistency, ThreadLocalRandom.current().nextInt(keys));
                    if (sent < IN_FLIGHT) {
                        continue;
                    }
                    if (client.receive()) {
                        served.increment();
                    } else {
                        errors.increment();
                        lastError = client.error();
                    }
                }
            }
            return true;
        }

        /// Reads the whole table again and again.
        Load scan() throws IOException {
            PipelinedClient client = new PipelinedClient(nodes.getFirst(), role, PASSWORD);
            byte[] id = client.prepare("SELECT * FROM fair.rows");
            running.add(
                    threads.submit(() -> {
                        try (client) {
                            for (byte[] state = null; !isStopped; served.increment()) {
                                state = client.page(id, state);
                            }
                        }
                        return true;
                    }));
            return this;
        }

        void restartCount() {
            served.reset();
            sinceNanos = System.nanoTime();
        }

        double perSecond() {
            return served.sum() * 1e9 / (System.nanoTime() - sinceNanos);
        }

        boolean hasErrors() {
            if (errors.sum() > 0) {
                print("%d errors of role %s, last: %s", errors.sum(), role, lastError);
            }
            return errors.sum() > 0;
        }

        @Override
        public void close() throws IOException {
            isStopped = true;
            threads.close();
            for (Future<?> connection : running) {
                if (connection.state() == Future.State.FAILED) {
                    throw new IOException(connection.exceptionNow());
                }
            }
        }
    }
}
