package io.helenus.engine.query.access;

import static io.helenus.engine.query.access.SecuredNodes.administer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.testing.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which roles see partition keys in the admin API, on three nodes. `watcher` has only SELECT on ALL MBEANS, `analyst` also has
/// SELECT on the table, and `reader` also has UNMASK.
@Tag("ci")
final class AdminPartitionKeysTest {
    private static final String KEY = "planted-4711";
    private static final byte[] BYTES = KEY.getBytes(UTF_8);
    private static final String TOKEN = Long.toString(Murmur3Token.of(BYTES, 0, BYTES.length));
    private static final Pattern ZIP = Pattern.compile("\"zip\":\\s*\"([^\"]*)\"");
    private static final String HOT_REPORTS = "/v1/nodes?reports=hot_partitions";

    /// Each route gets those that it takes.
    private static final Map<String, String> PARAMETERS =
            Map.of(
                    "keyspace", "ks",
                    "table", "t",
                    "key", "guessed",
                    "duration_ms", "200",
                    "type", "read",
                    "reports",
                            "compactions,diagnostics,hot_partitions,info,repair,requests,settings,slow_queries,statements,streams,tables");

    @TempDir static Path directory;
    private static TestCluster<Helenus> cluster;
    private static HttpClient http;

    @BeforeAll
    static void start() throws IOException {
        http = HttpClient.newHttpClient();
        cluster =
                new TestCluster<>(
                        directory,
                        member -> {
                            Helenus.Builder node =
                                    SecuredNodes.builder(member.directory())
                                            .set("cluster_secret", "0123456789abcdef".repeat(2))
                                            .set("num_tokens", "4")
                                            .set("memory_total", "256MiB")
                                            .set("write_request_timeout", "30s")
                                            .set("read_request_timeout", "30s")
                                            .set("slow_query_log_timeout", "1ms");
                            member.settings().forEach(node::set);
                            return node.start();
                        });
        cluster.startNodes(3);
        Helenus first = cluster.node(0);
        administer(
                first,
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}",
                "CREATE TABLE ks.t (k text MASKED WITH DEFAULT PRIMARY KEY, v int)");
        for (String role : List.of("watcher", "analyst", "reader")) {
            administer(
                    first, SecuredNodes.createUser(role), "GRANT SELECT ON ALL MBEANS TO " + role);
        }
        administer(
                first,
                "GRANT SELECT ON ks.t TO analyst",
                "GRANT SELECT ON ks.t TO reader",
                "GRANT UNMASK ON ks.t TO reader");
        cluster.await(
                "it has the table",
                node ->
                        !node.session()
                                .execute(
                                        "SELECT * FROM system_schema.tables WHERE keyspace_name = 'ks'")
                                .rows()
                                .isEmpty());
        cluster.await(
                "the first node reaches all nodes",
                _ ->
                        json(get("watcher", "/v1/nodes?reports=info")).objects("nodes").stream()
                                        .filter(node -> node.get("reports") != null)
                                        .count()
                                == 3);
    }

    @AfterAll
    static void stop() {
        http.close();
        cluster.close();
    }

    /// Every node coordinates requests for the key and for a second one, until the response is there.
    private static HttpResponse<String> get(String role, String path) {
        int port = cluster.node(0).adminAddress().orElseThrow().getPort();
        String login = Base64.getEncoder().encodeToString((role + ":pw").getBytes(UTF_8));
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .header("Authorization", "Basic " + login)
                        .build();
        plant();
        var response = http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        while (!response.isDone()) {
            plant();
        }
        return response.join();
    }

    private static void plant() {
        for (Helenus node : cluster.nodes()) {
            administer(
                    node,
                    "INSERT INTO ks.t (k, v) VALUES ('%s', 1)".formatted(KEY),
                    "INSERT INTO ks.t (k, v) VALUES ('second', 1)",
                    "SELECT * FROM ks.t WHERE k = '%s'".formatted(KEY));
        }
    }

    /// The response, followed by the files of its archives.
    private static String unpacked(String response) throws IOException {
        StringBuilder text = new StringBuilder(response);
        for (Matcher zip = ZIP.matcher(response); zip.find(); ) {
            byte[] archive = Base64.getDecoder().decode(zip.group(1));
            try (var files = new ZipInputStream(new ByteArrayInputStream(archive))) {
                while (files.getNextEntry() != null) {
                    text.append(new String(files.readAllBytes(), UTF_8));
                }
            }
        }
        return text.toString();
    }

    private static Json.Members json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return (Json.Members) Json.parse(response.body());
    }

    /// The routes whose response has the key, as text, in hexadecimal or as a token.
    private static List<String> revealing(String role, Map<String, Integer> refused)
            throws IOException {
        List<String> found = new ArrayList<>();
        for (Json.Members route : json(get(role, "/v1/routes")).objects("routes")) {
            if (!route.text("method").equals("GET")) {
                continue;
            }
            String path = route.text("path");
            String query =
                    route.texts("parameters").stream()
                            .filter(PARAMETERS::containsKey)
                            .map(name -> name + "=" + PARAMETERS.get(name))
                            .collect(Collectors.joining("&"));
            HttpResponse<String> response = get(role, path + "?" + query);
            String text = unpacked(response.body());
            if (List.of(KEY, HexFormat.of().formatHex(BYTES), TOKEN).stream()
                    .anyMatch(text::contains)) {
                found.add(path);
            }
            if (response.statusCode() != 200) {
                refused.put(path, response.statusCode());
            }
        }
        return found;
    }

    @Test
    void noRouteShowsAKeyToAMonitoringRole() throws IOException {
        Map<String, Integer> refused = new TreeMap<>();
        assertThat(revealing("watcher", refused)).isEmpty();
        assertThat(refused)
                .containsEntry("/v1/sstables/of-partition", 403)
                .as("routes whose regular response was not searched")
                .containsOnlyKeys(
                        "/v1/backups",
                        "/v1/backups/status",
                        "/v1/cidr-groups/cidrs",
                        "/v1/cidr-groups/of-address",
                        "/v1/failback",
                        "/v1/failover",
                        "/v1/logging",
                        "/v1/restores",
                        "/v1/sstables/of-partition",
                        "/v1/views/build");
    }

    @Test
    void aRoleThatMayReadTheKeySeesIt() throws IOException {
        Map<String, Integer> refused = new TreeMap<>();
        assertThat(revealing("reader", refused))
                .contains(
                        "/v1/hotpartitions",
                        "/v1/nodes",
                        "/v1/partitions/hot",
                        "/v1/partitions/largest",
                        "/v1/toppartitions");
        assertThat(refused).doesNotContainKey("/v1/sstables/of-partition");
    }

    @Test
    void aMaskedKeyNeedsUnmask() {
        assertThat(get("analyst", HOT_REPORTS).body())
                .contains("\"hidden\":true")
                .doesNotContain(KEY, TOKEN);
        assertThat(get("analyst", "/v1/sstables/of-partition?keyspace=ks&table=t&key=a").body())
                .contains("may not read the partition keys of ks.t");
    }

    /// The console sums the rates of a partition over its coordinators.
    @Test
    void aHiddenPartitionHasOneAliasOnAllNodes() {
        List<List<Long>> aliases = new ArrayList<>();
        for (Json.Members node : json(get("watcher", HOT_REPORTS)).objects("nodes")) {
            aliases.add(
                    node.object("reports").object("hot_partitions").objects("writes").stream()
                            .filter(row -> row.text("table").equals("t"))
                            .map(row -> row.whole("alias"))
                            .sorted()
                            .toList());
        }
        assertThat(aliases).hasSize(3).containsOnly(aliases.getFirst());
        assertThat(aliases.getFirst()).hasSize(2).doesNotHaveDuplicates();
    }
}
