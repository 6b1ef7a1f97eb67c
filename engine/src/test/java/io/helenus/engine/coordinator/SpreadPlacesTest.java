package io.helenus.engine.coordinator;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.answer.Answer;
import io.helenus.engine.coordinator.answer.AnswerWriter;
import io.helenus.engine.index.IndexSearch;
import io.helenus.engine.index.PlaceCursor;
import io.helenus.engine.index.PlaceList;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which rows replicas are asked for when a query has several conditions.
class SpreadPlacesTest {
    private static final int ROWS = 4_000;
    private static final int REPLICAS = 3;
    private static final int BYTES_MAX = 1 << 20;
    private static final KeyRange ALL = new KeyRange(new byte[8], key(ROWS), false);

    private final Random random = new Random(7);
    private final Set<Integer> asked = new HashSet<>();
    private final List<List<Set<Integer>>> named = new ArrayList<>(); // by search, then replica

    private static byte[] key(int row) {
        return new ByteWriter(16)
                .writeInt(row << 16)
                .writeInt(0)
                .writeShort(Integer.BYTES)
                .writeInt(row)
                .writeByte(RowKeys.ROW_END)
                .toArray();
    }

    private static int row(byte[] key) {
        return ByteWriter.getInt(key, 0) >>> 16;
    }

    /// Each of the rows that meet a condition is known to one replica at least.
    private void addCondition(int oneOf) {
        List<Set<Integer>> byReplica = new ArrayList<>();
        for (int i = 0; i < REPLICAS; i++) {
            byReplica.add(new TreeSet<>());
        }
        for (int row = 0; row < ROWS; row++) {
            if (random.nextInt(oneOf) == 0) {
                byReplica.get(random.nextInt(REPLICAS)).add(row);
                byReplica.get(random.nextInt(REPLICAS)).add(row);
            }
        }
        named.add(byReplica);
    }

    private Set<Integer> meeting(int condition) {
        Set<Integer> rows = new HashSet<>();
        named.get(condition).forEach(rows::addAll);
        return rows;
    }

    private final class Rounds implements SpreadPlaces.Rounds {
        @Override
        public ReadRound.Result places(
                ReplicaSet replicas, List<KeyRange> searched, int placesMax) {
            return result(
                    searched,
                    (replica, range) -> {
                        Set<Integer> rows =
                                named.get(requireNonNull(range.search).index()).get(replica);
                        List<byte[]> places = rows.stream().map(SpreadPlacesTest::key).toList();
                        return new PlaceCursor(
                                new PlaceList(List.copyOf(places)), range.start, range.end);
                    },
                    placesMax);
        }

        @Override
        public ReadRound.Result rows(ReplicaSet replicas, List<KeyRange> ranges) {
            ranges.forEach(range -> asked.add(row(range.start)));
            return result(
                    ranges,
                    (_, range) -> new PlaceCursor(new PlaceList(List.of()), range.start, range.end),
                    1);
        }
    }

    private interface Source {
        RowCursor open(int replica, KeyRange range);
    }

    private static ReadRound.Result result(List<KeyRange> ranges, Source source, int rowsMax) {
        List<Answer> answers = new ArrayList<>();
        for (int replica = 0; replica < REPLICAS; replica++) {
            ByteWriter out = new ByteWriter(256);
            AnswerWriter writer = new AnswerWriter(Integer.MAX_VALUE);
            for (KeyRange range : ranges) {
                try (RowCursor cursor = source.open(replica, range)) {
                    int _ = writer.write(cursor, false, rowsMax, BYTES_MAX, out);
                }
            }
            answers.add(new Answer(out.array(), 0, out.length(), ranges.size()));
        }
        RangeQuestion question =
                new RangeQuestion(
                        new UUID(0, 0), rowsMax, BYTES_MAX, new GracePeriod(0, 0), ranges);
        return new ReadRound.Result(question, answers, List.of());
    }

    /// @param first one of how many rows meets the first condition
    /// @param areAllUsed whether neither is much rarer than another
    @ParameterizedTest
    @CsvSource({"3, 3, true", "20, 7, true", "2, 500, false", "500, 2, false", "1, 1, true"})
    void rowsThatMeetAllConditionsTogetherAreAskedFor(int first, int second, boolean areAllUsed) {
        addCondition(first);
        addCondition(second);
        List<IndexSearch> searches =
                IntStream.range(0, named.size())
                        .mapToObj(i ->
                                IndexSearch.of(
                                        i, new byte[] {1}, new byte[] {2}, IndexSearch.Kind.TERM))
                        .toList();
        SpreadPlaces rows =
                new SpreadPlaces(
                        new Rounds(), searches, false, List.of(ALL), List.of(ReplicaSet.NONE));
        assertThat(rows.next()).as("no replica has a row").isEqualTo(RowCursor.Kind.END);
        Set<Integer> expected = meeting(0);
        expected.retainAll(meeting(1));
        if (areAllUsed) {
            assertThat(asked).isEqualTo(expected);
        } else {
            assertThat(asked).containsAll(expected).hasSizeLessThan(ROWS / 20);
        }
    }
}
