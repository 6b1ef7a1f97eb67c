/// What `helenus bulk export`, `migrate`, `changes` and `bench` share as clients of the Java driver: addresses, login options,
/// sessions, retries with backoff, paging options and checkpoint files. Any thread may use these classes, except the driver's own, because they block.
@NullMarked
package io.helenus.tools.lib.client;

import org.jspecify.annotations.NullMarked;
