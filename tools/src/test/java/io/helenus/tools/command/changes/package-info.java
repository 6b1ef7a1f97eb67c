/// Tests of `helenus changes`.
@NullMarked
package io.helenus.tools.command.changes;

import org.jspecify.annotations.NullMarked;
