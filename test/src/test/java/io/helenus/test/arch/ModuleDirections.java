package io.helenus.test.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.helenus.engine.coordinator.ConsistencyLevel;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Imports point one way only.
abstract class ModuleDirections {
    private static final String OURS = "io.helenus.";
    private static final List<String> ENGINE_LAYERS = packages().map(Layer::name).toList();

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

    /// The engine's packages from the bottom to the top. `engine` itself is its entry point and `node` its wiring;
    /// only the modules above use those two.
    static Stream<Layer> packages() {
        return Stream.of(
                        Stream.of(Layer.of("engine.util")),
                        innerPackages(),
                        queryPackages(),
                        clusterPackages(),
                        clientPackages(),
                        outerPackages(),
                        operatorPackages(),
                        configurationPackages(),
                        monitoringPackages(),
                        archivePackages(),
                        restorePackages(),
                        backupPackages())
                .flatMap(s -> s);
    }

    /// Each package of the cluster layer may use the base and the packages before it.
    private static Stream<Layer> clusterPackages() {
        List<String> base =
                List.of(
                        "commitlog",
                        "gossip",
                        "sstable",
                        "engine.changelog",
                        "engine.cluster",
                        "engine.compaction",
                        "engine.error",
                        "engine.fairness",
                        "engine.index",
                        "engine.json",
                        "engine.messaging",
                        "engine.metadatalog",
                        "engine.metrics",
                        "engine.schema",
                        "engine.siblings",
                        "engine.storage",
                        "engine.tracing",
                        "engine.types",
                        "engine.view");
        List<String> order =
                Stream.of(
                                "clock",
                                "placement",
                                "replica.protocol",
                                "replica",
                                "coordinator.request",
                                "coordinator.write",
                                "coordinator.read",
                                "capture",
                                "horizon",
                                "coordinator.changes",
                                "ratelimit",
                                "hints",
                                "batchlog",
                                "counter",
                                "siblings.write",
                                "paxos",
                                "transaction",
                                "repair",
                                "view.update",
                                "coordinator",
                                "view.build",
                                "view.check",
                                "transfer",
                                "healing",
                                "topology",
                                "activation")
                        .map("engine."::concat)
                        .toList();
        return IntStream.range(0, order.size())
                .mapToObj(i ->
                        new Layer(
                                order.get(i),
                                Stream.concat(base.stream(), order.subList(0, i).stream())
                                        .toList()));
    }

