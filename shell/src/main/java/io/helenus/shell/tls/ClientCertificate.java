package io.helenus.shell.tls;

import io.helenus.tls.KeyStoreSource;
import io.helenus.tls.KeyStores;
import io.helenus.tls.TlsException;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Presents one certificate chain to every server, as OpenSSL does. The JDK's key manager would silently present none
/// if the server does not list its issuer, and the error would say that a certificate is missing.
final class ClientCertificate extends X509ExtendedKeyManager {
    private static final String ALIAS = "client";
    private static final String USERCERT = "usercert in [ssl] of the cqlshrc";
    private static final String USERKEY = "userkey in [ssl] of the cqlshrc";

    private final List<X509Certificate> chain;
    private final PrivateKey key;

    private ClientCertificate(List<X509Certificate> chain, PrivateKey key) {
        this.chain = chain;
        this.key = key;
    }

    static ClientCertificate read(Path certificateFile, Path keyFile, @Nullable String password)
            throws IOException {
        List<X509Certificate> chain = TlsFiles.certificates(certificateFile, USERCERT);
        X509Certificate own = chain.getFirst();
        try {
            own.checkValidity();
        } catch (CertificateExpiredException e) {
            throw TlsFiles.failure(
                    certificateFile,
                    USERCERT,
                    "the client certificate expired at " + own.getNotAfter().toInstant(),
                    e);
        } catch (CertificateNotYetValidException e) {
            throw TlsFiles.failure(
                    certificateFile,
                    USERCERT,
                    "the client certificate is not valid before " + own.getNotBefore().toInstant(),
                    e);
        }
        PrivateKey key = TlsFiles.privateKey(keyFile, USERKEY, password);
        if (!KeyStores.matches(key, own)) {
            throw TlsFiles.failure(
                    keyFile, USERKEY, "the key does not belong to " + certificateFile, null);
        }
        return new ClientCertificate(chain, key);
    }

    /// The first private key of a JKS or PKCS #12 file.
    static ClientCertificate fromKeyStore(Path file, String password) throws IOException {
        try {
            KeyStores.Identity first =
                    KeyStores.identities(KeyStoreSource.of(file, password)).getFirst();
            return new ClientCertificate(first.chain(), first.key());
        } catch (TlsException e) {
            throw TlsFiles.storeFailure(file, e);
        }
    }

    private @Nullable String alias(String... keyTypes) {
        return List.of(keyTypes).contains(key.getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal[] issuers, Socket socket) {
        return alias(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return alias(keyTypes);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return key;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }
}
