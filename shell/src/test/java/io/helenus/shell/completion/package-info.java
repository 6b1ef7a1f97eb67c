/// Tests of [io.helenus.shell.completion].
@NullMarked
package io.helenus.shell.completion;

import org.jspecify.annotations.NullMarked;
