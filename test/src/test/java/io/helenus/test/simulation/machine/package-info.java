/// A deterministic machine for unmodified nodes. All threads of all processes take turns on one carrier thread, in
/// virtual time, so a run depends only on its seed. [io.helenus.test.simulation.cluster] runs scenarios on it.
///
/// | class | role |
/// |---|---|
/// | `World` | virtual time, the event queue and the trace hash |
/// | `Host` | an address and a wall clock |
/// | `SimulatedProcess` | schedules threads; can be paused and killed |
/// | `MonitorWakeups` | resumes the threads that wait for a monitor |
/// | `SimulatedJvm` | starts a JVM with `SimulationAgent` |
/// | `CallRewriter` | redirects the calls that `SystemCalls` and `JdkCalls` declare with `@Replaces` |
/// | `Probe`, `ProbedCalls` | lets a checker inspect the nodes at a metadata entry or a removal of SSTables, without changing the run |
///
/// A node blocks in the JDK's pools, locks and futures and in Netty's event loops, whose clocks cannot be injected. The
/// agent therefore replaces what lies below them:
///
/// | source of variation | replacement |
/// |---|---|
/// | platform threads | virtual threads. They switch when they block, at file operations, and by chance before a monitor or an atomic update |
/// | clocks, timeouts | virtual time; computing takes none |
/// | `SecureRandom`, `ThreadLocalRandom` | a seeded generator per process |
/// | files below `/simulated` | [io.helenus.test.simulation.machine.disk] |
/// | Netty's channels | [io.helenus.test.simulation.machine.network] |
/// | identity hash codes, the order of `Set.of` | constants |
///
/// This relies on private members of JDK 25. Only one thread runs at a time, so the simulation's own state needs no locks.
@NullMarked
package io.helenus.test.simulation.machine;

import org.jspecify.annotations.NullMarked;
