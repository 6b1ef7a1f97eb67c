package io.helenus.shell.tls;

import io.helenus.tls.KeyStoreSource;
import io.helenus.tls.KeyStores;
import io.helenus.tls.TlsException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Calls [KeyStores], and names the client's own settings in its errors.
final class TlsFiles {
    private TlsFiles() {}

    static List<X509Certificate> certificates(Path file, String setting) throws IOException {
        try {
            return KeyStores.certificates(KeyStoreSource.of(file, null));
        } catch (TlsException e) {
            throw failure(file, setting, e.reason(), e);
        }
    }

    static PrivateKey privateKey(Path file, String setting, @Nullable String password)
            throws IOException {
        try {
            return KeyStores.privateKey(
                    KeyStoreSource.of(file, password),
                    "$SSL_USERKEY_PASSWORD, or userkey_password in [ssl]");
        } catch (TlsException e) {
            throw failure(file, setting, e.reason(), e);
        }
    }

    static IOException failure(
            Path file, String setting, String problem, @Nullable Exception cause) {
        return new IOException("'%s' (%s): %s".formatted(file, setting, problem), cause);
    }

    static IOException storeFailure(Path file, TlsException cause) {
        return new IOException(file + ": cannot read the key store: " + cause.reason(), cause);
    }
}
