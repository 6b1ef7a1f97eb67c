package io.helenus.engine.replication.read;

import io.helenus.engine.cluster.fairness.ScheduledLevel;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.LatencySample;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.RequestKind;
import io.helenus.engine.cluster.placement.SlowReplicas;
import io.helenus.engine.cluster.placement.SpeculativeRetryDelay;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.ReplicaReader;
import io.helenus.engine.replication.replica.protocol.ReadCondition;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.replica.protocol.ReadResponse;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.replication.request.ResponseWaiter;
import io.helenus.engine.replication.request.SpeculativeRetryTimer;
import io.helenus.engine.util.binary.Binary;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sends one read request to as many replicas as the consistency level requires, nearest first and slow ones last. It
/// replaces each replica that fails, and adds others by speculative retry. The thread of the request starts it; responses
/// arrive on any thread.
public final class ReadRound implements SpeculativeRetryTimer.Retryable {
    /// The responses of a round.
    ///
    /// @param from the replica of each response
    public record Result(
            ReadRequest request, List<ReadResponse> responses, List<ReplicaNode> from) {
        public Result {
            responses = List.copyOf(responses);
            from = List.copyOf(from);
        }

        /// Whether all responses have the same bytes for a range, so that any of them equals their merge.
        boolean isIdentical(int section) {
            boolean isSame = true;
            for (int i = 1; isSame && i < responses.size(); i++) {
                isSame = responses.getFirst().isSame(responses.get(i), section);
            }
            return isSame;
        }

        /// If a response to a range ends at a key within a row, how many bytes of it are the key of the row; else 0.
        int rowBytesAt(int section, byte[] key) {
            for (ReadResponse response : responses) {
                if (response.restRowBytes(section) > 0
                        && Arrays.equals(key, response.rest(section))) {
                    return response.restRowBytes(section);
                }
            }
            return 0;
        }
    }

    private final ReplicaClient client;
    private final SlowReplicas slow;
    private final TableReplicas placement;
    private final ReplicaSet replicas;
    private final ReadRequest request;
    private final ConsistencyLevel level;
    private final int required;
    private final ResponseWaiter waiting;

    private final long timeoutNanos;
    private final long retryNanos;
    private final long begunNanos;
    private final @Nullable Trace trace = Trace.current();
    private final @Nullable ScheduledLevel serviceLevel = ScheduledLevel.current();
    private final ResponseDecoder decoder = new ResponseDecoder();
    private final ReferenceResponse reference;
    private final boolean[] isSent;
    private final boolean[] isOutstanding; // by replica, like isSent
    private final List<ReadResponse> responses = new ArrayList<>(); // guarded by this, as the rest
    private final List<ReplicaNode> responders = new ArrayList<>();
    private final Map<ReplicaNode, RuntimeException> failures = new LinkedHashMap<>();
    private int outstanding;
    private boolean awaitsEachQuorum;
    private @Nullable ReadProfile profile;
    private @Nullable ReadRoute route;
    private SpeculativeRetryTimer.@Nullable Watch watch;

    /// @param replicas that have all the ranges
    /// @param retryNanos see [SpeculativeRetryDelay]
    ReadRound(
            ReplicaClient client,
            TableReplicas placement,
            ReplicaSet replicas,
            ReadRequest request,
            ConsistencyLevel level,
            long retryNanos,
            ResponseWaiter waiting) {
        this.client = client;
        slow = client.slowReplicas();
        this.placement = placement;
        this.replicas = replicas;
        this.request = request;
        this.level = level;
        this.waiting = waiting;
        required = placement.required(level);
        reference = new ReferenceResponse(client, request);

        RequestDeadline deadline = RequestDeadline.current();
        timeoutNanos = deadline == null ? client.timeoutNanos(request) : deadline.requireTimeLeft();
        this.retryNanos = retryNanos;
        begunNanos = client.lateAnswers().nanoTime();
        isSent = new boolean[replicas.size()];
        isOutstanding = new boolean[replicas.size()];
    }

