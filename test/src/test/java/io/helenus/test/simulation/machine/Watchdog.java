package io.helenus.test.simulation.machine;

import static io.helenus.test.simulation.machine.World.SECOND;

import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

/// Ends a simulated JVM whose parent has gone, or in which a thread loops or blocks outside the scheduler.
public final class Watchdog {
    private static final int STILL_SECONDS_MAX = 120;

    private Watchdog() {}

    public static void start() {
        Thread.ofPlatform().daemon().name("watchdog").start(Watchdog::watch);
    }

    private static void watch() {
        ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
        long seen = 0;
        for (int still = 0; still < STILL_SECONDS_MAX && parent.isAlive(); still++) {
            LockSupport.parkNanos(SECOND);
            long progress = World.current().seed + World.current().now();
            if (progress != seen) {
                seen = progress;
                still = 0;
            }
        }
        try {
            System.out.printf(
                    "seed %d: a thread of %s does not yield%n",
                    World.current().seed, World.current().process().host);
            for (Thread thread : World.current().process().threads()) {
                System.out.println(thread + " " + Arrays.toString(thread.getStackTrace()));
            }
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}
