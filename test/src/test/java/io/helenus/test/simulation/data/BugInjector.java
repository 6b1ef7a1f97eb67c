package io.helenus.test.simulation.data;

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

/// Another copy of the product and of the simulation in this JVM, with a mistake compiled in.
public final class BugInjector extends ClassLoader {
    private static final String OURS = "io.helenus.";

    private final Map<String, byte[]> compiled;

    private BugInjector(Map<String, byte[]> compiled) {
        super(BugInjector.class.getClassLoader());
        this.compiled = compiled;
    }

    /// @return what the stories find wrong; null if nothing
    static @Nullable String find(InjectedBug mistake, long firstSeed) throws IOException {
        BugInjector copy = new BugInjector(compile(mistake.className(), mistake.source(root())));
        try {
            return (String)
                    copy.loadClass(BugSearch.class.getName())
                            .getMethod("find", long.class, int.class, String.class)
                            .invoke(null, firstSeed, mistake.seedsMax(), mistake.kind().name());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The stories cannot be told", e);
        }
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

    static Path root() {
        return Path.of(System.getProperty("helenus.root", "."));
    }

    private static Map<String, byte[]> compile(String className, String source) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter complaints = new StringWriter();
        Map<String, ByteArrayOutputStream> written = new HashMap<>();
        try (JavaFileManager files = new Memory(compiler, written)) {
            boolean isCompiled =
                    compiler.getTask(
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
        }
        Map<String, byte[]> classes = new HashMap<>();
        written.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
        return classes;
    }

    /// Surefire has its own way to say it.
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

        Memory(JavaCompiler compiler, Map<String, ByteArrayOutputStream> written) {
            super(compiler.getStandardFileManager(null, null, null));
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

    /// All that is ours is loaded anew: what was loaded before would go on without the mistake.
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
