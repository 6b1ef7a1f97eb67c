package io.helenus.engine.replication.read;

import io.helenus.engine.cluster.fairness.ScheduledLevel;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.KeyspaceReplicas;
import io.helenus.engine.cluster.placement.LatencySample;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.RequestKind;
import io.helenus.engine.cluster.placement.SlowReplicas;
import io.helenus.engine.cluster.placement.SpeculativeRetryDelay;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.ReplicaReader;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.replica.protocol.ReadResponse;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.replica.protocol.SSTableTrailer;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.replication.request.ResponseWaiter;
import io.helenus.engine.replication.request.SpeculativeRetryTimer;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sends one read request to as many replicas as the consistency level requires, nearest first and slow ones last. It
/// replaces each replica that fails, and adds others by speculative retry. The thread of the request starts it; responses
/// arrive on any thread.
public final class ReadRound implements SpeculativeRetryTimer.Retryable {
    /// What came.
    ///
    /// @param from who has sent the answers, in their order
    public record Result(ReadRequest question, List<ReadResponse> answers, List<ReplicaNode> from) {
        public Result {
            answers = List.copyOf(answers);
            from = List.copyOf(from);
        }

        /// Whether all responses have the same bytes for a range, so that any of them equals their merge.
        boolean isIdentical(int section) {
            boolean isSame = true;
            for (int i = 1; isSame && i < answers.size(); i++) {
                isSame = answers.getFirst().isSame(answers.get(i), section);
            }
            return isSame;
        }

        /// If an answer to a range ends at a key within a row, how many bytes of it are the key of the row; else 0.
        int rowBytesAt(int section, byte[] key) {
            for (ReadResponse answer : answers) {
                if (answer.restRowBytes(section) > 0 && Arrays.equals(key, answer.rest(section))) {
                    return answer.restRowBytes(section);
                }
            }
            return 0;
        }
    }

    private final ReplicaClient calls;
    private final SlowReplicas slow;
    private final KeyspaceReplicas keyspace;
    private final ReplicaSet replicas;
    private final ReadRequest question;
    private final ConsistencyLevel level;
    private final int required;
    private final ResponseWaiter waiting;

    private final long timeoutNanos;
    private final long retryNanos;
    private final long begunNanos;
    private final @Nullable Trace trace = Trace.current();
    private final @Nullable ScheduledLevel serviceLevel = ScheduledLevel.current();
    private final boolean[] asked;
    private final boolean[] silent; // asked, and has said nothing yet
    private final List<ReadResponse> answers = new ArrayList<>(); // guarded by this, as the rest
    private final List<ReplicaNode> answered = new ArrayList<>();
    private final Map<ReplicaNode, RuntimeException> failures = new LinkedHashMap<>();
    private int open;
    private boolean hasOmissions;
    private @Nullable Long filterDigest;
    private boolean differInFilteredRows;
    private boolean awaitsEachQuorum;
    private @Nullable ReadProfile profile;
    private SpeculativeRetryTimer.@Nullable Watch watch;

    /// @param replicas that have all the ranges
    /// @param retryNanos see [SpeculativeRetryDelay]
    ReadRound(
            ReplicaClient calls,
            KeyspaceReplicas keyspace,
            ReplicaSet replicas,
            ReadRequest question,
            ConsistencyLevel level,
            long retryNanos,
            ResponseWaiter waiting) {
        this.calls = calls;
        slow = calls.slowReplicas();
        this.keyspace = keyspace;
        this.replicas = replicas;
        this.question = question;
        this.level = level;
        this.waiting = waiting;
        required = keyspace.required(level);

        RequestDeadline deadline = RequestDeadline.current();
        timeoutNanos = deadline == null ? calls.timeoutNanos(question) : deadline.requireTimeLeft();
        this.retryNanos = retryNanos;
        begunNanos = calls.lateAnswers().nanoTime();
        asked = new boolean[replicas.size()];
        silent = new boolean[replicas.size()];
    }

    /// Adds each response to a profile, if there is one. Before [#begin].
    ReadRound profiledBy(@Nullable ReadProfile into) {
        profile = into;
        return this;
    }

    /// Reads from all live replicas, and waits for a limited time for a quorum of each data centre. Before [#begin].
    ReadRound preferringEachQuorum(boolean prefers) {
        awaitsEachQuorum = prefers;
        return this;
    }

