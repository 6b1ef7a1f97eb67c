package io.helenus.engine.replication.hints;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// Counts hints by outcome since the node started. Any thread.
final class HintCounts {
    private final LongAdder[] lost = new LongAdder[HintLoss.values().length];
    final LongAdder kept = new LongAdder();
    final LongAdder delivered = new LongAdder();
    final LongAdder refused = new LongAdder();
    final LongAdder expired = new LongAdder();
    final LongAdder damagedBytes = new LongAdder();

    HintCounts() {
        for (int i = 0; i < lost.length; i++) {
            lost[i] = new LongAdder();
        }
    }

    void lose(HintLoss why, int hints) {
        lost[why.ordinal()].add(hints);
    }

    HintStatistics statistics() {
        Map<HintLoss, Long> losses = new EnumMap<>(HintLoss.class);
        for (HintLoss why : HintLoss.values()) {
            losses.put(why, lost[why.ordinal()].sum());
        }
        return new HintStatistics(
                kept.sum(),
                delivered.sum(),
                refused.sum(),
                expired.sum(),
                damagedBytes.sum(),
                losses);
    }
}
