package io.helenus.test.simulation.cluster.directed;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.bugs.KnownBug;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/// Runs each test whose last parameter is a [Script] in a simulated JVM, on a new instance of its class. The other
/// arguments must be serializable. Lifecycle methods and other extensions do not apply there.
public final class Directed implements InvocationInterceptor, ParameterResolver {
    /// Asserts that a directed test fails with an injected bug. The caller is an ordinary test.
    ///
    /// @param symptom a part of the failure's message
    /// @param arguments those before the [Script]
    public static void assertExposes(
            KnownBug bug, String symptom, Class<?> tests, String method, Object... arguments)
            throws IOException {
        String failure = DirectedJvm.run(tests, method, Arrays.asList(arguments), bug);
        assertThat(failure)
                .as("the failure of %s with '%s'", method, bug)
                .isNotEmpty()
                .contains(symptom);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Script.class;
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return null; // only the simulated JVM has one
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context)
            throws Throwable {
        if (!List.of(call.getExecutable().getParameterTypes()).contains(Script.class)) {
            invocation.proceed();
            return;
        }
        invocation.skip();
        List<Object> arguments = call.getArguments();
        String failure =
                DirectedJvm.run(
                        call.getTargetClass(),
                        call.getExecutable().getName(),
                        arguments.subList(0, arguments.size() - 1),
                        null);
        if (!failure.isEmpty()) {
            throw new AssertionError(failure);
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, call, context);
    }
}
