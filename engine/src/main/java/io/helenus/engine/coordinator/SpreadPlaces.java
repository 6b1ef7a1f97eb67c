package io.helenus.engine.coordinator;

import io.helenus.engine.coordinator.answer.Answer;
import io.helenus.engine.coordinator.answer.AnswerCursor;
import io.helenus.engine.index.CommonPlaces;
import io.helenus.engine.index.IndexSearch;
import io.helenus.engine.index.PlaceList;
import io.helenus.engine.index.Places;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The rows of a scan that an index finds, as several replicas have them. First the replicas say where their parts of
/// the indexes name something, then all are asked for the rows at all of these places: one whose row has changed, and
/// which does not name it any more, has its say, too. A row may meet one condition by what one replica has, and another by
/// what another has: so what all say of one condition is put together before it is compared with the others. One thread,
/// which waits.
final class SpreadPlaces implements RowCursor {
    /// Puts questions to as many replicas as the request's level wants.
    interface Rounds {
        /// @param searched the same range for each search
        ReadRound.Result places(ReplicaSet replicas, List<KeyRange> searched, int placesMax);

        ReadRound.Result rows(ReplicaSet replicas, List<KeyRange> ranges);
    }

    private static final int PLACES_FIRST = 128;
    private static final int PLACES_MAX = 4_096;

    /// A condition that names so many times as much as another is left to the rows.
    private static final int DENSER_MAX = 8;

    private static final RowCursor[] NO_SOURCES = {};

    private final Rounds rounds;
    private final List<IndexSearch> searches; // those that are of use; equalities first
    private final int nearest; // how many vectors are wanted, if it is about such
    private final boolean withStatics;
    private final List<KeyRange> segments;
    private final List<ReplicaSet> sets;
    private final byte[] start; // of the scan
    private int placesMax = PLACES_FIRST;
    private int segment;
    private byte @Nullable [] from; // in the segment; null for its begin
    private byte[] partition = {}; // whose static row was asked for last
    private ReplicaSet replicas;
    private byte[] skipped = {}; // what comes before it is of no interest

    // What is read at the moment.
    private List<KeyRange> ranges = List.of();
    private ReadRound.@Nullable Result result;
    private int section;
    private int sections;
    private byte @Nullable [] restAt; // behind which not all have answered
    private int restRowBytes; // see KeyRange.rowBytes
    private RowCursor rows = new MergeCursor().open(NO_SOURCES, 0, false);
    private Kind kind = Kind.END;
    private boolean hasFarther;

    /// @param segments ranges of the scan, each with the same replicas
    SpreadPlaces(
            Rounds rounds,
            List<IndexSearch> searches,
            boolean withStatics,
            List<KeyRange> segments,
            List<ReplicaSet> sets) {
        this.rounds = rounds;
        this.searches = new ArrayList<>(searches);
        this.searches.sort(Comparator.comparing(search -> !search.isOneTerm()));
        this.withStatics = withStatics;
        this.segments = segments;
        this.sets = sets;
        start = segments.getFirst().start;
        IndexSearch search = searches.getFirst();
        nearest = search.isNearest() ? search.count() : 0;
        if (nearest > 0) {
            placesMax = nearest + 1; // all at once
        }
        replicas = sets.getFirst();
    }

    @Override
    public Kind next() {
        while (true) {
            kind = rows.next();
            byte[] end = restAt;
            if (kind != Kind.END && (end == null || isBefore(end))) {
                if (isBefore(skipped)) {
                    continue;
                }
                return kind;
            }
            if (end != null) {
                List<KeyRange> rest = new ArrayList<>(ranges.subList(section, ranges.size()));
                rest.set(0, rest.getFirst().rest(end, restRowBytes));
                ask(rest);
            } else if (section + 1 < sections) {
                open(section + 1);
            } else if (section + 1 < ranges.size()) {
                ask(ranges.subList(section + 1, ranges.size()));
            } else if (!findPlaces()) {
                kind = Kind.END;
                return kind;
            }
        }
    }

    /// Whether a replica may know more than it was asked for.
    boolean hasFarther() {
        return hasFarther;
    }

