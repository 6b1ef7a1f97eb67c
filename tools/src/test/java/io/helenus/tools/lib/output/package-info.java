/// Tests of [io.helenus.tools.lib.output].
@NullMarked
package io.helenus.tools.lib.output;

import org.jspecify.annotations.NullMarked;
