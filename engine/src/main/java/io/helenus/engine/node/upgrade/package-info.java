/// Held upgrades. `UpgradeHold` has the setting and the commands, and `NodeUpgrade` serves their routes.
///
/// A hold is part of the [io.helenus.engine.cluster.Release] text that a node announces, as in `helenus/1.2.0 level/8 hold/7`.
/// Older releases ignore that suffix, so they can read the metadata log. One entry announces both the new level and the hold,
/// so the level cannot rise in between.
///
/// One node's hold stops the whole cluster, and nodes without the setting repeat it. A hold thus survives the loss of that node, and
/// the removal of the setting, which precedes a rollback. It ends when the level passes it, when all nodes are configured with a
/// higher one, or when all have rolled back.
@NullMarked
package io.helenus.engine.node.upgrade;

import org.jspecify.annotations.NullMarked;
