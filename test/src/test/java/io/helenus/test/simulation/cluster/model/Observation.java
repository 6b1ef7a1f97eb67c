package io.helenus.test.simulation.cluster.model;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.SimulatedNode;
import org.jspecify.annotations.Nullable;

/// A table whose content is to be verified while nothing writes to it.
///
/// @param table qualified; the workload's own, or a restored copy
/// @param level at which to read it
/// @param coordinator null for any
/// @param asOf the read whose result the content must be
public record Observation(
        String table, ConsistencyLevel level, @Nullable SimulatedNode coordinator, Access asOf) {}
