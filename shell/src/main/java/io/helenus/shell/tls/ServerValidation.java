package io.helenus.shell.tls;

import io.helenus.tls.DnsNames;
import io.helenus.tls.KeyStoreSource;
import io.helenus.tls.KeyStores;
import io.helenus.tls.TlsClients;
import io.helenus.tls.TlsException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Validates a server's certificate with the JDK's trust manager, and explains a rejection in a user's terms.
final class ServerValidation extends X509ExtendedTrustManager {
    /// For `validate = false`.
    static final ServerValidation NONE = new ServerValidation(null, null);

    private static final Integer DNS_NAME = 2;
    private static final String SETTING = "$SSL_CERTFILE, or certfile in [ssl] of the cqlshrc";

    private final @Nullable X509ExtendedTrustManager jdk;
    private final @Nullable Path source; // null for Java's trust store

    /// A rejected server certificate. The message is one line for the user.
    static final class Rejection extends CertificateException {
        Rejection(String problem, CertificateException cause) {
            super("the server's certificate " + problem, cause);
        }
    }

    private interface Check {
        void run(X509ExtendedTrustManager manager) throws CertificateException;
    }

    private ServerValidation(@Nullable X509ExtendedTrustManager jdk, @Nullable Path source) {
        this.jdk = jdk;
        this.source = source;
    }

    /// @param file PEM or DER; null for the JVM's trust store
    static ServerValidation trusting(@Nullable Path file)
            throws IOException, GeneralSecurityException {
        return file == null
                ? trustingPublicAuthorities()
                : trusting(TlsFiles.certificates(file, SETTING), file);
    }

    private static ServerValidation trusting(List<X509Certificate> authorities, Path file)
            throws IOException, GeneralSecurityException {
        return of(
                TlsClients.trustManagers(authorities, TrustManagerFactory.getDefaultAlgorithm()),
                file);
    }

    static ServerValidation trustingStore(Path file, String password)
            throws IOException, GeneralSecurityException {
        try {
            return trusting(KeyStores.certificates(KeyStoreSource.of(file, password)), file);
        } catch (TlsException e) {
            throw TlsFiles.storeFailure(file, e);
        }
    }

    private static ServerValidation trustingPublicAuthorities() throws GeneralSecurityException {
        TrustManagerFactory factory =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        return of(factory, null);
    }

    private static ServerValidation of(TrustManagerFactory factory, @Nullable Path file) {
        return new ServerValidation((X509ExtendedTrustManager) factory.getTrustManagers()[0], file);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(
                chain,
                authType,
                engine.getPeerHost(),
                manager -> manager.checkServerTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(
                chain,
                authType,
                ((SSLSocket) socket).getHandshakeSession().getPeerHost(),
                manager -> manager.checkServerTrusted(chain, authType, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        throw new CertificateException("a certificate cannot be validated without its connection");
    }

    private void check(X509Certificate[] chain, String authType, String host, Check full)
            throws CertificateException {
        if (jdk == null) {
            return;
        }
        requireCurrent(chain[0]); // the JDK skips this for a certificate that is trusted directly
        try {
            full.run(jdk);
        } catch (CertificateException e) {
            requireTrusted(jdk, chain, authType);
            if (e.getCause() != null && !String.valueOf(e.getMessage()).contains(host)) {
                throw new Rejection("was rejected: " + e.getMessage(), e);
            }
            // Anybody can get a public authority's certificate for a name, and point the name at
            // any address.
            if (source == null || !hasNameOf(chain[0], host) || isPublic(chain, authType)) {
                throw new Rejection("is for %s, not for %s".formatted(names(chain[0]), host), e);
            }
        }
    }

    /// Whether Java's own authorities trust the chain: the user's file may be a bundle of public ones.
    private static boolean isPublic(X509Certificate[] chain, String authType) {
        try {
            Objects.requireNonNull(trustingPublicAuthorities().jdk)
                    .checkServerTrusted(chain, authType);
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /// Whether `host` is an address to which one of the certificate's DNS names resolves. A cluster reports its nodes by address.
    private static boolean hasNameOf(X509Certificate certificate, String host)
            throws CertificateException {
        InetAddress address;
        try {
            address = InetAddress.ofLiteral(host);
        } catch (IllegalArgumentException _) {
            return false;
        }
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names != null
                && names.stream()
                        .filter(name -> DNS_NAME.equals(name.getFirst()))
                        .anyMatch(name -> DnsNames.resolves(String.valueOf(name.get(1)), address));
    }

    private void requireTrusted(
            X509ExtendedTrustManager manager, X509Certificate[] chain, String authType)
            throws Rejection {
        try {
            manager.checkServerTrusted(chain, authType);
        } catch (CertificateException e) {
            for (X509Certificate certificate : chain) {
                requireCurrent(certificate);
            }
            throw new Rejection(
                    "is not trusted: its issuer '%s' is not an authority in %s (%s)"
                            .formatted(
                                    chain[chain.length - 1].getIssuerX500Principal(),
                                    Objects.toString(source, "Java's trust store"),
                                    SETTING),
                    e);
        }
    }

    private static void requireCurrent(X509Certificate certificate) throws Rejection {
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException e) {
            throw new Rejection("expired at " + certificate.getNotAfter().toInstant(), e);
        } catch (CertificateNotYetValidException e) {
            throw new Rejection("is not valid before " + certificate.getNotBefore().toInstant(), e);
        }
    }

    private static String names(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? "'%s'".formatted(certificate.getSubjectX500Principal())
                : names.stream()
                        .map(name -> name.get(1))
                        .filter(String.class::isInstance)
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        throw new CertificateException("a client accepts no connections");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk == null ? new X509Certificate[0] : jdk.getAcceptedIssuers();
    }
}
