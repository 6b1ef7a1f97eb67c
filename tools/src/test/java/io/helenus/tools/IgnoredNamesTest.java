package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.schema.options.ForeignOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Option;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndex;
import software.amazon.awssdk.services.dynamodb.model.PointInTimeRecoverySpecification;
import software.amazon.awssdk.services.dynamodb.model.ReplicationGroupUpdate;
import software.amazon.awssdk.services.dynamodb.model.RestoreTableToPointInTimeRequest;
import software.amazon.awssdk.services.dynamodb.model.SSESpecification;
import software.amazon.awssdk.services.dynamodb.model.UpdateTableRequest;

/// Every name that is accepted without effect is in `ignored-names.txt`, under the reason why no protection is lost.
class IgnoredNamesTest {
    private static final String PROTECTIVE =
            "(?i).*(fail_threshold|disallowed|encrypt|password|protection|quota)[^.]*";

    private static List<String> lines(String resource) throws IOException {
        try (InputStream in =
                IgnoredNamesTest.class.getResourceAsStream("/io/helenus/" + resource)) {
            return new String(
                            Objects.requireNonNull(in, resource).readAllBytes(),
                            StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    /// The words of the indented lines, each with the line above them that is not indented.
    private static List<Map.Entry<String, String>> grouped(String resource) throws IOException {
        List<Map.Entry<String, String>> words = new ArrayList<>();
        String heading = "";
        for (String line : lines(resource)) {
            if (line.startsWith(" ")) {
                for (String word : line.strip().split(" ", -1)) {
                    words.add(Map.entry(word, heading));
                }
            } else {
                heading = line;
            }
        }
        return words;
    }

    /// Such as `setting rpc_port` to `unused`.
    private static Map<String, String> classes() throws IOException {
        Map<String, String> classes = new TreeMap<>();
        for (var word : grouped("tools/ignored-names.txt")) {
            String[] heading = word.getValue().split(" ", 2);
            assertThat(classes.put(heading[0] + " " + word.getKey(), heading[1]))
                    .as(word.getKey())
                    .isNull();
        }
        return classes;
    }

    private static Set<String> ignored() throws IOException, ReflectiveOperationException {
        Set<String> names = new TreeSet<>();
        grouped("engine/config/cassandra-names.txt").stream()
                .filter(word -> word.getValue().startsWith("ignore:"))
                .forEach(word -> names.add("setting " + word.getKey()));
        ForeignOptions.ignoredNames().forEach(name -> names.add("option " + name));
        // ReferenceTest generates this table from the options' declarations.
        Files.readAllLines(
                        Path.of(
                                System.getProperty("helenus.root"),
                                "tools/manual/cql/table-options.md"))
                .stream()
                .filter(line -> line.contains("| No effect"))
                .forEach(line -> names.add("option " + line.split("`", -1)[1]));
        lines("tools/command/nodetool/compat/inapplicable.txt").stream()
                .dropWhile(line -> !line.equals("[NOTHING_TO_DO]"))
                .takeWhile(line -> !line.equals("[UNSUPPORTED]"))
                .filter(line -> line.matches("\\S+ -.*"))
                .flatMap(line -> Stream.of(line.split("[ |=]", -1)))
                .filter(word -> word.startsWith("--"))
                .forEach(word -> names.add("nodetool " + word));
        Option loader =
                Class.forName("io.helenus.tools.command.bulk.SstableLoaderCommand")
                        .getDeclaredField("withoutEffect")
                        .getAnnotation(Option.class);
        Stream.of(loader.names())
                .filter(name -> name.startsWith("--"))
                .forEach(name -> names.add("sstableloader " + name));
        // The API skips members that it does not know, so a newer SDK can add an ignored one.
        Stream.<SdkPojo>of(
                        CreateTableRequest.builder(),
                        UpdateTableRequest.builder(),
                        RestoreTableToPointInTimeRequest.builder(),
                        GlobalSecondaryIndex.builder(),
                        ReplicationGroupUpdate.builder(),
                        PointInTimeRecoverySpecification.builder(),
                        SSESpecification.builder())
                .flatMap(request -> request.sdkFields().stream())
                .map(SdkField::memberName)
                .forEach(name -> names.add("dynamodb " + name));
        return names;
    }

    @Test
    void everyIgnoredNameIsClassified() throws IOException, ReflectiveOperationException {
        assertThat(classes().keySet())
                .as(
                        "ignored-names.txt; refuse a name that promises security, durability or a limit")
                .containsExactlyInAnyOrderElementsOf(ignored());
    }

    @Test
    void aProtectiveNameDoesNotPassForTuning() throws IOException {
        classes()
                .forEach((name, kind) -> {
                    assertThat(kind)
                            .as(name)
                            .isIn(
                                    "tuning",
                                    "diagnostics",
                                    "provided",
                                    "unused",
                                    "stock",
                                    "handled");
                    if (name.matches(PROTECTIVE)) {
                        assertThat(kind).as(name).isNotIn("tuning", "diagnostics");
                    }
                });
    }
}
