package io.helenus.engine.node.automation;

import io.helenus.engine.config.Feature;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.ValueKind;
import io.helenus.engine.maintenance.topology.StepPolicy;
import io.helenus.engine.server.admin.AdminCommands;
import io.helenus.engine.server.automation.AutomationStatus;
import java.time.Duration;
import java.util.List;

/// The settings of unattended operations, and their commands that have no options.
public final class AutomationSettings implements Feature {
    public static final Setting<Boolean> SPARE =
            Setting.ofFeature("spare", ValueKind.booleans(), false);

    static final Setting<Duration> GROUP_WINDOW =
            duration("bootstrap_group_window", 0, Duration.ZERO);
    static final Setting<Duration> GROUP_TIMEOUT =
            duration("bootstrap_group_timeout", 1, Duration.ofMinutes(10));
    static final Setting<Integer> HANDOVER_STEPS =
            Setting.ofFeature("handover_steps", ValueKind.integers(0, StepPolicy.STEPS_MAX), 0);
    static final Setting<Duration> REPLACE_AFTER =
            duration("auto_replace_after", 1, Duration.ofMinutes(30));
    static final Setting<Boolean> REPLACE_WIPED =
            Setting.ofFeature("auto_replace_wiped", ValueKind.booleans(), false);
    static final Setting<Boolean> BALANCE =
            Setting.ofFeature("auto_balance", ValueKind.booleans(), false);
    static final Setting<Duration> BALANCE_INTERVAL =
            duration("auto_balance_interval", 1, Duration.ofMinutes(5));
    public static final Setting<Boolean> DRIVER_REFRESH =
            Setting.ofFeature("driver_ring_refresh", ValueKind.booleans(), true);
    public static final Setting<Duration> STOP_PERMIT_TIMEOUT =
            Setting.ofMutableFeature(
                    "stop_permit_timeout",
                    ValueKind.durations(Duration.ZERO, Duration.ofDays(30)),
                    Duration.ZERO);

    private static Setting<Duration> duration(String name, int secondsMin, Duration usual) {
        return Setting.ofFeature(
                name,
                ValueKind.durations(Duration.ofSeconds(secondsMin), Duration.ofDays(30)),
                usual);
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(
                GROUP_WINDOW,
                GROUP_TIMEOUT,
                HANDOVER_STEPS,
                SPARE,
                REPLACE_AFTER,
                REPLACE_WIPED,
                BALANCE,
                BALANCE_INTERVAL,
                DRIVER_REFRESH,
                STOP_PERMIT_TIMEOUT);
    }

    @Override
    public void addCommands(AdminCommands commands) {
        commands.post(
                "pauseautomation",
                AutomationStatus.PAUSE,
                "Pause automatic balancing, node replacement and the removal of dead joining nodes, in the whole cluster.");
        commands.post(
                "resumeautomation",
                AutomationStatus.RESUME,
                "Resume the operations that pauseautomation has paused.");
    }
}