    private static Stream<Layer> innerPackages() {
        return Stream.of(
                Layer.of("engine.error"),
                Layer.of("engine.background", "engine.error"),
                Layer.of("engine.budget", "sstable", "engine.error"),
                Layer.of("engine.json", "engine.error"),
                Layer.of("engine.objectstore"),
                Layer.of("engine.metrics", "gossip", "engine.error"),
                Layer.of("engine.tls", "engine.metrics"),
                Layer.of("engine.types", "sstable", "engine.error"),
                Layer.of(
                        "engine.schema",
                        "cql",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.types"),
                Layer.of(
                        "engine.auth",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.metrics",
                        "engine.types",
                        "engine.schema"),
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
                Layer.of(
                        "engine.encryption",
                        "commitlog",
                        "sstable",
                        "engine.error",
                        "engine.metadatalog",
                        "engine.storage"),
                Layer.of(
                        "engine.changelog", "gossip", "sstable", "engine.schema", "engine.storage"),
                Layer.of(
                        "engine.siblings",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.storage.mutation"),
                Layer.of("engine.compaction", "commitlog", "sstable", "engine.storage"),
                Layer.of(
                        "engine.view",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.types",
                        "engine.schema",
                        "engine.storage"));
    }

    /// The query layer and its neighbours.
    private static Stream<Layer> queryPackages() {
        return Stream.of(
                Layer.of(
                        "engine.guardrails",
                        "engine.placement",
                        "engine.error",
                        "engine.metrics",
                        "engine.schema",
                        "engine.types"),
                Layer.of(
                        "engine.query",
                        "engine.horizon",
                        "engine.auth",
                        "engine.fairness",
                        "engine.guardrails",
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
                        "engine.coordinator.changes",
                        "engine.coordinator.read",
                        "engine.coordinator.request",
                        "engine.coordinator.write",
                        "engine.capture",
                        "engine.changelog",
                        "engine.clock",
                        "engine.paxos",
                        "engine.placement",
                        "engine.ratelimit",
                        "engine.replica",
                        "engine.replica.protocol",
                        "engine.siblings",
                        "engine.siblings.write",
                        "engine.transaction",
                        "engine.view.update",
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

    /// What a client passes through on its way to the query layer.
    private static Stream<Layer> clientPackages() {
        return Stream.of(
                Layer.of(
                        "engine.audit",
                        "cql",
                        "sstable",
                        "engine.error",
                        "engine.json",
                        "engine.query"),
                Layer.of(
                        "engine.authentication",
                        "engine.audit",
                        "engine.auth",
                        "engine.error",
                        "engine.metrics"),
                Layer.of(
                        "engine.transport",
                        "engine.fairness",
                        "cql",
                        "engine.metrics",
                        "engine.authentication",
                        "engine.tls",
                        "sstable",
                        "engine.error",
                        "engine.types",
                        "engine.schema",
                        "engine.coordinator.read",
                        "engine.placement",
                        "engine.query"));
    }

    /// What faces other nodes.
    private static Stream<Layer> outerPackages() {
        return Stream.of(
                Layer.of("engine.messaging", "gossip", "engine.tls"),
                Layer.of("engine.tracing", "gossip"),
                Layer.of(
                        "engine.proposal",
                        "gossip",
                        "engine.cluster",
                        "engine.error",
                        "engine.placement"),
                Layer.of(
                        "engine.fairness",
                        "gossip",
                        "engine.auth",
                        "engine.error",
                        "engine.messaging",
                        "engine.metrics"),
                Layer.of(
                        "engine.auth.service",
                        "engine.proposal",
                        "gossip",
                        "engine.auth",
                        "engine.cluster",
                        "engine.error",
                        "engine.messaging",
                        "engine.placement",
                        "engine.schema"),
                Layer.of(
                        "engine.cluster",
                        "engine.auth",
                        "gossip",
                        "sstable",
                        "engine.error",
                        "engine.types",
                        "engine.schema",
                        "engine.messaging",
                        "engine.metadatalog"),
                Layer.of(
                        "engine.streaming",
                        "engine.auth",
                        "engine.metrics",
                        "engine.audit",
                        "engine.authentication",
                        "engine.tls",
                        "gossip",
                        "sstable",
                        "engine.cluster",
                        "engine.placement",
                        "engine.error",
                        "engine.messaging",
                        "engine.schema",
                        "engine.storage",
                        "engine.transport"));
    }

    /// The metrics port, and the sources that read the other layers.
    private static Stream<Layer> monitoringPackages() {
        return Stream.of(
                Layer.of(
                        "engine.monitoring",
                        "engine.admin",
                        "engine.clock",
                        "engine.error",
                        "engine.json",
                        "engine.metrics",
                        "engine.storage",
                        "engine.transport"),
                Layer.of(
                        "engine.monitoring.sources",
                        "commitlog",
                        "gossip",
                        "sstable",
                        "engine.admin",
                        "engine.admin.service",
                        "engine.cluster",
                        "engine.compaction",
                        "engine.error",
                        "engine.hints",
                        "engine.messaging",
                        "engine.metrics",
                        "engine.horizon",
                        "engine.paxos",
                        "engine.placement",
                        "engine.repair",
                        "engine.schema",
                        "engine.storage",
                        "engine.transaction",
                        "engine.transfer",
                        "engine.transport"));
    }

    /// Cluster backups, and the SSTable objects that they share with the archive and cold storage.
    private static Stream<Layer> backupPackages() {
        return Stream.of(
                Layer.of(
                        "engine.backup.objects",
                        "sstable",
                        "engine.error",
                        "engine.json",
                        "engine.objectstore",
                        "engine.storage"),
                Layer.of(
                        "engine.cold.files",
                        "sstable",
                        "engine.backup.objects",
                        "engine.metrics",
                        "engine.objectstore",
                        "engine.storage.files"),
                Layer.of(
                        "engine.cold",
                        "sstable",
                        "engine.admin",
                        "engine.backup.objects",
                        "engine.cluster",
                        "engine.cold.files",
                        "engine.compaction",
                        "engine.json",
                        "engine.metrics",
                        "engine.objectstore",
                        "engine.repair",
                        "engine.schema",
                        "engine.storage"),
                Layer.of(
                        "engine.location",
                        "engine.backup.objects",
                        "gossip",
                        "sstable",
                        "engine.archive",
                        "engine.backup",
                        "engine.cluster",
                        "engine.encryption",
                        "engine.json",
                        "engine.messaging",
                        "engine.objectstore",
                        "engine.storage.files"),
                Layer.of(
                        "engine.backup",
                        "gossip",
                        "sstable",
                        "engine.paxos",
                        "engine.archive",
                        "engine.admin",
                        "engine.backup.objects",
                        "engine.cluster",
                        "engine.encryption",
                        "engine.error",
                        "engine.json",
                        "engine.messaging",
                        "engine.metrics",
                        "engine.objectstore",
                        "engine.placement",
                        "engine.repair",
                        "engine.schema",
                        "engine.storage",
                        "engine.transfer"));
    }

    private static Stream<Layer> restorePackages() {
        return Stream.of(
                Layer.of(
                        "engine.recovery",
                        "gossip",
                        "engine.admin",
                        "engine.archive",
                        "engine.auth",
                        "engine.backup",
                        "engine.cluster",
                        "engine.encryption",
                        "engine.error",
                        "engine.guardrails",
                        "engine.json",
                        "engine.messaging",
                        "engine.objectstore",
                        "engine.query",
                        "engine.restore",
                        "engine.schema",
                        "engine.types"),
                Layer.of(
                        "engine.restore",
                        "gossip",
                        "sstable",
                        "engine.transfer",
                        "engine.types",
                        "engine.backup",
                        "engine.capture",
                        "engine.changelog",
                        "engine.coordinator.read",
                        "engine.encryption",
                        "engine.messaging",
                        "engine.metadatalog",
                        "engine.replica",
                        "engine.archive",
                        "engine.auth",
                        "engine.backup.objects",
                        "engine.cluster",
                        "engine.coordinator",
                        "engine.coordinator.request",
                        "engine.coordinator.write",
                        "engine.error",
                        "engine.guardrails",
                        "engine.metrics",
                        "engine.objectstore",
                        "engine.placement",
                        "engine.query",
                        "engine.repair",
                        "engine.replica.protocol",
                        "engine.schema",
                        "engine.schemaservice",
                        "engine.storage"));
    }

    /// The continuous archive for point-in-time restore.
    private static Stream<Layer> archivePackages() {
        return Stream.of(
                Layer.of(
                        "engine.archive",
                        "engine.auth",
                        "commitlog",
                        "gossip",
                        "sstable",
                        "engine.replica.protocol",
                        "engine.clock",
                        "engine.paxos",
                        "engine.transaction",
                        "engine.backup.objects",
                        "engine.cluster",
                        "engine.encryption",
                        "engine.error",
                        "engine.messaging",
                        "engine.metrics",
                        "engine.objectstore",
                        "engine.placement",
                        "engine.schema",
                        "engine.storage",
                        "engine.transfer"));
    }

    /// What operators use.
    private static Stream<Layer> operatorPackages() {
        return Stream.of(
                Layer.of(
                        "engine.admin",
                        "engine.auth",
                        "engine.encryption",
                        "engine.guardrails",
                        "engine.audit",
                        "engine.authentication",
                        "engine.tls",
                        "cql",
                        "gossip",
                        "sstable",
                        "engine.cluster",
                        "engine.error",
                        "engine.hints",
                        "engine.metrics",
                        "engine.messaging",
                        "engine.json",
                        "engine.repair",
                        "engine.topology",
                        "engine.transfer",
                        "engine.types",
                        "engine.schema",
                        "engine.storage",
                        "engine.streaming",
                        "engine.compaction",
                        "engine.tracing",
                        "engine.transport",
                        "engine.view.check"),
                Layer.of(
                        "engine.console",
                        "cql",
                        "gossip",
                        "sstable",
                        "engine.admin",
                        "engine.cluster",
                        "engine.error",
                        "engine.json",
                        "engine.messaging",
                        "engine.metrics",
                        "engine.placement",
                        "engine.query",
                        "engine.schema",
                        "engine.types"),
                Layer.of(
                        "engine.admin.maintenance",
                        "gossip",
                        "sstable",
                        "engine.admin",
                        "engine.cluster",
                        "engine.compaction",
                        "engine.coordinator.request",
                        "engine.json",
                        "engine.placement",
                        "engine.repair",
                        "engine.schema",
                        "engine.storage"),
                Layer.of(
                        "engine.admin.service",
                        "gossip",
                        "sstable",
                        "engine.admin",
                        "engine.cluster",
                        "engine.coordinator",
                        "engine.error",
                        "engine.json",
                        "engine.metrics",
                        "engine.messaging",
                        "engine.placement",
                        "engine.repair",
                        "engine.schema",
                        "engine.storage",
                        "engine.topology",
                        "engine.transport",
                        "engine.view.build",
                        "engine.view.check"));
    }

    /// The schema service and the settings.
    private static Stream<Layer> configurationPackages() {
        return Stream.of(
                Layer.of(
                        "engine.schemaservice",
                        "engine.proposal",
                        "engine.messaging",
                        "engine.auth",
                        "engine.guardrails",
                        "cql",
                        "gossip",
                        "sstable",
                        "engine.cluster",
                        "engine.compaction",
                        "engine.error",
                        "engine.index",
                        "engine.metadatalog",
                        "engine.placement",
                        "engine.query",
                        "engine.schema",
                        "engine.storage",
                        "engine.transport",
                        "engine.types",
                        "engine.view"),
                Layer.of(
                        "engine.config",
                        "engine.archive",
                        "engine.auth",
                        "engine.objectstore",
                        "engine.encryption",
                        "engine.guardrails",
                        "engine.audit",
                        "engine.authentication",
                        "engine.tls",
                        "commitlog",
                        "gossip",
                        "engine.placement",
                        "engine.error",
                        "engine.hints",
                        "engine.transport"));
    }

    /// Inside `engine.schema` everything is made of the model, which knows nothing of the others.
    static Stream<Layer> schemaPackages() {
        return Stream.of(
                Layer.of("engine.schema.options"),
                Layer.of("engine.schema", "engine.schema.options"),
                Layer.of("engine.schema.ddl", "engine.schema", "engine.schema.options"),
                Layer.of("engine.schema.describe", "engine.schema", "engine.schema.options"),
                Layer.of("engine.schema.system", "engine.schema", "engine.schema.options"));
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
    void functionsDoNotDependOnTerms() {
        noClasses()
                .that()
                .resideInAPackage(OURS + "engine.query.function")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(OURS + "engine.query.term")
                .check(OurClasses.all());
    }

    @Test
    void everyPackageOfTheEngineHasItsPlace() {
        Set<String> known =
                packages().map(Layer::name).collect(Collectors.toCollection(TreeSet::new));
        known.add("engine"); // the entry point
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
                                "are in " + layer, (JavaClass type) -> isIn(type, layer.name())))
                .should()
                .onlyDependOnClassesThat(
                        DescribedPredicate.describe(
                                "are in " + layer + " or " + layer.mayUse(),
                                (JavaClass type) -> allowed(layer, type)))
                .allowEmptyShould(true)
                .check(OurClasses.all());
    }

    private static boolean allowed(Layer layer, JavaClass used) {
        if (layer.name().startsWith("engine.") && isIn(used, "engine.util")) {
            return true; // the lowest layer
        }
        // Whatever can fail a request can also charge it.
        if (layer.mayUse().contains("engine.error") && isIn(used, "engine.budget")) {
            return true;
        }
        // Every package of the engine may retry, or have a background task.
        if (layer.name().startsWith("engine.") && isIn(used, "engine.background")) {
            return !layer.name().equals("engine.error");
        }
        return !used.getPackageName().startsWith(OURS)
                || isIn(used, layer.name())
                || layer.mayUse().stream().anyMatch(name -> isIn(used, name));
    }

    /// A package includes those below it, unless they are layers of the engine themselves.
    private static boolean isIn(JavaClass type, String name) {
        // It belongs to placement, but the embedded API has released it in `coordinator`.
        String actual =
                type.getName().contains(ConsistencyLevel.class.getName())
                        ? OURS + "engine.placement"
                        : type.getPackageName();
        return within(actual, OURS + name)
                && (!name.startsWith("engine.")
                        || ENGINE_LAYERS.stream()
                                .noneMatch(other ->
                                        other.startsWith(name + ".")
                                                && within(actual, OURS + other)));
    }

    private static boolean within(String name, String parent) {
        return name.equals(parent) || name.startsWith(parent + ".");
    }
}
