package io.helenus.test.simulation.machine;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/// Does the work of the JDK's `VirtualThread-unblocker` thread, which would resume a thread at an arbitrary time after
/// its monitor was released. Also the only class that uses the private members of virtual threads.
final class MonitorWakeups {
    /// The range of `VirtualThread.state` from `BLOCKED` to `TIMED_WAIT`.
    private static final int FIRST_MONITOR_STATE = 13;

    private static final int LAST_MONITOR_STATE = 18;

    private static final Constructor<?> BUILDER;
    private static final Field THREAD_OF_STEP;
    private static final VarHandle STATE;
    private static final VarHandle IS_LISTED;
    private static final VarHandle NEXT;
    private static final Method TAKE_LIST;
    private static final Method UNBLOCK;
    private static final Field CONTINUATION;
    private static final List<Field> OF_CONTINUATION;
    private static final List<Field> OF_THREAD = new ArrayList<>();

    static {
        try {
            Class<?> virtual = Class.forName("java.lang.VirtualThread");
            MethodHandles.Lookup lookup =
                    MethodHandles.privateLookupIn(virtual, MethodHandles.lookup());
            BUILDER =
                    opened(
                            Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
                                    .getDeclaredConstructor(Executor.class));
            Object step =
                    opened(virtual.getDeclaredField("runContinuation"))
                            .get(Thread.ofVirtual().unstarted(() -> {}));
            THREAD_OF_STEP = opened(step.getClass().getDeclaredFields()[0]);
            STATE = lookup.findVarHandle(virtual, "state", int.class);
            IS_LISTED = lookup.findVarHandle(virtual, "onWaitingList", boolean.class);
            NEXT = lookup.findVarHandle(virtual, "next", virtual);
            TAKE_LIST = opened(virtual.getDeclaredMethod("takeVirtualThreadListToUnblock"));
            UNBLOCK = opened(virtual.getDeclaredMethod("unblock"));
            CONTINUATION = opened(virtual.getDeclaredField("cont"));
            OF_CONTINUATION = fields(CONTINUATION.getType(), "target", "tail", "scopedValueCache");
            OF_THREAD.addAll(fields(virtual, "scheduler", "timeoutTask", "termination"));
            OF_THREAD.addAll(
                    fields(
                            Thread.class,
                            "threadLocals",
                            "parkBlocker",
                            "uncaughtExceptionHandler",
                            "scopedValueBindings",
                            "container"));

        } catch (ReflectiveOperationException e) {
            throw otherJdk(e);
        }
    }

    private final List<Thread> waiting = new ArrayList<>();

    private static <T extends AccessibleObject> T opened(T member) {
        member.setAccessible(true);
        return member;
    }

    private static List<Field> fields(Class<?> owner, String... names) throws NoSuchFieldException {
        List<Field> fields = new ArrayList<>();
        for (String name : names) {
            fields.add(opened(owner.getDeclaredField(name)));
        }
        return fields;
    }

    /// Frees what a thread refers to that will never run again. The JVM keeps a thread that waits for a monitor.
    static void abandon(Thread thread) {
        try {
            for (Field field : OF_CONTINUATION) {
                field.set(CONTINUATION.get(thread), null);
            }
            for (Field field : OF_THREAD) {
                field.set(thread, null);
            }
        } catch (ReflectiveOperationException e) {
            throw otherJdk(e);
        }
    }

    private static LinkageError otherJdk(Throwable cause) {
        return new LinkageError("The simulation needs the virtual threads of JDK 25", cause);
    }

    /// Gives the JDK's thread one thread to resume, whose scheduler never returns.
    static void takeOver() {
        Thread carrier = Thread.currentThread();
        Semaphore caught = new Semaphore(0);
        Executor trap =
                step -> {
                    if (Thread.currentThread().equals(carrier)) {
                        step.run();
                    } else {
                        caught.release();
                        new Semaphore(0).acquireUninterruptibly();
                    }
                };
        List<Semaphore> monitor = Collections.synchronizedList(List.of(new Semaphore(0)));
        Semaphore held = monitor.getFirst();
        Runnable hold = () -> monitor.forEach(Semaphore::acquireUninterruptibly);
        builder(trap).start(hold);
        builder(trap).start(hold);
        held.release();
        caught.acquireUninterruptibly();
    }

    /// The threads that these threads create have the same scheduler.
    static Thread.Builder.OfVirtual builder(Executor scheduler) {
        try {
            return (Thread.Builder.OfVirtual) BUILDER.newInstance(scheduler);
        } catch (ReflectiveOperationException e) {
            throw otherJdk(e);
        }
    }

    /// @param step a task that the JDK has passed to a scheduler
    static Thread threadOf(Runnable step) {
        try {
            return (Thread) THREAD_OF_STEP.get(step);
        } catch (ReflectiveOperationException e) {
            throw otherJdk(e);
        }
    }

    /// Resumes the threads whose monitors a thread has released in its last step.
    void afterStep(Thread thread) {
        int state = (int) STATE.get(thread);
        waiting.remove(thread);
        if (state >= FIRST_MONITOR_STATE && state <= LAST_MONITOR_STATE) {
            waiting.add(thread);
        }
        // The running thread can be listed, too: after a timeout, it may have been resumed early.
        boolean isAnyListed = (boolean) IS_LISTED.get(thread);
        for (int i = 0; i < waiting.size(); i++) {
            isAnyListed |= (boolean) IS_LISTED.get(waiting.get(i));
        }
        if (isAnyListed) {
            resumeListed();
        }
    }

    private static void resumeListed() {
        try {
            Object listed = TAKE_LIST.invoke(null);
            while (listed != null) {
                Object next = NEXT.getAndSet(listed, (Object) null);
                IS_LISTED.setVolatile(listed, false);
                UNBLOCK.invoke(listed);
                listed = next;
            }
        } catch (ReflectiveOperationException e) {
            throw otherJdk(e);
        }
    }
}
