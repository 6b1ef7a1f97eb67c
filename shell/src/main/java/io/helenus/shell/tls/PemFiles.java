package io.helenus.shell.tls;

import io.helenus.shell.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads certificates and private keys in the formats that OpenSSL writes. One file may hold both.
final class PemFiles {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");
    private static final Pattern KEY =
            Pattern.compile(
                    "-----BEGIN (RSA |EC |ENCRYPTED |)PRIVATE KEY-----(.*?)-----END \\1PRIVATE KEY-----",
                    Pattern.DOTALL);

    private PemFiles() {}

    /// At least one certificate, from PEM or DER.
    ///
    /// @param setting names the file, for error messages
    static List<X509Certificate> certificates(Path file, String setting) throws IOException {
        byte[] bytes = read(file, setting);
        String blocks =
                CERTIFICATE
                        .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining("\n"));
        byte[] encoded = blocks.isEmpty() ? bytes : blocks.getBytes(StandardCharsets.ISO_8859_1);
        List<X509Certificate> found;
        try {
            found =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(encoded))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
        } catch (CertificateException e) {
            throw failure(file, setting, "it has no valid certificate in PEM or DER format", e);
        }
        if (found.isEmpty()) {
            throw failure(file, setting, "it has no certificate", null);
        }
        return found;
    }

    /// A key in PKCS#8, PKCS#1 or SEC 1 format, of the same algorithm as `publicKey`.
    static PrivateKey privateKey(
            Path file, String setting, PublicKey publicKey, @Nullable String password)
            throws IOException {
        Matcher block = KEY.matcher(new String(read(file, setting), StandardCharsets.ISO_8859_1));
        if (!block.find()) {
            throw failure(file, setting, "it has no private key in PEM format", null);
        }
        boolean isEncrypted = block.group().contains("ENCRYPTED");
        if (isEncrypted && password == null) {
            throw failure(
                    file,
                    setting,
                    "the key is encrypted; set $SSL_USERKEY_PASSWORD, or userkey_password in [ssl]",
                    null);
        }
        byte[] pkcs8;
        try {
            pkcs8 =
                    block.group(1).isEmpty()
                            ? Base64.getMimeDecoder().decode(block.group(2))
                            : OpenSslKeys.toPkcs8(
                                    block.group().replaceAll("(?m)^\\h+", ""),
                                    Objects.requireNonNullElse(password, "").toCharArray());
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw failure(
                    file,
                    setting,
                    isEncrypted ? "the password does not decrypt the key" : "the key is damaged",
                    e);
        }
        try {
            return KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException e) {
            throw failure(
                    file,
                    setting,
                    "it has no valid %s key, which the certificate needs"
                            .formatted(publicKey.getAlgorithm()),
                    e);
        }
    }

    private static byte[] read(Path file, String setting) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw failure(file, setting, TextFiles.reason(e), e);
        }
    }

    static IOException failure(
            Path file, String setting, String problem, @Nullable Exception cause) {
        return new IOException("'%s' (%s): %s".formatted(file, setting, problem), cause);
    }
}
