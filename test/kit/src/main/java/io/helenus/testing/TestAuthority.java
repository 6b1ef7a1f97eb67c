package io.helenus.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;

/// A certificate authority for tests, which writes PEM files. It encodes certificates itself, because most modules
/// have no library for that.
public final class TestAuthority {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration EXPIRED = Duration.ofDays(-1);
    private static final int SEQUENCE = 0x30;
    private static final byte[] ECDSA_SHA256 = der(SEQUENCE, oid("2a8648ce3d040302"));
    private static final byte[] SERVER_USAGE = oid("2b06010505070301");
    private static final byte[] CLIENT_USAGE = oid("2b06010505070302");
    private static final byte[] TRUE = der(0x01, new byte[] {-1});

    private final Path directory;
    private final String name;
    private final KeyPair keys = newKeys();
    private long serial;

    /// The files of one certificate; the key is unencrypted PKCS#8.
    public record Issued(Path certificate, Path key, Path keyAndCertificate) {}

    private TestAuthority(Path directory, String name) {
        this.directory = directory;
        this.name = name;
    }

    /// Writes `NAME.pem`. The names of issued files begin with `NAME-`.
    public static TestAuthority create(Path directory, String name) {
        TestAuthority authority = new TestAuthority(directory, name);
        byte[] isAuthority = extension("551d13", der(SEQUENCE, TRUE));
        write(authority.certificate(), authority.sign(name, authority.keys, YEAR, isAuthority));
        return authority;
    }

    /// An authority that this one certifies. Its certificates come without their chain.
    public TestAuthority intermediate(String subject) {
        TestAuthority authority = new TestAuthority(directory, subject);
        write(
                authority.certificate(),
                sign(subject, authority.keys, YEAR, extension("551d13", der(SEQUENCE, TRUE))));
        return authority;
    }

    public Path certificate() {
        return directory.resolve(name + ".pem");
    }

    /// A certificate for a node.
    ///
    /// @param hosts IP addresses or host names
    public Issued host(String subject, String... hosts) {
        return host(subject, YEAR, hosts);
    }

    public Issued expiredHost(String subject, String... hosts) {
        return host(subject, EXPIRED, hosts);
    }

    /// A certificate for a node that expires after `validity`.
    public Issued host(String subject, Duration validity, String... hosts) {
        byte[][] names = Arrays.stream(hosts).map(TestAuthority::hostName).toArray(byte[][]::new);
        return issue(
                subject, validity, der(SEQUENCE, names), der(SEQUENCE, SERVER_USAGE, CLIENT_USAGE));
    }

    /// A certificate for a client with the identity `spiffe://helenus/SUBJECT`.
    public Issued client(String subject) {
        return client(subject, YEAR);
    }

    public Issued expiredClient(String subject) {
        return client(subject, EXPIRED);
    }

    private Issued client(String subject, Duration validity) {
        byte[] identity = der(0x86, ascii("spiffe://helenus/" + subject));
        return issue(subject, validity, der(SEQUENCE, identity), der(SEQUENCE, CLIENT_USAGE));
    }

    private static byte[] hostName(String host) {
        return host.matches("[0-9.]+|.*:.*")
                ? der(0x87, InetAddress.ofLiteral(host).getAddress())
                : der(0x82, ascii(host));
    }

    private Issued issue(String subject, Duration validity, byte[] names, byte[] usages) {
        KeyPair pair = newKeys();
        String certificate =
                sign(
                        subject,
                        pair,
                        validity,
                        extension("551d11", names),
                        extension("551d25", usages));
        String key = pem("PRIVATE KEY", pair.getPrivate().getEncoded());
        String stem = name + "-" + subject + "-" + serial;
        Issued files =
                new Issued(
                        directory.resolve(stem + ".crt"),
                        directory.resolve(stem + ".key"),
                        directory.resolve(stem + ".pem"));
        write(files.certificate(), certificate);
        write(files.key(), key);
        write(files.keyAndCertificate(), key + certificate);
        return files;
    }

    private String sign(String subject, KeyPair pair, Duration validity, byte[]... extensions) {
        Instant now = Instant.now();
        byte[] body =
                der(
                        SEQUENCE,
                        der(0xa0, der(0x02, new byte[] {2})),
                        der(0x02, BigInteger.valueOf(++serial).toByteArray()),
                        ECDSA_SHA256,
                        new X500Principal("CN=" + name).getEncoded(),
                        der(SEQUENCE, time(now.minus(YEAR)), time(now.plus(validity))),
                        new X500Principal("CN=" + subject).getEncoded(),
                        pair.getPublic().getEncoded(),
                        der(0xa3, der(SEQUENCE, extensions)));
        return signed("CERTIFICATE", body);
    }

    /// A CRL in PEM, whose next update was due yesterday.
    public String revocationList(Issued... revoked) throws IOException, GeneralSecurityException {
        return revocationList(
                false, Arrays.stream(revoked).map(Issued::certificate).toArray(Path[]::new));
    }

    /// The same for certificate files.
    public String revocationList(boolean isDelta, Path... revoked)
            throws IOException, GeneralSecurityException {
        Instant now = Instant.now();
        byte[] deltaIndicator =
                der(0xa0, der(SEQUENCE, extension("551d1b", der(0x02, new byte[] {1}))));
        byte[][] entries = new byte[revoked.length][];
        for (int i = 0; i < revoked.length; i++) {
            try (InputStream in = Files.newInputStream(revoked[i])) {
                var read =
                        (X509Certificate)
                                CertificateFactory.getInstance("X.509").generateCertificate(in);
                entries[i] =
                        der(SEQUENCE, der(0x02, read.getSerialNumber().toByteArray()), time(now));
            }
        }
        return signed(
                "X509 CRL",
                der(
                        SEQUENCE,
                        der(0x02, new byte[] {1}),
                        ECDSA_SHA256,
                        new X500Principal("CN=" + name).getEncoded(),
                        time(now.minus(YEAR)),
                        time(now.plus(EXPIRED)),
                        revoked.length == 0 ? new byte[0] : der(SEQUENCE, entries),
                        isDelta ? deltaIndicator : new byte[0]));
    }

    private String signed(String label, byte[] body) {
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(body);
            byte[] bits = der(0x03, new byte[1], signature.sign());
            return pem(label, der(SEQUENCE, body, ECDSA_SHA256, bits));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] time(Instant instant) {
        DateTimeFormatter format = DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT);
        return der(0x17, ascii(format.format(instant.atOffset(ZoneOffset.UTC))));
    }

    private static byte[] extension(String identifier, byte[] value) {
        return der(SEQUENCE, oid(identifier), der(0x04, value));
    }

    private static byte[] oid(String hex) {
        return der(0x06, HexFormat.of().parseHex(hex));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, ascii("\n")).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
