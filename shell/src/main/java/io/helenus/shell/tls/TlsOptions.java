package io.helenus.shell.tls;

import io.helenus.tls.TlsProbe;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// The TLS settings of a client.
///
/// @param certificates the trusted certificates; null for the JVM's trust store
/// @param userCertificate the client's certificate chain; null for none
/// @param userKey its private key; null if the key is in the same file
/// @param validate false accepts any server certificate
/// @param checkHostname whether the server's certificate must name the host
/// @param stores null if the files are PEM; otherwise `certificates` and `userCertificate` are key stores
/// @param userKeyPassword null if the PEM key is not encrypted
public record TlsOptions(
        @Nullable Path certificates,
        @Nullable Path userCertificate,
        @Nullable Path userKey,
        boolean validate,
        boolean checkHostname,
        @Nullable KeyStorePasswords stores,
        @Nullable String userKeyPassword,
        Use use) {
    /// When a connection has TLS.
    public enum Use {
        /// Always, as the user has asked.
        REQUIRED,
        /// If the node is beyond loopback and offers it.
        PREFERRED,
        /// Always, because a saved token is sent unasked.
        FOR_TOKEN
    }

    /// For TLS that the user has asked for.
    public TlsOptions(
            @Nullable Path certificates,
            @Nullable Path userCertificate,
            @Nullable Path userKey,
            boolean validate,
            boolean checkHostname,
            @Nullable KeyStorePasswords stores,
            @Nullable String userKeyPassword) {
        this(
                certificates,
                userCertificate,
                userKey,
                validate,
                checkHostname,
                stores,
                userKeyPassword,
                Use.REQUIRED);
    }

    /// For TLS that nobody has asked for. It presents no client certificate.
    ///
    /// @param certificates null to accept any server certificate
    public static TlsOptions unasked(Use use, @Nullable Path certificates, boolean checkHostname) {
        return new TlsOptions(
                certificates, null, null, certificates != null, checkHostname, null, null, use);
    }

    /// Whether the user has asked for TLS, as with `--ssl`.
    public static boolean isRequired(@Nullable TlsOptions options) {
        return options != null && options.use == Use.REQUIRED;
    }

    /// Whether the next connection to this port has TLS. May probe the port, and then blocks.
    public boolean appliesTo(InetSocketAddress server, TlsProbe probe, int timeoutMillis) {
        return use != Use.PREFERRED || probe.choosesTls(server, timeoutMillis);
    }

    /// Reads the files.
    ///
    /// @throws IOException with one line that names the file and its setting
    public TlsClient load() throws IOException {
        try {
            KeyManager[] keys =
                    userCertificate == null
                            ? new KeyManager[0]
                            : new KeyManager[] {clientCertificate(userCertificate)};
            TrustManager trust = validate ? serverValidation() : ServerValidation.NONE;
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {trust}, null);
            return new TlsClient(context, validate && checkHostname);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e.getMessage(), e);
        }
    }

    private ClientCertificate clientCertificate(Path file) throws IOException {
        return stores == null
                ? ClientCertificate.read(file, userKey == null ? file : userKey, userKeyPassword)
                : ClientCertificate.fromKeyStore(file, stores.keyStore());
    }

    private ServerValidation serverValidation() throws IOException, GeneralSecurityException {
        return stores == null || certificates == null
                ? ServerValidation.trusting(certificates)
                : ServerValidation.trustingStore(certificates, stores.trustStore());
    }

    /// Omits the passwords.
    @Override
    public String toString() {
        return "TlsOptions[certificates=%s, userCertificate=%s]"
                .formatted(certificates, userCertificate);
    }
}
