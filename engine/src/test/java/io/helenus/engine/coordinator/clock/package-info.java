/// Tests of the clock guard.
@NullMarked
package io.helenus.engine.coordinator.clock;

import org.jspecify.annotations.NullMarked;
