/// Holds only `ConsistencyLevel`, which the embedded API names in this package. The coordinator itself is
/// [io.helenus.engine.replication.Coordinator].
@NullMarked
package io.helenus.engine.coordinator;

import org.jspecify.annotations.NullMarked;
