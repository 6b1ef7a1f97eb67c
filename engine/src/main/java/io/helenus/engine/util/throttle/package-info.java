/// The rate limiter of compaction, streaming, repair, backups and the tools. The clock and the way to sleep are injected.
@NullMarked
package io.helenus.engine.util.throttle;

import org.jspecify.annotations.NullMarked;
