package io.helenus.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/// Reads private keys and certificates from PEM, PKCS#12 and JKS stores. Blocks on file I/O.
public final class KeyStores {
    private static final int FILE_BYTES_MAX = 8 << 20;
    private static final int JCEKS_MAGIC = 0xcececece;

    /// A private key and its certificate chain, leaf first.
    public record Identity(PrivateKey key, List<X509Certificate> chain) {
        public X509Certificate leaf() {
            return chain.getFirst();
        }

        /// Omits the key.
        @Override
        public String toString() {
            return leaf().getSubjectX500Principal().toString();
        }
    }

    private KeyStores() {}

    /// Reads a keystore. Of several keys, returns the one whose certificate expires last.
    public static Identity identity(KeyStoreSource source) throws TlsException {
        return Collections.max(
                identities(source),
                Comparator.comparing(identity -> identity.leaf().getNotAfter()));
    }

    /// Reads all keys of a keystore, in its order.
    ///
    /// @return at least one
    public static List<Identity> identities(KeyStoreSource source) throws TlsException {
        try {
            byte[] bytes = bytes(source);
            String pem = pemText(bytes);
            return pem == null
                    ? fromStore(open(bytes, source), source)
                    : List.of(fromPem(pem, source));
        } catch (TlsException | GeneralSecurityException e) {
            throw failure("Cannot use %s as a keystore".formatted(source), e);
        }
    }

    /// Reads the first private key of a PEM file.
    ///
    /// @param passwordSetting named in the error if the key is encrypted and the source has no password
    public static PrivateKey privateKey(KeyStoreSource source, String passwordSetting)
            throws TlsException {
        try {
            String pem = Objects.requireNonNullElse(pemText(bytes(source)), "");
            PemBlock key =
                    PemBlock.parseAll(pem).stream()
                            .filter(PemBlock::isKey)
                            .findFirst()
                            .orElseThrow(
                                    () -> new TlsException("it has no private key in PEM format"));
            if (key.isEncrypted() && source.password() == null) {
                throw new TlsException("the key is encrypted; set " + passwordSetting);
            }
            return PemKeys.read(key, source.password());
        } catch (TlsException e) {
            throw failure("Cannot read a private key from " + source, e);
        }
    }

    private static TlsException failure(String context, Exception cause) {
        return new TlsException(context, String.valueOf(cause.getMessage()), cause);
    }

    /// Reads a truststore or a certificate file.
    ///
    /// @return at least one certificate
    public static List<X509Certificate> certificates(KeyStoreSource source) throws TlsException {
        try {
            List<X509Certificate> found = certificatesIn(source);
            if (found.isEmpty()) {
                throw new TlsException(
                        "no certificate was found. A PKCS#12 store needs its password, and entries that keytool"
                                + " has marked as trusted; a PEM file needs neither");
            }
            return found;
        } catch (TlsException | GeneralSecurityException e) {
            throw failure("Cannot read certificates from " + source, e);
        }
    }

