package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in restores, encryption and cold storage.
final class BackupBugs {
    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "merging an older backup revives truncated rows",
                            5_000_480_052L,
                            "batches truncate archive cluster-loss",
                            "backup/restore/RestoreAdmission.java",
                            "earlier.source().moment().isAfter(source.moment())",
                            "false",
                            "backup/restore/RestoreAdmission.java",
                            "target.isCounter() && hasRows(target)",
                            "false"),
                    KnownBug.of(
                            "the archive follows an abandoned history",
                            162,
                            "archive cluster-rollback !short-retention",
                            "backup/archive/read/Histories.java",
                            "!cuts.equals(current)",
                            "false"),
                    KnownBug.of(
                            "hints of a dropped table reach the restored one",
                            5_000_346_647L,
                            "restore long-outage !no-hints !short-hint-window !short-grace",
                            "schema/ddl/RestoreDdl.java",
                            "context.newId(schema, null)",
                            "schema.table(source.id()) == null ? source.id() : context.newId(schema, null)",
                            "server/schema/SchemaService.java",
                            "return isIdFresh ?",
                            "return true ?"),
                    KnownBug.of(
                            "a key that a restore needs is reported as unneeded",
                            5394,
                            "separate-keys key-rotation archive !short-retention",
                            "server/admin/routes/EncryptionRoutes.java",
                            "|| !uses.isEmpty()",
                            ""),
                    KnownBug.of(
                            "separate keys break a restore",
                            235,
                            "separate-keys archive",
                            "storage/encryption/PeerKeys.java",
                            "if (master == null) {",
                            "if (master == null || request.length > 0) {"),
                    KnownBug.of(
                            "an unmounted location takes objects",
                            5_000_002_174L,
                            "unmounted-store move-cold",
                            "backup/location/LocationGuard.java",
                            "marker.isDirectoryEmpty() ? whyUnmounted() : null",
                            "null",
                            "backup/location/LocationGuard.java",
                            "var _ = marker.require(id == null ? establish() : id);",
                            "if (marker.read() == null) { var _ = marker.create(ids.get().toString()); }"));

    private BackupBugs() {}
}
