package io.helenus.sstable.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// An application's other dependencies may select another release of zstd-jni. This is the one of kafka-clients 3.9, whose
/// native library exports no C function of Zstandard.
final class OtherZstdReleaseTest {
    private static final Path JAR =
            Path.of(System.getProperty("helenus.root", ".."), "sstable/target/other-zstd-jni.jar");

    @Test
    void dictionaryCompressionWorksAsWithOurs() throws Exception {
        assertThat(JAR).exists();
        List<URL> urls = new ArrayList<>(List.of(JAR.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("zstd-jni")) {
                urls.add(Path.of(entry).toUri().toURL());
            }
        }
        // Not closed: the JVM unloads a native library only with its class loader.
        ClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Class<?> version = loader.loadClass("com.github.luben.zstd.util.ZstdVersion");
        assertThat(version.getField("VERSION").get(null)).isEqualTo("1.5.6-4");

        Class<?> tests = loader.loadClass(DictionaryCompressionTest.class.getName());
        Constructor<?> constructor = tests.getDeclaredConstructor();
        constructor.setAccessible(true);
        for (Method test : DictionaryCompressionTest.class.getDeclaredMethods()) {
            if (test.isAnnotationPresent(Test.class)) {
                Method same = tests.getDeclaredMethod(test.getName());
                same.setAccessible(true);
                same.invoke(constructor.newInstance());
            }
        }
    }
}
