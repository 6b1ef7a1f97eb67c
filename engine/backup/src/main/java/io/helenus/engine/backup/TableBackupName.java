package io.helenus.engine.backup;

import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The name of a table backup in its location, such as `table-orders-01893456000000-73d8d5bc`. It follows from the backup's ARN, and a
/// listing can be filtered by table and sorted by time without reading any object.
///
/// @param table the table's name in the DynamoDB API; it is cut to fit into a backup's name
/// @param id the last part of the ARN: the time of the request in milliseconds, and a random number
public record TableBackupName(String table, String id) {
    public static final String ID_PATTERN = "[0-9]{14}-[0-9a-f]{8}";

    private static final int TABLE_CHARACTERS_MAX = 98;
    private static final Pattern NAME = Pattern.compile("table-([\\w.-]+)-(" + ID_PATTERN + ")");

    public TableBackupName {
        table = table.substring(0, Math.min(table.length(), TABLE_CHARACTERS_MAX));
    }

    static TableBackupName of(String table, Instant time, UUID random) {
        return new TableBackupName(
                table, String.format(Locale.ROOT, "%014d-%.8s", time.toEpochMilli(), random));
    }

    /// Null for the name of another kind of backup.
    public static @Nullable TableBackupName parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches() ? new TableBackupName(parts.group(1), parts.group(2)) : null;
    }

    /// What the names of a table's backups begin with, or those of all tables.
    static String prefix(@Nullable String table) {
        return table == null ? "table-" : new TableBackupName(table, "").toString();
    }

    /// False if the backup is certainly of another table.
    public boolean mayBeOf(String tableName) {
        return equals(new TableBackupName(tableName, id));
    }

    @Override
    public String toString() {
        return "table-" + table + "-" + id;
    }
}
