package io.helenus.tools.command.upgradecheck;

import java.util.Locale;

/// An obstacle to the upgrade, or a change from the previous release, that the check can detect, in the order of the report.
enum Break {
    FEATURE_LEVEL(
            Level.REQUIRED,
            "A rolling upgrade starts from release 2.0 at feature level 10.",
            "Upgrade all nodes to 2.0, run 'nodetool finalizeupgrade', and remove hold_feature_level."),
    TOPOLOGY(
            Level.REQUIRED,
            "The upgrade needs every node up, and no topology change in progress.",
            "Start or remove the nodes that are down, and finish the changes."),
    REFUSED_SETTINGS(
            Level.REQUIRED,
            "The new release refuses a setting, and does not start.",
            "Correct or remove it.");

    enum Level {
        /// The upgrade, or an application, fails unless the step is taken first.
        REQUIRED("Do before the upgrade"),
        CHANGED("Changes for this cluster"),
        /// Depends on values, scripts or files that the check cannot see.
        POSSIBLE("May affect this cluster");

        final String heading;

        Level(String heading) {
            this.heading = heading;
        }
    }

    final Level level;
    final String change;
    final String step;

    Break(Level level, String change, String step) {
        this.level = level;
        this.change = change;
        this.step = step;
    }

    /// The name in the report, the changelog and `--ignore`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
