package io.helenus.shell.help;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class MarkdownTest {
    @Test
    void aSectionIncludesItsSubsectionsAndItsCode() {
        String section = "## One, `two`\n\n```sh\na\n\n# comment\n```\n\n### Part\n\nText.";
        String page = "# Title\n\n" + section + "\n\n## Next\n\nEnd.\n";

        assertThat(Markdown.section(page, "one-two")).isEqualTo(section);
        assertThat(Markdown.section(page, "next")).isEqualTo("## Next\n\nEnd.");
        assertThatThrownBy(() -> Markdown.section(page, "comment"))
                .hasMessageContaining("#comment");
    }

    @Test
    void markupIsRemovedOutsideCode() {
        String markdown =
                """
                ## Title

                *Note.* **See** [`count(*)`](a.md#b),
                `$$` and 2 * 3.

                <!-- illustration -->
                ```text
                [a](b) *c*
                ```

                | name | meaning |
                |---|---|
                | `a \\| b` | either |
                """;

        assertThat(Markdown.plainText(markdown) + "\n")
                .isEqualTo(
                        """
                        Title
                        -----

                        Note. See count(*), $$ and 2 * 3.

                            [a](b) *c*

                        name   meaning
                        a | b  either
                        """);
    }

    @Test
    void listsAndTablesFitEightyColumns() {
        String word = "x".repeat(76);

        assertThat(Markdown.plainText("- " + word + "\n  a b\n- c"))
                .isEqualTo("- " + word + " a\n  b\n- c");
        assertThat(Markdown.plainText("| a | b | c |\n|---|---|---|\n| " + word + " | | 3 |"))
                .isEqualTo(word + "\n    c: 3");
    }
}
