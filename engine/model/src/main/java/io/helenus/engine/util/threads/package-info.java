/// Keeps event loops from writing to the same cache lines: [ThreadStripes] spreads shared state over threads, a
/// [StripedPool] does so with reusable objects, a [StripedLock] guards the parts of a structure, and
/// [CurrentLoop] lets code batch its work until the end of a loop's turn. [LatencySensitiveThreads] marks the threads
/// that must not wait for the commit log, except in a call of a [HandoffLoop]. A [MeasuredTask] may need a platform thread.
@NullMarked
package io.helenus.engine.util.threads;

import org.jspecify.annotations.NullMarked;
