/// Tests of `helenus changes`.
@NullMarked
package io.helenus.tools.changes;

import org.jspecify.annotations.NullMarked;
