package io.helenus.engine.query.shortcut;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A table named `t` with random keys, options and indexes. Partitions and rows are addressed by number, and the
/// numbers of rows are in storage order.
final class RandomTable {
    /// Elements of a large collection.
    static final int ELEMENTS = 700;

    private static final List<String> INDEX_TARGETS = List.of("v", "n", "w", "e", "KEYS(m)");

    /// @param stride the number of consecutive rows or partitions that have the same value
    private record Key(String name, KeyType type, int values, int stride, boolean descending) {
        int rank(int number) {
            int digit = number / stride % values;
            return descending ? values - 1 - digit : digit;
        }

        String value(int number) {
            return Template.value(type.literal().apply(rank(number)));
        }
    }

    final int partitions;
    final int rows;
    final boolean hasStatics;
    final boolean hasCollections;
    final boolean hasReadRepair;

    /// Whether tombstones are soon purged. Writes must then reach all replicas, in timestamp order.
    final boolean purges;

    private final Random random;
    private final List<Key> partitionKey;
    private final List<Key> clustering;

    RandomTable(Random random) {
        this.random = random;
        boolean isWide = !oneIn(8);
        partitionKey = keys("p", isWide ? 4 : 400, false);
        clustering = isWide ? keys("c", any(400, 800, 2_500), true) : List.of();
        partitions = count(partitionKey);
        rows = count(clustering);
        hasStatics = isWide && oneIn(2);
        hasCollections = !oneIn(3);
        hasReadRepair = !oneIn(3);
        purges = oneIn(5);
    }

    private List<Key> keys(String prefix, int atLeast, boolean mayDescend) {
        List<Key> keys = new ArrayList<>();
        for (int stride = 1; stride < atLeast; ) {
            KeyType type = oneIn(5) ? KeyType.INT : any(KeyType.ALL);
            int wanted = keys.size() < 2 && oneIn(3) ? any(2, 3, atLeast / 2) : atLeast;
            int values = Math.min(Math.min(wanted, type.values()), Math.ceilDiv(atLeast, stride));
            keys.addFirst(
                    new Key(prefix + keys.size(), type, values, stride, mayDescend && oneIn(3)));
            stride *= values;
        }
        return keys;
    }

    private static int count(List<Key> keys) {
        return keys.isEmpty() ? 1 : keys.getFirst().values() * keys.getFirst().stride();
    }

    boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    int any(int... choices) {
        return choices[random.nextInt(choices.length)];
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean isWide() {
        return !clustering.isEmpty();
    }

    /// Mostly the same one, so that statements meet each other's rows.
    int anyPartition() {
        return oneIn(3) ? random.nextInt(partitions) : 0;
    }

    /// Often one of a few, which include the first and the last.
    int anyRow() {
        return oneIn(2) ? random.nextInt(rows) : (rows - 1) * random.nextInt(5) / 4;
    }

    String create() {
        Function<Key, String> column = key -> key.name() + " " + key.type().cql() + ", ";
        return "CREATE TABLE t ("
                + join(partitionKey, "", column)
                + join(clustering, "", column)
                + "v int, n int, big text, w text, "
                + (hasStatics ? "s int STATIC, " : "")
                + (hasCollections ? "m map<int, text>, e set<int>, l list<int>, u pair, " : "")
                + (hasStatics && hasCollections ? "sm map<int, text> STATIC, " : "")
                + "PRIMARY KEY (("
                + partitionNames()
                + ")"
                + join(clustering, "", key -> ", " + key.name())
                + ")) WITH "
                + (isWide() ? "CLUSTERING ORDER BY (" + order(false) + ") AND " : "")
                + "gc_grace_seconds = %s AND read_repair = '%s'"
                        .formatted(purges ? 30 : 864_000, hasReadRepair ? "BLOCKING" : "NONE")
                + " AND compression = {'class': 'LZ4Compressor', 'chunk_length_in_kb': %s}"
                        .formatted(any(4, 16))
                + " AND compaction = {'class': '%sCompactionStrategy', 'enabled': false}"
                        .formatted(any(List.of("SizeTiered", "Leveled", "TimeWindow")));
    }

    List<String> createIndexes() {
        if (oneIn(4)) {
            return List.of();
        }
        List<String> targets =
                new ArrayList<>(hasCollections ? INDEX_TARGETS : INDEX_TARGETS.subList(0, 3));
        if (hasStatics) {
            targets.add("s");
        }
        targets.removeIf(_ -> oneIn(4));
        return targets.stream()
                .map(target -> "CREATE INDEX ON t (" + target + (oneIn(6) ? ")" : ") USING 'sai'"))
                .toList();
    }

    String partitionNames() {
        return join(partitionKey, ", ", Key::name);
    }

    List<String> clusteringNames() {
        return clustering.stream().map(Key::name).toList();
    }

    String partitionValues(int partition) {
        return join(partitionKey, ", ", key -> key.value(partition));
    }

    String keyNames() {
        return partitionNames() + join(clustering, "", key -> ", " + key.name());
    }

    String keyValues(int partition, int row) {
        return partitionValues(partition) + join(clustering, "", key -> ", " + key.value(row));
    }

    String partition(int partition) {
        return join(partitionKey, " AND ", key -> key.name() + " = " + key.value(partition));
    }

    String severalPartitions() {
        return join(partitionKey, " AND ", key -> in(key, this::anyPartition));
    }

    /// Follows a condition on the partition, as do [#severalRows] and [#slice].
    String row(int row) {
        return equalTo(clustering, row);
    }

    String severalRows() {
        return join(clustering, "", key -> " AND " + in(key, this::anyRow));
    }

    /// A prefix of the clustering, followed by a range that is open or closed at either end.
    String slice() {
        if (!isWide()) {
            return "";
        }
        int one = anyRow();
        int other = oneIn(3) ? Math.min(rows - 1, one + random.nextInt(30)) : anyRow();
        int depth = oneIn(2) ? 0 : random.nextInt(clustering.size());
        Key first = clustering.get(depth);
        List<Key> compared =
                oneIn(3) ? clustering.subList(depth, clustering.size()) : List.of(first);
        boolean ascends = first.rank(one) <= first.rank(other);
        String lower = bound(compared, ">", ascends ? one : other);
        String upper = bound(compared, "<", ascends ? other : one);
        return equalTo(clustering.subList(0, depth), one)
                + any(List.of(lower, upper, lower + upper, lower + upper));
    }

    String order(boolean reversed) {
        return join(
                clustering,
                ", ",
                key -> key.name() + (key.descending() == reversed ? " ASC" : " DESC"));
    }

    private String bound(List<Key> keys, String operator, int row) {
        return (keys.size() == 1 ? " AND %s %s %s" : " AND (%s) %s (%s)")
                .formatted(
                        join(keys, ", ", Key::name),
                        oneIn(2) ? operator : operator + "=",
                        join(keys, ", ", key -> key.value(row)));
    }

    private static String in(Key key, IntSupplier numbers) {
        return IntStream.generate(numbers)
                .limit(3)
                .mapToObj(key::value)
                .collect(Collectors.joining(", ", key.name() + " IN (", ")"));
    }

    private static String equalTo(List<Key> keys, int row) {
        return join(keys, "", key -> " AND " + key.name() + " = " + key.value(row));
    }

    private static String join(List<Key> keys, String separator, Function<Key, String> part) {
        return keys.stream().map(part).collect(Collectors.joining(separator));
    }
}
