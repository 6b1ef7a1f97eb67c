package io.helenus.test.simulation.data;

import io.helenus.gossip.Location;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/// Another copy of the product and of the simulation in this JVM, with a bug compiled in.
public final class BugInjector extends ClassLoader {
    private static final String OURS = "io.helenus.";
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /// Shared, so that the jars of the class path are indexed once.
    private static final JavaFileManager CLASS_PATH =
            COMPILER.getStandardFileManager(null, null, null);

    private final Map<String, byte[]> compiled;

    private BugInjector(Map<String, byte[]> compiled) {
        super(BugInjector.class.getClassLoader());
        this.compiled = compiled;
    }

    /// Runs one seed of a scenario with the bug injected.
    ///
    /// @param scenario a public class with a public constructor without parameters
    public static void run(InjectedBug bug, Class<? extends LongConsumer> scenario, long seed)
            throws IOException, ReflectiveOperationException {
        BugInjector copy = new BugInjector(compile(bug.className(), bug.source(root())));
        ((LongConsumer) copy.loadClass(scenario.getName()).getConstructor().newInstance())
                .accept(seed);
    }

    /// Runs seeds of a scenario with the bug injected, until one fails.
    ///
    /// @return the seed and its failure; null if all pass
    public static Map.@Nullable Entry<Long, String> firstFailure(
            InjectedBug bug, Class<? extends LongConsumer> scenario, long firstSeed, long seeds)
            throws IOException, ReflectiveOperationException {
        BugInjector copy = new BugInjector(compile(bug.className(), bug.source(root())));
        LongConsumer injected =
                (LongConsumer) copy.loadClass(scenario.getName()).getConstructor().newInstance();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            try {
                injected.accept(seed);
            } catch (AssertionError e) {
                return Map.entry(seed, String.valueOf(e.getMessage()));
            }
        }
        return null;
    }

    public static Path root() {
        return Path.of(System.getProperty("helenus.root", "."));
    }

    private static synchronized Map<String, byte[]> compile(String className, String source)
            throws IOException {
        StringWriter complaints = new StringWriter();
        Map<String, ByteArrayOutputStream> written = new HashMap<>();
        JavaFileManager files = new Memory(written);
        boolean isCompiled =
                COMPILER.getTask(
                                complaints,
                                files,
                                null,
                                List.of(
                                        "-proc:none",
                                        "-nowarn",
                                        "-Xlint:none",
                                        "-classpath",
                                        classPath()),
                                null,
                                List.of(new Source(className, source)))
                        .call();
        if (!isCompiled) {
            throw new IllegalStateException(complaints.toString());
        }
        Map<String, byte[]> classes = new HashMap<>();
        written.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
        return classes;
    }

    /// Surefire passes the class path in a property of its own.
    private static String classPath() {
        return System.getProperty(
                "surefire.test.class.path", System.getProperty("java.class.path"));
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String className, String text) {
            super(URI.create("memory:///" + className.replace('.', '/') + ".java"), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    /// Keeps what is compiled.
    private static final class Memory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> written;

        Memory(Map<String, ByteArrayOutputStream> written) {
            super(CLASS_PATH);
            this.written = written;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:///" + className), kind) {
                @Override
                public OutputStream openOutputStream() {
                    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                    written.put(className, bytes);
                    return bytes;
                }
            };
        }
    }

    /// Reloads every Helenus class, because those loaded before are linked to the correct code.
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            return name.startsWith(OURS) ? findClass(name) : super.loadClass(name, resolve);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = compiled.get(name);
        if (bytes == null) {
            try (InputStream in =
                    getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                bytes = in.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
