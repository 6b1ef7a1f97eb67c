package io.helenus.engine.storage.memtable;

import java.util.Arrays;

/// The entries of a partition that has more than one: a doubly linked skip list in the words of a [StripeMemory]. Only
/// the stripe's holder changes it. Readers take no lock. A reader's sequence was published
/// after all entries visible to it had been linked in both directions and on all levels, so a link that it misses leads
/// only to entries that it must not see. An unlinked node keeps its own links, so a reader that is at it can continue.
///
/// | record | words      | meaning                                                                |
/// |--------|------------|------------------------------------------------------------------------|
/// | list   | 1          | levels in use                                                          |
/// |        | 1          | capacity in levels, L                                                  |
/// |        | L          | first node of each level                                               |
/// |        | L          | last node of each level, or the list itself; the holder's              |
/// | node   | 2          | entry                                                                  |
/// |        | 1          | next node                                                              |
/// |        | 1          | previous node, 0 at the first                                          |
/// |        | its levels | next node at level 1 and up, each with its [ListSummaries]             |
///
/// A list that needs more levels moves to a larger record. A reader that still uses the old record is at a sequence for
/// which the newer entries are invisible.
final class RowList {
    static final int LEVELS_MAX = 16;

    private static final int LEVELS_MIN = 4;
    private static final int CAPACITY = 1;
    private static final int LINKS = 2;
    private static final int PREVIOUS = 3;
    private static final int NODE_WORDS = 4;

    private final StripeMemory memory;
    private final ListSummaries summaries;
    private final int[] path = new int[LEVELS_MAX]; // the holder's

    /// The holder's: whether the last node went to the front of its list, as in a time series in descending order.
    private boolean prepends;

    // The holder's: the node that was linked last, if `path` still leads to it; otherwise 0.
    private int linked;
    private int linkedList;
    private int linkedLevel;

    RowList(StripeMemory memory) {
        this.memory = memory;
        summaries = new ListSummaries(memory);
    }

    // ---- Reading

    ListSummaries summaries() {
        return summaries;
    }

    int levels(int list) {
        return memory.wordAcquire(list);
    }

    int first(int list) {
        return memory.wordAcquire(list + LINKS);
    }

    int next(int node) {
        return memory.wordAcquire(node + LINKS);
    }

    int previous(int node) {
        return memory.wordAcquire(node + PREVIOUS);
    }

    /// The entry at this position, or 0.
    int find(int list, byte[] key, int offset, int length) {
        int node = firstAtOrAfter(list, key, offset, length);
        return node != 0 && memory.comparePosition(node, key, offset, length) == 0 ? node : 0;
    }

    int firstAtOrAfter(int list, byte[] key, int offset, int length) {
        return search(list, key, offset, length, false);
    }

    /// Nothing can be linked behind it and before the key, and be visible to this reader.
    int lastBefore(int list, byte[] key, int offset, int length) {
        return search(list, key, offset, length, true);
    }

    int last(int list) {
        int node = list;
        for (int level = memory.wordAcquire(list) - 1; level >= 0; level--) {
            int next = memory.wordAcquire(linkWord(list, node, level));
            while (next != 0) {
                node = next;
                next = memory.wordAcquire(linkWord(list, node, level));
            }
        }
        return node == list ? 0 : node;
    }

    /// The last node before a key, or the first one that is not; 0 if there is none. The link between the two is not
    /// read again, because a writer may have linked a node before the key meanwhile.
    private int search(int list, byte[] key, int offset, int length, boolean wantsBefore) {
        int before = list;
        int notBefore = 0;
        for (int level = memory.wordAcquire(list) - 1; level >= 0; level--) {
            int next = memory.wordAcquire(linkWord(list, before, level));
            while (next != 0 && next != notBefore) {
                if (memory.comparePosition(next, key, offset, length) >= 0) {
                    notBefore = next;
                    break;
                }
                before = next;
                next = memory.wordAcquire(linkWord(list, before, level));
            }
        }
        if (!wantsBefore) {
            return notBefore;
        }
        return before == list ? 0 : before;
    }

