/// Listeners that write what storage, compaction and commit log replay report to the node's log. Called on the
/// reporting thread; they do not block.
@NullMarked
package io.helenus.engine.node.log;

import org.jspecify.annotations.NullMarked;
