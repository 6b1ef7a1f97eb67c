package io.helenus.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/// Makes JDK contexts for the client side of a connection.
public final class TlsClients {
    /// For stores in memory. PKCS#12 would spend CPU time on encrypting the key.
    public static final String MEMORY_STORE = "JKS";

    private TlsClients() {}

    /// The caller checks the server's name, by setting the endpoint identification algorithm.
    ///
    /// @param trust null for the JDK's public authorities
    /// @param identity null to present no certificate
    public static SSLContext context(
            @Nullable KeyStoreSource trust, @Nullable KeyStoreSource identity) throws TlsException {
        List<X509Certificate> trusted = trust == null ? null : KeyStores.certificates(trust);
        KeyStores.Identity own = identity == null ? null : KeyStores.identity(identity);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    own == null ? null : keyManagers(own),
                    trusted == null ? null : trustManagers(trusted, "PKIX").getTrustManagers(),
                    null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsException("Cannot set up TLS: " + e.getMessage(), e);
        }
    }

    private static KeyManager[] keyManagers(KeyStores.Identity own)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        store.setKeyEntry(
                "key", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory factory =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    public static TrustManagerFactory trustManagers(List<X509Certificate> trusted, String algorithm)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (int i = 0; i < trusted.size(); i++) {
            store.setCertificateEntry("trusted" + i, trusted.get(i));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(algorithm);
        factory.init(store);
        return factory;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(MEMORY_STORE);
        store.load(null, null);
        return store;
    }
}
