/// Client-side TLS for the shell, `nodetool` and the bulk tool. So that short commands start fast, it uses only
/// the JDK, unless a private key is encrypted or in a traditional format.
///
/// [io.helenus.shell.tls.TlsOptions] holds what `[ssl]` of a cqlshrc says and builds a
/// [io.helenus.shell.tls.TlsClient] from it. [io.helenus.shell.tls.TlsFailures] turns a failed handshake into one line.
/// All classes are immutable; any thread may use them.
@NullMarked
package io.helenus.shell.tls;

import org.jspecify.annotations.NullMarked;
