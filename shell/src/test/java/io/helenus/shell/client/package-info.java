/// Tests of [io.helenus.shell.client].
@NullMarked
package io.helenus.shell.client;

import org.jspecify.annotations.NullMarked;
