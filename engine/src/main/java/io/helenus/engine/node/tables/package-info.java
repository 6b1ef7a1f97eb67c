/// Connects the parts of a running node to the virtual tables of the system keyspaces, whose rows are computed for
/// each read. Any thread.
@NullMarked
package io.helenus.engine.node.tables;

import org.jspecify.annotations.NullMarked;
