package io.helenus.engine.query.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.types.NativeType;
import io.helenus.engine.util.json.Json;
import io.helenus.sstable.model.ByteWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
    @Test
    void everyCharacterComesBackFromEveryPositionOfAText() {
        for (char c = 0; c < 0x180; c++) {
            for (int at = 0; at <= 17; at++) {
                String text = "aé!#[]z bcdefghijk".substring(0, at) + c + "x".repeat(17 - at);
                assertThat(Json.parse(json(NativeType.TEXT, text.getBytes(UTF_8))))
                        .isEqualTo(new Json.Text(text));
            }
        }
    }

    @Test
    void timestampsOfAllErasHaveTheirUsualSpelling() {
        DateTimeFormatter expected =
                DateTimeFormatter.ofPattern("'\"'uuuu-MM-dd HH:mm:ss.SSS'Z\"'", Locale.ROOT)
                        .withZone(ZoneOffset.UTC);
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            long millis = random.nextLong() >> i % Long.SIZE;
            assertThat(json(NativeType.TIMESTAMP, new ByteWriter().writeLong(millis).toArray()))
                    .isEqualTo(expected.format(Instant.ofEpochMilli(millis)));
        }
    }

    private static String json(NativeType type, byte[] value) {
        ByteWriter out = new ByteWriter();
        JsonWriter.of(type).write(value, 0, value.length, out);
        return new String(out.toArray(), UTF_8);
    }
}