    /// @throws CqlException.Unavailable if too few replicas are up
    void begin() {
        keyspace.requireAlive(replicas, level);
        if (awaitsEachQuorum) {
            askAll();
            return;
        }
        int wanted = required;
        if (level == ConsistencyLevel.EACH_QUORUM) {
            wanted -= askQuorums();
        }
        for (int i = 0; i < wanted; i++) {
            if (!askNext(null, begunNanos)) {
                if (hasFailures()) {
                    return; // one has failed at once, and the last was asked in its place
                }
                throw KeyspaceReplicas.unavailable(level, required, required - wanted + i);
            }
        }
        if (retryNanos == 0) {
            retrySpeculatively();
        } else if (retryNanos != SpeculativeRetryDelay.NEVER && required < replicas.size()) {
            watch = calls.lateAnswers().watch(this, begunNanos, retryNanos);
        }
        mirrorToSlowReplicas();
    }

    private boolean isScan() {
        return question.ranges().getFirst().isScan();
    }

    /// A speculative retry may race with this, and then only costs the replica a second read.
    private void mirrorToSlowReplicas() {
        for (int i = 0; i < replicas.size(); i++) {
            ReplicaNode node = replicas.get(i);
            if (!asked[i]
                    && node.isUp()
                    && node.countsFor(level)
                    && slow.isSlow(node, begunNanos)
                    && !isScan()) {
                MirroredRead.send(calls, node, question, begunNanos);
            }
        }
    }

    private void askAll() {
        for (int i = 0; i < replicas.size(); i++) {
            boolean _ = askNext(null, begunNanos);
        }
        long nanos =
                Math.min(
                        SpeculativeRetryDelay.stalled(calls.timeoutNanos(question)),
                        timeoutNanos / 2);
        watch = calls.lateAnswers().watch(this, begunNanos, nanos);
    }

    /// Whether a response is outstanding from a data centre that lacks its quorum. With the lock.
    private boolean isQuorumOutstanding() {
        for (int i = 0; awaitsEachQuorum && i < silent.length; i++) {
            if (silent[i] && lacksQuorum(replicas.get(i))) {
                return true;
            }
        }
        return false;
    }

    private synchronized boolean hasFailures() {
        return !failures.isEmpty();
    }

    ReplicaSet replicas() {
        return replicas;
    }

    /// For who asks another way.
    public byte[] question() {
        ByteBuffer payload = question.encode();
        byte[] bytes = new byte[payload.remaining()];
        payload.get(bytes);
        return bytes;
    }

    /// Takes an answer that has come another way, in a round that was not begun.
    ///
    /// @param from null for this node; of no use if it is about to become a replica
    public void hear(@Nullable Endpoint from, byte[] answer) {
        for (int i = 0; i < replicas.size(); i++) {
            ReplicaNode node = replicas.get(i);
            if (from == null ? node.isSelf() : node.endpoint().equals(from)) {
                synchronized (this) {
                    open++;
                }
                new SentRequest(i, begunNanos, question).receive(answer, answer.length);
                return;
            }
        }
    }

    public synchronized boolean hasEnough() {
        return failures.isEmpty() && answers.size() >= required;
    }

    synchronized boolean hasIdenticalResponses() {
        return hasEnough() && answers.stream().skip(1).allMatch(answers.getFirst()::isSame);
    }

    /// Asks one more, unless enough have answered.
    @Override
    public void isLate() {
        if (stopAwaitingEachQuorum()) {
            waiting.wake();
        }
        if (serviceLevel == null) {
            retrySpeculatively();
        } else {
            serviceLevel.run(this::retrySpeculatively);
        }
    }

    private synchronized boolean stopAwaitingEachQuorum() {
        boolean was = awaitsEachQuorum;
        awaitsEachQuorum = false;
        return was;
    }

    private void retrySpeculatively() {
        long now = calls.lateAnswers().nanoTime();
        synchronized (this) {
            if (isOver()) {
                return;
            }
            for (int i = 0; i < silent.length; i++) {
                if (silent[i] && retryNanos > 0) {
                    slow.recordRead(replicas.get(i), now - begunNanos, now);
                }
            }
        }
        if (trace == null) {
            askAnother(now);
            return;
        }
        trace.add("Speculative retry: reading from one more replica");
        trace.run(() -> askAnother(now));
    }