    private boolean isBefore(byte[] end) {
        return RowKeys.compare(
                        rows.keyArray(), rows.keyOffset(), rows.keyLength(), end, 0, end.length)
                < 0;
    }

    private void ask(List<KeyRange> asked) {
        ranges = List.copyOf(asked);
        ReadRound.Result answered = rounds.rows(replicas, ranges);
        result = answered;
        sections = ranges.size();
        for (Answer answer : answered.answers()) {
            sections = Math.min(sections, answer.sections());
        }
        open(0);
    }

    private void open(int which) {
        ReadRound.Result answered = result;
        if (answered == null) {
            throw new IllegalStateException("Nobody was asked");
        }
        section = which;
        restAt = null;
        List<Answer> answers = answered.answers();
        RowCursor[] sources = new RowCursor[answers.size()];
        for (int i = 0; i < sources.length; i++) {
            sources[i] = answers.get(i).open(which, false);
            restAt = earlier(restAt, answers.get(i).rest(which));
        }
        restRowBytes = restAt == null ? 0 : answered.rowBytesAt(which, restAt);
        rows =
                sources.length == 1
                        ? sources[0]
                        : new MergeCursor().open(sources, sources.length, false);
    }

    private static byte @Nullable [] earlier(byte @Nullable [] one, byte @Nullable [] other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return Arrays.compareUnsigned(one, other) <= 0 ? one : other;
    }

    /// Has the replicas name some more places, and asks for the rows there.
    ///
    /// @return false if there are none
    private boolean findPlaces() {
        while (segment < segments.size()) {
            KeyRange all = segments.get(segment);
            byte[] begin = from;
            KeyRange left = begin == null ? all : new KeyRange(begin, all.end, false);
            replicas = sets.get(segment);
            List<KeyRange> searched = new ArrayList<>(searches.size());
            for (IndexSearch search : searches) {
                searched.add(new KeyRange(left.start, left.end, false, search));
            }
            List<Answer> answers = rounds.places(replicas, searched, placesMax).answers();
            placesMax = nearest > 0 ? placesMax : Math.min(PLACES_MAX, 4 * placesMax);
            List<byte @Nullable []> rests = new ArrayList<>(searches.size());
            for (int i = 0; i < searched.size(); i++) {
                rests.add(rest(answers, i, left.start));
            }
            List<Integer> used = sparse(rests, left);
            byte[] rest = null;
            Places common = null;
            for (int i : used) {
                rest = earlier(rest, rests.get(i));
            }
            for (int i : used) {
                Places more = new PlaceList(places(answers, i, rest));
                common = common == null ? more : new CommonPlaces(common, more);
            }
            for (int i = searches.size() - 1; i >= 0; i--) {
                if (!used.contains(i)) {
                    searches.remove(i);
                }
            }
            from = rest;
            segment += rest == null ? 1 : 0;
            List<KeyRange> found = ranges(all(common));
            if (!found.isEmpty()) {
                ask(found);
                return true;
            }
        }
        return false;
    }

    /// Up to where all have named what one search finds; null for the end.
    private static byte @Nullable [] rest(List<Answer> answers, int search, byte[] start) {
        byte[] rest = null;
        for (Answer answer : answers) {
            rest = earlier(rest, answer.sections() <= search ? start : answer.rest(search));
        }
        return rest;
    }

    /// Which searches have come far enough with as many places as the others.
    private static List<Integer> sparse(List<byte @Nullable []> rests, KeyRange within) {
        double farthest = 0;
        double[] reached = new double[rests.size()];
        for (int i = 0; i < reached.length; i++) {
            byte[] rest = rests.get(i);
            reached[i] = position(rest == null ? within.end : rest) - position(within.start);
            farthest = Math.max(farthest, reached[i]);
        }
        List<Integer> sparse = new ArrayList<>();
        for (int i = 0; i < reached.length; i++) {
            byte[] rest = rests.get(i);
            boolean isNothing = rest != null && Arrays.equals(rest, within.start);
            if (!isNothing && reached[i] * DENSER_MAX >= farthest) {
                sparse.add(i);
            }
        }
        return sparse.isEmpty() ? List.of(0) : sparse;
    }

