package io.helenus.engine.query;

import io.helenus.engine.util.budget.RequestAccount;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What the engine records while it executes a [Request], outside the released API. It is created on first use, so a
/// request that completes on its event loop without warnings or a trace has none. [Request#reset] drops the whole
/// object, so no field can leak into the next request. One thread at a time.
final class ExecutionState {
    @Nullable RequestAccount account;
    @Nullable UUID tracingId;

    /// Texts for the frame's warnings, in order.
    private @Nullable List<String> warnings;

    /// The state of a detached request, which shares only the memory account; null if there is none.
    @Nullable ExecutionState forNextAttempt() {
        if (account == null) {
            return null;
        }
        ExecutionState next = new ExecutionState();
        next.account = account;
        return next;
    }

    void warn(String text) {
        if (warnings == null) {
            warnings = new ArrayList<>();
        }
        warnings.add(text);
    }

    void trimWarnings(int max) {
        if (warnings != null) {
            warnings = new ArrayList<>(warnings.stream().distinct().limit(max).toList());
        }
    }

    List<String> warnings() {
        return warnings == null ? List.of() : warnings;
    }
}
