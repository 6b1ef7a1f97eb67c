package io.helenus.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/// With `-Dhelenus.slow-only=true`, excludes the tests that `mvn verify` has already run in full. It keeps tagged
/// tests, jqwik properties, and all tests of a class that uses [Effort]. JUnit finds it through `META-INF/services`.
public final class SlowTestFilter implements PostDiscoveryFilter {
    private static final boolean ENABLED = Boolean.getBoolean("helenus.slow-only");
    private static final TestTag CI = TestTag.create("ci");
    private static final TestTag THOROUGH = TestTag.create("thorough");

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (!ENABLED || !(test.getSource().orElse(null) instanceof MethodSource method)) {
            return FilterResult.included(null);
        }
        return FilterResult.includedIf(
                test.getTags().contains(CI)
                        || test.getTags().contains(THOROUGH)
                        || test.getUniqueId().getEngineId().orElse("").equals("jqwik")
                        || usesEffort(method.getJavaClass().getNestHost()));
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
