package io.helenus.test.arch;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// No caller can mistake a table that is not open for a dropped one.
abstract class TableLookups {
    /// Classes and methods that may call `StorageEngine.table`.
    private static final List<String> NULLABLE_CALLERS =
            List.of(
                    // They open tables, or implement the lookup.
                    "StoredTables",
                    "NodeCatalog",
                    "LogReplay",
                    "FlushScheduler",
                    // A system table that is not open has no rows.
                    "PaxosStateRow.store",
                    "BatchlogEntry.store",
                    // They resolve a user's table name, and report a table that is not open.
                    "TableSelection",
                    "NodeStreams.find",
                    // They only report sizes and status.
                    "IndexTableSource",
                    "TableEstimates",
                    "TableMetricViews",
                    "RequestSource",
                    "LoadSurvey",
                    "Backlog.heldBytes",
                    "SegmentPlanner.bytes",
                    "RepairService.status",
                    "ViewUpdateWriter.logSkipped");

    @Test
    void workIsNeverDecidedByANullTable() {
        var nullable = OurClasses.all().get(StorageEngine.class).getMethod("table", UUID.class);
        assertThat(nullable.getAccessesToSelf()).isNotEmpty();
        assertThat(
                        nullable.getAccessesToSelf().stream()
                                .filter(call -> {
                                    String type = call.getOriginOwner().getSimpleName();
                                    return !NULLABLE_CALLERS.contains(type)
                                            && !NULLABLE_CALLERS.contains(
                                                    type + "." + call.getOrigin().getName());
                                })
                                .map(call -> call.getDescription()))
                .as("callers that must use StorageEngine.lookup")
                .isEmpty();
    }

    @Test
    void onlyTheCatalogDecidesThatATableHasEnded() {
        assertThat(
                        OurClasses.all()
                                .get(Lookup.Ended.class)
                                .getConstructor(UUID.class)
                                .getAccessesToSelf())
                .extracting(call -> call.getOriginOwner().getSimpleName())
                .containsOnly("NodeCatalog");
    }

    /// The compiler would accept `instanceof`, or a switch with a `default`.
    @Test
    void aCallerThatMatchesOneCaseNamesAllFour() throws IOException {
        for (Path file : Modules.engineSources()) {
            String source = Files.readString(file);
            if (source.contains(Lookup.class.getName())) {
                assertThat(source).doesNotContain(Lookup.class.getName() + ".");
                assertThat(
                                Stream.of("Ended", "NotYetKnown", "Unavailable")
                                        .map(name -> patterns(source, name)))
                        .as("the patterns for tables that are not open in %s", file)
                        .containsOnly(patterns(source, "Open"));
            }
        }
    }

    private static long patterns(String source, String name) {
        return Pattern.compile("(?<!new )\\bLookup\\." + name + "[(< ]")
                .matcher(source)
                .results()
                .count();
    }
}
