package io.helenus.engine.query.shortcut;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.query.LocalNode;
import io.helenus.engine.query.cluster.EmbeddedCluster;
import io.helenus.engine.query.cluster.Layout;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.index.VectorGraphs;
import io.helenus.engine.storage.index.cache.LoadedVectors;
import io.helenus.engine.storage.index.format.IndexSearch;
import io.helenus.engine.storage.search.IndexReads;
import io.helenus.engine.storage.search.SearchScope;
import io.helenus.engine.util.shortcut.Shortcut;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cost of searching vectors that have not been flushed.
@Tag("ci")
final class FreshVectorsTest {
    private static final byte[] END = {-1, -1, -1, -1, -1, -1, -1, -1, -1};

    @TempDir Path directory;
    private final Random random = new Random(3);

    private List<Float> vector(int dimension) {
        Random centre = new Random(31L * random.nextInt(100));
        return IntStream.range(0, dimension)
                .mapToObj(_ -> (float) (centre.nextGaussian() + random.nextGaussian() / 2))
                .toList();
    }

    private TableStore load(EmbeddedCluster cluster, int dimension, int count) {
        new LocalNode(cluster, Layout.SINGLE_NODE)
                .run(
                        "CREATE KEYSPACE ks WITH replication = " + Layout.SINGLE_NODE.replication(),
                        "CREATE TABLE ks.fresh (k int PRIMARY KEY, v vector<float, %d>)"
                                .formatted(dimension),
                        "CREATE INDEX ON ks.fresh (v) USING 'sai'");
        Helenus node = cluster.nodes().getFirst();
        for (int i = 0; i < count; i++) {
            var _ =
                    node.session()
                            .execute(
                                    "INSERT INTO ks.fresh (k, v) VALUES (?, ?)",
                                    i,
                                    vector(dimension));
        }
        return node.storage().tables().stream()
                .filter(store -> store.name().table().equals("fresh"))
                .findFirst()
                .orElseThrow();
    }

    private static List<byte[]> nearest(TableStore store, ReadContext context, List<Float> vector) {
        ByteWriter bytes = new ByteWriter();
        vector.forEach(each -> bytes.writeInt(Float.floatToIntBits(each)));
        IndexSearch search =
                IndexSearch.nearest(
                        store.settings().indexes().getFirst().id(), bytes.toArray(), 10, 0);
        try (ReadView view = store.read(context)) {
            return IndexReads.nearest(
                    new SearchScope(view, true, () -> {}), search, new byte[Long.BYTES], END);
        }
    }

    @Test
    void aSearchComparesFewOfThem() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.single(directory)) {
            TableStore store = load(cluster, 128, 4_000);
            for (int i = 0; i < 10; i++) {
                List<Float> query = vector(128);
                try (ReadContext context = store.engine().newReadContext()) {
                    store.engine().shortcuts().setEnabled(Shortcut.INDEX_COSTS, true);
                    List<byte[]> found = nearest(store, context, query);
                    assertThat(context.work().entries()).isLessThan(400);
                    store.engine().shortcuts().setEnabled(Shortcut.INDEX_COSTS, false);
                    assertThat(found)
                            .hasSize(10)
                            .containsExactlyElementsOf(nearest(store, context, query));
                    assertThat(context.work().entries()).isGreaterThan(4_000);
                }
            }
            assertThat(store.sstables()).isEmpty();

            store.flush().join();
            int id = store.settings().indexes().getFirst().id();
            assertThat(
                            store.sstables().stream()
                                    .mapToLong(file ->
                                            LoadedVectors.count(
                                                    Objects.requireNonNull(file.index(id))))
                                    .sum())
                    .isEqualTo(4_000);
        }
    }

    @Tag("extended")
    @Test
    void anExpensiveSearchFlushesThem() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.single(directory)) {
            TableStore store = load(cluster, 2, VectorGraphs.VECTORS_MIN);
            assertThat(store.tracker().view().memtables[0].memtable().partitions())
                    .isEqualTo(VectorGraphs.VECTORS_MIN);
            try (ReadContext context = store.engine().newReadContext()) {
                assertThat(nearest(store, context, vector(2))).hasSize(10);
            }
            assertThat(store.tracker().view().memtables[0].memtable().isEmpty()).isTrue();
        }
    }
}
