/// Client-side TLS for the shell, `nodetool` and the bulk tool. Keys and certificates are read by `io.helenus.tls`,
/// as on a node. This package adds the settings, the validation rules and the messages of a client.
///
/// [io.helenus.shell.tls.TlsOptions] holds what `[ssl]` of a cqlshrc says and builds a
/// [io.helenus.shell.tls.TlsClient] from it. [io.helenus.shell.tls.TlsFailures] turns a failed handshake into one line.
/// Unless the user requires or forbids TLS, a client prefers it, and `io.helenus.tls.TlsProbe` decides for each connection.
/// All classes are immutable; any thread may use them.
@NullMarked
package io.helenus.shell.tls;

import org.jspecify.annotations.NullMarked;
