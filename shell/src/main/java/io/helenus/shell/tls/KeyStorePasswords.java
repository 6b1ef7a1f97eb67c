package io.helenus.shell.tls;

/// The passwords of TLS files that are Java key stores, JKS or PKCS #12, instead of PEM files.
public record KeyStorePasswords(String trustStore, String keyStore) {
    @Override
    public String toString() {
        return "KeyStorePasswords[]"; // never the passwords
    }
}
