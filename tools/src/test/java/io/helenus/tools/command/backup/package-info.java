/// Tests of `helenus backup` against nodes of this process.
@NullMarked
package io.helenus.tools.command.backup;

import org.jspecify.annotations.NullMarked;
