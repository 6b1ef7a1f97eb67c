package io.helenus.tools.lib.load;

import io.helenus.engine.bulk.BulkSchema;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.options.FormerColumnNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the `schema.cql` beside SSTables, whose headers may have column names from before a rename. One thread.
final class SnapshotSchemas {
    private static final int FILE_BYTES_MAX = 16 << 20;

    private final TableSchema target;
    private final Map<Path, List<TableSchema>> byPath = new HashMap<>();

    SnapshotSchemas(TableSchema target) {
        this.target = target;
    }

    /// @return null unless the SSTable is in a snapshot of a table that has renamed columns, before or since
    @Nullable TableSchema tableOf(Path sstable) throws IOException {
        Path path = sstable.resolveSibling("schema.cql");
        List<TableSchema> tables = byPath.get(path);
        if (tables == null) {
            tables = read(path);
            byPath.put(path, tables);
        }
        return tables.size() == 1 ? tables.getFirst() : null;
    }

    private List<TableSchema> read(Path path) throws IOException {
        if (!Files.isRegularFile(path) || Files.size(path) > FILE_BYTES_MAX) {
            return List.of();
        }
        String script = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
        boolean isRenamedSince =
                !target.options().formerColumnNames().ids().isEmpty()
                        && script.contains(target.id().toString());
        if (!isRenamedSince && !script.contains(FormerColumnNames.OPTION)) {
            return List.of();
        }
        try {
            return BulkSchema.of(script, () -> 0).tables();
        } catch (CqlException e) {
            throw new LoadException(path + ": " + e.getMessage(), e);
        }
    }
}
