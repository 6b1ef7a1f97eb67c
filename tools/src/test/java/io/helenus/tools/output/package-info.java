/// Tests of [io.helenus.tools.output].
@NullMarked
package io.helenus.tools.output;

import org.jspecify.annotations.NullMarked;
