import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/// The client of resize.sh: `Resize.java ADDRESS ROWS`. It reads commands from its standard input, prints `OK` after
/// each, and exits with 1 when a check fails.
///
/// | command | action |
/// |---|---|
/// | `create FILE` | creates the table, and writes its rows to a CSV file |
/// | `load` | starts clients that update and read some of the imported rows at QUORUM |
/// | `measure NAME` | compares the bytes streamed since the last command with the least possible |
/// | `verify` | stops the load, reads what it wrote, and checks each replica's own copy of every range |
///
/// The least possible is the size of one copy of the table on disk, times the share of the ring that has got a new
/// replica. Streamed bytes are those of SSTable blocks, rows and digests, as the receiving nodes count them.
public final class Resize {
    private static final int REPLICAS = 3;
    private static final int CLIENTS = 8;
    private static final int ROWS_PER_CLIENT = 500;
    private static final int DELETION = 8; // every eighth version deletes the cell
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final double RATIO_MAX = 1.2;
    private static final double MIB = 1 << 20;

    private final String contact;
    private final long rows;
    private final CqlSession session;
    private final List<Client> clients = new ArrayList<>();
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong wrong = new AtomicLong();
    private final Map<String, Long> received = new HashMap<>();
    private volatile boolean isEnding;
    private TreeMap<Long, String> ring;
    private long tableBytes;
    private long measuredNanos;
    private double worstRatio;

    private Resize(String contact, long rows) {
        this.contact = contact;
        this.rows = rows;
        Duration patient = Duration.ofSeconds(30);
        session =
                CqlSession.builder()
                        .addContactPoint(new InetSocketAddress(contact, 9042))
                        .withLocalDatacenter("dc1")
                        .withConfigLoader(
                                DriverConfigLoader.programmaticBuilder()
                                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, patient)
                                        .withDuration(
                                                DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT,
                                                patient)
                                        .withDuration(
                                                DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT,
                                                patient)
                                        .withString(
                                                DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                                        .withBoolean(
                                                DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE,
                                                true)
                                        .build())
                        .build();
    }

