/// Tests of [io.helenus.tools.lib.records].
@NullMarked
package io.helenus.tools.lib.records;

import org.jspecify.annotations.NullMarked;
