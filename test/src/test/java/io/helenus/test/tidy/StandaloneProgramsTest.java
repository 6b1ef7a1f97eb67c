package io.helenus.test.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.JavacTask;
import io.helenus.testing.JavaCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Type-checks the Java programs that belong to no module, because the gate does not run all their scripts.
/// `test_kafka_copy.py` compiles and runs `test/kafka/tasks`.
@Tag("ci")
class StandaloneProgramsTest {
    /// A missing package of another project, or the simple name of a type. A missing type of Helenus fails at its import.
    private static final Pattern MISSING_LIBRARY =
            Pattern.compile(
                    "package (?!io\\.helenus)\\S+ does not exist|static import only from.*"
                            + "|cannot find symbol\\s+symbol:\\s+(class|variable) [A-Z]\\w*"
                            + "(\\s+location: \\w+ (org\\.|io\\.helenus\\.jcstress\\.|[A-Z]).*)?");

    @Test
    void clusterClientsCompile() throws IOException {
        assertThat(errors(JavaCommand.root().resolve("test/cluster"))).isEmpty();
    }

    /// The build has none of Cassandra, Kafka's client and jcstress on this class path.
    @ParameterizedTest
    @ValueSource(strings = {"test/bench/peer", "test/kafka", "test/jcstress"})
    void programsLackOnlyTheirLibraries(String directory) throws IOException {
        assertThat(ownErrors(JavaCommand.root().resolve(directory))).isEmpty();
    }

    @Test
    void aMissingLibraryHidesNoError(@TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("Program.java"),
                """
                import io.helenus.test.bench.CompactionRows;
                import io.helenus.test.bench.RemovedType;
                import org.absent.Library;
                class Program {
                    void run(Library library, CompactionRows rows) {
                        Library.use(CompactionRows.REMOVED_CONSTANT);
                        library.use(rows.removedMethod());
                    }
                }
                """);

        assertThat(ownErrors(directory)).hasSize(3);
    }

    private static Stream<Diagnostic<? extends JavaFileObject>> ownErrors(Path directory)
            throws IOException {
        return errors(directory)
                .filter(error -> !MISSING_LIBRARY.matcher(error.getMessage(Locale.ROOT)).matches());
    }

    private static Stream<Diagnostic<? extends JavaFileObject>> errors(Path directory)
            throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        List<String> options =
                List.of("-proc:none", "--should-stop=ifError=FLOW", "-Xmaxerrs", "10000");
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
                Stream<Path> entries = Files.list(directory)) {
            List<Path> sources = entries.filter(file -> file.toString().endsWith(".java")).toList();
            assertThat(sources).isNotEmpty();
            var units = files.getJavaFileObjectsFromPaths(sources);
            ((JavacTask) compiler.getTask(null, files, diagnostics, options, null, units))
                    .analyze();
        }
        return diagnostics.getDiagnostics().stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR);
    }
}
