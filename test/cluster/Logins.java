import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Prints the Java driver's outcome of each attempt in a file; `secure_clients.py` has the format.
public final class Logins {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    public static void main(String[] arguments) throws IOException {
        for (String line : Files.readAllLines(Path.of(arguments[0]))) {
            String[] f = line.split("\t", -1);
            try (CqlSession session =
                    builder(f[0], f[1], f[2], f[3], f[4], f[5]).withLocalDatacenter("datacenter1").build()) {
                boolean found = session.execute("SELECT v FROM shop.items WHERE k = 1").one() != null;
                System.out.println(found ? "ok" : "no row");
            } catch (RuntimeException e) {
                System.out.println(describe(e).replace('\n', ' '));
            }
        }
        System.exit(0);
    }

    static CqlSessionBuilder builder(
            String host, String user, String password, String authority, String certificate, String key)
            throws IOException {
        // With the address as its name, the driver verifies that instead of a reverse lookup.
        InetAddress address = InetAddress.getByAddress(host, InetAddress.getByName(host).getAddress());
        CqlSessionBuilder builder =
                CqlSession.builder()
                        .addContactPoint(new InetSocketAddress(address, 9042))
                        .withConfigLoader(
                                DriverConfigLoader.programmaticBuilder()
                                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                                        .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                                        .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                                        .build());
        if (!user.isEmpty()) {
            builder.withAuthCredentials(user, password);
        } else if (!certificate.isEmpty()) {
            builder.withAuthCredentials("unused", "unused"); // the driver must answer the challenge
        }
        if (!authority.isEmpty()) {
            SslContextBuilder tls =
                    SslContextBuilder.forClient().sslProvider(SslProvider.JDK).trustManager(new File(authority));
            if (!certificate.isEmpty()) {
                tls.keyManager(new File(certificate), new File(key));
            }
            builder.withSslEngineFactory(
                    new ProgrammaticSslEngineFactory(((JdkSslContext) tls.build()).context(), null, true));
        }
        return builder;
    }

    private static String describe(Throwable error) {
        if (error instanceof AllNodesFailedException all && !all.getAllErrors().isEmpty()) {
            return describe(all.getAllErrors().values().iterator().next().getFirst());
        }
        StringBuilder text = new StringBuilder(error.getClass().getSimpleName() + " " + error.getMessage());
        for (Throwable suppressed : error.getSuppressed()) {
            text.append(" / ").append(describe(suppressed));
        }
        return error.getCause() == null ? text.toString() : text + " / " + describe(error.getCause());
    }
}
