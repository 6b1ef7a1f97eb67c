package io.helenus.engine.util.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.util.metrics.Delay;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AdmissionQueueTest {
    private static final int MIB = 1 << 20;
    private static final int PROCESSORS = 2;
    private static final int ACTIVE_MAX = 4;

    private long nanos;
    private final List<Runnable> timers = new ArrayList<>();
    private final RequestBudget budget = new RequestBudget(128 * MIB, 96 * MIB, () -> nanos);

    /// Admitted requests may need 16 MiB, and more than 32 requests are a crowd.
    private final AdmissionQueue queue =
            new AdmissionQueue(32 * MIB, PROCESSORS, ACTIVE_MAX, () -> nanos);

    private final class Client implements AdmissionQueue.Applicant {
        @Nullable Admission admission;
        @Nullable CqlException error;
        boolean isCancelled;
        boolean hasEnded;

        @Override
        public void start(Admission granted) {
            admission = granted;
        }

        @Override
        public void reject(CqlException reason) {
            error = reason;
        }

        @Override
        public void requireWanted() {
            if (isCancelled) {
                throw CqlException.invalid("cancelled");
            }
        }

        @Override
        public void schedule(long delayNanos, Runnable action) {
            timers.add(action);
        }

        boolean isRunning() {
            return admission != null && !hasEnded;
        }

        void awaitReplicas() {
            Objects.requireNonNull(admission).pause();
        }

        void finish(int bytes) {
            try (var account = new RequestAccount(budget, this, () -> {})) {
                account.reportTo(admission);
                account.memory(bytes, "a test");
            }
            hasEnded = true;
            Objects.requireNonNull(admission).close();
        }
    }

    private List<Client> send(int count, String role, String statement) {
        List<Client> clients = IntStream.range(0, count).mapToObj(_ -> new Client()).toList();
        clients.forEach(client -> queue.submit(role, statement, client, false));
        return clients;
    }

    private void pass(int millis) {
        for (int passed = 0; passed < millis; passed += 100) {
            nanos += TimeUnit.MILLISECONDS.toNanos(100);
            List<Runnable> due = List.copyOf(timers);
            timers.clear();
            due.forEach(Runnable::run);
        }
    }

    private static List<Client> running(List<Client> clients) {
        return clients.stream().filter(Client::isRunning).toList();
    }

    @Test
    void requestsRunAFewAtATimeInTheOrderOfTheirArrival() {
        List<Client> scans = send(100, "a", "scan");

        for (int i = 0; i < scans.size(); i++) {
            assertThat(running(scans)).isEqualTo(scans.subList(i, Math.min(100, i + ACTIVE_MAX)));
            scans.get(i).finish(0);
        }
        assertThat(queue.waiting()).isZero();
        assertThat(queue.expectedBytes).hasValue(0);
    }

    @Test
    void requestsThatWaitForReplicasAreLimitedByTheMemoryThatTheyNeed() {
        assertThat(concurrencyWithReplicas("large", 2 * MIB)).isEqualTo(8);
        assertThat(concurrencyWithReplicas("small", 64 << 10)).isBetween(200, 256);
        assertThat(concurrencyWithReplicas("huge", 90 * MIB)).isEqualTo(PROCESSORS);
    }

    private int concurrencyWithReplicas(String statement, int bytes) {
        List<Client> reads = send(500, "a", statement);
        int concurrency = 0;
        for (int i = 0; i < reads.size(); i++) {
            for (int j = i; j < reads.size() && reads.get(j).isRunning(); j++) {
                reads.get(j).awaitReplicas();
            }
            concurrency = i == 100 ? running(reads).size() : concurrency;
            reads.get(i).finish(bytes);
        }
        return concurrency;
    }

    @Test
    void aFloodHoldsUpNoOtherStatementOrRole() {
        List<Client> flood = send(1_000, "a", "scan");
        flood.stream().takeWhile(Client::isRunning).forEach(Client::awaitReplicas);
        assertThat(queue.expectedBytes).hasValue(16 * MIB);

        assertThat(send(ACTIVE_MAX, "a", "lookup")).allMatch(Client::isRunning);
        assertThat(send(ACTIVE_MAX, "b", "scan")).allMatch(Client::isRunning);
    }

    @Test
    void aWaitForReplicasLendsTheProcessorUntilItEnds() {
        List<Client> reads = send(10, "a", "scan");
        try (var account = new RequestAccount(budget, "a", () -> {});
                var _ = account.enter()) {
            account.reportTo(reads.getFirst().admission);
            Charge.waitFor(Delay.DISK).close();
            assertThat(running(reads)).hasSize(ACTIVE_MAX);
            Charge.waitForRemote(Delay.REPLICA).close();
            assertThat(running(reads)).hasSize(ACTIVE_MAX + 1);
        }

        reads.get(1).finish(0);

        assertThat(running(reads)).hasSize(ACTIVE_MAX);
    }

    @Test
    void aBurstWaitsAndALastingOverloadIsRejectedAfterASecond() {
        List<Client> burst = send(100, "a", "scan");
        pass(4_500);
        List<Client> later = send(100, "a", "scan");
        pass(500);
        assertThat(queue.rejected()).isZero();

        pass(100);
        assertThat(burst.subList(ACTIVE_MAX, 100))
                .allMatch(each -> each.error != null && each.error.code() == ErrorCode.OVERLOADED);
        assertThat(later).allMatch(each -> each.error == null);

        pass(400);
        assertThat(later).allMatch(each -> each.error != null && each.admission == null);
        assertThat(queue.rejected()).isEqualTo(200 - ACTIVE_MAX);
        assertThat(queue.waiting()).isZero();
        assertThat(timers).isEmpty();
    }

    @Test
    void aFullQueueRejectsTheNewRequestsOfFloodsAtOnce() {
        List<Client> flood = send(ACTIVE_MAX + AdmissionQueue.WAITING_MAX, "a", "scan");
        assertThat(flood).allMatch(each -> each.error == null);

        assertThat(send(10, "a", "scan"))
                .allMatch(each -> each.error != null && each.error.code() == ErrorCode.OVERLOADED);
        assertThat(queue.waiting()).isEqualTo(AdmissionQueue.WAITING_MAX);
        assertThat(queue.rejected()).isEqualTo(10);

        flood.getFirst().finish(0);
        assertThat(send(1, "a", "scan")).allMatch(each -> each.error == null);
    }

    @Test
    void aFullQueueStillTakesAFewRequestsOfOthersAndThoseThatReturn() {
        List<Client> flood = send(ACTIVE_MAX + AdmissionQueue.WAITING_MAX, "a", "scan");

        List<Client> others = send(100, "b", "scan");
        Client returning = new Client();
        queue.submit("a", "scan", returning, true);
        flood.getFirst().finish(0);

        assertThat(others.subList(0, 33)).allMatch(each -> each.error == null);
        assertThat(others.subList(33, 100)).allMatch(each -> each.error != null);
        assertThat(returning.isRunning()).isTrue();
    }

    @Test
    void aFewLongRequestsAllStartAfterASecond() {
        List<Client> scans = send(32, "a", "scan");

        pass(1_000);

        assertThat(scans).allMatch(Client::isRunning);
    }

    @Test
    void aCancelledRequestLeavesTheQueue() {
        Client last = send(100, "a", "scan").getLast();
        last.isCancelled = true;

        pass(100);

        assertThat(last.error).hasMessage("cancelled");
        assertThat(queue.waiting()).isEqualTo(99 - ACTIVE_MAX);
    }

    @Test
    void aRequestThatGaveUpItsAdmissionGoesFirst() {
        List<Client> scans = send(10, "a", "scan");
        Client returning = new Client();
        queue.submit("a", "scan", returning, true);

        scans.getFirst().finish(0);

        assertThat(returning.isRunning()).isTrue();
        assertThat(scans.get(ACTIVE_MAX).isRunning()).isFalse();
    }
}