    /// Of a key's token on the ring, whose whole is 1.
    private static double position(byte[] key) {
        double position = 0;
        for (int i = Math.min(Long.BYTES, key.length) - 1; i >= 0; i--) {
            position = (position + (key[i] & 0xff)) / 256;
        }
        return position;
    }

    private static List<byte[]> all(@Nullable Places places) {
        List<byte[]> all = new ArrayList<>();
        while (places != null && places.next()) {
            int at = places.offset();
            all.add(Arrays.copyOfRange(places.array(), at, at + places.length()));
        }
        return all;
    }

    /// All that somebody named for a search, up to where all have.
    private List<byte[]> places(List<Answer> answers, int search, byte @Nullable [] rest) {
        TreeSet<byte[]> places = new TreeSet<>(Arrays::compareUnsigned);
        for (Answer answer : answers) {
            if (answer.sections() <= search) {
                continue;
            }
            int count = 0;
            try (AnswerCursor cursor = answer.open(search, false)) {
                while (cursor.next() != Kind.END) {
                    count++;
                    int at = cursor.keyOffset();
                    byte[] place =
                            Arrays.copyOfRange(cursor.keyArray(), at, at + cursor.keyLength());
                    if (rest == null || Arrays.compareUnsigned(place, rest) < 0) {
                        places.add(place);
                    }
                }
            }
            hasFarther |= nearest > 0 && count >= nearest;
        }
        return List.copyOf(places);
    }

    private List<KeyRange> ranges(Collection<byte[]> places) {
        List<KeyRange> found = new ArrayList<>();
        for (byte[] place : places) {
            int prefix = RowKeys.partitionLength(place, 0);
            if (place[place.length - 1] == RowKeys.POSITION_PARTITION) {
                add(place, RowKeys.BOUND_AFTER + 1, found);
                continue;
            }
            if (withStatics && !isIn(partition, place)) {
                partition = Arrays.copyOf(place, prefix + 1);
                partition[prefix] = RowKeys.POSITION_STATIC;
                add(partition, RowKeys.POSITION_STATIC + 1, found);
            }
            add(place, RowKeys.ROW_END + 1, found);
        }
        return found;
    }

    /// @param statics key of a static row, or nothing
    private static boolean isIn(byte[] statics, byte[] place) {
        return statics.length > 0
                && RowKeys.startsWith(place, 0, place.length, statics, 0, statics.length - 1);
    }

    /// Adds what of a place belongs to the scan.
    private void add(byte[] place, int afterLast, List<KeyRange> to) {
        byte[] end = place.clone();
        end[end.length - 1] = (byte) afterLast;
        boolean isCut = Arrays.compareUnsigned(place, start) < 0;
        KeyRange range = new KeyRange(isCut ? start : place, end, false);
        if (!range.isEmpty()) {
            to.add(range);
        }
    }

    /// What was asked for before is passed over.
    @Override
    public void skipTo(byte[] key, int offset, int length) {
        byte[] wanted = Arrays.copyOfRange(key, offset, offset + length);
        skipped = wanted;
        rows.skipTo(key, offset, length);
        byte[] begin = from;
        if (begin != null && Arrays.compareUnsigned(begin, wanted) < 0) {
            from = wanted;
        }
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public byte[] keyArray() {
        return rows.keyArray();
    }

    @Override
    public int keyOffset() {
        return rows.keyOffset();
    }

    @Override
    public int keyLength() {
        return rows.keyLength();
    }

    @Override
    public byte[] valueArray() {
        return rows.valueArray();
    }

    @Override
    public int valueOffset() {
        return rows.valueOffset();
    }

    @Override
    public int valueLength() {
        return rows.valueLength();
    }

    @Override
    public long beforeTimestamp() {
        return rows.beforeTimestamp();
    }

    @Override
    public int beforeDeletionTime() {
        return rows.beforeDeletionTime();
    }

    @Override
    public long afterTimestamp() {
        return rows.afterTimestamp();
    }

    @Override
    public int afterDeletionTime() {
        return rows.afterDeletionTime();
    }

    @Override
    public void close() {
        rows.close();
    }
}
