package io.helenus.tools.lib.security;

import io.helenus.commitlog.files.DirectorySync;
import io.helenus.engine.util.json.Json;
import io.helenus.tls.CertificateAuthority;
import io.helenus.tls.CertificateAuthority.Issued;
import io.helenus.tls.CertificateAuthority.Validity;
import io.helenus.tls.KeyStoreSource;
import io.helenus.tls.KeyStores;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CRLException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The directory of `helenus security`. Refusals are `IOException`s whose messages are for the operator.
public final class SecurityDirectory {
    public static final Duration DEFAULT_VALIDITY = Duration.ofDays(730);
    public static final String SUPERUSER = "cassandra";

    static final String AUTHORITY = "ca";
    private static final String HOSTS_FILE = "hosts.json";
    private static final long FORMAT = 1;
    private static final int SEEDS = 3;
    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3_650);
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final Pattern CLIENT_NAME = Pattern.compile("\\w[\\w.-]{0,63}");

    private final Path directory;

    /// The content of `hosts.json`.
    private record Cluster(List<Host> hosts, List<String> seeds, List<String> settings) {}

    public SecurityDirectory(Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
    }

    public Path path() {
        return directory;
    }

    public Path authorityFile() {
        return directory.resolve(AUTHORITY + ".pem");
    }

    public Path settingsFile(String host) {
        return directory.resolve(host + ".yaml");
    }

    public Path cqlshrc() {
        return directory.resolve("cqlshrc");
    }

    public Path credentialsFile() {
        return directory.resolve("credentials");
    }

    /// The key's file has the same stem and the suffix `.key`.
    public Path clientCertificate(String name) {
        return directory.resolve("clients").resolve(name + ".pem");
    }

    /// The identity in a client's certificate, for `ADD IDENTITY`.
    public static String identityOf(String client) {
        return "spiffe://helenus/" + client;
    }

    /// Creates the authority and the files of each host. Replaces no file.
    ///
    /// @param settings `name=value` for all hosts, including later ones
    /// @return when the hosts' certificates expire
    public Instant create(List<Host> hosts, List<String> settings, Duration validity)
            throws IOException, GeneralSecurityException {
        if (exists(authorityFile()) || exists(keyOf(authorityFile()))) {
            throw new IOException(
                    ("%s already has a certificate authority, which is never overwritten; use"
                                    + " --add-host, 'helenus security renew' or another directory")
                            .formatted(directory));
        }
        requireAbsent(List.of(cqlshrc(), directory.resolve(HOSTS_FILE)));
        requireAbsent(filesOf(hosts));
        DirectorySync.createDirectories(directory);
        CertificateAuthority authority =
                CertificateAuthority.create(fromNow(AUTHORITY_VALIDITY), new SecureRandom());
        Issued own = authority.own();
        SecurityFiles.create(keyOf(authorityFile()), own.key(), true);
        SecurityFiles.create(authorityFile(), own.certificate(), false);
        SecurityFiles.create(cqlshrc(), cqlshrcText(hosts.getFirst()), false);
        List<String> seeds = hosts.stream().limit(SEEDS).map(Host::name).toList();
        return add(authority, new Cluster(List.of(), seeds, settings), hosts, List.of(), validity);
    }

    /// Creates the files of further hosts, with the seeds and settings of the first ones.
    ///
    /// @param settings `name=value` for these hosts only
    public Instant addHosts(List<Host> hosts, List<String> settings, Duration validity)
            throws IOException, GeneralSecurityException {
        CertificateAuthority authority = authority();
        requireAbsent(filesOf(hosts));
        return add(authority, cluster(), hosts, settings, validity);
    }

    private Instant add(
            CertificateAuthority authority,
            Cluster cluster,
            List<Host> added,
            List<String> settings,
            Duration validity)
            throws IOException, GeneralSecurityException {
        Instant expiry = issueAll(authority, added, validity);
        List<String> overrides =
                Stream.concat(cluster.settings().stream(), settings.stream()).toList();
        for (Host host : added) {
            String yaml = NodeSettings.yaml(host, cluster.seeds(), dataDirectory(host), overrides);
            SecurityFiles.create(settingsFile(host.name()), yaml, true);
        }
        List<String> names =
                Stream.concat(cluster.hosts().stream(), added.stream())
                        .map(Host::name)
                        .distinct()
                        .toList();
        Json json =
                Json.object()
                        .put("format", FORMAT)
                        .putTexts("hosts", names)
                        .putTexts("seeds", cluster.seeds())
                        .putTexts("settings", cluster.settings());
        SecurityFiles.draft(directory.resolve(HOSTS_FILE), json.prettyText() + "\n", true);
        SecurityFiles.publish(directory.resolve(HOSTS_FILE));
        return expiry;
    }

    /// Nodes on loopback addresses share a machine, so they cannot share the default directory.
    private Optional<Path> dataDirectory(Host host) {
        boolean isLocal =
                (host.isAddress() || host.name().endsWith("localhost"))
                        && host.addresses().stream().anyMatch(InetAddress::isLoopbackAddress);
        return isLocal
                ? Optional.of(directory.resolve("data").resolve(host.name()))
                : Optional.empty();
    }

    public List<Host> hosts() throws IOException {
        return cluster().hosts();
    }

    /// Replaces the keys and certificates of hosts.
    public Instant renew(List<Host> hosts, Duration validity)
            throws IOException, GeneralSecurityException {
        List<Host> known = hosts();
        for (Host host : hosts) {
            if (!known.contains(host)) {
                throw new IOException(
                        "%s has no host %s, only %s".formatted(directory, host, known));
            }
        }
        return issueAll(authority(), hosts, validity);
    }

    /// Issues or replaces a client's key and certificate.
    ///
    /// @throws IllegalArgumentException if the name is invalid
    public Instant issueClient(String name, Duration validity)
            throws IOException, GeneralSecurityException {
        if (!CLIENT_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'%s' is not a name of at most 64 letters, digits, underscores, dots and dashes"
                            .formatted(name));
        }
        Issued issued = authority().issueClient(name, identityOf(name), fromNow(validity));
        DirectorySync.createDirectories(directory.resolve("clients"));
        write(clientCertificate(name), issued);
        return issued.expiry();
    }

    public Path crlFile() {
        return directory.resolve("crl.pem");
    }

    /// Adds the first certificate of each file to the CRL, which is created if there is none.
    public void revoke(List<Path> files) throws IOException, GeneralSecurityException {
        List<X509Certificate> revoked = new ArrayList<>();
        for (Path file : files) {
            revoked.add(KeyStores.certificates(KeyStoreSource.of(file, null)).getFirst());
        }
        X509CRL previous = null;
        if (exists(crlFile())) {
            try (InputStream in = Files.newInputStream(crlFile())) {
                previous = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in);
            } catch (CRLException e) {
                throw new IOException(
                        "%s cannot be read: %s".formatted(crlFile(), e.getMessage()), e);
            }
        }
        SecurityFiles.draft(crlFile(), authority().revoke(previous, revoked, Instant.now()), false);
        SecurityFiles.publish(crlFile());
    }

    /// Makes the cqlshrc log in as the superuser without a prompt, also where a client certificate is required.
    public void storeSuperuser(String password) throws IOException, GeneralSecurityException {
        Instant _ = issueClient(SUPERUSER, DEFAULT_VALIDITY);
        Path certificate = clientCertificate(SUPERUSER);
        SecurityFiles.draft(
                cqlshrc(),
                cqlshrcText(hosts().getFirst())
                        + "usercert = %s\nuserkey = %s\n"
                                .formatted(certificate, keyOf(certificate)),
                false);
        SecurityFiles.publish(cqlshrc());
        SecurityFiles.create(
                credentialsFile(),
                "[PlainTextAuthProvider]\nusername = %s\npassword = %s\n"
                        .formatted(SUPERUSER, password),
                true);
    }

    private String cqlshrcText(Host first) {
        return """
        # cqlsh --cqlshrc THIS_FILE. If you move ca.pem, correct certfile.

        [connection]
        hostname = %s
        ssl = true

        [authentication]
        username = %s

        [ssl]
        validate = true
        certfile = %s
        """
                .formatted(first, SUPERUSER, authorityFile());
    }

    private Instant issueAll(CertificateAuthority authority, List<Host> hosts, Duration validity)
            throws IOException, GeneralSecurityException {
        Instant expiry = Instant.MAX;
        for (Host host : hosts) {
            Issued issued = issue(authority, host, validity);
            write(certificateOf(host), issued);
            expiry = issued.expiry();
        }
        return expiry;
    }

    /// Drivers reach a node by address even if they were given its name, so the certificate has both. A node on
    /// a machine of its own also gets 127.0.0.1, where its admin port listens.
    private static Issued issue(CertificateAuthority authority, Host host, Duration validity)
            throws IOException, GeneralSecurityException {
        List<String> names = new ArrayList<>(host.isAddress() ? List.of() : List.of(host.name()));
        List<InetAddress> addresses = new ArrayList<>(host.addresses());
        if (addresses.contains(LOOPBACK)
                || addresses.stream().noneMatch(InetAddress::isLoopbackAddress)) {
            addresses.add(LOOPBACK);
            names.add("localhost");
        }
        return authority.issueNode(host.name(), names, addresses, fromNow(validity));
    }

    private static Validity fromNow(Duration length) {
        return Validity.of(Instant.now(), length);
    }

    private static void write(Path certificate, Issued issued) throws IOException {
        SecurityFiles.draft(keyOf(certificate), issued.key(), true);
        SecurityFiles.draft(certificate, issued.certificate(), false);
        SecurityFiles.publish(keyOf(certificate));
        SecurityFiles.publish(certificate);
    }

    private CertificateAuthority authority() throws IOException {
        Path key = keyOf(authorityFile());
        requirePresent(key);
        return CertificateAuthority.read(key, authorityFile(), new SecureRandom());
    }

    private Cluster cluster() throws IOException {
        Path file = directory.resolve(HOSTS_FILE);
        requirePresent(file);
        try {
            if (!(Json.parse(Files.readString(file)) instanceof Json.Members json)
                    || json.whole("format") != FORMAT) {
                throw new IllegalArgumentException("it is not of format " + FORMAT);
            }
            return new Cluster(
                    json.texts("hosts").stream().map(Host::new).toList(),
                    json.texts("seeds"),
                    json.texts("settings"));
        } catch (IllegalArgumentException e) {
            throw new IOException("%s cannot be read: %s".formatted(file, e.getMessage()), e);
        }
    }

    private List<Path> filesOf(List<Host> hosts) {
        List<Path> files = new ArrayList<>();
        for (Host host : hosts) {
            Path certificate = certificateOf(host);
            files.addAll(List.of(settingsFile(host.name()), certificate, keyOf(certificate)));
        }
        return files;
    }

    private Path certificateOf(Host host) {
        return directory.resolve(host + ".pem");
    }

    public static Path keyOf(Path certificate) {
        return Path.of(certificate.toString().replaceFirst("\\.pem$", ".key"));
    }

    private static void requirePresent(Path file) throws IOException {
        if (!exists(file)) {
            throw new IOException(
                    "%s does not exist; 'helenus security init --dir DIR --hosts A,B,C' creates it"
                            .formatted(file));
        }
    }

    private static void requireAbsent(List<Path> files) throws IOException {
        for (Path file : files) {
            if (exists(file)) {
                throw new IOException("%s already exists, and is not overwritten".formatted(file));
            }
        }
    }

    private static boolean exists(Path file) {
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    }
}
