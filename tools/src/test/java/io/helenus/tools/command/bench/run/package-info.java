/// Tests of the schedule at a fixed rate.
@NullMarked
package io.helenus.tools.command.bench.run;

import org.jspecify.annotations.NullMarked;
