package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.DiskOperation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// POSIX makes a name durable only with the fsync of its own directory. The simulated journal commits more, so this follows
/// the system calls instead of cutting the power.
@Tag("ci")
@ExtendWith(Directed.class)
final class NewDirectoriesTest {
    @Test
    void everyDirectoryIsSyncedIntoItsParentBeforeTheFirstAcknowledgement(Script script) {
        SimulatedNode node = script.cluster.add("dc1");
        Set<Path> created = new TreeSet<>();
        Set<Path> unsynced = new TreeSet<>();
        node.disk.setFailing((operation, path) -> {
            if (operation == DiskOperation.CREATE) {
                created.add(path);
                unsynced.add(path);
            } else if (operation == DiskOperation.SYNC) {
                unsynced.removeIf(each -> each.getParent().equals(path));
            }
            return false;
        });
        node.start();
        script.await("the node serves", 60, node::isServing);
        script.execute(
                node,
                ONE,
                "CREATE KEYSPACE fresh WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        script.execute(node, ONE, "CREATE TABLE fresh.kv (k int PRIMARY KEY)");
        script.execute(node, ONE, "INSERT INTO fresh.kv (k) VALUES (1)");
        node.disk.setFailing(null);

        Path data = node.dataDirectory();
        assertThat(created).contains(data, data.resolve("metadata"), data.resolve("commitlog"));
        assertThat(unsynced).noneMatch(Files::isDirectory);
    }
}