    public static void main(String[] arguments) {
        try (BufferedReader commands =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            Resize resize = new Resize(arguments[0], Long.parseLong(arguments[1]));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                String[] words = line.split(" ", 2);
                switch (words[0]) {
                    case "create" -> resize.create(Path.of(words[1]));
                    case "load" -> resize.load();
                    case "measure" -> resize.measure(words[1]);
                    case "verify" -> resize.verify();
                    default -> throw new IllegalArgumentException("Unknown command " + line);
                }
                System.out.println("OK");
            }
            System.exit(0);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static long checksum(long key) {
        return new SplittableRandom(key).nextInt();
    }

    private void create(Path csv) throws IOException {
        session.execute(
                "CREATE KEYSPACE resize WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}"
                        .formatted(REPLICAS));
        session.execute(
                "CREATE TABLE resize.t (k bigint PRIMARY KEY, checksum bigint, payload text, version int)");
        SplittableRandom random = new SplittableRandom(1);
        HexFormat hex = HexFormat.of();
        try (Writer out = Files.newBufferedWriter(csv)) {
            out.write("k,checksum,payload\n");
            for (long k = 0; k < rows; k++) {
                String payload =
                        hex.toHexDigits(random.nextLong()) + hex.toHexDigits(random.nextLong());
                out.write(k + "," + checksum(k) + "," + payload + "\n");
            }
        }
    }

    private void load() throws AdminFailure, IOException {
        ring = ring();
        try (var files = Files.walk(Path.of(System.getenv("HOME"), "0", "data", "resize"))) {
            tableBytes =
                    files.filter(file -> file.toString().endsWith(".sst"))
                            .mapToLong(file -> file.toFile().length())
                            .sum();
        }
        System.out.printf("One copy of the %d rows takes %.1f MiB%n", rows, tableBytes / MIB);
        measuredNanos = System.nanoTime();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new Client(i * ROWS_PER_CLIENT));
        }
        clients.forEach(client -> client.thread.start());
    }

    private static Json.Members get(String address, String path) throws AdminFailure {
        return new AdminClient(address, 7199, 0).get(path);
    }

    private TreeMap<Long, String> ring() throws AdminFailure {
        TreeMap<Long, String> tokens = new TreeMap<>();
        for (Json.Members token : get(contact, "/v1/ring").objects("tokens")) {
            tokens.put(Long.parseLong(token.text("token")), token.text("address"));
        }
        return tokens;
    }

    private static Set<String> replicas(TreeMap<Long, String> ring, long token) {
        List<String> clockwise = new ArrayList<>(ring.tailMap(token).values());
        clockwise.addAll(ring.values());
        return new LinkedHashSet<>(clockwise.stream().distinct().limit(REPLICAS).toList());
    }

    private void measure(String name) throws AdminFailure {
        TreeMap<Long, String> after = ring();
        TreeSet<Long> ends = new TreeSet<>(ring.keySet());
        ends.addAll(after.keySet());
        double least = 0;
        long left = ends.last();
        for (long right : ends) {
            Set<String> gained = replicas(after, right);
            gained.removeAll(replicas(ring, right));
            least += gained.size() * new TokenRange(left, right).share() * tableBytes;
            left = right;
        }
        long streamed = 0;
        for (String address : Set.copyOf(after.values())) {
            long total = get(address, "/v1/streams").whole("bytes_received");
            streamed += total - received.getOrDefault(address, 0L);
            received.put(address, total);
        }
        long now = System.nanoTime();
        System.out.printf(
                "%s: %.0f s, %.1f MiB streamed, %.3f times the least possible; %d requests answered, %d failed%n",
                name,
                (now - measuredNanos) / 1e9,
                streamed / MIB,
                streamed / least,
                answered.getAndSet(0),
                failed.getAndSet(0));
        worstRatio = Math.max(worstRatio, streamed / least);
        measuredNanos = now;
        ring = after;
    }

    private void verify() throws InterruptedException {
        isEnding = true;
        for (Client client : clients) {
            client.thread.join();
            for (int row = 0; row < ROWS_PER_CLIENT; row++) {
                client.read(row);
            }
        }
        verifyReplicas();
        if (wrong.get() > 0 || worstRatio > RATIO_MAX) {
            throw new IllegalStateException(
                    "%d results were wrong; streaming took up to %.3f times the least possible bytes"
                            .formatted(wrong.get(), worstRatio));
        }
        System.out.printf(
                "No acknowledged write is lost, and each of the %d rows is on all its replicas%n",
                rows);
    }

    /// A replica that coordinates a read at ONE reads its own copy.
    private void verifyReplicas() throws InterruptedException {
        TreeMap<Long, long[]> expected = new TreeMap<>(); // count and sum, by the end of the range
        ring.keySet().forEach(token -> expected.put(token, new long[2]));
        expected.put(Long.MAX_VALUE, new long[2]);
        ByteBuffer key = ByteBuffer.allocate(Long.BYTES);
        for (long k = 0; k < rows; k++) {
            long token = Murmur3Token.of(key.putLong(0, k).array(), 0, Long.BYTES);
            long[] sums = expected.ceilingEntry(token).getValue();
            sums[0]++;
            sums[1] += checksum(k);
        }
        long left = Long.MIN_VALUE;
        for (Map.Entry<Long, long[]> range : expected.entrySet()) {
            for (String address : replicas(ring, range.getKey())) {
                Row found =
                        session.execute(
                                        SimpleStatement.newInstance(
                                                        "SELECT count(*), sum(checksum) FROM resize.t WHERE token(k) > ? AND token(k) <= ?",
                                                        left,
                                                        range.getKey())
                                                .setConsistencyLevel(DefaultConsistencyLevel.ONE)
                                                .setNode(node(address)))
                                .one();
                long[] sums = range.getValue();
                if (found.getLong(0) != sums[0] || found.getLong(1) != sums[1]) {
                    wrong.incrementAndGet();
                    System.out.printf(
                            "%s has %d rows in (%d, %d], expected %d with other checksums%n",
                            address, found.getLong(0), left, range.getKey(), sums[0]);
                }
            }
            left = range.getKey();
        }
    }

    /// Waits until the driver has connected to a new node.
    private Node node(String address) throws InterruptedException {
        for (int attempt = 0; attempt < 300; attempt++) {
            Node node =
                    session.getMetadata()
                            .findNode(new InetSocketAddress(address, 9042))
                            .orElse(null);
            if (node != null && node.getOpenConnections() > 0) {
                return node;
            }
            Thread.sleep(100);
        }
        throw new IllegalStateException("The driver has no connection to " + address);
    }

    /// The only writer of some rows, so it knows which versions a read may return.
    private final class Client {
        final Thread thread = Thread.ofPlatform().unstarted(this::run);
        private final PreparedStatement update =
                session.prepare("UPDATE resize.t SET version = ? WHERE k = ?");
        private final PreparedStatement select =
                session.prepare("SELECT version, checksum FROM resize.t WHERE k = ?");
        private final long firstKey;
        private final int[] acknowledged = new int[ROWS_PER_CLIENT];
        private final int[] tried = new int[ROWS_PER_CLIENT];

        Client(long firstKey) {
            this.firstKey = firstKey;
        }

        private void run() {
            SplittableRandom random = new SplittableRandom(firstKey);
            while (!isEnding) {
                int row = random.nextInt(ROWS_PER_CLIENT);
                int version = ++tried[row];
                try {
                    Thread.sleep(PAUSE);
                    session.execute(
                            update.bind(version % DELETION == 0 ? null : version, firstKey + row));
                    acknowledged[row] = version;
                    read(random.nextInt(ROWS_PER_CLIENT));
                    answered.addAndGet(2);
                } catch (RuntimeException | InterruptedException e) {
                    failed.incrementAndGet();
                }
            }
        }

        void read(int row) {
            long key = firstKey + row;
            Row found = session.execute(select.bind(key)).one();
            int version =
                    found == null || found.isNull(0)
                            ? Math.ceilDiv(acknowledged[row], DELETION) * DELETION
                            : found.getInt(0);
            if (found == null
                    || found.getLong(1) != checksum(key)
                    || version < acknowledged[row]
                    || version > tried[row]) {
                wrong.incrementAndGet();
                System.out.printf(
                        "Row %d is %s, but version %d was acknowledged%n",
                        key,
                        found == null ? "missing" : found.getFormattedContents(),
                        acknowledged[row]);
            }
        }
    }
}
