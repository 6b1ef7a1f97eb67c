/// JUnit support for the simulations that have a scenario class of their own: `ScenarioBug` runs a scenario with an
/// injected bug, and `SilentNodes` turns the engine's log off.
@NullMarked
package io.helenus.test.simulation.data.harness;

import org.jspecify.annotations.NullMarked;
