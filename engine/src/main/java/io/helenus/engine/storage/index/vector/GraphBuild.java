package io.helenus.engine.storage.index.vector;

import io.github.jbellis.jvector.graph.GraphIndexBuilder;
import io.github.jbellis.jvector.graph.ImmutableGraphIndex;
import io.github.jbellis.jvector.graph.NodesIterator;
import io.github.jbellis.jvector.graph.similarity.BuildScoreProvider;
import io.github.jbellis.jvector.graph.similarity.DefaultSearchScoreProvider;
import io.github.jbellis.jvector.graph.similarity.ScoreFunction;
import io.github.jbellis.jvector.graph.similarity.SearchScoreProvider;
import io.github.jbellis.jvector.vector.types.VectorFloat;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;

/// Builds the graph of a vector set in steps, which are sequential but may run on different threads.
public final class GraphBuild implements AutoCloseable {
    static {
        QuietJVector.prepare();
    }

    /// Links that a vector may have beyond its own, while others come: more would cost memory, less time.
    private static final float OVERFLOW = 1.2f;

    /// How much farther a neighbour may be than one that leads to it: with 1 there are no long links.
    private static final float ALPHA = 1.2f;

    private final VectorSet set;
    private final GraphIndexBuilder builder;
    private final DuplicateVectors duplicates;
    private final BitSet inBuilder = new BitSet();
    private int next;

    /// @param links of a vector
    /// @param beam how many are looked at for each link
    @SuppressWarnings("deprecation") // other ways take settings from what the whole process has
    public GraphBuild(VectorSet set, int links, int beam) {
        this.set = set;
        duplicates = new DuplicateVectors(set);
        builder =
                new GraphIndexBuilder(
                        new Codes(set),
                        set.kind().dimension(),
                        links,
                        beam,
                        OVERFLOW,
                        ALPHA,
                        false,
                        false,
                        null, // nothing is done here that it would take other threads for
                        null);
    }

    /// Memory that it takes for each vector beside its code, with so many links.
    public static int bytesPerVector(int links) {
        return (int) (Long.BYTES * links * OVERFLOW) + 100 + DuplicateVectors.BYTES_PER_VECTOR;
    }

    /// Links some more.
    ///
    /// @return whether those were the last
    public boolean link(int vectors) {
        int end = Math.min(set.count(), next + vectors);
        while (next < end) {
            // An incomparable entry point would leave all other vectors without neighbours.
            if (duplicates.add(next) && Float.isFinite(set.near(set.wanted(next), next))) {
                long _ = builder.addGraphNode(next, provider(set, next));
                inBuilder.set(next);
            }
            next++;
        }
        return next == set.count();
    }

    /// The graph, once all are linked.
    public VectorGraph graph() {
        int count = set.count();
        int[] starts = new int[count + 1];
        int[] links = new int[16 * count];
        int end = 0;
        ImmutableGraphIndex.View view = builder.getGraph().getView();
        for (int i = 0; i < count; i++) {
            starts[i] = end;
            NodesIterator its = inBuilder.get(i) ? view.getNeighborsIterator(0, i) : null;
            int needed = end + 1 + (its == null ? 0 : its.size());
            if (needed > links.length) {
                links = Arrays.copyOf(links, Math.max(needed, links.length / 2 * 3));
            }
            if (duplicates.next(i) != DuplicateVectors.NONE) {
                links[end++] = duplicates.next(i);
            }
            while (its != null && its.hasNext()) {
                links[end++] = its.nextInt();
            }
        }
        starts[count] = end;
        int entry = inBuilder.isEmpty() ? 0 : view.entryNode().node;
        VectorGraph made = new VectorGraph(entry, starts, Arrays.copyOf(links, end));
        return new UnreachableVectors(set, made).find();
    }

    @Override
    public void close() throws IOException {
        builder.close();
    }

    private static SearchScoreProvider provider(VectorSet set, int vector) {
        QueryVector wanted = set.wanted(vector);
        ScoreFunction.ExactScoreFunction near = other -> set.near(wanted, other);
        return new DefaultSearchScoreProvider(near);
    }

    /// Has JVector compare codes.
    private record Codes(VectorSet set) implements BuildScoreProvider {
        @Override
        public boolean isExact() {
            return true;
        }

        @Override
        public SearchScoreProvider searchProviderFor(int vector) {
            return provider(set, vector);
        }

        @Override
        public SearchScoreProvider diversityProviderFor(int vector) {
            return provider(set, vector);
        }

        @Override
        public SearchScoreProvider searchProviderFor(VectorFloat<?> vector) {
            throw new UnsupportedOperationException("Only vectors of the set are compared");
        }

        @Override
        public VectorFloat<?> approximateCentroid() {
            throw new UnsupportedOperationException("Codes have no centre");
        }
    }
}