    /// Adds each response to a profile, if there is one. Before [#begin].
    ReadRound profiledBy(@Nullable ReadProfile into) {
        profile = into;
        return this;
    }

    /// Says that the request is the one that a route sends, if there is one. Before [#begin].
    ReadRound routedBy(@Nullable ReadRoute along) {
        route = along;
        return this;
    }

    /// Whether its replicas still serve the reads of its ranges.
    boolean hasCurrentReplicas() {
        return ReadRoute.isCurrent(placement, replicas, request);
    }

    /// Discards the responses.
    ///
    /// @return the request of the reader
    synchronized ReadRequest abandon() {
        if (watch != null) {
            watch.end();
        }
        return route == null ? request : route.planned();
    }

    /// Reads from all live replicas, and waits for a limited time for a quorum of each data centre. Before [#begin].
    ReadRound preferringEachQuorum(boolean prefers) {
        awaitsEachQuorum = prefers;
        return this;
    }

    /// @throws CqlException.Unavailable if too few replicas are up
    void begin() {
        requireNotCancelled();
        placement.requireAlive(replicas, level);
        if (awaitsEachQuorum) {
            sendToAll();
            return;
        }
        int wanted = required;
        if (level == ConsistencyLevel.EACH_QUORUM) {
            wanted -= sendToQuorums();
        }
        for (int i = 0; i < wanted; i++) {
            if (!sendToNext(null, begunNanos)) {
                if (hasFailures()) {
                    return; // a replica has failed at once, and the last one has replaced it
                }
                throw TableReplicas.unavailable(level, required, required - wanted + i);
            }
        }
        if (retryNanos == 0) {
            retrySpeculatively();
        } else if (retryNanos != SpeculativeRetryDelay.NEVER && required < replicas.size()) {
            watch = client.lateAnswers().watch(this, begunNanos, retryNanos);
        }
        mirrorToSlowReplicas();
    }

    private void requireNotCancelled() {
        CqlException error = waiting.readCancellation();
        if (error != null) {
            throw error;
        }
    }

    private boolean isScan() {
        return request.ranges().getFirst().isScan();
    }

    /// A speculative retry may race with this, and then only costs the replica a second read.
    private void mirrorToSlowReplicas() {
        for (int i = 0; i < replicas.size(); i++) {
            ReplicaNode node = replicas.get(i);
            if (!isSent[i]
                    && node.isUp()
                    && node.countsFor(level)
                    && slow.isSlow(node, begunNanos)
                    && !isScan()) {
                MirroredRead.send(
                        client, node, request, reference.conditionFor(node, false), begunNanos);
            }
        }
    }

    private void sendToAll() {
        for (int i = 0; i < replicas.size(); i++) {
            boolean _ = sendToNext(null, begunNanos);
        }
        long nanos =
                Math.min(
                        SpeculativeRetryDelay.stalled(client.timeoutNanos(request)),
                        timeoutNanos / 2);
        watch = client.lateAnswers().watch(this, begunNanos, nanos);
    }

