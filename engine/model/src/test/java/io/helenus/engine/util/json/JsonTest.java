package io.helenus.engine.util.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTest {
    @Provide
    Arbitrary<Json> values() {
        return Arbitraries.lazyOf(
                () -> Arbitraries.strings().map(Json.Text::new),
                () -> Arbitraries.longs().map(Json.Whole::new),
                () -> Arbitraries.of(true, false).map(Json.Bool::new),
                () -> Arbitraries.of((Json) new Json.Nothing()),
                () -> values().list().ofMaxSize(3).map(Json.Items::new),
                () ->
                        Arbitraries.maps(Arbitraries.strings(), values())
                                .ofMaxSize(3)
                                .map(map -> {
                                    Json.Members members = Json.object();
                                    map.forEach(members::put);
                                    return members;
                                }));
    }

    @Property(tries = 500, seed = "1")
    void whatIsWrittenReadsAsTheSame(@ForAll("values") Json value) {
        assertThat(Json.parse(value.text()).text()).isEqualTo(value.text());
        assertThat(Json.parse(value.prettyText()).text()).isEqualTo(value.text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"a\": [1, 2.5, -3e2], \"b\": null} | {\"a\":[1,2.5,-300.0],\"b\":null}",
                "\"\\u00e9\\n\\/\" | \"é\\n/\"",
                "  [true , false]  | [true,false]",
            })
    void readsWhatOthersWrite(String text, String written) {
        assertThat(Json.parse(text).text()).isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | the text is empty",
                "{\"a\" 1} | syntax error near character 6",
                "[1,] | syntax error near character 4",
                "{\"a\":1,\"a\":2} | a name other than 'a', which came before",
                "[1] 2 | expected nothing more at character 5",
                "01 | syntax error near character 2",
                "\"\\x\" | syntax error near character 3",
                "99999999999999999999 | a number that 64 bits can hold",
                "1e999 | a number that 64 bits can hold",
                "\"a | the text is incomplete",
            })
    void saysWhereItIsNone(String text, String problem) {
        assertThatThrownBy(() -> Json.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"a\":1,\"a\":2} | {\"a\":2}",
                "` [1]\t` | [1]",
                "[-9223372036854775808,9223372036854775808] | [-9223372036854775808,9223372036854775808]",
                "[1e999,1e-999,0.12345678901234567890] | [1e999,1e-999,0.12345678901234567890]",
            })
    void rowsAreReadLeniently(String text, String written) {
        assertThat(Json.parseLenient(text).text()).isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"a\":1} {\"a\":2} | expected nothing more at character 9",
                "{\"a\":1},{\"a\":2} | syntax error near character 8",
                "{\"a\":1}} | syntax error near character 8",
                "12 5 | expected nothing more at character 4",
            })
    void textAfterARowIsRefused(String text, String problem) {
        assertThatThrownBy(() -> Json.parseLenient(text)).hasMessageEndingWith(problem);
        assertThatThrownBy(() -> Json.parseMembers(text, (_, _) -> {}))
                .hasMessageEndingWith(problem);
    }

    /// Jackson's defaults allow 50,000 characters in a name, and 1,000 in a number.
    @Test
    void longNamesAndFractionsAreAccepted() {
        String text = "{\"%s\":0.%s}".formatted("n".repeat(60_000), "1".repeat(2_000));
        assertThat(Json.parseLenient(text).text()).isEqualTo(text);
    }

    @Test
    void aWholeNumberHasAtMostAThousandDigits() {
        String digits = "9".repeat(1_000);
        assertThat(Json.parseLenient(digits)).isEqualTo(new Json.Large(digits));
        assertThat(Json.parseLenient("-" + digits)).isEqualTo(new Json.Large("-" + digits));
        assertThatThrownBy(() -> Json.parseLenient(digits + "9"))
                .isInstanceOf(JsonLimitException.class);
    }

    @Test
    void anErrorQuotesNoToken() {
        assertThatThrownBy(() -> Json.parse("{\"password\": hunter2}"))
                .hasMessageMatching("not valid JSON: syntax error near character \\d+")
                .hasNoCause();
    }

    /// The checksums of stored backup documents cover this text.
    @Test
    void controlCharactersKeepTheirSpelling() {
        assertThat(new Json.Text("\b\f\033\n\r\t/é").text())
                .isEqualTo("\"\\u0008\\u000c\\u001b\\n\\r\\t/é\"");
    }

    @Property(tries = 20, seed = "1")
    void depthHasALimit(@ForAll("depths") int depth) {
        String text = "[".repeat(depth) + "]".repeat(depth);
        if (depth <= 60) {
            assertThat(Json.parse(text).text()).isEqualTo(text);
        } else {
            assertThatThrownBy(() -> Json.parse(text)).hasMessageContaining("levels");
        }
    }

    @Provide
    Arbitrary<Integer> depths() {
        return Arbitraries.of(List.of(1, 60, 70, 100_000));
    }
}
