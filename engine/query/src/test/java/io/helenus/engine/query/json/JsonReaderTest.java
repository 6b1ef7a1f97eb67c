package io.helenus.engine.query.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.types.LiteralKind;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.util.json.Json;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {
    private final JsonReader reader = new JsonReader(() -> 0);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7",
                "-0.0",
                "0.1",
                "-2.5e-7",
                "4.9e-324",
                "16777217",
                "7.038531e-26",
                "16777217.0",
                "1e-46",
                "3.4028235e38",
                "9007199254740993",
                "1.00000017881393432617187499"
            })
    void aNumberIsStoredLikeItsLiteral(String number) {
        for (NativeType type : List.of(NativeType.DOUBLE, NativeType.FLOAT)) {
            assertThat(reader.read(type, Json.parseLenient(number)))
                    .isEqualTo(type.parseLiteral(LiteralKind.FLOAT, number));
        }
        assertThat(
                        ByteBuffer.wrap(reader.read(NativeType.FLOAT, Json.parseLenient(number)))
                                .getInt())
                .isEqualTo(Float.floatToIntBits(Float.parseFloat(number)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "plain", "é\n\"😀"})
    void aTextIsStoredLikeItsLiteral(String text) {
        assertThat(reader.read(NativeType.TEXT, new Json.Text(text)))
                .isEqualTo(NativeType.TEXT.parseLiteral(LiteralKind.STRING, text));
    }
}
