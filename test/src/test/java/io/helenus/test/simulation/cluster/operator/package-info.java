/// What an operator configures and does, through CQL and the admin API. Operations overlap freely; the operator only
/// avoids what the manual says loses data.
@NullMarked
package io.helenus.test.simulation.cluster.operator;

import org.jspecify.annotations.NullMarked;
