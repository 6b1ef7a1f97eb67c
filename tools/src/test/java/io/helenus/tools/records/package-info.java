/// Tests of [io.helenus.tools.records].
@NullMarked
package io.helenus.tools.records;

import org.jspecify.annotations.NullMarked;
