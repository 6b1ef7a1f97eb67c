/// Keeps a node with a wrong system clock from harming its cluster.
///
/// | class          | what it is                                                                          |
/// |----------------|-------------------------------------------------------------------------------------|
/// | `ClockGuard`   | the node's wall clock: the system clock, or the cluster's time while that is skewed |
/// | `ClockProbe`   | measures the clocks of a few peers once a second                                    |
/// | `IssuedTimes`  | a strictly increasing sequence of times that the guard may have to rewind           |
///
/// Every clock is held as its offset from this node's monotonic clock. The *reference* is the offset on which a majority
/// of the measured clocks, this node's included, agrees. A step of the system clock therefore shows at the next request,
/// not at the next measurement, and so does its correction.
///
/// While the system clock is more than 10 s from the reference, the node refuses to coordinate, and its background work
/// (compaction, hints, expiry of Paxos state) uses the reference. Without a majority the last reference stays as long as
/// some clock agrees with it: of two nodes, the one whose clock has stepped refuses. A node without peers has no
/// reference and trusts its clock.
///
/// # Messages
///
/// `CLOCK`, from internode version 3 on:
///
/// | part     | fields                                                       |
/// |----------|--------------------------------------------------------------|
/// | request  | empty                                                        |
/// | response | i64 the system clock in microseconds since 1970, big-endian  |
///
/// # Threads
///
/// Any thread may read the guard, without locks or allocation. Measurements arrive on event loops and the timer.
@NullMarked
package io.helenus.engine.clock;

import org.jspecify.annotations.NullMarked;
