/// `helenus sstable`: dumps, describes, verifies and scrubs SSTables without a node, on the main thread.
@NullMarked
package io.helenus.tools.command.sstable;

import org.jspecify.annotations.NullMarked;
