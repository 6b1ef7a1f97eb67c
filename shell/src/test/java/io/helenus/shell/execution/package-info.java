/// Tests of [io.helenus.shell.execution].
@NullMarked
package io.helenus.shell.execution;

import org.jspecify.annotations.NullMarked;
