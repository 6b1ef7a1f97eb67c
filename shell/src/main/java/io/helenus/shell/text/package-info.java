/// Decodes scripts and standard input: [MarkedText] finds the encoding from a byte order mark, and
/// [StrictReader] refuses bytes that are not text, with their position. The bulk tool uses [MarkedText] too.
/// Each reader belongs to one thread.
@NullMarked
package io.helenus.shell.text;

import org.jspecify.annotations.NullMarked;
