/// Tests of [io.helenus.tools.lib.values].
@NullMarked
package io.helenus.tools.lib.values;

import org.jspecify.annotations.NullMarked;
