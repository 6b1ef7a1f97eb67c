package io.helenus.test.simulation.data.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.data.BugInjector;
import io.helenus.test.simulation.data.InjectedBug;
import java.io.IOException;
import java.util.Map;
import java.util.function.LongConsumer;

/// An injected bug, with a seed for which a scenario class exposes it.
public record ScenarioBug(long seed, InjectedBug bug) {
    /// See [InjectedBug].
    public static ScenarioBug of(long seed, String name, String file, String right, String wrong) {
        return new ScenarioBug(seed, new InjectedBug(name, file, right, wrong));
    }

    /// Fails if the engine's source no longer has the text to replace.
    public void assertInjectable() throws IOException {
        assertThat(bug.source(BugInjector.root())).contains(bug.wrong());
    }

    /// Runs the scenario with the bug, and prints its failure. A change of behaviour can invalidate the recorded seed.
    ///
    /// @param searchProperty a system property with the number of seeds to try from 1, instead of the recorded one
    /// @return the seed that has failed
    public long assertFound(Class<? extends LongConsumer> scenario, String searchProperty)
            throws IOException, ReflectiveOperationException {
        long searched = Long.getLong(searchProperty, 0);
        Map.Entry<Long, String> found =
                BugInjector.firstFailure(
                        bug, scenario, searched > 0 ? 1 : seed, Math.max(searched, 1));
        assertThat(found)
                .withFailMessage(
                        "Seed %d does not expose '%s'. Find a new one with -D%s=100",
                        seed, this, searchProperty)
                .isNotNull();
        System.out.printf("%s: seed %d: %s%n", this, found.getKey(), found.getValue());
        return found.getKey();
    }

    @Override
    public String toString() {
        return bug.name();
    }
}
