/// The coordinator's write path: `WriteRound` sends one write to all replicas of a token, counts acknowledgements
/// and stores hints for the replicas that miss it. Any thread; nothing blocks.
@NullMarked
package io.helenus.engine.coordinator.write;

import org.jspecify.annotations.NullMarked;
