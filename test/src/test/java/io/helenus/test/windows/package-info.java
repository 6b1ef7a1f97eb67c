/// A default file system with the rules of Windows, for a JVM on Linux.
@NullMarked
package io.helenus.test.windows;

import org.jspecify.annotations.NullMarked;
