package io.helenus.shell.help;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.cql.CqlWords;
import io.helenus.cql.ast.NativeType;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Checks that HELP, and so the CQL reference, covers the grammar.
final class HelpTextsTest {
    private static final String GRAMMAR =
            "cql-parser/src/main/antlr4/io/helenus/cql/grammar/CqlGrammar.g4";

    /// `(A | B)`, where B may contain parentheses.
    private static final Pattern CHOICE =
            Pattern.compile("\\(([^()|]+)\\|((?:[^()]|\\([^()]*\\))+)\\)");

    private static final String RELEASED_TOPICS =
            """
            CAPTURE CLEAR CLS CONSISTENCY COPY DESCRIBE DESC EXIT QUIT EXPAND HELP ? HISTORY LOGIN PAGING SERIAL
            SHOW SOURCE TRACING UNICODE USE AGGREGATES ALTER_KEYSPACE ALTER_MATERIALIZED_VIEW ALTER_ROLE
            ALTER_USER ALTER_TABLE ALTER_COLUMNFAMILY ALTER_TYPE ASCII BATCH BEGIN APPLY BLOB BOOLEAN CHANGES
            CONTEXT SIBLINGS COUNTER CREATE_AGGREGATE CREATE_FUNCTION CREATE_INDEX CREATE_KEYSPACE
            CREATE_MATERIALIZED_VIEW CREATE_ROLE CREATE_USER CREATE_TABLE CREATE_COLUMNFAMILY CREATE_TRIGGER
            CREATE_TYPE DATE DELETE DROP_AGGREGATE DROP_FUNCTION DROP_INDEX DROP_KEYSPACE DROP_MATERIALIZED_VIEW
            DROP_ROLE DROP_USER DROP_TABLE DROP_COLUMNFAMILY DROP_TRIGGER DROP_TYPE DURATION EXPLAIN ANALYZE
            FUNCTIONS GRANT INSERT INT JSON KEYWORDS LIST_PERMISSIONS LIST_ROLES LIST_USERS PERMISSIONS RESTORE
            REVOKE SELECT SERVICE_LEVELS SERVICE_LEVEL TEXT TIME TIMESTAMP TRANSACTION COMMIT LET TRUNCATE TYPES
            UPDATE UUID VECTOR
            """;

    @Test
    void theTopicsOfEarlierReleasesRemain() {
        assertThat(find("\\S+", RELEASED_TOPICS))
                .allSatisfy(topic -> assertThat(HelpTexts.of(topic)).isNotBlank());
    }

    /// For each choice in a statement's own rule, one syntax block must have all its keywords.
    @Test
    void everyStatementHasItsSyntax() throws IOException {
        String grammar = Files.readString(Path.of(System.getProperty("helenus.root"), GRAMMAR));
        List<Set<String>> documented =
                HelpTexts.sections().values().stream()
                        .filter(section -> section.getFragment() != null)
                        .flatMap(section -> Markdown.blocks(HelpTexts.markdown(section)).stream())
                        .filter(block -> block.startsWith("```ebnf"))
                        .map(HelpTextsTest::keywords)
                        .toList();
        List<String> statements =
                alternatives(
                        grammar.replaceAll("//.*|#.*", "")
                                .replace("(KEYSPACE | SCHEMA)", "KEYSPACE")
                                .replaceAll(" serviceLevel\\b", " SERVICE LEVEL"),
                        "statement");

        assertThat(statements)
                .hasSizeGreaterThan(50)
                .filteredOn(rule -> !isCovered(rule, documented))
                .isEmpty();
    }

    @Test
    void everyNativeTypeHasARowAndATopic() {
        String table = HelpTexts.markdown(URI.create("manual/cql/types.md#native-types"));
        for (NativeType type : NativeType.values()) {
            assertThat(table).contains("| `" + type.cqlName() + "` |");
            assertThat(HelpTexts.of(type.cqlName())).contains(type.cqlName());
        }
    }

    @Test
    void theReservedWordsAreListed() {
        assertThat(keywords(HelpTexts.markdown(URI.create("manual/cql/syntax.md#keywords"))))
                .containsExactlyInAnyOrderElementsOf(
                        CqlWords.all().stream().filter(CqlWords::isReserved).toList());
    }

    private static boolean isCovered(String rule, List<Set<String>> documented) {
        Matcher choice = CHOICE.matcher(rule);
        if (choice.find()) {
            return isCovered(choice.replaceFirst("$1"), documented)
                    && isCovered(choice.replaceFirst("($2)"), documented);
        }
        Set<String> keywords = keywords(rule);
        return documented.stream().anyMatch(block -> block.containsAll(keywords));
    }

    /// An alternative without keywords is replaced by those of the rule with which it starts.
    private static List<String> alternatives(String grammar, String rule) {
        String body = find("(?<=\n" + rule + "\n {4}:)[^;]+", grammar).getFirst();
        List<String> alternatives = new ArrayList<>();
        for (String alternative : body.split("\n {4}\\|", -1)) {
            if (keywords(alternative).isEmpty()) {
                for (String inner : find("(?<=^ |\\| )\\w+", alternative)) {
                    alternatives.addAll(alternatives(grammar, inner));
                }
            } else {
                alternatives.add(alternative);
            }
        }
        return alternatives;
    }

    private static Set<String> keywords(String text) {
        return find("\\w+", text).stream()
                .filter(CqlWords.all()::contains)
                .collect(Collectors.toSet());
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(MatchResult::group).toList();
    }
}
