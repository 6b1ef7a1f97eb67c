package io.helenus.tls;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Where a keystore or truststore is read from: a file, or PEM text in the settings.
///
/// @param name of the file or setting, for messages
/// @param file null if the store is `text`
/// @param certificate a separate file with the certificate chain of a PEM key
/// @param type of a binary store, as `KeyStore` names it
public record KeyStoreSource(
        String name,
        @Nullable Path file,
        String text,
        @Nullable String password,
        @Nullable Path certificate,
        String type) {
    /// The JDK reads PKCS#12 under this name too.
    private static final String DEFAULT_TYPE = "JKS";

    public static KeyStoreSource of(Path file, @Nullable String password) {
        return new KeyStoreSource(file.toString(), file, "", password, null, DEFAULT_TYPE);
    }

    public static KeyStoreSource ofText(String name, String pem) {
        return new KeyStoreSource(name, null, pem, null, null, DEFAULT_TYPE);
    }

    public KeyStoreSource withPassword(@Nullable String other) {
        return new KeyStoreSource(name, file, text, other, certificate, type);
    }

    public KeyStoreSource withCertificate(@Nullable Path other) {
        return new KeyStoreSource(name, file, text, password, other, type);
    }

    public KeyStoreSource withType(String other) {
        return new KeyStoreSource(name, file, text, password, certificate, other);
    }

    /// Omits the password and the key.
    @Override
    public String toString() {
        return name;
    }
}
