package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.Helenus;
import io.helenus.engine.TestSessions;
import io.helenus.engine.util.budget.MeasuringAccount;
import io.helenus.engine.util.shortcut.Shortcut;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares a node that shares the plans of unprepared statements with one that does not.
@Tag("ci")
class SharedPlansTest {
    private static final Pattern HOLE = Pattern.compile("#(\\w)");

    /// Valid values by the letter of their hole.
    private static final Map<String, List<String>> VALUES =
            Map.ofEntries(
                    values("i", "0|1|2|-1|003"),
                    values("p", "1|2|100"),
                    values("n", "1,2|2, 1,0|-1 , 1,1,3"),
                    values("t", "'a'|''|'it''s'|'-- \"é😀'|'/*'"),
                    values("d", "1|1.50|-2e3|1E+2|12345678901234567890123"),
                    values("b", "0x|0XaB01|null"),
                    values("x", "1h30m|-2mo|5MS"),
                    values(
                            "y",
                            "1234567e-1234-1234-8234-123456789abc|f234567e-1234-4234-8234-123456789abc"),
                    values("s", "{}|{'b','a','b'}|{ 'c' }|NULL"),
                    values("l", "[]|[1]|[3, 1, 3]"),
                    values("m", "{}|{1:(1,'a')}|{2 : (null, ''), 1:(0,'b'), 2:(3,'c')}"),
                    values("u", "{a:1}|{B:true,a:null}|{a:1,a:2,b:FALSE}"),
                    values("v", "[1,2]|[0.5,-1e-3]"));

    private static final List<String> ODD =
            List.of(
                    ("null|''|'|0x1|0x|0x00000001|1.|1e|- 1|--1|1+1|100*2|(1)|(1,2)|[null]|{null}|{1:null}|{1,}|[1|[1,2,3]|"
                                    + "{c:1}|{from:1}|{\"a\":1}|{P1D:1}|$$a$$|NaN|P1D|1x|2147483648|?|:a|\0|\1|1/**/|true|(int)1|[[1]]|1,''")
                            .split("\\|", -1));

    private static final List<String> SHARED =
            List.of(
                    "INSERT INTO t (k,c,t,d,b,x,y,s,l,m,u,v) VALUES (#i,#i,#t,#d,#b,#x,#y,#s,#l,#m,#u,#v)",
                    "UPDATE t SET s = s + #s, l = #l + l, m[#i] = (#i, 'a') WHERE k = #i AND c IN (#n)",
                    "UPDATE t SET s=s-#s, l+=#l, \"t\"=#t WHERE k=#i AND c=#i IF d IN (#n) AND t != #t",
                    "UPDATE n SET n = n -#p WHERE k = #i",
                    "INSERT INTO t JSON '{\"k\": #p, \"c\": #p}' DEFAULT UNSET",
                    "DELETE m[#i] FROM t WHERE k IN (#n) AND c = #i",
                    "DELETE FROM t USING TIMESTAMP #p WHERE k = #i AND c > #i;",
                    "BEGIN BATCH UPDATE t SET t = #t WHERE k = #i AND c = 5; DELETE FROM t WHERE k = #i AND c = #i APPLY BATCH",
                    "/* it's */ SELECT * FROM t WHERE k IN (#n) AND c BETWEEN #i AND #p LIMIT #p -- '",
                    "SELECT * FROM t WHERE token(k) >= token(#i) PER PARTITION LIMIT #p",
                    "SELECT k, c FROM t WHERE s CONTAINS #t OR u = #u OR c NOT IN (#n) ALLOW FILTERING",
                    "SELECT c, m[1] FROM t WHERE k = #i AND (c) IN ((#i), (#i))",
                    "SELECT * FROM n WHERE k = #i");

    private static final List<String> OTHERS =
            List.of(
                    "SELECT c + #i, m[#i], (text) #t FROM t WHERE k = #i",
                    "UPDATE t SET d = #d * #p, t = toJson(#d), l = [#i, 1 + #i], u = (#i) WHERE k = #i AND c = -#i",
                    "SELECT * FROM t WHERE k = #i AND t IS #b ALLOW FILTERING");

    private static final List<String> COLUMN_VALUES =
            List.of(
                    "t #t",
                    "D #d",
                    "\"b\" #b",
                    "x #x",
                    "y #y",
                    "s #s",
                    "l #l",
                    "m #m",
                    "u #u",
                    "v #v",
                    "z #i");

    private static final List<String> ODD_COLUMN_VALUES =
            List.of(
                    "t #t",
                    "k #i",
                    "nothing 1",
                    "\"T\" #t",
                    "from 1",
                    "true 1",
                    "t /* , */ #t",
                    "d #d + #p",
                    "t toJson(#i)",
                    "b ?",
                    "l l + #l",
                    "m[#i] (1, 'a')",
                    "\"\" 1",
                    "l [#i, 1 + 1]");

