/// Tests of `helenus migrate`, between two nodes in this process.
@NullMarked
package io.helenus.tools.command.migrate;

import org.jspecify.annotations.NullMarked;
