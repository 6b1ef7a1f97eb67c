package io.helenus.testing.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An incremental compilation fails whenever a full one would.
@Tag("ci")
final class RecompilerTest {
    @TempDir Path directory;
    private final StringWriter log = new StringWriter();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    class A {} | this does not compile | A a;
                    class A { void f() {} } | class A {} | void g(A a) { a.f(); }
                    class A { void f() {} } | class A { void f() throws Exception {} } | void g(A a) { a.f(); }
                    class A {} | class A { A(int i) {} } | class C extends A {}
                    enum A { X } | enum A { X, Y } | int g(A a) { return switch (a) { case X -> 1; }; }
                    interface A { void f(); } | interface A { void f(); void h(); } | Object a = (A) () -> {};
                    interface A { int N = 1; } | interface A { int N = 1000; } | byte b = A.N;
                    class A { class I {} } | class A {} | A.I i;
                    class A { interface I {} } | class A { private interface I {} } | A.I i;
                    class A { void f() {} } | class A { @Deprecated void f() {} } | void g(A a) { a.f(); }
                    @interface A { int n() default 1; } | @interface A { int n(); } | @A int i;
                    @interface A {} | @java.lang.annotation.Target({}) @interface A {} | @A int i;
                    interface A { int N = 1; } | interface A { int N = 1000; } | @interface T { byte n(); } @T(n = A.N) int i;
                    class A {} | class A<T> {} | Object list = new java.util.ArrayList<A>();
                    """)
    void anEditThatBreaksAnotherModuleFailsUntilItIsUndone(String before, String after, String use)
            throws IOException {
        write("main", "A", before);
        write("test", "B", "class B { " + use + " }");
        assertThat(compile()).as("%s", log).isTrue();
        write("main", "A", after);
        assertThat(compile()).isFalse();
        assertThat(compile()).isFalse();
        write("main", "A", before);
        assertThat(compile()).as("%s", log).isTrue();
    }

    @Test
    void aMemberIsFollowedThroughSubclassesAndABodyIsNot() throws IOException {
        write("main", "A", "class A { int f() { return 1; } }");
        write("main", "Sub", "class Sub extends A {}");
        write("test", "B", "class B { int i = new Sub().f(); }");
        assertThat(compile()).isTrue();
        write("main", "A", "class A { int f() { return 2; } }");
        assertThat(compile()).isTrue();
        assertThat(log.toString()).hasLineCount(1).startsWith("Compiling 1 of 2 ");
        write("main", "A", "class A { long f() { return 2; } }");
        assertThat(compile()).isFalse();
    }

    @Test
    void theClassesOfADeletedSourceAreDeleted() throws IOException {
        Path source = write("main", "A", "class A {}");
        write("test", "B", "class B { A a; }");
        assertThat(compile()).isTrue();
        Files.delete(source);
        assertThat(compile()).isFalse();
        assertThat(ModuleFiles.list(directory.resolve("classes"))).isEmpty();
    }

    @Test
    void anExceptionIsFollowedToTheCallersOfAMethodThatDeclaresIt() throws IOException {
        write("main", "A", "class A extends RuntimeException {}");
        write("main", "Thrower", "class Thrower { Thrower() throws A {} }");
        write("test", "B", "class B { Object o = new Thrower(); }");
        assertThat(compile()).isTrue();
        write("main", "A", "class A extends Exception {}");
        assertThat(compile()).isFalse();
    }

    @Test
    void aNewClassHidesOneOfTheJdk() throws IOException {
        write("test", "B", "class B { int i = Math.abs(1); }");
        assertThat(compile()).isTrue();
        write("main", "Math", "class Math {}");
        assertThat(compile()).isFalse();
    }

    @Test
    void anOlderCopyThatReplacesASourceIsCompiled() throws IOException {
        Path source = write("main", "A", "class A { int i; }");
        write("main", "B", "class B { int i = new A().i; }");
        assertThat(compile()).isTrue();
        Path copy = Files.move(source, directory.resolve("copy"));
        write("main", "A", "class A {}");
        assertThat(compile()).isFalse();
        Files.delete(source);
        Files.move(copy, source);
        assertThat(compile()).as("%s", log).isTrue();
    }

    private Path write(String root, String name, String text) throws IOException {
        Path folder = Files.createDirectories(directory.resolve(root + "/io/helenus"));
        return Files.writeString(folder.resolve(name + ".java"), "package io.helenus; " + text);
    }

    private boolean compile() throws IOException {
        log.getBuffer().setLength(0);
        Path classes = directory.resolve("classes");
        Path tests = directory.resolve("test-classes");
        String path = classes + File.pathSeparator + tests;
        return Recompiler.compile(
                List.of(
                        new SourceRoot(List.of(directory.resolve("main")), classes, path),
                        new SourceRoot(List.of(directory.resolve("test")), tests, path)),
                new PrintWriter(log));
    }
}
