package io.helenus.engine.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.cql.CqlParser;
import org.junit.jupiter.api.Test;

class AuditTargetTest {
    @Test
    void aRestoreIsRecordedForBothTables() {
        assertThat(AuditTarget.of(CqlParser.parse("RESTORE TABLE copy FROM TABLE bank.t"), "own"))
                .containsExactly(
                        new AuditTarget(AuditType.RESTORE_TABLE, "own", "copy"),
                        new AuditTarget(AuditType.RESTORE_TABLE, "bank", "t"));
    }
}
