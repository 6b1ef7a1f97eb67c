package io.helenus.test.simulation.cluster.bugs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// All injected bugs.
public final class KnownBugs {
    private KnownBugs() {}

    public static List<KnownBug> all() {
        List<KnownBug> all = new ArrayList<>();
        all.addAll(ReplicationBugs.ALL);
        all.addAll(RecoveryBugs.ALL);
        all.addAll(SerialBugs.ALL);
        all.addAll(ContentionBugs.ALL);
        all.addAll(FeedBugs.ALL);
        all.add(LookupBugs.UNOPENED_VIEW);
        all.add(LookupBugs.LATER_SCHEMA);
        all.addAll(SiblingBugs.ALL);
        all.addAll(TopologyBugs.ALL);
        all.add(CleanupBugs.TOMBSTONE_FIRST);
        all.add(CleanupBugs.FORMER_VALUES);
        all.addAll(CopyBugs.ALL);
        all.addAll(FailoverBugs.ALL);
        all.addAll(RepairBugs.ALL);
        all.addAll(BackupBugs.ALL);
        all.addAll(HealthBugs.ALL);
        all.addAll(DynamoBugs.ALL);
        return all;
    }

    /// @param pattern a part of their names, or `all`
    public static List<KnownBug> matching(String pattern) {
        return all().stream()
                .filter(bug ->
                        pattern.equals("all")
                                || Pattern.compile(pattern).matcher(bug.name()).find())
                .toList();
    }
}