    /// More than one replica may hang, so the retry repeats while there are others.
    private void askAnother(long nowNanos) {
        if (askNext(null, nowNanos) && required + 1 < replicas.size()) {
            synchronized (this) {
                if (!isOver()) {
                    watch =
                            calls.lateAnswers()
                                    .watch(
                                            this,
                                            nowNanos,
                                            Math.max(
                                                    retryNanos,
                                                    SpeculativeRetryDelay.stalled(timeoutNanos)));
                }
            }
        }
    }

    /// @return how many were asked
    private int askQuorums() {
        int count = 0;
        for (Map.Entry<String, Integer> each : keyspace.byDatacenter().entrySet()) {
            int missing = each.getValue() / 2 + 1;
            // The first pass over the replicas leaves out the avoided ones.
            for (int step = 0; step < 2 * replicas.size() && missing > 0; step++) {
                int i = step % replicas.size();
                ReplicaNode node = replicas.get(i);
                if (node.isUp()
                        && node.datacenter().equals(each.getKey())
                        && (step >= replicas.size() || !slow.isAvoided(node, begunNanos))
                        && claim(i)) {
                    ask(i, begunNanos);
                    missing--;
                    count++;
                }
            }
        }
        return count;
    }

    /// Asks the nearest of those that were not asked, unless another responds much sooner.
    ///
    /// @param datacenter whose replicas count; null if all do
    /// @return false if there is no other that is up
    private boolean askNext(@Nullable String datacenter, long nowNanos) {
        int next = -1;
        synchronized (this) {
            for (int i = 0; i < replicas.size(); i++) {
                ReplicaNode node = replicas.get(i);
                if (asked[i]
                        || !node.isUp()
                        || !node.countsFor(level)
                        || !isNeeded(node)
                        || datacenter != null && !datacenter.equals(node.datacenter())) {
                    continue;
                }
                if (next < 0 || slow.replacesForRead(node, replicas.get(next), nowNanos)) {
                    next = i;
                }
            }
            if (next < 0 || nowNanos - begunNanos >= timeoutNanos || !claim(next)) {
                return false;
            }
        }
        ask(next, nowNanos);
        return true;
    }

    /// Counts a request as outstanding when its replica is chosen. Otherwise a failure on another thread could choose
    /// the same replica, or end the round.
    ///
    /// @return false if the replica was chosen before
    private synchronized boolean claim(int index) {
        if (asked[index]) {
            return false;
        }
        asked[index] = true;
        silent[index] = true;
        open++;
        return true;
    }

    /// At `EACH_QUORUM`, a surplus response of one data centre must not count for another. With the lock.
    private boolean isNeeded(ReplicaNode node) {
        return level != ConsistencyLevel.EACH_QUORUM || lacksQuorum(node);
    }

    private boolean lacksQuorum(ReplicaNode node) {
        Integer factor = keyspace.byDatacenter().get(node.datacenter());
        return factor == null
                || answered.stream()
                                .filter(each -> each.datacenter().equals(node.datacenter()))
                                .count()
                        <= factor / 2;
    }

    private void ask(int index, long nowNanos) {
        ReplicaNode node = replicas.get(index);
        if (profile != null) {
            profile.onRequest(node);
        }
        ReadRequest request = calls.adapt(question, node);
        if (profile != null && calls.canProfile(node)) {
            request = request.asProfiled();
        }

        SentRequest handler = new SentRequest(index, nowNanos, request);
        handler.sample = isScan() ? null : slow.sample(node, RequestKind.READ, nowNanos);
        long left = timeoutNanos - (nowNanos - begunNanos);
        if (node.isSelf()) {
            calls.readHere(request, begunNanos + timeoutNanos, handler);
        } else {
            calls.read(node, request, left, handler);
        }
    }

    /// One that was asked.
    private final class SentRequest implements ResponseHandler, ReplicaReader.Requester {
        private final int index;
        private final ReplicaNode node;
        private final long atNanos;
        private final ReadRequest request;
        private @Nullable LatencySample sample; // set before the request is sent

        SentRequest(int index, long atNanos, ReadRequest request) {
            this.request = request;
            this.index = index;
            node = replicas.get(index);
            this.atNanos = atNanos;
        }

        @Override
        public void answered(ByteWriter answer) {
            receive(answer.array(), answer.length());
        }

