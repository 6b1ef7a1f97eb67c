package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The setting, metric and command that the package of a background job declares.
class SnapshotExpiryTest {
    @TempDir Path directory;
    private final AtomicLong seconds = new AtomicLong();

    private AdministeredNode startWithSnapshots(String interval) throws IOException {
        InstantSource time = () -> Instant.parse("2030-01-01T00:00:00Z").plusSeconds(seconds.get());
        AdministeredNode node =
                new AdministeredNode(
                        directory,
                        Helenus.embedded()
                                .clock(time.withZone(ZoneOffset.UTC))
                                .set("snapshot_expiry_interval", interval));
        node.session()
                .execute(
                        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        node.session().execute("CREATE TABLE ks.t (k int PRIMARY KEY)");
        node.run(0, "snapshot", "-t", "brief", "--ttl", "1m", "ks");
        node.run(0, "snapshot", "-t", "lasting", "ks");
        return node;
    }

    @Test
    void commandDeletesExpiredSnapshots() throws IOException {
        try (AdministeredNode node = startWithSnapshots("1d")) {
            assertThat(node.run(0, "help")).contains("expiresnapshots");
            assertThat(node.run(0, "tasks")).containsPattern("snapshot_expiry .* 2030-01-01T23:");
            assertThat(node.run(0, "expiresnapshots")).isEqualTo("Deleted 0 expired snapshots\n");
            seconds.set(61);
            assertThat(node.run(0, "expiresnapshots")).isEqualTo("Deleted 1 expired snapshots\n");
            assertThat(node.run(0, "listsnapshots")).contains("lasting").doesNotContain("brief");
            assertThat(node.run(0, "metrics", "helenus_expired_snap"))
                    .isEqualTo("helenus_expired_snapshots_total 1\n");
        }
    }

    @Test
    void jobDeletesThemWithoutTheCommand() throws IOException {
        try (AdministeredNode node = startWithSnapshots("100ms")) {
            seconds.set(61);
            for (int polls = 0;
                    !node.run(0, "metrics", "helenus_expired_snap").endsWith(" 1\n");
                    polls++) {
                assertThat(polls).isLessThan(2_000);
            }
            assertThat(node.run(0, "listsnapshots")).contains("lasting").doesNotContain("brief");
        }
    }

    @Test
    void settingIsValidated() {
        assertThatThrownBy(() -> startWithSnapshots("0s"))
                .hasMessageContaining("snapshot_expiry_interval is '0s', must be");
    }
}
