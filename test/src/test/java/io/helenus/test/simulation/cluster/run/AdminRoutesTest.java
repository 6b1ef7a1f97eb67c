package io.helenus.test.simulation.cluster.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares the admin API with the requests in the sources of the random scenarios. A campaign also prints the routes that
/// never succeeded in it.
final class AdminRoutesTest {
    private static final Pattern CONSTANT = Pattern.compile("String (\\w+) = (\"/v1/[^\"]+\");");
    private static final Pattern REQUEST =
            Pattern.compile("(\\.get\\([^\";]*)?(?:\"([A-Z]+)\",\\s*)?\"(/v1/[\\w/-]+)");

    @Test
    void everyRouteThatChangesStateIsDrawnOrListed() throws IOException {
        assertThat(AdminRoutes.missingFrom(drawn()))
                .as("routes to draw in a Part, or to list with a reason in AdminRoutes")
                .isEmpty();
    }

    @Test
    void theListHasOnlyRoutesThatExistAndAreNotDrawn() throws IOException {
        assertThat(AdminRoutes.NOT_DRAWN.keySet())
                .isSubsetOf(AdminRoutes.changingState())
                .doesNotContainAnyElementsOf(drawn());
    }

    @Test
    void aRequestCountsOnlyForItsMethod() {
        assertThat(
                        requestsIn(
                                "admin.get(any(), \"/v1/a\"); call(node, \"DELETE\", \"/v1/b?c=d\"); post(node, \"/v1/e/f\");"))
                .containsExactly("DELETE /v1/b", "POST /v1/e/f");
    }

    private static Set<String> drawn() throws IOException {
        Path sources =
                AdminRoutes.ROOT.resolve("test/src/test/java/io/helenus/test/simulation/cluster");
        Set<String> routes = new TreeSet<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!sources.relativize(file)
                        .toString()
                        .matches("(directed|bugs|run)/.*|.*Test.java")) {
                    routes.addAll(requestsIn(Files.readString(file)));
                }
            }
        }
        return routes;
    }

    private static List<String> requestsIn(String source) {
        String inlined = source;
        for (MatchResult constant : CONSTANT.matcher(source).results().toList()) {
            inlined =
                    inlined.replace(constant.group(), "")
                            .replace(constant.group(1), constant.group(2));
        }
        return REQUEST.matcher(inlined.replace("\" + \"", ""))
                .results()
                .filter(request -> request.group(1) == null)
                .map(request ->
                        Objects.requireNonNullElse(request.group(2), "POST")
                                + " "
                                + request.group(3))
                .toList();
    }
}
