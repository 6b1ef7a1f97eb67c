package io.helenus.engine.coordinator;

import io.helenus.engine.coordinator.answer.Answer;
import io.helenus.engine.coordinator.answer.AnswerDigest;
import io.helenus.engine.coordinator.answer.ReplicaFormatException;
import io.helenus.engine.messaging.Message;
import io.helenus.engine.messaging.RequestFailure;
import io.helenus.engine.messaging.ResponseHandler;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Gives nodes what they lack of ranges of a table, as some nodes together know them: with deletions and the
/// timestamps of the writes, so that it may be done again, and beside writes. Goes through the ranges in their order, a
/// page at a time. As long as nodes have the same, only digests are sent. Waits, so it is for virtual threads.
public final class ReplicaSync {
    /// Hears of each page. It may wait to spare the nodes, and end all by throwing.
    @FunctionalInterface
    public interface Pace {
        /// @param bytes that nodes have answered
        /// @param mutations of one partition each that a node lacked
        void passed(long bytes, int mutations);
    }

    private static final int RANGES_MAX = 64;
    private static final int ROWS_MAX = 1 << 16;
    private static final int BYTES_MAX = 1 << 20;

    private final ReplicaCalls calls;
    private final ClusterReplicas replicas;

    ReplicaSync(ReplicaCalls calls, ClusterReplicas replicas) {
        this.calls = calls;
        this.replicas = replicas;
    }

    /// @param known host ids of nodes whose rows count
    /// @param lacking of nodes that are given what they lack; their own rows count, too
    /// @throws ReplicaSyncException if one of them does not do its part; what was done before stays
    public void run(
            UUID table,
            List<TokenRange> ranges,
            Collection<UUID> known,
            Collection<UUID> lacking,
            Pace pace)
            throws ReplicaSyncException {
        List<ReplicaNode> told = nodes(lacking);
        List<ReplicaNode> asked = new ArrayList<>(told);
        for (ReplicaNode node : nodes(known)) {
            if (!told.contains(node)) {
                asked.add(node);
            }
        }
        List<KeyRange> left = new ArrayList<>();
        for (TokenRange range : ranges) {
            range.unwrapped().forEach(part -> left.add(keys(part)));
        }
        int bytesMax = Math.min(BYTES_MAX, calls.repairBytesMax());
        boolean areAlike = asked.size() > 1; // what was looked at last
        while (!left.isEmpty()) {
            List<KeyRange> now = left.subList(0, Math.min(RANGES_MAX, left.size()));
            RangeQuestion question =
                    new RangeQuestion(table, ROWS_MAX, bytesMax, GracePeriod.ENDLESS, now);
            Page page = new Page(question, asked, areAlike);
            ReadRound.Result result = page.await();
            List<RowRepair.Missing> missing = List.of();
            if (!areAlike) {
                missing =
                        new RowRepair()
                                .compare(result).stream()
                                        .filter(each -> told.contains(each.replica()))
                                        .toList();
                tell(table, missing);
            }
            boolean isPassed = !areAlike || page.isSame();
            areAlike = page.isSame();
            if (isPassed) {
                List<KeyRange> rest = rest(result);
                now.clear();
                left.addAll(0, rest);
            }
            pace.passed(page.bytes(), missing.size());
        }
    }

    private List<ReplicaNode> nodes(Collection<UUID> hostIds) throws ReplicaSyncException {
        List<ReplicaNode> nodes = new ArrayList<>();
        for (UUID hostId : hostIds) {
            ReplicaNode node = replicas.node(hostId);
            if (node == null) {
                throw new ReplicaSyncException("The cluster has no node " + hostId);
            }
            if (!node.isUp()) {
                throw new ReplicaSyncException("%s is down".formatted(node));
            }
            nodes.add(node);
        }
        return nodes;
    }

    private static KeyRange keys(TokenRange range) {
        byte[] end =
                range.right() == Long.MAX_VALUE
                        ? ReadCommand.RING_END
                        : SpreadRows.tokenAfter(range.right());
        return new KeyRange(SpreadRows.tokenAfter(range.left()), end, false);
    }

