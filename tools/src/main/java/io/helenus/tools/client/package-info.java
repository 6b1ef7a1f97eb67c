/// What `helenus bulk export`, `migrate` and `bench` share as clients of the Java driver: addresses, login options, sessions, retries
/// with backoff, and paged reads. Any thread may use these classes, except the driver's own, because they block.
@NullMarked
package io.helenus.tools.client;

import org.jspecify.annotations.NullMarked;