    /// Whether a response is outstanding from a data centre that lacks its quorum. With the lock.
    private boolean isQuorumOutstanding() {
        for (int i = 0; awaitsEachQuorum && i < isOutstanding.length; i++) {
            if (isOutstanding[i] && lacksQuorum(replicas.get(i))) {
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

    /// The request, for a Paxos prepare that carries it.
    public byte[] encodedRequest() {
        return Binary.copy(request.encode());
    }

    /// Adds a response that a Paxos promise has carried, to a round that was not begun.
    ///
    /// @param from null for this node; a pending replica's response is ignored, and so is that of a replica with lost
    ///     writes if enough others are up
    public void addResponse(@Nullable Endpoint from, byte[] response) {
        for (int i = 0; i < replicas.size(); i++) {
            ReplicaNode node = replicas.get(i);
            if (from == null ? node.isSelf() : node.endpoint().equals(from)) {
                if (node.hasLostWrites() && replicas.intact(level) >= required) {
                    return;
                }
                synchronized (this) {
                    outstanding++;
                }
                new SentRequest(i, begunNanos, request).receive(response, response.length, false);
                return;
            }
        }
    }

    public synchronized boolean hasEnough() {
        return failures.isEmpty() && responses.size() >= required;
    }

    /// Starts a speculative retry, unless enough replicas have responded.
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
        long now = client.lateAnswers().nanoTime();
        synchronized (this) {
            if (isOver()) {
                return;
            }
            for (int i = 0; i < isOutstanding.length; i++) {
                if (isOutstanding[i] && retryNanos > 0) {
                    slow.recordRead(replicas.get(i), now - begunNanos, now);
                }
            }
        }
        if (trace == null) {
            sendToAnother(now);
            return;
        }
        trace.add("Speculative retry: reading from one more replica");
        trace.run(() -> sendToAnother(now));
    }

    /// More than one replica may hang, so the retry repeats while there are others.
    private void sendToAnother(long nowNanos) {
        if (required == 1 && postponesRetry(nowNanos)) {
            return;
        }
        if (sendToNext(null, nowNanos) && required + 1 < replicas.size()) {
            synchronized (this) {
                if (!isOver()) {
                    watch =
                            client.lateAnswers()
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

    /// The first response decides a read of one replica, so a retry on a replica that has missed writes waits for half the timeout.
    private synchronized boolean postponesRetry(long nowNanos) {
        long delayNanos = timeoutNanos / 2 - (nowNanos - begunNanos);
        boolean awaitsCurrent = false;
        for (int i = 0; i < replicas.size(); i++) {
            ReplicaNode node = replicas.get(i);
            if (node.isUp() && node.countsFor(level) && !node.hasMissedWrites()) {
                if (!isSent[i] && !slow.hangs(node, nowNanos)) {
                    return false;
                }
                awaitsCurrent |= isOutstanding[i];
            }
        }
        if (!awaitsCurrent || delayNanos <= 0 || isOver() || !hasStaleSpare()) {
            return false;
        }
        watch = client.lateAnswers().watch(this, nowNanos, delayNanos);
        return true;
    }

    private boolean hasStaleSpare() {
        for (int i = 0; i < replicas.size(); i++) {
            ReplicaNode node = replicas.get(i);
            if (!isSent[i] && node.isUp() && node.countsFor(level) && node.hasMissedWrites()) {
                return true;
            }
        }
        return false;
    }

    /// Whether a replica should take the place of a nearer one. No other response corrects a read of one replica, so
    /// for that read latency counts only if the replica with all writes hangs.
    private boolean replaces(ReplicaNode node, ReplicaNode nearer, long nowNanos) {
        if (required == 1 && node.hasMissedWrites() != nearer.hasMissedWrites()) {
            boolean isCurrent = nearer.hasMissedWrites();
            if (!slow.hangs(isCurrent ? node : nearer, nowNanos)) {
                return isCurrent;
            }
        }
        return slow.replacesForRead(node, nearer, nowNanos);
    }

    /// Reads from a quorum of each data centre, nearest replicas first.
    ///
    /// @return the number of requests
    private int sendToQuorums() {
        Map<String, Integer> missing = new HashMap<>(placement.byDatacenter());
        missing.replaceAll((_, factor) -> factor / 2 + 1);
        int count = 0;
        // The first pass over the replicas leaves out the avoided ones.
        for (int step = 0; step < 2 * replicas.size(); step++) {
            int i = step % replicas.size();
            ReplicaNode node = replicas.get(i);
            if (node.isUp()
                    && missing.getOrDefault(node.datacenter(), 0) > 0
                    && (step >= replicas.size() || slow.suitsReads(node, begunNanos))
                    && claim(i)) {
                send(i, begunNanos);
                missing.merge(node.datacenter(), -1, Integer::sum);
                count++;
            }
        }
        return count;
    }

    /// Sends the request to the nearest remaining replica, unless another responds much sooner.
    ///
    /// @param datacenter whose replicas count; null if all do
    /// @return false if there is no other that is up
    private boolean sendToNext(@Nullable String datacenter, long nowNanos) {
        int next = -1;
        synchronized (this) {
            for (int i = 0; i < replicas.size(); i++) {
                ReplicaNode node = replicas.get(i);
                if (isSent[i]
                        || !node.isUp()
                        || !node.countsFor(level)
                        || !isNeeded(node)
                        || datacenter != null && !datacenter.equals(node.datacenter())) {
                    continue;
                }
                if (next < 0 || replaces(node, replicas.get(next), nowNanos)) {
                    next = i;
                }
            }
            if (next < 0 || nowNanos - begunNanos >= timeoutNanos || !claim(next)) {
                return false;
            }
        }
        send(next, nowNanos);
        return true;
    }

    /// Counts a request as outstanding when its replica is chosen. Otherwise a failure on another thread could choose
    /// the same replica, or end the round.
    ///
    /// @return false if the replica was chosen before
    private synchronized boolean claim(int index) {
        if (isSent[index]) {
            return false;
        }
        isSent[index] = true;
        isOutstanding[index] = true;
        outstanding++;
        return true;
    }

    /// At `EACH_QUORUM`, a surplus response of one data centre must not count for another. With the lock.
    private boolean isNeeded(ReplicaNode node) {
        return level != ConsistencyLevel.EACH_QUORUM || lacksQuorum(node);
    }

    private boolean lacksQuorum(ReplicaNode node) {
        Integer factor = placement.byDatacenter().get(node.datacenter());
        return factor == null
                || responders.stream()
                                .filter(each -> each.datacenter().equals(node.datacenter()))
                                .count()
                        <= factor / 2;
    }

    private void send(int index, long nowNanos) {
        ReplicaNode node = replicas.get(index);
        if (profile != null) {
            profile.onRequest(node);
        }
        ReadRequest sent = profile == null ? request : request.asProfiled();

        ReadCondition condition = conditionFor(node, nowNanos);
        SentRequest handler = new SentRequest(index, nowNanos, sent);
        handler.hasStatus = condition.wantsStatus();
        handler.sample = isScan() ? null : slow.sample(node, RequestKind.READ, nowNanos);
        long left = timeoutNanos - (nowNanos - begunNanos);
        if (node.isSelf()) {
            client.readLocally(sent, begunNanos + timeoutNanos, handler);
        } else {
            client.read(node, sent, condition, left, handler);
        }
    }

    /// Profiled responses differ in their trailers. A retry replaces a replica, and must not wait for that one's hash.
    private ReadCondition conditionFor(ReplicaNode node, long nowNanos) {
        if (profile != null || required == 1) {
            return ReadCondition.NONE;
        }
        return reference.conditionFor(node, nowNanos == begunNanos);
    }

    /// Receives the response of one replica.
    private final class SentRequest implements ResponseHandler, ReplicaReader.Requester {
        private final int index;
        private final ReplicaNode node;
        private final long atNanos;
        private final ReadRequest sent;
        private @Nullable LatencySample sample; // set before the request is sent
        private boolean hasStatus; // likewise

        SentRequest(int index, long atNanos, ReadRequest sent) {
            this.sent = sent;
            this.index = index;
            node = replicas.get(index);
            this.atNanos = atNanos;
        }

        @Override
        public void responded(ByteWriter response) {
            responded(response, false);
        }

        @Override
        public void responded(ByteWriter response, boolean hasAllTombstones) {
            receive(response.array(), response.length(), hasAllTombstones);
        }

        private void receive(byte[] array, int length, boolean hasAllTombstones) {
            if (sample != null) {
                sample.completed();
            }
            ReadResponse response;
            try {
                response = length == 0 ? reference.forEmptyResponse() : decode(array, length);
            } catch (ReplicaFormatException e) {
                fail(index, e);
                return;
            }
            if (!hasAllTombstones) {
                decoder.noteOmittedTombstones();
            }
            complete(index, response);
        }

        private ReadResponse decode(byte[] array, int length) {
            if (profile == null) {
                ReadResponse response = decoder.decode(sent, array, length);
                reference.offer(node, response, array, length);
                return response;
            }
            long nanos = client.lateAnswers().nanoTime() - atNanos;
            ReadProfile.Response profiled =
                    decoder.decodeProfiled(node, sent, array, length, nanos);
            profile.add(profiled);
            return profiled.rows();
        }

        @Override
        public void failed(RuntimeException failure) {
            if (sample != null) {
                MirroredRead.endLocal(sample, failure);
            }
            fail(index, ReplicaFailedException.of(failure));
        }

        @Override
        public boolean isCancelled() {
            return waiting.readCancellation() != null;
        }

        private void noteTime() {
            long now = client.lateAnswers().nanoTime();
            slow.recordRead(node, now - atNanos, now);
        }

        @Override
        public void onResponse(Endpoint from, Message response) {
            noteTime();
            byte[] array = Binary.copy(response.payload());
            int status = array.length == 0 ? -1 : array[array.length - 1];
            if (!hasStatus) {
                receive(array, array.length, false);
            } else if (status == 0 || status == 1) {
                receive(array, array.length - 1, status == 1);
            } else {
                failed(
                        new ReplicaFormatException(
                                "Read response has an invalid status: " + status));
            }
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure failure) {
            if (sample != null) {
                sample.failed(failure);
            }
            if (failure.reason() == RequestFailure.Reason.TIMEOUT) { // no time is left to retry
                noteTime();
                synchronized (ReadRound.this) {
                    isOutstanding[index] = false;
                    outstanding--;
                }
                waiting.wake();
                return;
            }
            fail(index, ReplicaFailedException.of(failure));
        }
    }

    private void complete(int index, ReadResponse response) {
        synchronized (this) {
            isOutstanding[index] = false;
            if (isNeeded(replicas.get(index))) {
                responses.add(response);
                responders.add(replicas.get(index));
            }
            outstanding--;
        }
        waiting.wake();
    }

    /// @param failure null if the replica gave no reason, which the client sees as a timeout
    private void fail(int index, @Nullable RuntimeException failure) {
        ReplicaNode node = replicas.get(index);
        synchronized (this) {
            isOutstanding[index] = false;
            if (failure != null) {
                failures.put(node, failure);
            }
        }
        boolean isOfItsDatacenter = level == ConsistencyLevel.EACH_QUORUM;
        if (waiting.readCancellation() == null) {
            long now = client.lateAnswers().nanoTime();
            boolean _ = sendToNext(isOfItsDatacenter ? node.datacenter() : null, now);
        }
        synchronized (this) {
            outstanding--;
        }
        waiting.wake();
    }

    /// What the responses' trailers report. After [#result].
    ResponseDecoder trailers() {
        return decoder;
    }

    synchronized int responderCount() {
        return responders.size();
    }

    synchronized long responseBytes() {
        long bytes = 0;
        for (int i = 0; i < responses.size(); i++) {
            bytes += responses.get(i).length();
        }
        return bytes;
    }

    synchronized boolean isOver() {
        return (responses.size() >= required && !isQuorumOutstanding()) || outstanding == 0;
    }

    /// The responses, once the round is over.
    ///
    /// @throws CqlException if they are too few
    synchronized Result result() {
        if (watch != null) {
            watch.end();
        }
        if (responses.size() < required) {
            requireNotCancelled();
            throw failures.isEmpty()
                    ? client.failures().readTimeout(level, responses.size(), required)
                    : client.failures().readFailure(level, responses.size(), required, failures);
        }
        assert responders.stream().distinct().count() == responses.size()
                : "A replica counts twice";
        Result result = new Result(request, responses, responders);
        return route == null ? result : route.asPlanned(result);
    }
}
