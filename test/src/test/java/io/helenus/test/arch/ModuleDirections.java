package io.helenus.test.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Imports point one way only.
abstract class ModuleDirections {
    private static final String OURS = "io.helenus.";

    /// A package with those below it, and what of ours it may use beside itself.
    record Layer(String name, List<String> mayUse) {
        static Layer of(String name, String... mayUse) {
            return new Layer(name, List.of(mayUse));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Layer> modules() {
        return Stream.of(
                Layer.of("cql"),
                Layer.of("sstable"),
                Layer.of("commitlog"),
                Layer.of("gossip"),
                Layer.of("engine", "cql", "sstable", "commitlog", "gossip"),
                Layer.of("shell", "cql"),
                Layer.of("tools", "engine", "shell", "cql", "sstable", "commitlog", "gossip"),
                Layer.of("junit", "engine", "cql"));
    }

    /// The engine's packages from the bottom to the top. `engine` itself is its front door, and `node`
    /// its wiring: nobody but the front door and the modules above uses these.
    static Stream<Layer> packages() {
        return Stream.concat(innerPackages(), outerPackages());
    }

    private static Stream<Layer> innerPackages() {
        return Stream.of(
                Layer.of("engine.error"),
                Layer.of("engine.json"),
                Layer.of("engine.metrics"),
                Layer.of("engine.types", "sstable", "engine.error"),
                Layer.of(
                        "engine.schema",
                        "cql",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.types"),
                Layer.of("engine.udf", "sstable", "engine.error", "engine.types", "engine.schema"),
                Layer.of(
                        "engine.metadatalog",
                        "sstable",
                        "engine.error",
                        "engine.types",
                        "engine.schema"),
                Layer.of(
                        "engine.index", "sstable", "engine.error", "engine.types", "engine.schema"),
                Layer.of(
                        "engine.storage",
                        "commitlog",
                        "sstable",
                        "engine.error",
                        "engine.json",
                        "engine.index",
                        "engine.metrics"),
                Layer.of("engine.compaction", "commitlog", "sstable", "engine.storage"),
                Layer.of(
                        "engine.view",
                        "gossip", // tokens
                        "sstable",
                        "engine.error",
                        "engine.types",
                        "engine.schema",
                        "engine.storage",
                        "engine.coordinator"), // reads and writes as clients do, to compare
                Layer.of(
                        "engine.hints",
                        "sstable", // the interface of a file
                        "engine.error",
                        "engine.messaging",
                        "engine.storage.files"),
                Layer.of(
                        "engine.coordinator",
                        "commitlog",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.metrics",
                        "engine.types",
                        "engine.schema",
                        "engine.index",
                        "engine.storage",
                        "engine.hints",
                        "engine.messaging",
                        "engine.tracing"),
                Layer.of(
                        "engine.query",
                        "cql",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.json",
                        "engine.metrics",
                        "engine.types",
                        "engine.schema",
                        "engine.index",
                        "engine.udf",
                        "engine.storage.mutation", // how a write is encoded; the coordinator is the
                        // way to data
                        "engine.coordinator",
                        "engine.tracing"),
                Layer.of(
                        "engine.bulk",
                        "cql",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.types",
                        "engine.schema",
                        "engine.storage",
                        "engine.query"));
    }

    /// What faces clients, operators and other nodes.
    private static Stream<Layer> outerPackages() {
        return Stream.of(
                Layer.of(
                        "engine.transport",
                        "sstable",
                        "engine.error",
                        "engine.types",
                        "engine.schema",
                        "engine.coordinator",
                        "engine.query"),
                Layer.of("engine.messaging", "gossip"),
                Layer.of("engine.tracing", "gossip"),
                Layer.of(
                        "engine.cluster",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.types",
                        "engine.schema",
                        "engine.messaging",
                        "engine.metadatalog"),
                Layer.of(
                        "engine.rebalance",
                        "gossip",
                        "engine.cluster",
                        "engine.coordinator",
                        "engine.messaging",
                        "engine.schema"),
                Layer.of(
                        "engine.viewbuild",
                        "sstable",
                        "engine.messaging", // a timer
                        "engine.metadatalog",
                        "engine.schema",
                        "engine.storage"),
                Layer.of(
                        "engine.streaming",
                        "gossip",
                        "sstable",
                        "engine.cluster",
                        "engine.rebalance",
                        "engine.error",
                        "engine.messaging",
                        "engine.schema",
                        "engine.storage",
                        "engine.transport"),
                Layer.of(
                        "engine.admin",
                        "cql",
                        "gossip",
                        "sstable",
                        "engine.cluster",
                        "engine.error",
                        "engine.hints",
                        "engine.metrics",
                        "engine.messaging",
                        "engine.json",
                        "engine.rebalance",
                        "engine.types",
                        "engine.schema",
                        "engine.storage",
                        "engine.streaming",
                        "engine.compaction",
                        "engine.tracing",
                        "engine.transport",
                        "engine.view"),
                Layer.of(
                        "engine.config",
                        "commitlog",
                        "gossip",
                        "engine.coordinator",
                        "engine.error",
                        "engine.hints",
                        "engine.transport"));
    }

    /// Inside `engine.schema` everything is made of the model, which knows nothing of the others.
    static Stream<Layer> schemaPackages() {
        return Stream.of(
                Layer.of("engine.schema"),
                Layer.of("engine.schema.ddl", "engine.schema"),
                Layer.of("engine.schema.describe", "engine.schema"),
                Layer.of("engine.schema.system", "engine.schema"));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void moduleUsesOnlyThoseBelowIt(Layer module) {
        check(module);
    }

    @ParameterizedTest
    @MethodSource("packages")
    void enginePackageUsesOnlyThoseBelowIt(Layer engineFolder) {
        check(engineFolder);
    }

    @ParameterizedTest
    @MethodSource("schemaPackages")
    void schemaPackageUsesOnlyTheModel(Layer schemaPackage) {
        String name = OURS + schemaPackage;
        Set<String> mayUse =
                schemaPackage.mayUse().stream().map(OURS::concat).collect(Collectors.toSet());
        classes()
                .that()
                .resideInAPackage(name)
                .should()
                .onlyDependOnClassesThat(
                        DescribedPredicate.describe(
                                "are in " + schemaPackage + " or " + schemaPackage.mayUse(),
                                (JavaClass type) ->
                                        !within(type.getPackageName(), OURS + "engine.schema")
                                                || type.getPackageName().equals(name)
                                                || mayUse.contains(type.getPackageName())))
                .check(OurClasses.all());
    }

    @Test
    void everyPackageOfTheEngineHasItsPlace() {
        Set<String> known =
                packages().map(Layer::name).collect(Collectors.toCollection(TreeSet::new));
        known.add("engine"); // the front door
        known.add("engine.node");
        Set<String> present =
                OurClasses.all().stream()
                        .map(JavaClass::getPackageName)
                        .filter(name -> within(name, OURS + "engine"))
                        .map(name -> firstTwo(name.substring(OURS.length())))
                        .collect(Collectors.toCollection(TreeSet::new));
        assertThat(known).containsAll(present);
    }

    private static String firstTwo(String path) {
        return Arrays.stream(path.split("\\.")).limit(2).collect(Collectors.joining("."));
    }

    private static void check(Layer layer) {
        classes()
                .that(
                        DescribedPredicate.describe(
                                "are in " + layer,
                                (JavaClass type) -> within(type.getPackageName(), OURS + layer)))
                .should()
                .onlyDependOnClassesThat(
                        DescribedPredicate.describe(
                                "are in " + layer + " or " + layer.mayUse(),
                                (JavaClass type) -> allowed(layer, type.getPackageName())))
                .allowEmptyShould(true)
                .check(OurClasses.all());
    }

    private static boolean allowed(Layer layer, String used) {
        return !used.startsWith(OURS)
                || within(used, OURS + layer)
                || layer.mayUse().stream().anyMatch(name -> within(used, OURS + name));
    }

    private static boolean within(String name, String parent) {
        return name.equals(parent) || name.startsWith(parent + ".");
    }
}