    private static List<X509Certificate> certificatesIn(KeyStoreSource source)
            throws TlsException, GeneralSecurityException {
        byte[] bytes = bytes(source);
        String pem = pemText(bytes);
        if (pem != null) {
            return certificatesOf(PemBlock.parseAll(pem));
        }
        List<X509Certificate> bundle = bundle(bytes);
        if (!bundle.isEmpty()) {
            return bundle;
        }
        KeyStore store = open(bytes, source);
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                found.add(certificate);
            }
        }
        return found;
    }

    private static byte[] bytes(KeyStoreSource source) throws TlsException {
        Path file = source.file();
        if (file != null) {
            return read(file);
        }
        if (!source.text().contains(PemBlock.MARK)) {
            throw new TlsException("it is not PEM text");
        }
        return source.text().getBytes(StandardCharsets.UTF_8);
    }

    /// The bytes of a store, which must have at most 8 MiB.
    public static byte[] read(Path file) throws TlsException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(FILE_BYTES_MAX + 1);
        } catch (NoSuchFileException e) {
            throw new TlsException("there is no such file", e);
        } catch (AccessDeniedException e) {
            throw new TlsException("permission denied", e);
        } catch (IOException e) {
            throw new TlsException(String.valueOf(e.getMessage()), e);
        }
        if (bytes.length == 0 || bytes.length > FILE_BYTES_MAX) {
            throw new TlsException(
                    bytes.length == 0 ? "the file is empty" : "the file is larger than 8 MiB");
        }
        return bytes;
    }

    /// Null if the bytes are not PEM. Windows PowerShell saves redirected output as UTF-16.
    private static @Nullable String pemText(byte[] bytes) {
        boolean isUtf16 = bytes.length > 1 && bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe;
        String text =
                new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1);
        return text.contains(PemBlock.MARK) ? text : null;
    }

    private static Identity fromPem(String pem, KeyStoreSource source) throws TlsException {
        List<PemBlock> blocks = PemBlock.parseAll(pem);
        List<PemBlock> keys = blocks.stream().filter(PemBlock::isKey).toList();
        if (keys.size() != 1) {
            throw new TlsException(
                    keys.isEmpty()
                            ? "it has no private key"
                            : "it has %s private keys, must have one".formatted(keys.size()));
        }
        PrivateKey key = PemKeys.read(keys.getFirst(), source.password());
        if (key.getAlgorithm().equals("DSA")) {
            throw new TlsException("it has a DSA key; TLS 1.3 needs an RSA, EC or EdDSA key");
        }
        List<X509Certificate> certificates = certificatesOf(blocks);
        Path separate = source.certificate();
        if (separate != null) {
            certificates.addAll(certificates(KeyStoreSource.of(separate, null)));
        }
        if (certificates.isEmpty()) {
            throw new TlsException(
                    "it has a private key but no certificate; append the certificate to it, or name"
                            + " the certificate's file too");
        }
        return new Identity(key, chainOf(key, certificates));
    }

    private static List<X509Certificate> certificatesOf(List<PemBlock> blocks) throws TlsException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemBlock block : blocks) {
            if (block.isCertificate()) {
                certificates.add(certificate(block.bytes()));
            } else if (block.label().equals("PKCS7")) {
                certificates.addAll(bundle(block.bytes()));
            }
        }
        return certificates;
    }

    /// Empty if the bytes are neither DER certificates nor a PKCS#7 bundle.
    private static List<X509Certificate> bundle(byte[] der) {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(der))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException _) {
            return List.of();
        }
    }

    private static X509Certificate certificate(byte[] der) throws TlsException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(der));
        } catch (CertificateException e) {
            throw new TlsException("a certificate is damaged (%s)".formatted(e.getMessage()), e);
        }
    }

    /// Finds the key's certificate and follows its issuers, because files list them in any order.
    private static List<X509Certificate> chainOf(PrivateKey key, List<X509Certificate> certificates)
            throws TlsException {
        List<X509Certificate> rest = new ArrayList<>(certificates.stream().distinct().toList());
        rest.sort(Comparator.comparing(X509Certificate::getNotAfter).reversed());
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = rest.stream().filter(c -> matches(key, c)).findFirst();
        while (next.isPresent()) {
            chain.add(next.get());
            X500Principal subject = next.get().getSubjectX500Principal();
            X500Principal issuer = next.get().getIssuerX500Principal();
            rest.removeIf(c -> c.getSubjectX500Principal().equals(subject) && matches(key, c));
            rest.remove(next.get());
            next =
                    rest.stream()
                            .filter(c -> c.getSubjectX500Principal().equals(issuer))
                            .findFirst();
        }
        if (chain.isEmpty()) {
            throw new TlsException("its private key does not match the certificate");
        }
        return List.copyOf(chain);
    }

    /// Whether the certificate was issued for this key.
    public static boolean matches(PrivateKey key, X509Certificate certificate) {
        if (key instanceof RSAKey secret) {
            return certificate.getPublicKey() instanceof RSAKey known
                    && known.getModulus().equals(secret.getModulus());
        }
        try {
            Signature signature =
                    Signature.getInstance(
                            switch (key.getAlgorithm()) {
                                case "EC" -> "SHA256withECDSA";
                                case "DSA" -> "SHA256withDSA";
                                default -> "EdDSA";
                            });
            signature.initSign(key);
            signature.update((byte) 0);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update((byte) 0);
            return signature.verify(signed);
        } catch (GeneralSecurityException otherKind) {
            return false;
        }
    }

    private static KeyStore open(byte[] bytes, KeyStoreSource source)
            throws TlsException, GeneralSecurityException {
        if (source.type().equals("PEM")) {
            throw new TlsException("it is not PEM text, which store_type requires");
        }
        String password = source.password();
        boolean isJceks =
                bytes.length >= Integer.BYTES && ByteBuffer.wrap(bytes).getInt() == JCEKS_MAGIC;
        KeyStore store = KeyStore.getInstance(isJceks ? "JCEKS" : source.type());
        try {
            load(store, bytes, password);
        } catch (IOException | RuntimeException e) {
            throw new TlsException(
                    e.getCause() instanceof UnrecoverableKeyException
                            ? "the password is wrong"
                            : "it is damaged, or not in PEM, PKCS#12 or JKS format",
                    e);
        }
        return store;
    }

    /// No password may mean the empty one, which PKCS#12 needs to decrypt the certificates. A JKS truststore needs none.
    private static void load(KeyStore store, byte[] bytes, @Nullable String password)
            throws IOException, GeneralSecurityException {
        try {
            store.load(
                    new ByteArrayInputStream(bytes),
                    Objects.requireNonNullElse(password, "").toCharArray());
        } catch (IOException e) {
            if (password != null) {
                throw e;
            }
            store.load(new ByteArrayInputStream(bytes), null);
        }
    }

    private static List<Identity> fromStore(KeyStore store, KeyStoreSource source)
            throws TlsException, GeneralSecurityException {
        String password = source.password();
        List<Identity> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (!store.isKeyEntry(alias)) {
                continue;
            }
            try {
                char[] secret = password == null ? new char[0] : password.toCharArray();
                if (store.getKey(alias, secret) instanceof PrivateKey key) {
                    found.add(new Identity(key, chainIn(store, alias)));
                }
            } catch (UnrecoverableKeyException e) {
                throw new TlsException(
                        password == null
                                ? "it needs a password, and none is set"
                                : "key '%s' has another password than the store".formatted(alias),
                        e);
            }
        }
        if (found.isEmpty()) {
            throw new TlsException("it has no private key");
        }
        return found;
    }

    private static List<X509Certificate> chainIn(KeyStore store, String alias)
            throws TlsException, GeneralSecurityException {
        Certificate[] chain = store.getCertificateChain(alias);
        if (chain == null || chain.length == 0) {
            throw new TlsException("key '%s' has no readable certificate".formatted(alias));
        }
        return List.of(chain).stream().map(X509Certificate.class::cast).toList();
    }
}