    private static final List<String> BATCH_HEADERS =
            List.of(
                    "BEGIN BATCH ",
                    " begin unlogged batch\n",
                    "BEGIN BATCH USING TIMESTAMP #p ",
                    "BEGIN BATCH USING TIMEOUT 9s ");

    private static final List<String> ODD_IN_BATCH =
            List.of(
                    "",
                    ";",
                    "-- UPDATE\n",
                    "APPLY BATCH",
                    "SELECT * FROM t",
                    "BEGIN BATCH",
                    "UPDATE n SET n = n + 1 WHERE k = 1",
                    "UPDATE t USING TIMESTAMP 5 SET t = 'a' WHERE k = 1 AND c = 1",
                    "UPDATE t USING TIMEOUT 9s SET t = 'a' WHERE k = 1 AND c = 1",
                    "DELETE FROM t WHERE k = 1 AND c IN (#n)",
                    "DELETE FROM t WHERE k = 1 AND c = #i IF t = #t");

    private Helenus sharing;
    private Helenus plain;
    private LocalNode actual;
    private LocalNode expected;

    private static Map.Entry<String, List<String>> values(String hole, String values) {
        return Map.entry(hole, List.of(values.split("\\|", -1)));
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        sharing = Helenus.embedded().dataDirectory(directory.resolve("sharing")).start();
        plain = Helenus.embedded().dataDirectory(directory.resolve("plain")).start();
        plain.storage().shortcuts().setEnabled(Shortcut.SHARED_PLANS, false);
        actual = new LocalNode(sharing);
        expected = new LocalNode(plain);
        onBoth(
                "CREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                "USE a",
                "CREATE TYPE u (a int, b boolean, \"from\" int, p1d int)",
                "CREATE TABLE n (k int PRIMARY KEY, n counter)",
                "CREATE TABLE t (k int, c int, t text, d decimal, b blob, x duration, y uuid, s set<text>, l list<int>,"
                        + " m map<int, frozen<tuple<int, text>>>, u frozen<u>, v vector<float, 2>, z int static,"
                        + " \"from\" int, \"true\" int, PRIMARY KEY (k, c))"
                        + " WITH id = 1234567e-1234-1234-8234-123456789abc");
    }

    @AfterEach
    void stop() {
        sharing.close();
        plain.close();
    }

    private void onBoth(String... statements) {
        actual.run(statements);
        expected.run(statements);
    }

    private static String fill(String pattern, Random random, double oddShare) {
        return HOLE.matcher(pattern)
                .replaceAll(hole -> {
                    List<String> from =
                            random.nextDouble() < oddShare
                                    ? ODD
                                    : Objects.requireNonNull(VALUES.get(hole.group(1)));
                    return Matcher.quoteReplacement(from.get(random.nextInt(from.size())));
                });
    }

    private static String pick(List<String> from, Random random) {
        return from.get(random.nextInt(from.size()));
    }

    /// An `INSERT` or `UPDATE` of random columns, as object mappers send.
    private static String varyingWrite(Random random, double oddShare) {
        List<String> pairs = new ArrayList<>(COLUMN_VALUES);
        Collections.shuffle(pairs, random);
        pairs = new ArrayList<>(pairs.subList(0, 2 + random.nextInt(pairs.size() - 1)));
        if (random.nextDouble() < 4 * oddShare) {
            pairs.add(random.nextInt(pairs.size() + 1), pick(ODD_COLUMN_VALUES, random));
        }
        boolean isConditional = random.nextDouble() < 2 * oddShare;
        if (random.nextBoolean()) {
            pairs.replaceAll(pair -> pair.replaceFirst(" ", " = "));
            return "UPDATE t SET "
                    + String.join(", ", pairs)
                    + " WHERE k = 1 AND c = #i"
                    + (isConditional ? " IF t != #t" : "");
        }
        pairs.addAll(0, List.of("k 1", "c #i"));
        return "INSERT INTO a.t (%s) VALUES (%s)%s"
                .formatted(
                        pairs.stream()
                                .map(pair -> pair.substring(0, pair.indexOf(' ')))
                                .collect(Collectors.joining(", ")),
                        pairs.stream()
                                .map(pair -> pair.substring(pair.indexOf(' ')))
                                .collect(Collectors.joining(",")),
                        isConditional ? " IF NOT EXISTS" : "");
    }

    private static String varyingBatch(Random random, double oddShare) {
        StringBuilder text = new StringBuilder(pick(BATCH_HEADERS, random));
        for (int i = random.nextInt(5); i >= 0; i--) {
            text.append(
                            random.nextDouble() < 2 * oddShare
                                    ? pick(ODD_IN_BATCH, random)
                                    : varyingWrite(random, oddShare / 2))
                    .append(random.nextBoolean() ? ";" : "\n");
        }
        return text.append(random.nextBoolean() ? "APPLY BATCH" : "apply batch ;").toString();
    }

