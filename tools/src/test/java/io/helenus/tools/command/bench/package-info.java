/// Tests of `helenus bench`, against a node in this process.
@NullMarked
package io.helenus.tools.command.bench;

import org.jspecify.annotations.NullMarked;
