package io.helenus.test.bench;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Compares the CPU that two running nodes or clusters spend on prepared writes and reads, at `QUORUM`. Short slices of load
/// alternate between them, so both see the same machine. With a password, the client logs in to the second as the role
/// `app`; with the certificate of an authority, it does so over TLS.
///
///     PairedCost BASE_ADDRESS BASE_PID,... OTHER_ADDRESS OTHER_PID,... SLICES [PASSWORD [CA_FILE]]
final class PairedCost {
    private static final int PORT = 9042;
    private static final int ROWS = 2_000;
    private static final int IN_FLIGHT = 128;
    private static final int WARM_UP_SLICES_MAX = 250;
    private static final ByteBuffer VALUE = ByteBuffer.allocate(100);

    private record Server(
            CqlSession session,
            List<String> pids,
            PreparedStatement write,
            PreparedStatement read) {
        static Server of(CqlSession session, String pids) {
            return new Server(
                    session,
                    List.of(pids.split(",", -1)),
                    session.prepare("INSERT INTO bench.kv (k, v) VALUES (?, ?)"),
                    session.prepare("SELECT v FROM bench.kv WHERE k = ?"));
        }

        /// Microseconds of server CPU for each operation of one slice.
        double slice(boolean writes) throws IOException, InterruptedException {
            long before = cpuNanos(pids);
            run(session, writes ? key -> write.bind(key, VALUE) : key -> read.bind(key));
            return (cpuNanos(pids) - before) / 1e3 / ROWS;
        }
    }

    private PairedCost() {}

    public static void main(String[] arguments)
            throws IOException, InterruptedException, GeneralSecurityException {
        int slices = Integer.parseInt(arguments[4]);
        CqlSessionBuilder second = BenchSession.builder(new InetSocketAddress(arguments[2], PORT));
        if (arguments.length > 5) {
            second.withAuthCredentials("app", arguments[5]);
        }
        if (arguments.length > 6) {
            second.withSslContext(trusting(Path.of(arguments[6])));
        }
        try (CqlSession toBase = BenchSession.open(new InetSocketAddress(arguments[0], PORT));
                CqlSession toOther = second.build()) {
            Server base = Server.of(toBase, arguments[1]);
            Server other = Server.of(toOther, arguments[3]);
            for (int i = 0; i < Math.min(slices, WARM_UP_SLICES_MAX); i++) {
                for (Server server : List.of(base, other)) {
                    var _ = server.slice(true) + server.slice(false);
                }
            }
            compare("write", base, other, slices);
            compare("read", base, other, slices);
        }
    }

    private static SSLContext trusting(Path authority)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(authority)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static void compare(String operation, Server base, Server other, int slices)
            throws IOException, InterruptedException {
        boolean writes = operation.equals("write");
        double[] baseMicros = new double[slices];
        double[] otherMicros = new double[slices];
        double[] ratios = new double[slices];
        for (int i = 0; i < slices; i++) {
            if (i % 2 == 0) {
                baseMicros[i] = base.slice(writes);
                otherMicros[i] = other.slice(writes);
            } else {
                otherMicros[i] = other.slice(writes);
                baseMicros[i] = base.slice(writes);
            }
            ratios[i] = otherMicros[i] / baseMicros[i];
        }
        System.out.printf(
                Locale.ROOT,
                "{\"operation\":\"%s\",\"base_us\":%.2f,\"other_us\":%.2f,\"ratio\":%.3f,"
                        + "\"ratio_quartiles\":[%.3f,%.3f]}%n",
                operation,
                quantile(baseMicros, 0.5),
                quantile(otherMicros, 0.5),
                quantile(ratios, 0.5),
                quantile(ratios, 0.25),
                quantile(ratios, 0.75));
    }

    private static double quantile(double[] values, double fraction) {
        return Arrays.stream(values).sorted().toArray()[(int) (values.length * fraction)];
    }

    private static void run(CqlSession session, IntFunction<Statement<?>> statements)
            throws InterruptedException {
        Semaphore free = new Semaphore(IN_FLIGHT);
        AtomicLong failed = new AtomicLong();
        for (int key = 0; key < ROWS; key++) {
            free.acquire();
            var _ =
                    session.executeAsync(
                                    statements
                                            .apply(key)
                                            .setConsistencyLevel(ConsistencyLevel.QUORUM))
                            .whenComplete((_, failure) -> {
                                failed.addAndGet(failure == null ? 0 : 1);
                                free.release();
                            });
        }
        free.acquire(IN_FLIGHT);
        if (failed.get() > 0) {
            throw new IllegalStateException(failed + " requests failed");
        }
    }

    /// Of the event loops and the commit log's agents. Clock ticks would be too coarse for a slice.
    private static long cpuNanos(List<String> pids) throws IOException {
        long nanos = 0;
        for (String pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
                for (Path thread : threads.toList()) {
                    nanos += loopNanos(thread);
                }
            }
        }
        return nanos;
    }

    private static long loopNanos(Path thread) {
        try {
            String name = Files.readString(thread.resolve("comm"));
            return name.startsWith("helenus-loop") || name.startsWith("helenus-commitl")
                    ? Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ", -1)[0])
                    : 0;
        } catch (IOException ended) {
            return 0; // these threads do not end
        }
    }
}
