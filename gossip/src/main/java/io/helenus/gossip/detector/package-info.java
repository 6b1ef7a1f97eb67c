/// The phi accrual failure detector, which decides when a silent node is marked down (convicted).
///
/// An *arrival* is a newer heartbeat of a node, received directly or through another node. With arrivals at
/// intervals of mean `m` that are distributed exponentially, a silence of `t` has the probability `e^(-t/m)`; phi
/// is its negative decimal logarithm, `t / (m · ln 10)`. So phi says how surprising the silence is: at 1 one in ten
/// silences lasts that long, at 8 one in a hundred million.
///
/// | setting                | default | meaning                                                  |
/// |------------------------|--------:|----------------------------------------------------------|
/// | `convictThreshold`     |       8 | phi above which a node is down (`phi_convict_threshold`) |
/// | `samplesMax`           |    1000 | number of recent intervals in the mean                   |
/// | `initialIntervalNanos` |     2 s | the mean before the first sample                         |
/// | `intervalNanosMax`     |     2 s | longer intervals are ignored as outages                  |
/// | `localPauseNanos`      |     5 s | see below                                                |
///
/// With one arrival a second a silence of 18.4 s convicts. A smaller threshold convicts sooner and more often
/// wrongly: the time is `threshold · ln 10 · mean`, so 5 gives 11.5 s and 12 gives 27.6 s. Use 10 to 12 on networks
/// that stall, such as in clouds.
///
/// `GossipDetectionTest` simulates thirty nodes with delays of 1 to 200 ms. The table shows the false convictions
/// in half an hour (435 hours of one node monitoring another), and the time to detect a crash, over ten crashes and
/// all 29 observers.
///
/// | messages lost | false convictions | crash seen after, median | soonest to latest |
/// |--------------:|------------------:|-------------------------:|------------------:|
/// |           0 % |                 0 |                   22.0 s |  15.3 s to 26.7 s |
/// |           1 % |                 0 |                   21.9 s |  17.2 s to 28.5 s |
/// |          10 % |                 0 |                   23.2 s |  17.0 s to 28.9 s |
///
/// So with up to 10 % of loss there is less than one false conviction in 145 hours of monitoring, at a confidence
/// of 95 %. `-Pthorough` runs twenty times as long.
///
/// If the gap between two ticks shows that this process was paused for longer than `localPauseNanos`, no node is
/// convicted for that period, because the silence was local. All times come from a monotonic clock, so wall clock
/// jumps have no effect.
///
/// Not thread-safe; the owner of the gossip state machine uses it.
@NullMarked
package io.helenus.gossip.detector;

import org.jspecify.annotations.NullMarked;
