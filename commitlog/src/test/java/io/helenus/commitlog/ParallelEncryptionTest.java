package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.commitlog.files.LogFiles;
import io.helenus.commitlog.files.NioLogFiles;
import io.helenus.commitlog.files.SegmentKeys;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One appender is held in the middle of its encryption, where the cipher reads the key.
@Timeout(60)
class ParallelEncryptionTest {
    @TempDir Path directory;
    private final AtomicBoolean holdsNext = new AtomicBoolean();
    private final Semaphore encryptions = new Semaphore(0);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final LogFiles files = withKeys(new Keys());
    private LogHarness harness;
    private FutureTask<Long> held;

    private final class Keys implements SegmentKeys {
        @SuppressWarnings("serial")
        private final SecretKey key =
                new SecretKeySpec(new byte[32], "AES") {
                    @Override
                    public byte[] getEncoded() {
                        boolean isHeld = holdsNext.getAndSet(false);
                        encryptions.release();
                        if (isHeld) {
                            released.join();
                        }
                        return super.getEncoded();
                    }
                };

        @Override
        public NewKey newKey() {
            return new NewKey(key, new byte[ENVELOPE_BYTES]);
        }

        @Override
        public SecretKey open(Path segment, byte[] envelope) {
            return key;
        }

        @Override
        public boolean isCurrent(Path segment, byte @Nullable [] envelope) {
            return true;
        }
    }

    private static LogFiles withKeys(SegmentKeys keys) {
        return (LogFiles)
                Proxy.newProxyInstance(
                        LogFiles.class.getClassLoader(),
                        new Class<?>[] {LogFiles.class},
                        (_, method, arguments) -> {
                            try {
                                return method.getName().equals("keys")
                                        ? keys
                                        : method.invoke(new NioLogFiles(), arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    @BeforeEach
    void holdAnAppender() throws Exception {
        harness = new LogHarness(LogHarness.options(directory, SegmentKind.CHANNEL), files);
        harness.append(1, new byte[5_000]);
        harness.append(2, new byte[3_000]);
        harness.work();
        encryptions.drainPermits();
        holdsNext.set(true);
        held = startWaiting(() -> harness.append(3, new byte[3_000]));
        encryptions.acquire();
    }

    @AfterEach
    void close() {
        released.complete(true);
        harness.close();
    }

    private static FutureTask<Long> startWaiting(Callable<Long> work) {
        FutureTask<Long> task = new FutureTask<>(work);
        Thread thread = Thread.ofPlatform().daemon().start(task);
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        assertThat(task).isNotDone();
        return task;
    }

    private List<Long> replayedTables() throws IOException {
        harness.close();
        List<Long> tables = new ArrayList<>();
        new CommitLogReplay(files, ReplayOptions.DEFAULT)
                .run(directory, record -> tables.add(record.tableIdHigh(0)));
        return tables;
    }

    @Test
    void aLaterRecordIsEncryptedMeanwhileButPublishedAfterwards() throws Exception {
        long before = harness.log.position();
        var later = startWaiting(() -> harness.append(4, new byte[10]));
        encryptions.acquire();
        assertThat(harness.log.position()).isEqualTo(before);
        released.complete(true);
        assertThat(later.get()).isGreaterThan(held.get());
        assertThat(replayedTables()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aSegmentSwitchWaitsForIt() throws Exception {
        var later = startWaiting(() -> harness.append(4, new byte[3_000]));
        released.complete(true);
        assertThat(LogPosition.segmentId(later.get()))
                .isEqualTo(LogPosition.segmentId(held.get()) + 1);
        assertThat(replayedTables()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void closingWaitsForIt() throws Exception {
        var closing =
                startWaiting(() -> {
                    harness.close();
                    return harness.log.durablePosition();
                });
        released.complete(true);
        assertThat(closing.get()).isEqualTo(held.get());
        assertThat(replayedTables()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void itsFailureFailsTheRecordsBehindTheGap() throws Exception {
        var later = startWaiting(() -> harness.append(4, new byte[10]));
        released.completeExceptionally(new IllegalStateException("the key is gone"));
        assertThatThrownBy(held::get).hasCauseInstanceOf(CommitLogException.class);
        assertThatThrownBy(later::get).hasCauseInstanceOf(CommitLogException.class);
        assertThat(replayedTables()).containsExactly(1L, 2L);
    }
}