    /// What not all have answered.
    private static List<KeyRange> rest(ReadRound.Result result) {
        List<KeyRange> ranges = result.question().ranges();
        List<KeyRange> rest = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            KeyRange range = ranges.get(i);
            KeyRange left = null;
            for (Answer answer : result.answers()) {
                KeyRange each = i < answer.sections() ? rest(range, answer, i) : range;
                if (each != null
                        && (left == null || Arrays.compareUnsigned(each.start, left.start) < 0)) {
                    left = each;
                }
            }
            if (left != null && !left.isEmpty()) {
                rest.add(left);
            }
        }
        return rest;
    }

    private static @Nullable KeyRange rest(KeyRange range, Answer answer, int section) {
        byte[] from = answer.rest(section);
        return from == null ? null : range.rest(from, answer.restRowBytes(section));
    }

    private void tell(UUID table, List<RowRepair.Missing> missing) throws ReplicaSyncException {
        if (missing.isEmpty()) {
            return;
        }
        Wakeup wakeup = new Wakeup();
        RepairRound round = new RepairRound(calls, table, missing, wakeup);
        while (!round.hasFailed() && round.beginStep()) {
            wakeup.await(round::isOver);
        }
        if (round.hasFailed()) {
            throw new ReplicaSyncException(
                    round.failures().stream()
                            .map(each ->
                                    "%s did not take rows that it lacked: %s"
                                            .formatted(each.replica(), each.reason()))
                            .collect(Collectors.joining("; ")));
        }
    }

    /// A question to all nodes. Begun and awaited by one thread; answers come on any.
    private final class Page implements ResponseHandler {
        private final RangeQuestion question;
        private final List<ReplicaNode> asked;
        private final Wakeup wakeup = new Wakeup();
        private final boolean isDigest;
        private final List<Answer> answers = new ArrayList<>(); // guarded by this, as the rest
        private final List<ReplicaNode> answered = new ArrayList<>();
        private long bytes;
        private byte @Nullable [] first;
        private int firstLength;
        private boolean isSame = true;
        private @Nullable ReplicaSyncException failure;

        /// @param isDigest whether it is only asked if they have the same
        Page(RangeQuestion question, List<ReplicaNode> asked, boolean isDigest) {
            this.question = question;
            this.asked = asked;
            this.isDigest = isDigest;
        }

        ReadRound.Result await() throws ReplicaSyncException {
            for (ReplicaNode node : asked) {
                if (node.isSelf()) {
                    RangeServer.Asker here = new Here(node);
                    int ranges = question.ranges().size();
                    calls.readHere(
                            question,
                            isDigest ? new ReplicaServer.DigestAsker(ranges, here) : here);
                } else if (isDigest) {
                    calls.digest(node, question.encode(), this);
                } else {
                    calls.read(node, question.encode(), calls.timeoutNanos(question), this);
                }
            }
            wakeup.await(this::isOver);
            return result();
        }

        private synchronized boolean isOver() {
            return failure != null || answers.size() == asked.size();
        }

        private synchronized ReadRound.Result result() throws ReplicaSyncException {
            if (failure != null) {
                throw failure;
            }
            return new ReadRound.Result(question, answers, answered);
        }

        synchronized long bytes() {
            return bytes;
        }

        /// Whether all have answered the same.
        synchronized boolean isSame() {
            return isSame;
        }

        private void take(ReplicaNode from, byte[] array, int length) {
            try {
                int begin = isDigest ? Math.min(length, AnswerDigest.HEADER_BYTES) : 0;
                Answer answer = new Answer(array, begin, length - begin, question.ranges().size());
                synchronized (this) {
                    if (first == null) {
                        first = array;
                        firstLength = length;
                    }
                    isSame &= Arrays.equals(first, 0, firstLength, array, 0, length);
                    answers.add(answer);
                    answered.add(from);
                    bytes += length;
                }
                wakeup.wake();
            } catch (ReplicaFormatException e) {
                fail(from.endpoint(), String.valueOf(e.getMessage()));
            }
        }

        private void fail(Endpoint from, String why) {
            synchronized (this) {
                failure = new ReplicaSyncException("%s does not answer: %s".formatted(from, why));
            }
            wakeup.wake();
        }

        @Override
        public void onResponse(Endpoint from, Message response) {
            byte[] array = new byte[response.payload().remaining()];
            response.payload().get(array);
            for (ReplicaNode node : asked) {
                if (node.endpoint().equals(from)) {
                    take(node, array, array.length);
                }
            }
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure why) {
            fail(from, why.text());
        }

        private final class Here implements RangeServer.Asker {
            private final ReplicaNode self;

            Here(ReplicaNode self) {
                this.self = self;
            }

            @Override
            public void answered(ByteWriter answer) {
                take(self, answer.array(), answer.length());
            }

            @Override
            public void failed(RuntimeException why) {
                fail(self.endpoint(), String.valueOf(why.getMessage()));
            }
        }
    }
}
