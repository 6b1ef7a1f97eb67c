/// Tests of [io.helenus.tools.values].
@NullMarked
package io.helenus.tools.values;

import org.jspecify.annotations.NullMarked;
