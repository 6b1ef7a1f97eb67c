/// Tests of [io.helenus.shell.syntax].
@NullMarked
package io.helenus.shell.syntax;

import org.jspecify.annotations.NullMarked;
