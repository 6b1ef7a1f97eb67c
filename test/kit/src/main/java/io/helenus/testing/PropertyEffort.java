package io.helenus.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/// Applies the tries and the seed of [Effort] to every jqwik property. jqwik finds it through `META-INF/services`.
public final class PropertyEffort implements AroundPropertyHook {
    /// Fewer tries would hardly get past jqwik's edge cases.
    private static final int TRIES_MIN = 20;

    @Override
    public PropertyExecutionResult aroundProperty(
            PropertyLifecycleContext context, PropertyExecutor property) {
        context.attributes()
                .tries()
                .filter(full -> full > TRIES_MIN)
                .map(full -> Math.max(TRIES_MIN, Effort.tries(full)))
                .ifPresent(context.attributes()::setTries);
        if (context.attributes().seed().isEmpty()) {
            context.attributes().setSeed(Long.toString(Effort.seed("helenus.property.seed")));
        }
        return property.execute();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
