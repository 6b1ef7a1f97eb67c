/// Tests of [io.helenus.shell.input].
@NullMarked
package io.helenus.shell.input;

import org.jspecify.annotations.NullMarked;
