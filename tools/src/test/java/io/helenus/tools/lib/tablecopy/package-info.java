/// Tests of the parts of a table copy that need no node.
@NullMarked
package io.helenus.tools.lib.tablecopy;

import org.jspecify.annotations.NullMarked;
