package io.helenus.shell.client;

import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.auth.PlainTextAuthProviderBase;
import com.datastax.oss.driver.api.core.metadata.EndPoint;
import com.datastax.oss.driver.api.core.ssl.SslEngineFactory;
import io.helenus.shell.oidc.TokenFile;
import io.helenus.shell.tls.TlsClient;
import io.helenus.shell.tls.TlsOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/// Gives a session of the Java driver its credentials and TLS.
public final class DriverSecurity {
    private DriverSecurity() {}

    /// @param tokens if not null, supplies the password of each new connection
    /// @throws IOException if a certificate or key cannot be read; the message is one line
    public static void configure(
            TlsSessionBuilder<?> builder,
            @Nullable String username,
            @Nullable String password,
            @Nullable TokenFile tokens,
            @Nullable TlsOptions tls)
            throws IOException {
        // A server that authenticates by certificate still expects a response to its challenge.
        if (username != null || (tls != null && tls.userCertificate() != null)) {
            builder.withAuthProvider(
                    new Login(
                            username == null ? "" : username,
                            password == null ? "" : password,
                            tokens));
        }
        if (tls != null && tls.use() == TlsOptions.Use.PREFERRED) {
            builder.preferTls(node -> tls.load().newEngine(node));
        } else if (tls != null) {
            builder.withSslEngineFactory(new Engines(tls.load()));
        }
    }

    /// Unlike the driver's own provider, it accepts empty values and leaves the verdict to the server.
    private static final class Login extends PlainTextAuthProviderBase {
        private final String username;
        private final String password;
        private final @Nullable TokenFile tokens;

        Login(String username, String password, @Nullable TokenFile tokens) {
            super("");
            this.tokens = tokens;
            this.username = username;
            this.password = password;
        }

        @Override
        protected Credentials getCredentials(EndPoint endPoint, String serverAuthenticator) {
            try {
                String current = tokens == null ? password : tokens.token();
                return new Credentials(username.toCharArray(), current.toCharArray());
            } catch (IOException e) {
                throw new AuthenticationException(endPoint, String.valueOf(e.getMessage()), e);
            }
        }
    }

    private record Engines(TlsClient tls) implements SslEngineFactory {
        @Override
        public SSLEngine newSslEngine(EndPoint endPoint) {
            return tls.newEngine((InetSocketAddress) endPoint.resolve());
        }

        @Override
        public void close() {
            // It holds no resources.
        }
    }
}
