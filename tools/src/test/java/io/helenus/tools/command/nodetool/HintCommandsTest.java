package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Texts are those of Cassandra 5.0.6's nodetool.
class HintCommandsTest {
    @TempDir Path directory;

    private AdministeredNode node;

    @BeforeEach
    void start() throws IOException {
        node = new AdministeredNode(directory);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void switchesHandoffOffAndOn() {
        assertThat(node.run(0, "statushandoff")).isEqualTo("Hinted handoff is running\n");
        assertThat(node.run(0, "disablehandoff")).isEmpty();
        assertThat(node.run(0, "disablehintsfordc", "datacenter1")).isEmpty();
        assertThat(node.run(0, "statushandoff"))
                .isEqualTo("Hinted handoff is not running\nData center datacenter1 is disabled\n");
        assertThat(node.run(0, "enablehandoff")).isEmpty();
        assertThat(node.run(0, "enablehintsfordc", "datacenter1")).isEmpty();
        assertThat(node.run(0, "statushandoff")).isEqualTo("Hinted handoff is running\n");
        assertThat(node.run(1, "disablehintsfordc", "typo"))
                .contains("there is no data center 'typo', there are datacenter1");
    }

    @Test
    void changesWindowAndThrottle() {
        assertThat(node.run(0, "getmaxhintwindow"))
                .isEqualTo("Current max hint window: 10800000 ms\n");
        assertThat(node.run(0, "setmaxhintwindow", "5000")).isEmpty();
        assertThat(node.run(0, "getmaxhintwindow")).isEqualTo("Current max hint window: 5000 ms\n");
        assertThat(node.run(1, "setmaxhintwindow", "-1")).contains("must be from 0");
        assertThat(node.run(0, "sethintedhandoffthrottlekb", "77")).isEmpty();
        assertThat(node.run(0, "pausehandoff")).isEmpty();
        assertThat(node.run(0, "statushandoff", "--json"))
                .contains("\"throttle_kib_per_second\": 77", "\"paused\": true");
        assertThat(node.run(0, "resumehandoff")).isEmpty();
        assertThat(node.run(0, "statushandoff", "--json")).contains("\"paused\": false");
        assertThat(node.run(2, "sethintedhandoffthrottlekb", "fast")).contains("fast");
    }

    @Test
    void deletesHints() {
        assertThat(node.run(0, "truncatehints")).isEmpty();
        assertThat(node.run(0, "truncatehints", "127.0.0.1")).isEmpty();
        assertThat(node.run(1, "truncatehints", "127.0.0.99"))
                .contains("no node of the cluster is at endpoint 127.0.0.99");
        assertThat(node.run(0, "listpendinghints"))
                .isEqualTo("This node does not have any pending hints\n");
    }

    @Test
    void listsForWhomThereAreHints() {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        HintCommands.printPending(
                (Json.Members)
                        Json.parse(
                                """
                                {"pending": [
                                  {"host_id": "6b8e8a4d-5a0b-4cbb-9d52-0a4c63a4a001",
                                   "address": "127.0.0.2", "port": 7000, "rack": "rack1",
                                   "data_center": "a", "status": "DOWN", "files": 2, "bytes": 9,
                                   "newest_millis": 1700000000000, "oldest_millis": 1600000000001},
                                  {"host_id": "6b8e8a4d-5a0b-4cbb-9d52-0a4c63a4a002",
                                   "files": 1, "bytes": 9, "newest_millis": 0, "oldest_millis": 0}]}
                                """),
                out);
        out.flush();
        assertThat(text.toString().replace(System.lineSeparator(), "\n"))
                .isEqualTo(
                        """
                        Host ID                              Address   Rack    DC      Status  Total files Newest                  Oldest                \s
                        6b8e8a4d-5a0b-4cbb-9d52-0a4c63a4a001 127.0.0.2 rack1   a       DOWN    2           2023-11-14 22:13:20,000 2020-09-13 12:26:40,001
                        6b8e8a4d-5a0b-4cbb-9d52-0a4c63a4a002           Unknown Unknown Unknown 1           1970-01-01 00:00:00,000 1970-01-01 00:00:00,000
                        """);
    }
}