    /// The word with the link of a level, of a node or of the list itself.
    static int linkWord(int list, int record, int level) {
        return record + (record == list || level == 0 ? LINKS + level : nodeWords(level - 1));
    }

    private static int nodeWords(int level) {
        int summarized = Math.max(0, level + 1 - ListSummaries.LEVEL_MIN);
        return NODE_WORDS + level + summarized * ListSummaries.WORDS;
    }

    // ---- The holder's

    /// A list of one, which is the same as an entry.
    int newList(int entry) {
        int list = newList(LEVELS_MIN, 1);
        int node = memory.newWords(NODE_WORDS);
        memory.copyEntry(entry, node);
        memory.setWord(node + LINKS, 0);
        memory.setWord(node + PREVIOUS, 0);
        memory.setWord(list + LINKS, node);
        memory.setWord(last(list, LEVELS_MIN, 0), node);
        return list;
    }

    private int newList(int capacity, int levels) {
        int list = memory.newWords(LINKS + 2 * capacity);
        memory.setWord(list, levels);
        memory.setWord(list + CAPACITY, capacity);
        for (int i = 0; i < capacity; i++) {
            memory.setWord(list + LINKS + i, 0);
            memory.setWord(last(list, capacity, i), list);
        }
        return list;
    }

    private static int last(int list, int capacity, int level) {
        return list + LINKS + capacity + level;
    }

    /// A list with room for a node of this level: the same one, or one to replace it.
    int withRoom(int list, int level) {
        int capacity = memory.word(list + CAPACITY);
        if (level < capacity) {
            return list;
        }
        int larger = capacity;
        while (larger <= level) {
            larger *= 2;
        }
        int levels = memory.word(list);
        int copy = newList(Math.min(larger, LEVELS_MAX), levels);
        int copyCapacity = memory.word(copy + CAPACITY);
        for (int i = 0; i < levels; i++) {
            memory.setWord(copy + LINKS + i, memory.word(list + LINKS + i));
            int last = memory.word(last(list, capacity, i));
            memory.setWord(last(copy, copyCapacity, i), last == list ? copy : last);
        }
        return copy;
    }

    /// Finds the entry at a position, or links a new one without a version.
    ///
    /// @param level of the node if it is new; the list has room for it
    int findOrInsert(
            int list, byte[] key, int offset, int length, int level, NewestTimestamp timestamps) {
        int found = locate(list, key, offset, length);
        if (found != 0) {
            return found;
        }
        int node = memory.newWords(nodeWords(level));
        memory.initEntry(node, key, offset, length);
        link(list, node, level, timestamps);
        linked = node;
        linkedList = list;
        linkedLevel = level;
        return node;
    }

    /// Raises the summaries above the node that [#findOrInsert] returned last, which has its new version.
    void summarize(int list, int node, long sequence, NewestTimestamp timestamps) {
        int levels = memory.word(list);
        if (levels <= ListSummaries.LEVEL_MIN) {
            return;
        }
        long timestamp = timestamps.of(memory, memory.head(node));
        for (int level = ListSummaries.LEVEL_MIN; level < levels; level++) {
            int before = path[level];
            int owner = memory.word(linkWord(list, before, level)) == node ? node : before;
            if (owner != list) {
                summaries.raise(linkWord(list, owner, level), timestamp, sequence);
            }
        }
    }

    /// Summarizes the nodes that a new node takes over from its predecessor's segment. Lower levels come first.
    private void initSummary(int list, int node, int level, NewestTimestamp timestamps) {
        int link = linkWord(list, node, level);
        int limit = memory.word(link);
        summaries.clear(link);
        if (next(node) == limit) {
            return;
        }
        if (path[level] != list) {
            summaries.include(link, linkWord(list, path[level], level));
        } else if (level == ListSummaries.LEVEL_MIN) {
            for (int each = next(node); each != limit; each = next(each)) {
                int head = memory.head(each);
                summaries.raise(link, timestamps.of(memory, head), memory.sequence(head));
            }
        } else {
            for (int each = node; each != limit; ) {
                int lower = linkWord(list, each, level - 1);
                summaries.include(link, lower);
                each = memory.word(lower);
            }
        }
    }

