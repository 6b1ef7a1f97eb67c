package io.helenus.engine.storage.lifecycle;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;

/// Groups SSTables into as few sorted runs as possible. The files of a run do not overlap and are in key order, so
/// a binary search finds the only file of a run that can hold a key. The grouping depends only on key ranges, so it
/// covers the levels of leveled compaction, the shards of unified compaction and bulk-loaded files alike.
/// Immutable.
public final class FileRuns {
    /// One of them, and where it stood among those that were given. Every flush sorts all files, and the tokens spare
    /// most comparisons the keys.
    private record Placed(TableFile file, int place, long firstToken, long lastToken) {
        Placed(TableFile file, int place) {
            this(file, place, token(file.file().firstKey()), token(file.file().lastKey()));
        }

        private static long token(byte[] key) {
            byte[] padded = key.length < Long.BYTES ? Arrays.copyOf(key, Long.BYTES) : key;
            return ByteWriter.getLong(padded, 0);
        }

        int compareFirstKeys(Placed other) {
            return firstToken == other.firstToken
                    ? Arrays.compareUnsigned(firstKey(), other.firstKey())
                    : Long.compareUnsigned(firstToken, other.firstToken);
        }

        int compareLastKeys(Placed other) {
            return lastToken == other.lastToken
                    ? Arrays.compareUnsigned(lastKey(), other.lastKey())
                    : Long.compareUnsigned(lastToken, other.lastToken);
        }

        byte[] firstKey() {
            return file.file().firstKey();
        }

        byte[] lastKey() {
            return file.file().lastKey();
        }
    }

    /// Run after run.
    private final TableFile[] files;

    /// Where each of them stood.
    private final int[] places;

    /// Where each run begins, and the end of the last.
    private final int[] bounds;

    /// Token of each file's last key, as unsigned number: most searches need no more.
    private final long[] lastTokens;

    private FileRuns(List<List<Placed>> runs, int count) {
        files = new TableFile[count];
        places = new int[count];
        lastTokens = new long[count];
        bounds = new int[runs.size() + 1];
        int at = 0;
        for (int run = 0; run < runs.size(); run++) {
            for (Placed each : runs.get(run)) {
                files[at] = each.file();
                places[at] = each.place();
                lastTokens[at++] = each.lastToken();
            }
            bounds[run + 1] = at;
        }
    }

    public static FileRuns of(List<? extends TableFile> sstables) {
        List<Placed> sorted = new ArrayList<>(sstables.size());
        for (TableFile sstable : sstables) {
            sorted.add(new Placed(sstable, sorted.size()));
        }
        sorted.sort(Placed::compareFirstKeys);
        List<List<Placed>> runs = new ArrayList<>();
        PriorityQueue<List<Placed>> byEnd =
                new PriorityQueue<>((one, other) -> one.getLast().compareLastKeys(other.getLast()));
        for (Placed next : sorted) {
            List<Placed> run = byEnd.peek();
            if (run != null
                    && Arrays.compareUnsigned(run.getLast().lastKey(), next.firstKey()) < 0) {
                byEnd.remove();
            } else {
                run = new ArrayList<>();
                runs.add(run);
            }
            run.add(next);
            byEnd.add(run);
        }
        return new FileRuns(runs, sorted.size());
    }

    public int count() {
        return bounds.length - 1;
    }

    /// Whether no run has more than one file: then they are of no use.
    public boolean areSingle() {
        return count() == files.length;
    }

    public TableFile file(int at) {
        return files[at];
    }

    public int begin(int run) {
        return bounds[run];
    }

    public int end(int run) {
        return bounds[run + 1];
    }

    /// Which of the given files have a key between their first and their last, by where they stood.
    ///
    /// @param found room for one of each run
    /// @return how many
    public int spanning(byte[] key, int offset, int length, int[] found) {
        int count = 0;
        for (int run = 0; run < count(); run++) {
            int at = seek(bounds[run], bounds[run + 1], key, offset, length);
            if (at < bounds[run + 1] && files[at].spans(key, offset, length)) {
                found[count++] = places[at];
            }
        }
        Arrays.sort(found, 0, count);
        return count;
    }

    /// The first file from `from` on that ends at or after a key or bound; `to` if none does. Both are of
    /// one run.
    ///
    /// @param length 0 for what is before all keys
    public int seek(int from, int to, byte[] key, int offset, int length) {
        if (length < Long.BYTES) {
            return from;
        }
        long token = ByteWriter.getLong(key, offset);
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(lastTokens[middle], token);
            if (order == 0) {
                byte[] last = files[middle].file().lastKey();
                order = RowKeys.compare(last, 0, last.length, key, offset, length);
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// The end of the files from `from` on that begin before a key or bound.
    ///
    /// @param length -1 for what is after all keys
    public int seekEnd(int from, int to, byte[] key, int offset, int length) {
        if (length < 0) {
            return to;
        }
        int at = seek(from, to, key, offset, length);
        if (at < to) {
            byte[] first = files[at].file().firstKey();
            return RowKeys.compare(first, 0, first.length, key, offset, length) < 0 ? at + 1 : at;
        }
        return to;
    }
}
