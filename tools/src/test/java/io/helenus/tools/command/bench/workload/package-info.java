/// Tests of the generated keys and values.
@NullMarked
package io.helenus.tools.command.bench.workload;

import org.jspecify.annotations.NullMarked;