    private int locate(int list, byte[] key, int offset, int length) {
        int levels = memory.word(list);
        int finger = list == linkedList ? linked : 0;
        linked = 0;
        if (prepends && memory.comparePosition(first(list), key, offset, length) > 0) {
            Arrays.fill(path, 0, levels, list);
            return 0;
        }
        // The elements of a row follow each other, so only its first entry needs a search.
        if (finger != 0 && isNextAfter(finger, key, offset, length)) {
            Arrays.fill(path, 0, linkedLevel + 1, finger);
            return 0;
        }
        int capacity = memory.word(list + CAPACITY);
        int end = memory.word(last(list, capacity, 0));
        int atEnd = memory.comparePosition(end, key, offset, length);
        if (atEnd <= 0) {
            for (int i = 0; i < levels; i++) {
                path[i] = memory.word(last(list, capacity, i));
            }
            return atEnd == 0 ? end : 0;
        }
        int before = list;
        int notBefore = 0;
        boolean equal = false;
        for (int level = levels - 1; level >= 0; level--) {
            int next = memory.word(linkWord(list, before, level));
            while (next != 0 && next != notBefore) {
                int order = memory.comparePosition(next, key, offset, length);
                if (order >= 0) {
                    notBefore = next;
                    equal = order == 0;
                    break;
                }
                before = next;
                next = memory.word(linkWord(list, before, level));
            }
            path[level] = before;
        }
        return equal ? notBefore : 0;
    }

    /// Whether a key lies strictly between a node and its successor.
    private boolean isNextAfter(int node, byte[] key, int offset, int length) {
        int after = next(node);
        return memory.comparePosition(node, key, offset, length) < 0
                && (after == 0 || memory.comparePosition(after, key, offset, length) > 0);
    }

    /// Removes a node other than the first. Its memory is not reused.
    void unlink(int list, int node) {
        linked = 0;
        int block = memory.word(node);
        byte[] key = memory.chunk(block);
        int offset = memory.bytesOffset(block);
        int length = memory.bytesLength(block);
        int capacity = memory.word(list + CAPACITY);
        int before = list;
        for (int level = memory.word(list) - 1; level >= 0; level--) {
            int next = memory.word(linkWord(list, before, level));
            while (next != 0 && memory.comparePosition(next, key, offset, length) < 0) {
                before = next;
                next = memory.word(linkWord(list, before, level));
            }
            if (next == node) {
                int after = memory.word(linkWord(list, node, level));
                if (level >= ListSummaries.LEVEL_MIN && before != list) {
                    summaries.include(linkWord(list, before, level), linkWord(list, node, level));
                }
                memory.setWordRelease(linkWord(list, before, level), after);
                if (after == 0) {
                    memory.setWord(last(list, capacity, level), before);
                } else if (level == 0) {
                    memory.setWordRelease(after + PREVIOUS, before);
                }
            }
        }
        assert before != list : "the first node was unlinked";
    }

    private void link(int list, int node, int level, NewestTimestamp timestamps) {
        int capacity = memory.word(list + CAPACITY);
        int levels = memory.word(list);
        for (int i = levels; i <= level; i++) {
            path[i] = list;
        }
        int after = memory.word(linkWord(list, path[0], 0));
        prepends = path[0] == list;
        memory.setWord(node + PREVIOUS, prepends ? 0 : path[0]);
        for (int i = 0; i <= level; i++) {
            int next = memory.word(linkWord(list, path[i], i));
            memory.setWord(linkWord(list, node, i), next);
            if (i >= ListSummaries.LEVEL_MIN) {
                initSummary(list, node, i, timestamps);
            }
            if (next == 0) {
                memory.setWord(last(list, capacity, i), node);
            }
        }
        if (after != 0) {
            memory.setWordRelease(after + PREVIOUS, node);
        }
        for (int i = 0; i <= level; i++) {
            memory.setWordRelease(linkWord(list, path[i], i), node);
        }
        if (level >= levels) {
            memory.setWordRelease(list, level + 1);
        }
    }
}
