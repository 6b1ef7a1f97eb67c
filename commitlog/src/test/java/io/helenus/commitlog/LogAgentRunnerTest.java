package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.agent.LogAgent;
import io.helenus.commitlog.agent.LogAgentRunner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class LogAgentRunnerTest {
    /// Is woken during its first call, and then parks as it would for a contended lock.
    private static final class ParkingAgent implements LogAgent {
        final CountDownLatch calls = new CountDownLatch(2);
        private Runnable waker = () -> {};

        @Override
        public long doWork(long nowNanos) {
            calls.countDown();
            if (calls.getCount() == 1) {
                waker.run();
                LockSupport.parkNanos(1);
            }
            return UNTIL_WOKEN;
        }

        @Override
        public long doWorkFailed(Throwable thrown) {
            return UNTIL_WOKEN;
        }

        @Override
        public void wakeWith(Runnable newWaker) {
            waker = newWaker;
        }
    }

    @Test
    void aWakeupSurvivesTheAgentsWaitForALock() throws InterruptedException {
        ParkingAgent agent = new ParkingAgent();
        try (var _ = LogAgentRunner.start(agent, () -> 0, Thread::new)) {
            assertThat(agent.calls.await(10, TimeUnit.SECONDS)).isTrue();
        }
    }
}