    /// Metadata, rows, errors, warnings and paging states.
    private static List<String> pages(LocalNode node, String text) {
        List<String> lines = new ArrayList<>();
        byte[] state = null;
        do {
            Answer page = node.query(text, 3, state);
            state = page.pagingState();
            lines.addAll(page.with(node.warnings()).lines());
            lines.add(Arrays.toString(state));
        } while (state != null);
        return lines;
    }

    private void compare(String text) {
        assertThat(pages(actual, text)).as(text).isEqualTo(pages(expected, text));
    }

    /// For binding alone: a surplus value ends the request before its execution.
    private static long charged(Helenus node, String text) {
        Request request = new Request().reset(5, new ClientState("test"));
        request.keyspace = "a";
        request.values.add(0, 0);
        var unused = new LoopRequest(node, new SharedReads(), "USE a", _ -> {});
        try (MeasuringAccount account = new MeasuringAccount()) {
            assertThatThrownBy(() ->
                            TestSessions.withoutAccounts(node)
                                    .query(text, request, new ByteWriter(), true, unused))
                    .hasMessage("Invalid amount of bind variables");
            return account.bytes();
        }
    }

    /// Parsing charges memory for each token.
    private boolean skipsParsing(String text) {
        return charged(sharing, text) < charged(plain, text);
    }

    @Test
    void respondsAsWithoutSharing() {
        Random random = new Random(1);
        for (int i = 0; i < Integer.getInteger("helenus.statements", 2_000); i++) {
            List<String> patterns = i % 8 == 0 ? OTHERS : SHARED;
            compare(fill(patterns.get(random.nextInt(patterns.size())), random, 0.12));
            if (i % 500 == 499) {
                onBoth("ALTER TABLE t WITH comment = '%s'".formatted(i));
            }
        }
        compare("SELECT * FROM t");
    }

    @Test
    void parsesAShapeOnlyTwice() {
        Random random = new Random(2);
        for (String pattern : SHARED) {
            for (int i = 0; i < 10; i++) {
                String text = fill(pattern, random, 0);
                boolean skips = skipsParsing(text);
                assertThat(skips || i < 2).as(text).isTrue();
            }
        }
    }

    @Test
    void composesWritesAsTheParserBindsThem() {
        Random random = new Random(3);
        for (int i = 0; i < Integer.getInteger("helenus.statements", 400); i++) {
            compare(
                    fill(
                            i % 2 == 0 ? varyingWrite(random, 0.08) : varyingBatch(random, 0.08),
                            random,
                            0.01));
            assertThat(actual.query("SELECT * FROM t WHERE k = 1", 100, null).lines())
                    .isEqualTo(expected.query("SELECT * FROM t WHERE k = 1", 100, null).lines());
        }
    }

    @Test
    void parsesFewWritesOfVaryingColumnsAndBatches() {
        Random random = new Random(4);
        int parsed = 0;
        for (int i = 0; i < 600; i++) {
            String pattern = i % 2 == 0 ? varyingWrite(random, 0) : varyingBatch(random, 0);
            boolean skips = skipsParsing(fill(pattern, random, 0));
            parsed += i < 500 || skips ? 0 : 1;
        }
        assertThat(parsed).isLessThan(10);
    }

    @Test
    void refusesABatchAsTheParserDoes() {
        onBoth("CREATE TABLE w (k int PRIMARY KEY, v vector<float, 4000000>)");
        compare(
                "BEGIN BATCH "
                        + "UPDATE w SET v = (vector<float, 4000000>) null WHERE k = 1;".repeat(5)
                        + " APPLY BATCH");
        compare(
                "BEGIN BATCH INSERT INTO system.local (key) VALUES ('x'); UPDATE t SET WHERE APPLY BATCH");
    }

    @Test
    void followsTheSchemaAndTheKeyspace() {
        for (String change :
                List.of(
                        "CREATE TABLE w (k int PRIMARY KEY, v int)",
                        "ALTER TABLE w ADD z text",
                        "TRUNCATE w",
                        "ALTER TABLE w DROP v",
                        "DROP TABLE w",
                        "CREATE TABLE w (k bigint PRIMARY KEY, v double)",
                        "USE system")) {
            onBoth(change);
            for (int k = 0; k < 3; k++) {
                compare("SELECT * FROM w WHERE k = " + k);
                compare("UPDATE w SET v = 7 WHERE k = " + (k + 1));
            }
        }
    }

    @Test
    void evictsUnusedPlans() {
        String hot = "SELECT t FROM t WHERE k = 1 AND c = 1";
        String cold = "SELECT d FROM t WHERE k = 1 AND c = 1";
        onBoth(hot, hot, cold, cold);
        for (int i = 0; i < 300; i++) {
            String large = cold + " ".repeat(16_000 + i);
            actual.run(large, large, hot);
        }
        assertThat(skipsParsing(hot)).isTrue();
        assertThat(skipsParsing(cold)).isFalse();
    }
}
