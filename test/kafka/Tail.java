import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Prints the committed JSON records of matching topics as `[topic, key, value]`, until it is killed.
///
/// Arguments: BROKER TOPIC-PATTERN
final class Tail {
    public static void main(String[] arguments) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        arguments[0],
                        "group.id",
                        "tail",
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "metadata.max.age.ms",
                        500);
        StringDeserializer text = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(settings, text, text)) {
            consumer.subscribe(Pattern.compile(arguments[1]));
            while (true) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    System.out.println(
                            "[\"%s\", %s, %s]"
                                    .formatted(record.topic(), record.key(), record.value()));
                }
            }
        }
    }
}
