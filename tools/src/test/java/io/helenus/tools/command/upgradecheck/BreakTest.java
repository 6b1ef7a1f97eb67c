package io.helenus.tools.command.upgradecheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// `test/cluster/test_upgrade_check.py` runs the command against the previous release.
class BreakTest {
    private static final Pattern LAST_CELL =
            Pattern.compile("(?m)^\\|.*\\|.*\\| (`[a-z-]+`(?:, `[a-z-]+`)*) \\|$");

    @Test
    void theChangelogNamesExactlyTheBreaksThatAreReported() throws IOException {
        String changelog =
                Files.readString(
                        Path.of(System.getProperty("helenus.root"), "tools/manual/changelog.md"));
        String latestRelease = changelog.split("\n## ", -1)[1];
        List<String> named =
                LAST_CELL
                        .matcher(latestRelease)
                        .results()
                        .flatMap(cell -> Stream.of(cell.group(1).replace("`", "").split(", ")))
                        .distinct()
                        .toList();

        // These two apply to every upgrade, and the upgrade page describes them.
        EnumSet<Break> changes =
                EnumSet.complementOf(EnumSet.of(Break.TOPOLOGY, Break.REFUSED_SETTINGS));
        assertThat(named)
                .containsExactlyInAnyOrderElementsOf(
                        changes.stream().map(Break::toString).toList());
    }
}
