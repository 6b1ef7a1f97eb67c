package io.helenus.test.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Code that uses a replica's data names its purpose to `Coverage`, and tests for no single kind of gap.
abstract class OneCoverage {
    private static List<String> usersOf(String member) {
        Pattern pattern = Pattern.compile(member);
        return OurClasses.all().stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access ->
                        access.getTargetOwner().getName().startsWith("io.helenus.engine.storage"))
                .filter(access ->
                        pattern.matcher(
                                        access.getTargetOwner().getSimpleName()
                                                + "."
                                                + access.getName())
                                .matches())
                .map(access -> access.getOriginOwner().getName())
                .filter(name -> !name.matches(".*engine[.](storage|maintenance[.]healing)[.].*"))
                .map(name -> name.replaceAll(".*[.]|[$].*", ""))
                .distinct()
                .toList();
    }

    @Test
    void onlyStorageAndHealingKnowTheCauses() {
        assertThat(usersOf("TableStore.missingRanges|Coverage.(missing|setMissing)"))
                .containsOnly("DamageRoutes");
        assertThat(usersOf("Cause.[A-Z_]+|NodeCoverage.*"))
                .containsOnly("RollbackRecovery", "RecoveryGate");
        assertThat(usersOf("ReadView.ignoreMissingRanges")).containsOnly("LoggedTimes");
    }

    @Test
    void damageIsTestedOnlyToSkipOrReportAFile() {
        assertThat(usersOf("(SSTable|TableFile).(isDamaged|damage)"))
                .filteredOn(name -> !name.endsWith("Routes"))
                .isSubsetOf(
                        "AutomaticCleanup",
                        "Batchlog",
                        "CleanupOrder",
                        "CompactionPlanner",
                        "LoggedTimes",
                        "MergeInputs",
                        "OperatorPlans",
                        "OverlapTimestamps",
                        "SSTableSlice",
                        "TablePlacement",
                        "TableRepairStatus",
                        "TableSource",
                        "TableState");
    }
}
