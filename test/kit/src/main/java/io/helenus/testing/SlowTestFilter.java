package io.helenus.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/// With `-Dhelenus.slow-only=true`, excludes the tests that `mvn verify` has already run with the same effort. It keeps
/// tagged tests, and with `helenus.ci` also jqwik properties and the tests of a class that uses [Effort]. JUnit finds it
/// through `META-INF/services`.
public final class SlowTestFilter implements PostDiscoveryFilter {
    static final boolean ENABLED = Boolean.getBoolean("helenus.slow-only");
    private static final List<TestTag> SLOW =
            Stream.of("ci", "extended", "thorough").map(TestTag::create).toList();

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (!ENABLED || !(test.getSource().orElse(null) instanceof MethodSource method)) {
            return FilterResult.included(null);
        }
        return FilterResult.includedIf(
                !Collections.disjoint(test.getTags(), SLOW)
                        || (Effort.CI && isRandomized(test, method)));
    }

    private static boolean isRandomized(TestDescriptor test, MethodSource method) {
        return test.getUniqueId().getEngineId().orElse("").equals("jqwik")
                || usesEffort(method.getJavaClass().getNestHost());
    }

    /// A class file contains the name of every class that it calls.
    private static boolean usesEffort(Class<?> type) {
        String file = "/" + type.getName().replace('.', '/') + ".class";
        try (InputStream in = type.getResourceAsStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .contains(Effort.class.getName().replace('.', '/'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
