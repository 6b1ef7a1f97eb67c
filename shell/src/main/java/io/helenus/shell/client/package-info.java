/// The connection to the server. [CqlClient] is the interface that the rest of the shell uses and tests
/// replace; [DriverClient] implements it with the Java driver, and [DriverErrors] words failures as `cqlsh`
/// does. [SchemaNames] caches names for colours and completion. Called by the shell's thread; the driver's
/// threads only complete the future that it waits for.
@NullMarked
package io.helenus.shell.client;

import org.jspecify.annotations.NullMarked;
