/// Tests of what `helenus node` prints.
@NullMarked
package io.helenus.tools.command.nodetool;

import org.jspecify.annotations.NullMarked;