        private void receive(byte[] array, int length) {
            if (sample != null) {
                sample.completed();
            }
            int trailerAt = length - 1 - (request.isFiltered() ? Long.BYTES : 0);
            if (request.unneeded() == null) {
                receiveRows(array, length);
            } else if (trailerAt < 0) {
                fail(
                        index,
                        new ReplicaFormatException("Response to a projected read is too short"));
            } else {
                synchronized (ReadRound.this) {
                    hasOmissions |= array[length - 1] != 0;
                    if (request.isFiltered()) {
                        long digest = ByteWriter.getLong(array, trailerAt);
                        differInFilteredRows |= filterDigest != null && filterDigest != digest;
                        filterDigest = digest;
                    }
                }
                receiveRows(array, trailerAt);
            }
        }

        private void receiveRows(byte[] array, int length) {
            if (profile == null) {
                take(index, array, 0, length);
                return;
            }
            ReadResponse rows;
            SSTableTrailer trailer;
            try {
                trailer = request.profiled() ? SSTableTrailer.read(array, length) : null;
                int rowBytes = trailer == null ? length : trailer.responseBytes();
                rows = new ReadResponse(array, 0, rowBytes, question.ranges().size());
            } catch (ReplicaFormatException e) {
                fail(index, e);
                return;
            }
            long nanos = calls.lateAnswers().nanoTime() - atNanos;
            profile.add(new ReadProfile.Response(node, question, rows, trailer, nanos));
            take(index, array, 0, rows.length());
        }

        @Override
        public void failed(RuntimeException failure) {
            if (sample != null) {
                MirroredRead.endLocal(sample, failure);
            }
            fail(index, ReplicaFailedException.of(failure));
        }

        private void noteTime() {
            long now = calls.lateAnswers().nanoTime();
            slow.recordRead(node, now - atNanos, now);
        }

        @Override
        public void onResponse(Endpoint from, Message response) {
            noteTime();
            ByteBuffer bytes = response.payload();
            byte[] array = new byte[bytes.remaining()];
            bytes.get(array);
            receive(array, array.length);
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure failure) {
            if (sample != null) {
                sample.failed(failure);
            }
            if (failure.reason() == RequestFailure.Reason.TIMEOUT) { // none is left for others
                noteTime();
                synchronized (ReadRound.this) {
                    silent[index] = false;
                    open--;
                }
                waiting.wake();
                return;
            }
            fail(index, ReplicaFailedException.of(failure));
        }
    }

    private void take(int index, byte[] array, int offset, int length) {
        ReadResponse answer;
        try {
            answer = new ReadResponse(array, offset, length, question.ranges().size());
        } catch (ReplicaFormatException e) {
            fail(index, e);
            return;
        }
        synchronized (this) {
            silent[index] = false;
            if (isNeeded(replicas.get(index))) {
                answers.add(answer);
                answered.add(replicas.get(index));
            }
            open--;
        }
        waiting.wake();
    }

    /// @param failure null if it said nothing
    private void fail(int index, @Nullable RuntimeException failure) {
        ReplicaNode node = replicas.get(index);
        synchronized (this) {
            silent[index] = false;
            if (failure != null) {
                failures.put(node, failure);
            }
        }
        boolean isOfItsDatacenter = level == ConsistencyLevel.EACH_QUORUM;
        boolean _ =
                askNext(
                        isOfItsDatacenter ? node.datacenter() : null,
                        calls.lateAnswers().nanoTime());
        synchronized (this) {
            open--;
        }
        waiting.wake();
    }

    /// Whether a response lacks content of unneeded columns. After [#result].
    synchronized boolean hasOmissions() {
        return hasOmissions;
    }

    /// Whether replicas have omitted different versions of the rows that a filter rejects. After [#result].
    synchronized boolean differInFilteredRows() {
        return differInFilteredRows;
    }

    synchronized long responseBytes() {
        long bytes = 0;
        for (int i = 0; i < answers.size(); i++) {
            bytes += answers.get(i).length();
        }
        return bytes;
    }

    synchronized boolean isOver() {
        return (answers.size() >= required && !isQuorumOutstanding()) || open == 0;
    }

    /// What came, once it is over.
    ///
    /// @throws CqlException if that is not enough
    synchronized Result result() {
        if (watch != null) {
            watch.end();
        }
        if (answers.size() < required) {
            throw failures.isEmpty()
                    ? calls.failures().readTimeout(level, answers.size(), required)
                    : calls.failures().readFailure(level, answers.size(), required, failures);
        }
        assert answered.stream().distinct().count() == answers.size() : "A replica counts twice";
        return new Result(question, answers, answered);
    }
}
