package io.helenus.engine.query.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.query.LocalNode;
import io.helenus.engine.query.cluster.EmbeddedCluster;
import io.helenus.engine.query.cluster.Layout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With ten times as much data around the same result, a request's [Work] at most doubles, and another spelling of
/// it decodes at most twice as many entries. That holds for every [RequestKind] in all [Surroundings], unless
/// `known-growth.txt` lists the pair. `-Dhelenus.growth.only=REGEX` selects surroundings, and prints all their counts.
@Tag("ci")
final class WorkGrowthTest {
    private static final int SCALE = 10;
    private static final double GROWTH_MAX = 2;

    /// A listed pair must grow more. The gap to the limit absorbs the variation of allocated bytes.
    private static final double LISTED_GROWTH_MIN = 1.3;

    /// They fill the caches, and let the shortcuts learn.
    private static final int WARMUPS = 2;

    private static final int SAMPLES = 5;

    /// What any spelling may decode, such as the beginning of a run of tombstones.
    private static final int SPELLING_ENTRIES = 50;

    private static final @Nullable String ONLY = System.getProperty("helenus.growth.only");

    /// @param request the name of a [RequestKind], followed by `/1` for its first other spelling, and so on
    private record Pair(String surroundings, String request) {}

    private final Set<Pair> listed = new HashSet<>();
    private final List<String> failures = new ArrayList<>();

    @Test
    void local(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster node = EmbeddedCluster.single(directory)) {
            check("local", node, Layout.SINGLE_NODE, EnumSet.allOf(RequestKind.class));
        }
    }

    /// Writes wait for all replicas, so that none works during the next sample. View updates cannot be waited for.
    @Tag("extended")
    @Test
    void quorum(@TempDir Path directory) throws IOException {
        Layout layout =
                new Layout(
                        "rf3",
                        Layout.named("rf3").replication(),
                        0,
                        ConsistencyLevel.QUORUM,
                        ConsistencyLevel.ALL);
        try (EmbeddedCluster cluster = EmbeddedCluster.start(directory)) {
            check(
                    "quorum",
                    cluster,
                    layout,
                    EnumSet.complementOf(EnumSet.of(RequestKind.VIEW_UPDATE)));
        }
    }

    private void check(
            String mode, EmbeddedCluster cluster, Layout layout, Set<RequestKind> requests)
            throws IOException {
        readList(mode);
        LocalNode client = new LocalNode(cluster, layout);
        client.run(
                "CREATE KEYSPACE %s WITH replication = %s"
                        .formatted(GrowthTable.KEYSPACE, layout.replication()),
                "USE " + GrowthTable.KEYSPACE);
        for (boolean collections : new boolean[] {false, true}) {
            GrowthTable small =
                    new GrowthTable(cluster, client, "small_" + collections, collections);
            GrowthTable large =
                    new GrowthTable(cluster, client, "large_" + collections, collections);
            for (Surroundings around : Surroundings.all()) {
                if (around.hasCollections() == collections
                        && (ONLY == null || around.name().matches(ONLY))) {
                    around.fill(small, 1);
                    around.fill(large, SCALE);
                    requests.stream()
                            .filter(request -> collections || !request.needsCollections())
                            .filter(around::keepsResultOf)
                            .forEach(
                                    request -> compare(mode, around.name(), request, small, large));
                    small.clear();
                    large.clear();
                }
            }
        }
        if (ONLY == null) {
            listed.forEach(pair -> failures.add(pair + " is listed, but is not measured"));
        }
        assertThat(failures)
                .withFailMessage("Entries/cursors/bytes:%n%s", String.join("\n", failures))
                .isEmpty();
    }

    /// The tables take turns, so that the JIT compiler's progress affects both alike.
    private void compare(
            String mode, String around, RequestKind request, GrowthTable small, GrowthTable large) {
        if (request == RequestKind.VIEW_UPDATE) {
            small.createView();
            large.createView();
        }
        Work ofLarge =
                compare(
                        mode,
                        new Pair(around, request.name()),
                        () -> small.measure(request, request.cql),
                        () -> large.measure(request, request.cql));
        Work usual = new Work(Math.max(SPELLING_ENTRIES, ofLarge.entries()), 0, 0);
        for (int i = 0; i < request.spellings.size(); i++) {
            String spelling = request.spellings.get(i);
            Work _ =
                    compare(
                            mode,
                            new Pair(around, request + "/" + (i + 1)),
                            () -> usual,
                            () -> new Work(large.measure(request, spelling).entries(), 0, 0));
        }
    }

    /// One sample suffices if it clearly passes.
    ///
    /// @return the typical work of the second request
    private Work compare(String mode, Pair pair, Supplier<Work> first, Supplier<Work> second) {
        boolean isListed = listed.remove(pair);
        List<Work> ofFirst = new ArrayList<>();
        List<Work> ofSecond = new ArrayList<>();
        int from = WARMUPS;
        for (int i = 0; i < WARMUPS + SAMPLES; i++) {
            ofFirst.add(first.get());
            ofSecond.add(second.get());
            double growth = ofSecond.getLast().growthFrom(ofFirst.getLast());
            if (isListed
                    ? i == WARMUPS && growth > GROWTH_MAX
                    : i > 0 && i <= WARMUPS && growth < LISTED_GROWTH_MIN) {
                from = i;
                break;
            }
        }
        Work before = Work.typical(ofFirst.subList(from, ofFirst.size()));
        Work after = Work.typical(ofSecond.subList(from, ofSecond.size()));
        double growth = after.growthFrom(before);
        String line =
                String.format(
                        Locale.ROOT,
                        "%s %s %s: %.1f times, %s to %s",
                        mode,
                        pair.surroundings(),
                        pair.request(),
                        growth,
                        before,
                        after);
        if (ONLY != null) {
            System.out.println(line);
        }
        if (!isListed && growth > GROWTH_MAX) {
            failures.add("grows: " + line);
        } else if (isListed && growth < LISTED_GROWTH_MIN) {
            failures.add("is listed, but no longer grows: " + line);
        }
        return after;
    }

    private void readList(String mode) throws IOException {
        String text;
        try (InputStream in =
                Objects.requireNonNull(getClass().getResourceAsStream("known-growth.txt"))) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        for (String paragraph : text.split("\\R\\R", -1)) {
            assertThat(paragraph).as("a paragraph begins with its reason").startsWith("# ");
            for (String line : paragraph.lines().filter(each -> !each.startsWith("#")).toList()) {
                List<String> words = List.of(line.split(":? +"));
                assertThat(words.getFirst()).isIn("local", "quorum", "both");
                if (List.of(mode, "both").contains(words.getFirst())) {
                    words.stream()
                            .skip(2)
                            .forEach(request -> listed.add(new Pair(words.get(1), request)));
                }
            }
        }
    }
}
