/// A blocking client of a node's admin API, with its command-line options. Used by `nodetool`, `backup` and `cluster`.
@NullMarked
package io.helenus.tools.lib.admin;

import org.jspecify.annotations.NullMarked;
