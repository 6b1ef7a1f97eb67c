package io.helenus.test.simulation.cluster.directed;

import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.machine.Watchdog;
import java.io.EOFException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The main class of the [DirectedJvm]: runs the tests that its standard input names, each in a new [World].
public final class DirectedRunner {
    /// Marks the last output line of a test. The URL-encoded failure follows, if there is one.
    static final String RESULT = "directed test result: ";

    /// @param bug the name of a [KnownBug] that is compiled in the directory
    record Request(
            Class<?> tests,
            String method,
            List<Object> arguments,
            @Nullable String bug,
            String directory)
            implements Serializable {}

    private DirectedRunner() {}

    public static void main(String[] arguments) {
        Watchdog.start();
        try {
            while (true) {
                Request request = (Request) new ObjectInputStream(System.in).readObject();
                inject(request, true);
                String failure = run(request);
                inject(request, false);
                System.out.println(RESULT + URLEncoder.encode(failure, StandardCharsets.UTF_8));
            }
        } catch (EOFException e) {
            Runtime.getRuntime().halt(0);
        } catch (Exception | Error e) {
            System.out.println(EventLog.describe(e));
            Runtime.getRuntime().halt(1);
        }
    }

    private static void inject(Request request, boolean isActive) throws Exception {
        if (request.bug() != null) {
            KnownBug.of(request.bug(), 0, "").inject(Path.of(request.directory()), isActive);
        }
    }

    /// Throws if the test cannot be called, because that must not count as exposing a bug.
    private static String run(Request request) throws ReflectiveOperationException {
        Method method =
                Stream.of(request.tests().getDeclaredMethods())
                        .filter(each -> each.getName().equals(request.method()))
                        .findFirst()
                        .orElseThrow(() -> new NoSuchMethodException(request.method()));
        Constructor<?> constructor = request.tests().getDeclaredConstructor();
        method.setAccessible(true);
        constructor.setAccessible(true);
        Script script =
                new Script(
                        request.arguments().toString().hashCode()
                                + (Long.getLong("helenus.directed.seed", 0) << Integer.SIZE),
                        Boolean.getBoolean("helenus.directed.trace") ? System.out::println : null);
        MethodHandle test =
                MethodHandles.insertArguments(
                                MethodHandles.lookup()
                                        .unreflect(method)
                                        .bindTo(constructor.newInstance()),
                                0,
                                request.arguments().toArray())
                        .bindTo(script);
        Throwable failure =
                script.world.run(() -> {
                    try {
                        test.invoke();
                    } catch (Throwable e) {
                        script.world.fail(e);
                    }
                });
        return failure == null
                ? ""
                : "%s%nafter %s s%n%s"
                        .formatted(
                                EventLog.describe(failure),
                                EventLog.time(script.world.now()),
                                script.scenario.events);
    }
}
