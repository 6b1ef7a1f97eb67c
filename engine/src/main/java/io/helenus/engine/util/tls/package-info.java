/// TLS for a node's ports and for the tools: reads keys and certificates, keeps them current, and adds Netty's
/// `SslHandler` to connections. It uses BoringSSL if `netty-tcnative` loads, and the JDK's provider otherwise. With TLS off,
/// no key is read and neither provider is loaded.
///
/// | class | job | threads |
/// |---|---|---|
/// | `TlsOptions`, `KeyStoreSource` | one section of the settings; the location of a store | immutable |
/// | `KeyStores`, `PemBlock`, `PemKeys`, `OpenSslKeys` | read PEM, PKCS#12 and JKS | any that may block |
/// | `TlsContexts`, `LoadedContexts` | the current contexts of a section: reloading, expiry warnings | read by any; reloaded by one that may block |
/// | `TlsServer`, `TlsDetector`, `HandshakeMonitor` | accept TLS, plain or both on a port, and log why a connection failed | event loops |
/// | `PeerVerifier`, `CertificateNames`, `DnsNames` | check that a certificate names a peer's address | event loops; name lookups on an executor |
/// | `TlsSessions`, `TlsFailures` | a connection's certificates; the cause of a failed handshake in words | any |
/// | `TlsClients` | a JDK context for clients | any that may block |
///
/// A store's format is recognized by its content:
///
/// | format | accepted |
/// |---|---|
/// | PEM key | PKCS#8, PKCS#1 (`RSA PRIVATE KEY`), SEC 1 (`EC PRIVATE KEY`); RSA, EC or EdDSA |
/// | encrypted PEM key | PKCS#8 with PBKDF2, scrypt or a PKCS#12 scheme; OpenSSL's `DEK-Info` |
/// | PEM certificates | in any order, in the key's file or another; text around the blocks is ignored |
/// | DER | one certificate, as a truststore |
/// | PKCS#12, JKS, JCEKS | a key must have the store's password; of several keys, the one that expires last is used |
///
/// A reload replaces the contexts for new connections only. If the new files are unusable, the old contexts stay.
@NullMarked
package io.helenus.engine.util.tls;

import org.jspecify.annotations.NullMarked;
